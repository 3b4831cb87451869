/** A proxy on loopback that passes every request on to an API server, and records the size of its body. */
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { request } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { onTestFinished } from 'vitest';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';

export interface RecordedRequest {
  readonly method: string;
  readonly path: string;
  readonly isProtobuf: boolean;
  bytes: number;
}

export interface RecordingProxy {
  /** The path of a kubeconfig that leads through the proxy, as the administrator. */
  readonly kubeconfig: string;
  /** Returns the requests since the last call. */
  readonly take: () => readonly RecordedRequest[];
}

/** It streams the responses, because Helm watches objects. */
export async function startRecordingProxy({
  url,
  ca,
  adminToken,
  folder,
}: ApiServer): Promise<RecordingProxy> {
  const requests: RecordedRequest[] = [];
  const proxy = createServer((incoming, response) => {
    const { method = 'GET' } = incoming;
    const target = new URL(incoming.url ?? '/', url);
    const isProtobuf = incoming.headers['content-type'] === 'application/vnd.kubernetes.protobuf';
    const recorded = { method, path: target.pathname, isProtobuf, bytes: 0 };
    requests.push(recorded);
    const headers = { ...incoming.headers, host: target.host, authorization: `Bearer ${adminToken}` };
    const outgoing = request(target, { method, headers, ca }, (reply) => {
      response.writeHead(reply.statusCode ?? 502, reply.headers).flushHeaders();
      pipeline(reply, response, () => undefined);
    });
    outgoing.on('error', () => response.destroy());
    incoming.on('data', (chunk: Buffer) => {
      recorded.bytes += chunk.length;
    });
    incoming.pipe(outgoing);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => proxy.close().closeAllConnections());
  const { port } = proxy.address() as AddressInfo;
  const kubeconfig = join(folder, 'proxy-kubeconfig.json');
  await writeFile(kubeconfig, plainKubeconfig(`http://127.0.0.1:${port}`), { mode: 0o600 });
  return { kubeconfig, take: () => requests.splice(0) };
}
