import { createServer } from 'node:http';
import {
  type ClusterOptions,
  type ClusterStore,
  openClusterStore,
} from '#store/cluster/open-cluster-store.ts';
import { onLoopback } from '#test/support/on-loopback.ts';

/** Opens a store on a plain HTTP server, without credentials. */
export function openOn(url: string, options: Partial<ClusterOptions> = {}): ClusterStore {
  return openClusterStore({
    connection: { description: url, server: url, tls: {}, credentials: async () => ({}) },
    clock: Date.now,
    ...options,
  });
}

const EMPTY = { kind: 'List', apiVersion: 'v1', metadata: { resourceVersion: '1' }, items: [] };

/** Starts a server that responds with these status codes in turn. Its lists are empty. */
export async function serveStatusCodes(...codes: readonly number[]): Promise<string> {
  const left = [...codes];
  const server = createServer((asked, reply) => {
    asked.resume();
    const code = left.shift() ?? 500;
    reply.writeHead(code, { 'Content-Type': 'application/json', 'Retry-After': '0' });
    reply.end(JSON.stringify(code === 200 ? EMPTY : { kind: 'Status', message: `no: ${code}` }));
  });
  return `http://${await onLoopback(server)}`;
}
