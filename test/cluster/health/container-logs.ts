/* The log endpoint of the node to which kubelet.ts binds pods. The API server proxies pods/log to it. */

import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { mustRequest } from '#test/cluster/world/api.ts';

export const NODE = 'node-1';
/** The timestamp of every line. */
export const STAMP = '2027-03-02T03:00:05.000000000Z ';

/** The text of a log, a kubelet that accepts the request and never answers, or one that a test controls. */
export type Log =
  string | { readonly hangs: true } | ((response: ServerResponse, query: URLSearchParams) => void);

interface ContainerName {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  /** The log is that of the container before its last restart. */
  readonly isPrevious?: boolean;
}

/** By `keyOf`. */
type Logs = Map<string, Log>;

const endpoints = new WeakMap<ApiServer, Promise<Logs>>();

function keyOf({ namespace, pod, container, isPrevious = false }: ContainerName): string {
  return `${namespace}/${pod}/${container} ${isPrevious}`;
}

/** Like the kubelet, applies `tailLines` first, and then cuts off the end at `limitBytes`. */
function select(log: string, query: URLSearchParams): Buffer {
  const lines = log.split(/(?<=\n)/);
  const tail = lines.slice(-Number(query.get('tailLines') ?? lines.length));
  const stamp = query.get('timestamps') === 'true' ? STAMP : '';
  return Buffer.from(tail.map((line) => line && stamp + line).join('')).subarray(
    0,
    Number(query.get('limitBytes') ?? Infinity),
  );
}

function answer(logs: Logs, request: IncomingMessage, response: ServerResponse): void {
  const { pathname, searchParams } = new URL(request.url ?? '', 'https://node');
  const [namespace = '', pod = '', container = ''] = pathname.split('/').slice(2);
  const isPrevious = searchParams.get('previous') === 'true';
  const log = logs.get(keyOf({ namespace, pod, container, isPrevious }));
  // The kubelet has sent the status 200 by the time it finds that the container was removed.
  if (log === undefined) response.end('unable to retrieve container logs for containerd://0123456789abcdef');
  else if (typeof log === 'string') response.end(select(log, searchParams));
  else if (typeof log === 'function') log(response, searchParams);
}

async function startEndpoint(server: ApiServer): Promise<Logs> {
  const logs: Logs = new Map();
  // The API server does not verify a kubelet's certificate, so its own will do.
  const cert = await readFile(join(server.folder, 'certificates', 'apiserver.crt'));
  const key = await readFile(join(server.folder, 'certificates', 'apiserver.key'));
  const endpoint = createServer({ cert, key }, (request, response) => answer(logs, request, response));
  endpoint.on('connection', (socket) => socket.unref());
  endpoint.listen(0, '127.0.0.1').unref();
  await once(endpoint, 'listening');
  await mustRequest(server, 'POST', '/api/v1/nodes', {
    metadata: { name: NODE },
    status: {
      addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
      daemonEndpoints: { kubeletEndpoint: { Port: (endpoint.address() as AddressInfo).port } },
    },
  });
  return logs;
}

/** Gives a container a log. The first call on a server registers the node. */
export async function setLog(server: ApiServer, name: ContainerName, log: Log): Promise<void> {
  const started = endpoints.get(server) ?? startEndpoint(server);
  endpoints.set(server, started);
  (await started).set(keyOf(name), log);
}
