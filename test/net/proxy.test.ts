import { expect, test } from 'vitest';
import { ProxyError, proxyFromEnvironment } from '#net/proxy.ts';

const PROXY = 'http://proxy.example:3128';

test.each([
  ['api.example', '', true],
  ['api.example', '*', false],
  ['api.example', 'other, API.example', false],
  ['a.api.example', 'api.example', false],
  ['myapi.example', 'api.example', true],
  ['api.example', '.api.example', true],
  ['a.api.example', '*.api.example', false],
  ['api.example', 'api.example:443', false],
  ['api.example:6443', 'api.example:443', true],
  ['192.0.2.7:6443', '192.0.2.0/24', false],
  ['192.0.2.7:6443', '192.0.2.7:6443', false],
  ['192.0.2.7', '192.0.2.8/29,2.7,192.0.2.0/99', true],
  ['[2001:db8::1]', '2001:db8::/32', false],
  ['[2001:db8::1]:6443', '[2001:db8::1]:6443', false],
  ['localhost:6443', '', false],
  ['127.0.0.2', '', false],
  ['[::1]', '', false],
])('%s with NO_PROXY=%j uses the proxy: %s', (host, NO_PROXY, used) => {
  expect(proxyFromEnvironment(`https://${host}`, { HTTPS_PROXY: PROXY, NO_PROXY })).toBe(
    used ? PROXY : undefined,
  );
});

test('the proxy comes from the variable for the URL scheme, in either case, with an optional http://', () => {
  expect(proxyFromEnvironment('https://a.example', { https_proxy: 'proxy.example:3128' })).toBe(PROXY);
  expect(proxyFromEnvironment('https://a.example', { HTTP_PROXY: PROXY })).toBeUndefined();
  expect(() => proxyFromEnvironment('http://a.example', { HTTP_PROXY: 'ftp://a' })).toThrow(ProxyError);
});
