import { chmod, readFile, stat } from 'node:fs/promises';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { selfSigned } from '#test/support/certificate.ts';
import { onLoopback } from '#test/support/on-loopback.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { authorizationOf, connectBy, connectionErrorOf, kubeconfigOf } from './kubeconfig-case.ts';

const ISSUER = selfSigned('issuer');
const jwt = (exp: number): string => `e30.${Buffer.from(JSON.stringify({ exp })).toString('base64url')}.eA`;
const [EXPIRED, FRESH] = [jwt(1000), jwt(4_000_000_000)];

/** Starts an issuer that accepts the refresh token `first` once, and returns a kubeconfig for it. */
async function oidcKubeconfig(refreshToken: string, clientIn: 'header' | 'form'): Promise<string> {
  let isUsed = false;
  const server = createServer(ISSUER, async (request, response) => {
    if (request.url === '/.well-known/openid-configuration')
      return response.end(JSON.stringify({ token_endpoint: `${url}/token` }));
    const form = new URLSearchParams(await text(request));
    const isClient =
      clientIn === 'header'
        ? request.headers.authorization === `Basic ${btoa('yard:')}`
        : form.get('client_id') === 'yard';
    if (isUsed || !isClient || form.get('refresh_token') !== 'first')
      return response.writeHead(400).end('{}');
    isUsed = true;
    return response.end(JSON.stringify({ id_token: FRESH, refresh_token: 'second' }));
  });
  const url: string = `https://${await onLoopback(server)}`;
  const config = {
    'client-id': 'yard',
    'idp-issuer-url': url,
    'idp-certificate-authority-data': btoa(ISSUER.cert),
    'id-token': EXPIRED,
    'refresh-token': refreshToken,
  };
  return kubeconfigOf({ 'auth-provider': { name: 'oidc', config } });
}

describe('an expired OIDC token', () => {
  test.each([
    ['header', (data: unknown) => `# my clusters\n${stringify(data, { indentSeq: false })}`],
    ['form', (data: unknown) => `${JSON.stringify(data, null, 2)}\n`],
  ] as const)('is refreshed once and stored, with the client ID in the %s', async (clientIn, write) => {
    const config = write(parse(await oidcKubeconfig('first', clientIn)));
    const kubeconfig = join(await temporaryFolder({ config }), 'config');
    await chmod(kubeconfig, 0o600);
    for (let run = 0; run < 2; run++) {
      expect(await authorizationOf(await connectBy('', { request: { kubeconfig } }))).toBe(`Bearer ${FRESH}`);
    }
    expect(await readFile(kubeconfig, 'utf8')).toBe(
      config.replace(EXPIRED, FRESH).replace(/\bfirst\b/, 'second'),
    );
    expect((await stat(kubeconfig)).mode & 0o777).toBe(0o600);
  });

  test('is stored in a kubeconfig with a repeated key', async () => {
    const config = stringify(parse(await oidcKubeconfig('first', 'header'))).replace(
      / +refresh-token: /,
      '$&older\n$&',
    );
    const kubeconfig = join(await temporaryFolder({ config }), 'config');
    await connectBy('', { request: { kubeconfig } });
    expect((await readFile(kubeconfig, 'utf8')).match(/refresh-token: .*/g)).toEqual([
      'refresh-token: second',
    ]);
  });

  test('leaves the kubeconfig unchanged if the issuer rejects the refresh', async () => {
    const config = await oidcKubeconfig('revoked', 'header');
    const kubeconfig = join(await temporaryFolder({ config }), 'config');
    expect(await connectionErrorOf(connectBy('', { request: { kubeconfig } }))).toContain('answered 400');
    expect(await readFile(kubeconfig, 'utf8')).toBe(config);
  });
});
