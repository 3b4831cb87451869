import { randomUUID } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ED25519, selfSigned, signedBy } from '#test/support/certificate.ts';
import type { Assets } from './assets.ts';
import { startEtcd } from './etcd.ts';
import { startKubeApiserver } from './kube-apiserver.ts';
import type { Endpoint } from './request.ts';
import { type ServerProcesses, serverProcesses } from './server-processes.ts';

/** etcd and kube-apiserver on loopback, with all their files in one temporary directory. */
export interface ControlPlane extends Omit<ServerProcesses, 'start'> {
  readonly endpoint: Endpoint;
  compact(): Promise<void>;
}

/** The server would otherwise generate RSA keys, which cost more at its start and in each handshake. */
async function writeCertificate(folder: string): Promise<void> {
  const authority = selfSigned('ca', ED25519);
  const { cert, key } = signedBy('kubernetes', 'ca', authority.key, ED25519);
  const directory = join(folder, 'certificates');
  await mkdir(directory);
  await writeFile(join(directory, 'apiserver.crt'), cert + authority.cert);
  await writeFile(join(directory, 'apiserver.key'), key, { mode: 0o600 });
}

export async function startControlPlane(
  assets: Assets,
  extraFlags: readonly string[],
): Promise<ControlPlane> {
  const { start, ...own } = await serverProcesses();
  const { folder } = own;
  try {
    await writeCertificate(folder);
    const etcd = await startEtcd(start, folder, assets.path('etcd'));
    const endpoint = await startKubeApiserver({
      start,
      folder,
      program: assets.path('kube-apiserver'),
      etcd: etcd.endpoint,
      adminToken: randomUUID(),
      extraFlags,
    });
    return { ...own, endpoint, compact: etcd.compact };
  } catch (error) {
    // Stop the processes that started before the failure.
    await own.stop();
    throw error;
  }
}
