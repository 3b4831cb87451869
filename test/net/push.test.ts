import { createServer as createPlainServer } from 'node:http';
import { createServer, type ServerOptions } from 'node:https';
import type { TLSSocket } from 'node:tls';
import { describe, expect, test } from 'vitest';
import type { PushRequest } from '#core/model/push.ts';
import { sendPush } from '#net/push.ts';
import { freshTick } from '#test/cli/telemetry/ticking.ts';
import { selfSigned } from '#test/support/certificate.ts';
import { startForwardProxy } from '#test/support/forward-proxy.ts';
import { onLoopback } from '#test/support/on-loopback.ts';
import { deadAddress, type Received, startReceiver } from '#test/support/receiver.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const SERVER = selfSigned('collector');
const CLIENT = selfSigned('tick');

/** Starts an HTTPS server that responds with the name in the client certificate. */
async function secureReceiver(options: ServerOptions = {}): Promise<string> {
  const server = createServer({ cert: SERVER.cert, key: SERVER.key, ...options }, (asked, reply) => {
    asked.resume();
    const { subject } = (asked.socket as TLSSocket).getPeerCertificate();
    reply.writeHead(418, { 'Content-Type': 'text/plain' }).end(String(subject?.CN));
  });
  return `https://${await onLoopback(server)}`;
}

function get(url: string, more: Partial<PushRequest> = {}): PushRequest {
  return { method: 'GET', url, headers: {}, timeoutMs: 20_000, ...more };
}

function send(request: PushRequest): ReturnType<typeof sendPush> {
  return sendPush(request, new AbortController().signal);
}

describe('a push request', () => {
  test('fails on an untrusted server certificate', async () => {
    const reply = await send(get(await secureReceiver()));
    expect(reply).toEqual({ state: 'refused', reason: 'DEPTH_ZERO_SELF_SIGNED_CERT' });
  });

  test('trusts a configured CA and presents a client certificate', async () => {
    const url = await secureReceiver({ requestCert: true, rejectUnauthorized: false });
    const trusting = await send(get(url, { tls: { ca: SERVER.cert } }));
    expect(trusting).toEqual({ state: 'refused', reason: 'the response was 418: undefined' });
    const shown = await send(get(url, { tls: { ca: SERVER.cert, cert: CLIENT.cert, key: CLIENT.key } }));
    expect(shown).toEqual({ state: 'refused', reason: 'the response was 418: tick' });
  });

  test('uses the certificate files named by the OTEL_EXPORTER_OTLP variables', async () => {
    const url = await secureReceiver({ requestCert: true, rejectUnauthorized: false });
    const cwd = await temporaryFolder({ 'ca.pem': SERVER.cert, 'c.pem': CLIENT.cert, 'k.pem': CLIENT.key });
    const { stderr } = await freshTick([], {
      env: {
        OTEL_EXPORTER_OTLP_ENDPOINT: url,
        OTEL_EXPORTER_OTLP_CERTIFICATE: `${cwd}/ca.pem`,
        OTEL_EXPORTER_OTLP_METRICS_CLIENT_CERTIFICATE: `${cwd}/c.pem`,
        OTEL_EXPORTER_OTLP_METRICS_CLIENT_KEY: `${cwd}/k.pem`,
      },
    });
    expect(stderr).toContain('by OTLP could not be sent: the response was 418: tick\n');
  });

  const FAULTS: readonly (readonly [string, (url: string) => PushRequest, string])[] = [
    ['a newline in a header', (url) => get(url, { headers: { 'x-5ecret': 'a\nb' } }), 'ERR_INVALID_CHAR'],
    ['a malformed path', (url) => get(`${url}/%zz 5ecret`), 'taken'],
    ['a malformed user name', (url) => get(url.replace('//', '//%zz:5ecret@')), 'URIError'],
    ['an invalid URL', () => get('5ecret'), 'ERR_INVALID_URL'],
  ];
  test.each(FAULTS)('with %s neither throws nor reveals a secret', async (_name, request, want) => {
    const { url } = await startReceiver();
    const reply = await send(request(url));
    expect(reply.state === 'taken' ? 'taken' : reply.reason).toBe(want);
  });

  /** A request, the response that echoes it, and the expected redacted message. */
  const REPEATED: readonly (readonly [
    what: string,
    path: string,
    headers: Readonly<Record<string, string>>,
    text: (asked: Received) => string,
    told: string,
  ])[] = [
    [
      'a header',
      '/',
      { Authorization: 'Bearer hunter-two', 'X-Key': 'swordfish' },
      ({ headers }) => `no: ${headers.authorization}, hunter-two or HUNTER-TWO with ${headers['x-key']}!`,
      'no: ***, *** or *** with ***!',
    ],
    [
      'a short header',
      '/',
      { 'X-Org': '5' },
      () => 'org 5 has 500 series, not 5',
      'org *** has 500 series, not ***',
    ],
    [
      'the path',
      '/hunter-two/x9/fail',
      {},
      ({ path }) => `${path}: no hunter-two/x9 to fail`,
      '***: no ***/*** to fail',
    ],
    ['a path in percent-encoding', '/sword%20fish', {}, ({ path }) => `${path} or sword fish`, '*** or ***'],
    [
      'the query',
      '/?key=sword%22fish&n=1',
      {},
      ({ path }) => `${path}, "sword\\"fish", sword"fish, 10`,
      '/?***, "***", ***, 10',
    ],
    ['a truncated secret', '/', { 'X-Key': 'swordfish' }, () => 'no swordfish, no swordf', 'no ***, no ***'],
    [
      'a secret at the read limit',
      '/',
      { 'X-Key': 'swordfish-7' },
      () => 'swordfish-7'.repeat(10_000),
      '***'.repeat(373),
    ],
    [
      'no secret (unchanged)',
      '/',
      { 'Content-Type': 'text/plain' },
      () => 'no text/plain at /',
      'no text/plain at /',
    ],
  ];
  test.each(REPEATED)(
    'redacts an error response that echoes %s',
    async (_what, path, headers, text, told) => {
      const { url } = await startReceiver({ status: 500, text });
      expect(await send(get(url + path, { headers }))).toEqual({
        state: 'refused',
        reason: `the response was 500: ${told}`,
      });
    },
  );

  test('redacts the user and password of its URL from an error response, in any encoding', async () => {
    const text = ({ headers }: Received): string =>
      `${headers.authorization} is sword/fish:hunter two, sword/fish, sword%2Ffish and hunter two`;
    const { url } = await startReceiver({ status: 401, text });
    expect(await send(get(url.replace('//', '//sword%2Ffish:hunter%20two@')))).toEqual({
      state: 'refused',
      reason: 'the response was 401: Basic *** is ***, ***, *** and ***',
    });
  });

  test('is cancelled by the abort signal', async () => {
    const { url } = await startReceiver('hang');
    const stop = new AbortController();
    const reply = sendPush(get(url), stop.signal);
    stop.abort();
    expect(await reply).toEqual({ state: 'late', reason: 'cancelled before a response arrived' });
    expect(await sendPush(get(await deadAddress()), stop.signal)).toMatchObject({ state: 'late' });
  });
});

describe('a push through a proxy', () => {
  test.each([
    ['http', 'deny', 20_000, { state: 'taken' }],
    ['https', 'deny', 20_000, { state: 'refused', reason: expect.stringContaining('404') }],
    ['https', 'hang', 500, { state: 'late' }],
  ] as const)(
    'over %s gives the expected result when the proxy is set to %s tunnels',
    async (scheme, tunnel, timeoutMs, reply) => {
      const { url } = await startForwardProxy(tunnel);
      // The target is a closed port. Only lower-case localhost bypasses the proxy.
      const request = get(`${scheme}://LOCALHOST:${new URL(await deadAddress()).port}/ping`, { timeoutMs });
      expect(
        await sendPush(request, new AbortController().signal, { HTTP_PROXY: url, HTTPS_PROXY: url }),
      ).toMatchObject(reply);
    },
  );
});

test.each([
  [
    'json',
    '{"partialSuccess":{"rejectedDataPoints":"50","errorMessage":"series limit"}}',
    /rejected 50 .*series limit/,
  ],
  ['x-protobuf', '\x0a\x11\x08\xac\x02\x12\x0cseries limit', /rejected 300 .*series limit/],
  ['json', '{"partialSuccess":{}}', /^$/],
  ['x-protobuf', '\x0a\x00', /^$/],
  ['x-protobuf', '\x0a\xff\xff', /^$/],
])('a tick reports an OTLP partial success in %s: %j', async (type, body, note) => {
  const server = createPlainServer((_, response) => {
    response.writeHead(200, { 'Content-Type': `application/${type}` }).end(body, 'latin1');
  });
  const { stderr } = await freshTick([], {
    env: { OTEL_EXPORTER_OTLP_ENDPOINT: `http://${await onLoopback(server)}` },
  });
  expect(/OTLP.*/.exec(stderr)?.[0] ?? '').toMatch(note);
});
