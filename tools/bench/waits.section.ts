import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { parse } from 'yaml';
import { guideCommands, PLAN, postgresWorkload, VALUES } from '#test/cluster/backups/guide.ts';
import { runPod } from '#test/cluster/backups/kubelet.ts';
import { MISSING, startServices } from '#test/cluster/backups/services.ts';
import { startTickNode } from '#test/cluster/extra-ticks/tick-node.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { withDistantSlot } from '#test/cluster/support/distant-slot.ts';
import { until } from '#test/cluster/support/until.ts';
import type { Measurement, Section } from './section.ts';
import { withServer } from './with-server.ts';

const SCENARIOS = {
  'run --wait, then verify --wait': ['run plan/db', 'verify plan/db'],
  'restore --wait, with its undo Backup': ['restore plan/db --yes'],
};
/** The flags of each user. The first may do everything but create Jobs. */
const SUBJECTS = { 'scheduled ticks alone': ['--as', 'dana'], 'with extra ticks': [] };
/** A command starts at any second of the minute, so half a minute before a tick on average. */
const START_SECOND = 30;

type Services = Awaited<ReturnType<typeof startServices>>;

/** Follows the guide to backups, and returns the Secrets for the pods. */
async function setUp(server: ApiServer, services: Services) {
  const { kubectl, install } = guideCommands(() => server);
  const { PGHOST: host, PGPORT: port, PGPASSWORD } = services.secrets['orders-backup'];
  const secrets = { 'backup-s3': services.secrets['backup-s3'], login: { host, port, admin: PGPASSWORD } };
  await services.sql('CREATE DATABASE orders');
  await services.sql('CREATE TABLE items AS SELECT generate_series(1, 1000) AS id', 'orders');
  await kubectl('create namespace shop');
  await kubectl('create serviceaccount default');
  for (const name of Object.keys(secrets)) await kubectl(`create secret generic ${name}`);
  await kubectl('create -f -', postgresWorkload());
  await install(VALUES.replace('backups/production', 'backups'));
  const plan = parse(withDistantSlot(PLAN));
  await until('Plans are served', () => kubectl('apply -f -', plan).catch(() => undefined));
  await kubectl('create clusterrole reader --verb=get,list --resource=*.*');
  await kubectl('create clusterrolebinding reader --clusterrole=reader --user=dana');
  await kubectl('create rolebinding runner --clusterrole=cluster-admin --user=dana');
  return secrets;
}

async function time(bundle: string, lines: readonly string[], flags: readonly string[]): Promise<number> {
  const start = performance.now();
  for (const line of lines)
    await execa(process.execPath, [bundle, ...line.split(' '), '-n', 'shop', '--wait', '10m', ...flags]);
  return performance.now() - start;
}

async function measure(server: ApiServer, services: Services, bundle: string): Promise<Measurement[]> {
  const secrets = await setUp(server, services);
  await server.controllerManager(['cronjob', 'job']);
  const now = (): string => `${new Date().toISOString().slice(0, 19)}Z`;
  const node = await startTickNode(server, {
    bundle,
    runWorkload: (pod) => runPod(server, pod, secrets, now(), {}, {}),
  });
  const measurements: Measurement[] = [];
  try {
    for (const [scenario, lines] of Object.entries(SCENARIOS)) {
      for (const [subject, flags] of Object.entries(SUBJECTS)) {
        await sleep((START_SECOND * 1000 - (Date.now() % 60_000) + 60_000) % 60_000);
        const before = node.ticks.length;
        const took = await time(bundle, lines, ['--kubeconfig', server.kubeconfig, ...flags]);
        const extra = node.ticks.slice(before).filter(({ pod }) => pod.metadata.name.includes('-extra-'));
        measurements.push({ scenario, subject, items: 1, runs: [took], note: `${extra.length} extra ticks` });
      }
    }
  } finally {
    await node.stop();
  }
  return measurements;
}

/**
 * Times the commands on a small PostgreSQL database, with the real CronJob and Job controllers, and pods as processes.
 * Target: at most a quarter of the time with scheduled ticks alone.
 */
export const waitsSection: Section = {
  name: 'waits',
  async run(say, bundle) {
    if (MISSING.length > 0) {
      say(`skipped: needs ${MISSING.join(', ')}`);
      return [];
    }
    return withServer(async (server) => {
      const services = await startServices(server.start);
      return measure(server, services, bundle).finally(services.stop);
    });
  },
};
