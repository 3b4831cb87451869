import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

export interface Sink {
  readonly url: string;
  /** Returns the bodies that have arrived since the previous call. */
  readonly takeMessages: () => readonly string[];
}

/** Runs the callback while a server on loopback stands in for Slack. */
export async function withSink<T>(use: (sink: Sink) => Promise<T>): Promise<T> {
  const messages: string[] = [];
  const server = createServer(async (request, response) => {
    messages.push(await text(request));
    response.end('ok');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/slack`;
  return use({ url, takeMessages: () => messages.splice(0) }).finally(() => server.close());
}
