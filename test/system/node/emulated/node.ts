import { writeFile } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import { kubeconfigText } from '#test/cluster/support/kubeconfig.ts';
import { request } from '#test/cluster/support/request.ts';
import type { Start } from '#test/cluster/support/started-process.ts';
import { until } from '#test/cluster/support/until.ts';
import { freePort } from '#test/support/free-port.ts';
import { type ControlPlane, NETWORK } from './control-plane.ts';
import { buildDisk } from './disk.ts';
import type { Packages } from './packages.ts';

const BOOT_TIMEOUT = 600_000;
const KERNEL_OPTIONS = [
  'root=/dev/nvme0n1 rootwait rw init=/init console=ttyS0 quiet panic=-1',
  'mitigations=off init_on_alloc=0 apparmor=0 audit=0 no_timer_check ipv6.disable=1 nowatchdog',
  'tsc=reliable norandmaps',
].join(' ');

function kubeletFiles({ ca, nodeToken, kubeletClient }: ControlPlane, port: number): Record<string, string> {
  const configuration = {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    port,
    authentication: { x509: { clientCAFile: '/etc/kubernetes/client.crt' } },
    authorization: { mode: 'AlwaysAllow' },
    cgroupDriver: 'cgroupfs',
    makeIPTablesUtilChains: false,
    imageGCHighThresholdPercent: 100,
    runtimeRequestTimeout: '10m',
    // Nothing answers there, but the kubelet emits a Warning event for each pod if this is not set.
    clusterDNS: ['127.0.0.1'],
  };
  return {
    'kubelet.json': JSON.stringify(configuration),
    'client.crt': kubeletClient,
    kubeconfig: kubeconfigText({ url: 'https://10.96.0.1', ca }, nodeToken),
  };
}

/** The guest can reach only the API server. The node is named localhost, so the API server finds the forwarded port. */
function network(apiServer: string, kubeletPort: number): string {
  return [
    `user,id=net,restrict=on,ipv6=off,net=${NETWORK}`,
    `guestfwd=tcp:10.96.0.1:443-cmd:socat - TCP:${new URL(apiServer).host}`,
    `hostfwd=tcp:127.0.0.1:${kubeletPort}-10.96.0.15:${kubeletPort}`,
  ].join(',');
}

async function isReady(plane: ControlPlane): Promise<boolean> {
  const { body } = await request(plane, 'GET', '/api/v1/nodes/localhost');
  const { conditions = [] } = (body.status ?? {}) as { conditions?: { type: string; status: string }[] };
  return conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
}

/** Boots a guest with containerd and the kubelet under software emulation, and waits until it is a Ready node. */
export async function startNode(
  start: Start,
  folder: string,
  packages: Packages,
  plane: ControlPlane,
): Promise<void> {
  const port = await freePort();
  const { disk, kernel } = await buildDisk(folder, packages, kubeletFiles(plane, port));
  const qemu = await start('qemu-system-x86_64', [
    ...'-accel tcg,tb-size=1024 -cpu Westmere -smp 1 -m 3072'.split(' '),
    ...'-nodefaults -no-reboot -display none -serial stdio'.split(' '),
    ...['-kernel', kernel, '-append', KERNEL_OPTIONS],
    // The cloud kernel has NVMe and ext4 built in, so it needs no initrd.
    ...[
      '-drive',
      `file=${disk},id=disk,if=none,format=raw,cache=unsafe`,
      '-device',
      'nvme,drive=disk,serial=1',
    ],
    ...['-netdev', network(plane.url, port), '-device', 'virtio-net-pci,netdev=net,romfile='],
  ]);
  // Linux can share the CPU equally between sessions, whatever the priority of their processes.
  await writeFile(`/proc/${qemu.pid}/autogroup`, '-15').catch(() => {});
  const ready = async () => {
    if (!qemu.isRunning()) throw new Error('qemu has ended');
    await setTimeout(1000);
    return (await isReady(plane)) || undefined;
  };
  await until('the node is Ready', ready, BOOT_TIMEOUT).catch(async (error: Error) => {
    throw new Error(`${error.message}. The console's last output:\n${(await qemu.log()).slice(-4000)}`);
  });
}
