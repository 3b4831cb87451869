import { createServer } from 'node:http';
import { connect } from 'node:net';
import { onTestFinished } from 'vitest';
import { onLoopback } from './on-loopback.ts';

export interface ForwardProxy {
  readonly url: string;
  /** The target of each request so far. */
  readonly targets: readonly string[];
}

/** Starts a proxy that answers plain requests itself. It connects, denies or hangs every CONNECT tunnel. */
export async function startForwardProxy(tunnel: number | 'deny' | 'hang'): Promise<ForwardProxy> {
  const targets: string[] = [];
  const server = createServer((request, response) => {
    targets.push(request.url ?? '');
    response.end();
  });
  server.on('connect', (request, client) => {
    targets.push(request.url ?? '');
    const close = (): void => void client.destroy();
    client.on('error', close);
    onTestFinished(close);
    if (tunnel === 'deny') client.end('HTTP/1.1 404 Not Found\r\n\r\n');
    if (typeof tunnel !== 'number') return;
    client.write('HTTP/1.1 200 OK\r\n\r\n');
    client.pipe(connect(tunnel, '127.0.0.1').on('error', close)).pipe(client);
  });
  return { url: `http://${await onLoopback(server)}`, targets };
}
