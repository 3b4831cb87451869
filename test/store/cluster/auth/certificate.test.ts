import { createServer } from 'node:https';
import { describe, expect, test } from 'vitest';
import { POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import type { Connection } from '#store/cluster/http/connection.ts';
import { openClusterStore } from '#store/cluster/open-cluster-store.ts';
import { selfSigned } from '#test/support/certificate.ts';
import { onLoopback } from '#test/support/on-loopback.ts';

interface Server {
  readonly url: string;
  readonly ca: string;
  /** The number of connections so far. */
  readonly met: () => number;
}

/** Starts an API server with no objects and a self-signed certificate. */
async function secureServer(): Promise<Server> {
  const own = selfSigned('server');
  const server = createServer({ cert: own.cert, key: own.key }, (_, response) => {
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ kind: 'List', apiVersion: 'v1', metadata: {}, items: [] }));
  });
  let met = 0;
  server.on('connection', () => {
    met += 1;
  });
  return { url: `https://${await onLoopback(server)}`, ca: own.cert, met: () => met };
}

const anonymous = async (): Promise<Readonly<Record<string, string>>> => ({});

/** Lists one type, and returns the result with the delays between attempts. */
async function listBy(connection: Omit<Connection, 'description'>) {
  const pauses: number[] = [];
  const store = openClusterStore({
    connection: { description: 'the server', ...connection },
    clock: Date.now,
    sleep: async (ms) => {
      pauses.push(ms);
    },
  });
  const listing = await store.list(POLICY);
  await store.close();
  return { listing, pauses };
}

describe('a server with a self-signed certificate', () => {
  test('is read if its CA is configured', async () => {
    const { url, ca } = await secureServer();
    const { listing } = await listBy({ server: url, tls: { ca }, credentials: anonymous });
    expect(listing.state).toBe('read');
  });

  test('fails without a retry if another CA is configured', async () => {
    const { url, met } = await secureServer();
    const tls = { ca: selfSigned('another').cert };
    const { listing, pauses } = await listBy({ server: url, tls, credentials: anonymous });
    expect(listing).toMatchObject({
      state: 'unreadable',
      reason: expect.stringContaining('self-signed certificate'),
      fault: { fix: expect.stringContaining('certificate-authority-data') },
    });
    expect([met(), pauses]).toEqual([1, []]);
  });
});

describe('a request that cannot be sent', () => {
  const tls = { cert: 'no certificate', key: 'no key' };
  test.each<readonly [string, Partial<Connection>, RegExp]>([
    [
      'because a header contains a newline',
      { credentials: async () => ({ Authorization: 'a\nb' }) },
      /Invalid character/,
    ],
    ['because the client certificate is not PEM', { tls }, /PEM/],
  ])('%s fails without a retry', async (_name, parts, reason) => {
    const { url, ca, met } = await secureServer();
    const connection = { server: url, tls: { ca }, credentials: anonymous, ...parts };
    const { listing, pauses } = await listBy(connection);
    expect(listing).toMatchObject({ state: 'unreadable', reason: expect.stringMatching(reason) });
    expect([met(), pauses]).toEqual([0, []]);
  });
});

test('a refused connection is retried', async () => {
  const { listing, pauses } = await listBy({ server: 'http://127.0.0.1:1', tls: {}, credentials: anonymous });
  expect(listing.state).toBe('unreadable');
  expect(pauses.length).toBeGreaterThan(1);
});
