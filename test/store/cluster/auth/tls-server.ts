import type { IncomingHttpHeaders } from 'node:http';
import { createServer } from 'node:https';
import { selfSigned, signedBy } from '#test/support/certificate.ts';
import { onLoopback } from '#test/support/on-loopback.ts';

export const ROOT = selfSigned('root');
export const INTERMEDIATE = signedBy('intermediate', 'root', ROOT.key);
const LEAF = signedBy('server', 'intermediate', INTERMEDIATE.key);

/** Starts an API server without objects that records the headers of its requests. */
export async function startTlsServer() {
  const received: IncomingHttpHeaders[] = [];
  const server = createServer({ cert: LEAF.cert + INTERMEDIATE.cert, key: LEAF.key }, (request, response) => {
    received.push(request.headers);
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ kind: 'List', apiVersion: 'v1', metadata: {}, items: [] }));
  });
  return { server: `https://${await onLoopback(server)}`, received };
}
