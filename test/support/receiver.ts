import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from './free-port.ts';
import { onLoopback } from './on-loopback.ts';

export interface Received {
  readonly method: string;
  readonly path: string;
  readonly headers: IncomingMessage['headers'];
  readonly body: Buffer;
}

/** A canned response. Its text can be computed from the request. */
export interface Answer {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly text?: string | ((asked: Received) => string);
}

/** How a receiver responds. `hang` never responds, and `drip` sends a response that never ends. */
export type ReceiverBehaviour = 'take' | 'hang' | 'drip' | 'reset' | Answer;

export interface Receiver {
  readonly url: string;
  readonly received: readonly Received[];
  /** Changes how later requests are answered. */
  readonly behave: (manner: ReceiverBehaviour) => void;
}

async function bodyOf(asked: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of asked) chunks.push(Buffer.from(chunk));
  return Buffer.concat(chunks);
}

async function drip(reply: ServerResponse): Promise<void> {
  reply.writeHead(200, { 'Content-Type': 'text/plain' });
  while (!reply.destroyed) {
    reply.write('.');
    await sleep(50);
  }
}

function textOf({ text = '' }: Answer, received: Received): string {
  return typeof text === 'string' ? text : text(received);
}

async function answer(
  manner: ReceiverBehaviour,
  asked: IncomingMessage,
  received: Received,
  reply: ServerResponse,
): Promise<void> {
  switch (manner) {
    case 'take':
      reply.writeHead(200).end();
      return;
    case 'hang':
      return;
    case 'drip':
      return drip(reply);
    case 'reset':
      asked.socket.resetAndDestroy();
      return;
    default:
      reply
        .writeHead(manner.status, { 'Content-Type': 'text/plain; charset=utf-8', ...manner.headers })
        .end(textOf(manner, received));
  }
}

/** Starts a loopback HTTP server that records requests until the test ends. */
export async function startReceiver(first: ReceiverBehaviour = 'take'): Promise<Receiver> {
  let manner = first;
  const received: Received[] = [];
  const server = createServer(async (asked, reply) => {
    const body = await bodyOf(asked);
    const { method = '', url: path = '', headers } = asked;
    const one = { method, path, headers, body };
    received.push(one);
    await answer(manner, asked, one, reply);
  });
  const behave = (next: ReceiverBehaviour): void => {
    manner = next;
  };
  return { url: `http://${await onLoopback(server)}`, received, behave };
}

/** A URL on which nothing listens. */
export async function deadAddress(): Promise<string> {
  return `http://127.0.0.1:${await freePort()}`;
}
