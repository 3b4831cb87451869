/** Compares the ticks of 100 Plans that the Job driver runs, with and without a large history. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  STORAGE_CHECK_ANNOTATION,
  VERIFICATION_ANNOTATION,
  VERIFY_REQUEST_ANNOTATION,
} from '#backups/api/annotations.ts';
import { BACKUP, BACKUP_JOB, JOB_BACKUP_STRATEGY, PLAN } from '#backups/api/resources.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { mustKubectl, POLICIES } from '#test/cluster/support/install-policies.ts';
import { startTick, type Ticker } from '#test/cluster/support/tick-process.ts';
import { createNamespace, listAll } from '#test/cluster/world/api.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from '#test/cluster/world/definitions.ts';
import { requestsSentTo } from '#test/cluster/world/sent.ts';
import { seed, unseed } from './etcd-seed.ts';
import { type HistoryOptions, profile } from './history.section.ts';
import { type HistoryWorld, planWorld, SLOT } from './history-worlds.ts';
import { type ProcessSample, summarize } from './process-samples.ts';
import { accountOf } from './scale.section.ts';
import { buildsWith, type Measurement, type Section } from './section.ts';
import { takeTurns } from './turns.ts';
import { withServer } from './with-server.ts';

const STRATEGIES = join(POLICIES, '../examples/strategies');
/** An idle tick is short, so its median needs more samples in each round. */
const IDLE_TURNS = 4;
const PREVIOUS_SLOT = formatInstant(instant(SLOT - 4 * 3600));
const STRATEGY_REF = {
  apiGroup: JOB_BACKUP_STRATEGY.group,
  kind: JOB_BACKUP_STRATEGY.kind,
  name: 'postgres-s3',
};
const PLAN_SPEC = {
  applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'orders' },
  backupClassName: 'postgres-s3',
  schedule: { type: 'cron', cron: '0 */4 * * *' },
};

/** One tick: its time, memory and API requests. */
interface Sample extends ProcessSample {
  readonly requests: string;
}

type ScenarioSample = readonly [scenario: string, sample: Sample];

interface Site {
  readonly server: ApiServer;
  readonly world: HistoryWorld;
  readonly namespaces: readonly string[];
  /** Runs a tick, and throws unless it creates this many Jobs. */
  readonly tick: (now: Instant, jobs: number, bundle: string) => Promise<Sample>;
}

function application(namespace: string): readonly JsonObject[] {
  const labels = { app: 'orders' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'postgres:17' }] } };
  const spec = { serviceName: 'orders', selector: { matchLabels: labels }, template };
  const metadata = { name: 'orders', namespace };
  const service = { clusterIP: 'None', selector: labels, ports: [{ port: 5432 }] };
  return [
    { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata, spec },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: service },
  ];
}

async function openSite(server: ApiServer, world: HistoryWorld): Promise<Site> {
  const namespaces = [...new Set(world.schedules.map(({ metadata }) => metadata.namespace ?? ''))];
  await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
  for (const namespace of namespaces) await createNamespace(server, namespace);
  const items = namespaces.flatMap(application);
  await mustKubectl(server, ['apply', '-f', '-'], { apiVersion: 'v1', kind: 'List', items });
  // The examples have the class, the strategy and a role, and also two Plans in this namespace.
  await createNamespace(server, 'shop');
  await mustKubectl(server, ['apply', '-f', STRATEGIES]);
  await mustKubectl(server, ['delete', 'plans', '--all', '-n', 'shop']);
  const config = join(server.folder, 'config.yaml');
  await writeFile(config, 'jobDriver: manage\n');
  const kubeconfig = await accountOf(server, 'minutehand-job-driver');
  const binding = [
    '--clusterrole=minutehand-applications-statefulsets',
    '--serviceaccount=ticks:minutehand-reconcile',
  ];
  await mustKubectl(server, ['create', 'clusterrolebinding', 'applications', ...binding]);
  const sent = requestsSentTo(server);
  async function tick(now: Instant, jobs: number, bundle: string): Promise<Sample> {
    const ticker: Ticker = { bundle, kubeconfig, config };
    await sent.next();
    const { code, milliseconds, usage, stderr } = await startTick(ticker, now).ended;
    const entries = await sent.next();
    const created = entries.filter(
      ({ verb, objectRef }) => verb === 'create' && objectRef?.resource === 'jobs',
    );
    if (code !== 0 || usage === undefined || created.length !== jobs)
      throw new Error(
        `the tick created ${created.length} Jobs and exited with ${code}: ${stderr.slice(0, 2000)}`,
      );
    const readsJobs = entries.some(({ objectRef }) => objectRef?.resource === 'jobs');
    if (jobs === 0 && readsJobs) throw new Error(`the tick was not idle: ${profile(entries)}`);
    return { milliseconds, ...usage, requests: profile(entries) };
  }
  return { server, world, namespaces, tick };
}

async function allJobs({ server, namespaces }: Site): Promise<readonly KubeObject[]> {
  const lists = await Promise.all(namespaces.map((namespace) => listAll(server, JOB, namespace)));
  return lists.flat() as unknown as KubeObject[];
}

function withTests(plan: KubeObject): KubeObject {
  return { ...plan, metadata: { ...plan.metadata, annotations: { 'minutehand.dev/verify': 'each' } } };
}

/** Records a passed test, and on the newest Backup a check of the storage. Otherwise the ticks would request both. */
function withoutOpenWork(backup: KubeObject): KubeObject {
  const { creationTimestamp: at = '' } = backup.metadata;
  const times = { requestedAt: at, completedAt: at };
  const check = { ...times, from: formatInstant(instant(0)), to: at };
  const annotations = {
    ...backup.metadata.annotations,
    [VERIFY_REQUEST_ANNOTATION]: at,
    [VERIFICATION_ANNOTATION]: JSON.stringify({ ...times, result: 'Passed' }),
    ...(at === PREVIOUS_SLOT && { [STORAGE_CHECK_ANNOTATION]: JSON.stringify(check) }),
  };
  const spec = { ...(backup.spec as JsonObject), strategyRef: STRATEGY_REF };
  return { ...backup, metadata: { ...backup.metadata, annotations }, spec };
}

function completed(job: KubeObject): KubeObject {
  const { resourceVersion: _version, ...metadata } = job.metadata;
  const completionTime = formatInstant(instant(SLOT + 20));
  const conditions = [{ type: 'Complete', status: 'True' }];
  return {
    ...job,
    apiVersion: 'batch/v1',
    kind: JOB.kind,
    metadata,
    status: { succeeded: 1, completionTime, conditions },
  };
}

/** The last minute before the slot in which nothing is swept. */
function quietTime({ namespaces }: Site): Instant {
  let now = instant(SLOT - 60);
  while (['', ...namespaces].some((namespace) => isSweepDue(namespace, now))) now = instant(now - 60);
  return now;
}

/** Runs the ticks of one slot, and then removes what they have created. */
async function runSlot(site: Site, bundle: string): Promise<readonly ScenarioSample[]> {
  const { server, world, tick } = site;
  const { schedules, runOf } = world;
  const samples: ScenarioSample[] = [];
  await seed(server, PLAN, schedules.map(withTests));
  // The API server is still busy with the new Plans during the first tick.
  await tick(quietTime(site), 0, bundle);
  for (let turn = 0; turn < IDLE_TURNS; turn++)
    samples.push(['idle', await tick(quietTime(site), 0, bundle)]);
  samples.push(['100 Plans are due', await tick(instant(SLOT + 10), schedules.length, bundle)]);
  // All Jobs together exceed the size of one etcd transaction.
  for (const job of await allJobs(site)) await seed(server, JOB, [completed(job)]);
  samples.push([
    '100 Backups are recorded and tested',
    await tick(instant(SLOT + 30), schedules.length, bundle),
  ]);
  const runs = schedules.map((plan) => runOf(plan, SLOT));
  await unseed(server, JOB, await allJobs(site));
  await unseed(server, BACKUP_JOB, runs);
  await unseed(server, BACKUP, runs);
  return samples;
}

async function measure(
  site: Site,
  subject: string,
  { rounds, baseline }: BackupsOptions,
  say: (line: string) => void,
): Promise<readonly Measurement[]> {
  const all: ScenarioSample[] = [];
  const slots = await takeTurns(buildsWith(baseline), rounds, ({ bundle }) => runSlot(site, bundle));
  for (const [{ suffix }, samples] of slots) {
    for (const [name, sample] of samples.flat()) {
      const scenario = name + suffix;
      say(`${scenario}, ${subject}: ${sample.milliseconds.toFixed(0)} ms; ${sample.requests}`);
      all.push([scenario, sample]);
    }
  }
  const scenarios = Map.groupBy(all, ([scenario]) => scenario);
  return [...scenarios].map(([scenario, group]) => {
    const samples = group.map(([, sample]) => sample);
    return { scenario, subject, items: 1, ...summarize(samples) };
  });
}

interface BackupsOptions extends HistoryOptions {
  /** Another build, which is measured too. */
  readonly baseline: string | undefined;
}

async function compare(
  server: ApiServer,
  options: BackupsOptions,
  say: (line: string) => void,
): Promise<readonly Measurement[]> {
  const world = planWorld(options.size, options.namespaces, PLAN_SPEC);
  const site = await openSite(server, world);
  for (const { bundle } of buildsWith(options.baseline)) await runSlot(site, bundle);
  const without = await measure(site, 'without history', options, say);
  let count = 0;
  for (const [type, objects] of world.history()) {
    await seed(server, type, type === BACKUP ? objects.map(withoutOpenWork) : objects);
    count = objects.length;
  }
  return [...without, ...(await measure(site, `with ${count} Backups and BackupJobs`, options, say))];
}

/** Target: with a history, the tick of the slot takes at most 1.3 times as long, and 150 MiB. */
export function backupsSection(options: BackupsOptions): Section {
  return {
    name: 'backups',
    run: async (say) => {
      const reason = missingReason(readAssets());
      if (reason === undefined) return withServer((server) => compare(server, options, say));
      say(`skipped because ${reason}: run npm run cluster:setup`);
      return [];
    },
  };
}
