import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { BACKUP_JOB, JOB_BACKUP_STRATEGY, PLAN } from '#backups/api/resources.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { startTick } from '#test/cluster/support/tick-process.ts';
import { create, createNamespace } from '#test/cluster/world/api.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from '#test/cluster/world/definitions.ts';
import { requestsSentTo } from '#test/cluster/world/sent.ts';
import { seed } from './etcd-seed.ts';
import type { HistoryOptions } from './history.section.ts';
import { type HistoryWorld, planWorld, SLOT } from './history-worlds.ts';
import type { Measurement, Section } from './section.ts';
import { withServer } from './with-server.ts';

const NAMESPACE = 'team-0';
const template = {
  spec: { restartPolicy: 'Never', containers: [{ name: 'dump', image: 'dump', args: ['#'.repeat(2000)] }] },
};
const RETENTION = {
  'minutehand.dev/retention': 'latest=6,daily=7,weekly=4,monthly=12',
  'minutehand.dev/successful-history-limit': '3',
};

function jobOf({ metadata: { name, namespace, creationTimestamp } }: KubeObject): KubeObject {
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: `${name}-backup`,
      namespace,
      creationTimestamp,
      labels: { 'jobdriver.backups.cozystack.io/mode': 'backup' },
    },
    spec: { template },
    status: { succeeded: 1, conditions: [{ type: 'Complete', status: 'True' }] },
  };
}

async function populate(server: ApiServer, world: HistoryWorld): Promise<string> {
  await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
  for (const name of new Set(world.schedules.map(({ metadata }) => metadata.namespace)))
    await createNamespace(server, name);
  const { group, version, kind } = JOB_BACKUP_STRATEGY;
  await create(server, JOB_BACKUP_STRATEGY, {
    apiVersion: `${group}/${version}`,
    kind,
    metadata: { name: 'dump' },
    spec: { template, deleteTemplate: template },
  });
  await seed(server, PLAN, world.schedules);
  for (const [type, objects] of world.history()) {
    await seed(server, type, objects);
    if (type === BACKUP_JOB) await seed(server, JOB, objects.map(jobOf));
  }
  const config = join(server.folder, 'config.yaml');
  await writeFile(config, 'jobDriver: manage\nbudgets: { maxDeletes: 500, cleanupTime: 40s }\n');
  return config;
}

async function measureAll(
  server: ApiServer,
  bundle: string,
  world: HistoryWorld,
): Promise<readonly Measurement[]> {
  const config = await populate(server, world);
  const sent = requestsSentTo(server);
  const minutes = Array.from({ length: 230 }, (_, index) => instant(SLOT - 60 * (230 - index)));
  const sweeps = minutes.filter((at) => isSweepDue(NAMESPACE, at));
  async function measure(subject: string, line: string, pass = 0): Promise<Measurement> {
    const [command, ...flags] = line.split(' ');
    await sent.next();
    const ticker = { bundle, kubeconfig: server.kubeconfig, config, command };
    const { code, milliseconds, usage, stderr } = await startTick(ticker, sweeps[pass], flags).ended;
    if (code !== 0 || usage === undefined)
      throw new Error(`${line} exited with ${code}: ${stderr.slice(0, 2000)}`);
    const requests = (await sent.next()).map(({ verb, objectRef }) => `${verb} ${objectRef?.resource}`);
    const count = (what: string) => requests.filter((one) => one === what).length;
    const note = `peak ${usage.peak.toFixed(0)} MiB, CPU ${usage.cpu.toFixed(0)} ms, ${count('create jobs')} deletions started, ${count('delete backupjobs')} BackupJobs pruned`;
    return {
      scenario: '100 Plans with their BackupJobs, Backups and Jobs',
      subject,
      runs: [milliseconds],
      items: 1,
      note,
    };
  }
  const backup = world.runOf(world.schedules[0], instant(SLOT - 4 * 3600)).metadata.name;
  const results = [await measure('sweep', 'reconcile')];
  for (const line of [
    'explain plan/app-0',
    'get backups --plan app-0',
    `restore backup/${backup} --dry-run=server`,
  ])
    results.push(await measure(line, `${line} -n ${NAMESPACE}`));
  await seed(
    server,
    PLAN,
    world.schedules.map((one) => ({ ...one, metadata: { ...one.metadata, annotations: RETENTION } })),
  );
  for (const pass of [1, 2]) results.push(await measure(`sweep ${pass} with retention`, 'reconcile', pass));
  return results;
}

/**
 * The cost of cleanup, and of the commands for one object, with all history in one namespace by default.
 * Target: 250 MiB for a sweep.
 */
export function cleanupSection({ size, namespaces = 1 }: HistoryOptions): Section {
  return {
    name: 'cleanup',
    repeatsWithBaseline: true,
    run: async (say, bundle) => {
      const reason = missingReason(readAssets());
      if (reason === undefined)
        return withServer((server) => measureAll(server, bundle, planWorld(size, namespaces)));
      say(`skipped because ${reason}: run npm run cluster:setup`);
      return [];
    },
  };
}
