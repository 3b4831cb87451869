import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { readAssets } from '#test/cluster/support/assets.ts';
import { startControllerManager } from '#test/cluster/support/controller-manager.ts';
import { startEtcd } from '#test/cluster/support/etcd.ts';
import { startKubeApiserver } from '#test/cluster/support/kube-apiserver.ts';
import { kubeconfigText } from '#test/cluster/support/kubeconfig.ts';
import type { Endpoint } from '#test/cluster/support/request.ts';
import type { Start } from '#test/cluster/support/started-process.ts';
import { selfSigned } from '#test/support/certificate.ts';
import type { Packages } from './packages.ts';

/** The guest's network. It is also the service range, so the first address needs no kube-proxy. */
export const NETWORK = '10.96.0.0/24';
/** The flags of the tests without a node that do not apply here. */
const REPLACED =
  /^--(?:audit-|authorization-mode|disable-admission-plugins|service-cluster-ip-range|token-auth-file)/;

export interface ControlPlane extends Endpoint {
  /** The path of the administrator's kubeconfig. */
  readonly kubeconfig: string;
  readonly nodeToken: string;
  /** The certificate that the API server presents to the kubelet. */
  readonly kubeletClient: string;
}

/** Starts etcd, the API server, the controller manager and the scheduler on loopback. */
export async function startControlPlane(
  start: Start,
  folder: string,
  { bin, debian }: Packages,
): Promise<ControlPlane> {
  const write = async (name: string, text: string) => {
    await writeFile(join(folder, name), text, { mode: 0o600 });
    return join(folder, name);
  };
  const [adminToken, nodeToken, client] = [randomUUID(), randomUUID(), selfSigned('kube-apiserver')];
  const users = `${adminToken},admin,admin,system:masters\n${nodeToken},system:node:localhost,node,system:nodes\n`;

  // The host's C library can be older than the one that this etcd needs.
  const libraries = join(debian, 'usr/lib/x86_64-linux-gnu');
  const withLibraries: Start = (program, args) =>
    start(join(libraries, 'ld-linux-x86-64.so.2'), ['--library-path', libraries, program, ...args]);
  const etcd = await startEtcd(withLibraries, folder, join(debian, 'usr/bin/etcd'));

  const flags = [
    `--token-auth-file=${await write('users.csv', users)}`,
    '--authorization-mode=Node,RBAC',
    `--service-cluster-ip-range=${NETWORK}`,
    '--kubelet-preferred-address-types=Hostname',
    `--kubelet-client-certificate=${await write('kubelet-client.crt', client.cert)}`,
    `--kubelet-client-key=${await write('kubelet-client.key', client.key)}`,
  ];
  const endpoint = await startKubeApiserver({
    start: (program, args) => start(program, [...args.filter((flag) => !REPLACED.test(flag)), ...flags]),
    folder,
    program: join(bin, 'kube-apiserver'),
    etcd: etcd.endpoint,
    adminToken,
    extraFlags: [],
  });
  const kubeconfig = await write('kubeconfig', kubeconfigText(endpoint, adminToken));

  await start(join(bin, 'kube-scheduler'), [
    `--kubeconfig=${kubeconfig}`,
    '--secure-port=0',
    '--leader-elect=false',
  ]);
  await startControllerManager(start, readAssets({ KUBEBUILDER_ASSETS: bin }), {
    kubeconfig,
    controllers: ['*'],
    flags: [
      `--root-ca-file=${await write('ca.crt', endpoint.ca)}`,
      `--service-account-private-key-file=${join(folder, 'service-account.key')}`,
      `--flex-volume-plugin-dir=${join(folder, 'volume-plugins')}`,
      '--node-monitor-grace-period=5m',
    ],
  });
  return { ...endpoint, kubeconfig, nodeToken, kubeletClient: client.cert };
}
