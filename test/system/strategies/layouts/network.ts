import { randomInt } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { onTestFinished } from 'vitest';
import type { Layout } from '#test/support/layouts.ts';

/** Listens on a loopback address of its own, and returns that address. Without a target, it counts and hangs up. */
async function listen(port: number, target: string | undefined, onStray: () => void): Promise<string> {
  const address = `127.${randomInt(1, 255)}.${randomInt(1, 255)}.${randomInt(1, 255)}`;
  const server = createServer((client) => {
    if (target === undefined) {
      onStray();
      client.destroy();
      return;
    }
    const upstream = connect(Number(target), '127.0.0.1');
    for (const socket of [client, upstream]) {
      socket.setNoDelay(true);
      socket.on('error', () => client.destroy() && upstream.destroy());
    }
    client.pipe(upstream).pipe(client);
  });
  await new Promise<void>((resolve) => server.listen(port, address, resolve));
  onTestFinished(() => void server.close());
  return address;
}

/**
 * Writes a hosts file for a layout. The names of its primary lead to the first port, and its other pods to the second.
 * Every other Service leads to no server.
 */
export async function networkOf(layout: Layout, file: string, primary: string, replica: string) {
  const { truth, services } = layout;
  const network = { hosts: file, strays: 0 };
  const [right, standby, wrong] = await Promise.all(
    [primary, replica, undefined].map((target) => listen(truth.port, target, () => network.strays++)),
  );
  const addresses = new Map(services.map(({ metadata }) => [metadata.name, wrong]));
  const { replicas = 1, serviceName } = layout.find(truth.application).spec;
  for (let ordinal = 0; serviceName && ordinal < replicas; ordinal++) {
    const pod = `${truth.application.name}-${ordinal}.${serviceName}`;
    addresses.set(pod, ordinal === truth.primaryPod ? right : standby);
  }
  for (const host of truth.hosts) addresses.set(host, right);
  const lines = [...addresses].map(
    ([name, address]) => `${address} ${name} ${name}.shop ${name}.shop.svc ${name}.shop.svc.cluster.local`,
  );
  await writeFile(file, `127.0.0.1 localhost\n${lines.join('\n')}\n`, { mode: 0o644 });
  return network;
}
