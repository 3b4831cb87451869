import { asHandedOver } from '#core/kind/handover.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import { apiVersionOf, type ResourceType } from '#core/object/resource.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { cronJob as cronJobKind } from '#schedules/cron-job/index.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { buildRun, runName } from '#schedules/etcd-defrag-policy/runs.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { createNamespace } from '#test/cluster/world/api.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from '#test/cluster/world/definitions.ts';
import { seed } from './etcd-seed.ts';

const HOUR = 3600;
const DAY = 86_400;
const PER_NAMESPACE = 100;
const LAST_SLOT = Date.parse('2026-06-10T03:00:00Z') / 1000;
/** The last slot of the hourly policies. */
const LAST_HOUR = LAST_SLOT + HOUR;
const IDLE_NOW = instant(LAST_HOUR + HOUR / 2);
const CONTAINER = { name: 'dump', image: 'postgres:18', command: ['sh', '-ec', 'pg_dump > /backups/x'] };
const JOB_SPEC = { backoffLimit: 2, template: { spec: { restartPolicy: 'Never', containers: [CONTAINER] } } };

const time = (seconds: number): string => formatInstant(instant(seconds));

const lastSlots = (count: number) => Array.from({ length: count }, (_, days) => LAST_SLOT - days * DAY);

function metadataOf(index: number) {
  return {
    name: `nightly-${index}`,
    namespace: `team-${Math.floor(index / PER_NAMESPACE)}`,
    uid: crypto.randomUUID(),
    creationTimestamp: time(LAST_SLOT - 30 * DAY),
  };
}

function cronJob(index: number): KubeObject {
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: metadataOf(index),
    spec: { schedule: '0 3 * * *', timeZone: 'Etc/UTC', jobTemplate: { spec: JOB_SPEC } },
    status: { lastScheduleTime: time(LAST_SLOT), lastSuccessfulTime: time(LAST_SLOT + 90) },
  };
}

function succeededJob(owner: KubeObject, slot: number): KubeObject {
  const { name, namespace = '' } = owner.metadata;
  const completionTime = time(slot + 90);
  const met = { status: 'True', reason: 'CompletionsReached', lastTransitionTime: completionTime };
  const conditions = ['SuccessCriteriaMet', 'Complete'].map((type) => ({ type, ...met }));
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: `${name}-${slot / 60}`,
      namespace,
      creationTimestamp: time(slot),
      annotations: { 'batch.kubernetes.io/cronjob-scheduled-timestamp': time(slot) },
      ownerReferences: [controllerReference(owner)],
    },
    spec: JOB_SPEC,
    status: { startTime: time(slot), completionTime, succeeded: 1, ready: 0, conditions },
  };
}

/** Every tenth policy is hourly, so each namespace has some. */
function policy(index: number): KubeObject {
  const [schedule, last] = index % 10 === 0 ? ['0 * * * *', LAST_HOUR] : ['0 3 * * *', LAST_SLOT];
  const rule = { freeSpaceAbove: '200Mi', quotaUsageAbove: '80%', minReclaim: '32Mi' };
  return {
    apiVersion: apiVersionOf(POLICY),
    kind: POLICY.kind,
    metadata: metadataOf(index),
    spec: {
      clusterRef: { name: 'etcd' },
      schedule,
      concurrencyPolicy: 'Forbid',
      historyLimit: 40,
      rule,
    },
    status: { lastScheduleTime: time(last), lastSuccessfulTime: time(last + 90) },
  };
}

function completeDefrag(owner: KubeObject, at: number): KubeObject {
  const slot = instant(at);
  const name = runName(owner.metadata.name, slot);
  const run = buildRun(owner as Parameters<typeof buildRun>[0], 'etcd', { name, slot });
  return {
    ...run,
    metadata: { ...run.metadata, creationTimestamp: time(slot) },
    status: { phase: 'Complete', startedAt: time(slot + 12), completedAt: time(slot + 90) },
  };
}

/** Stores the schedules and their runs, one namespace at a time. */
async function seedAll(
  server: ApiServer,
  [scheduleType, runType]: readonly [ResourceType, ResourceType],
  schedules: readonly KubeObject[],
  runsOf: (schedule: KubeObject) => readonly KubeObject[],
): Promise<Instant> {
  for (let first = 0; first < schedules.length; first += PER_NAMESPACE) {
    const some = schedules.slice(first, first + PER_NAMESPACE);
    await createNamespace(server, metadataOf(first).namespace);
    await seed(server, scheduleType, some);
    await seed(server, runType, some.flatMap(runsOf));
  }
  return IDLE_NOW;
}

/** Stores daily CronJobs with three succeeded Jobs each. @returns a time at which none is due */
export function seedHealthyCronJobs(server: ApiServer, count: number): Promise<Instant> {
  const cronJobs = Array.from({ length: count }, (_, index) => cronJob(index));
  return seedAll(server, [CRON_JOB, JOB], cronJobs, (owner) =>
    lastSlots(3).map((slot) => succeededJob(owner, slot)),
  );
}

/** Stores daily CronJobs that Minutehand schedules, without Jobs. @returns a time at which none is due */
export function seedHandedOverCronJobs(
  server: ApiServer,
  count: number,
  annotationsOf: (index: number) => Readonly<Record<string, string>>,
): Promise<Instant> {
  const cronJobs = Array.from({ length: count }, (_, index) => {
    const native = cronJob(index);
    const metadata = { ...native.metadata, annotations: annotationsOf(index) };
    return asHandedOver(cronJobKind, { ...native, metadata });
  });
  return seedAll(server, [CRON_JOB, JOB], cronJobs, () => []);
}

export interface PolicyWorld {
  /** A time at which no policy is due. */
  readonly now: Instant;
  readonly hourly: number;
  /** Makes the runs of the hourly policies for this slot complete. */
  readonly finish: (slot: Instant) => Promise<void>;
}

/** Stores daily and hourly EtcdDefragPolicies with their complete runs. */
export async function seedHealthyPolicies(
  server: ApiServer,
  count: number,
  runs: number,
): Promise<PolicyWorld> {
  await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
  const policies = Array.from({ length: count }, (_, index) => policy(index));
  const hourly = new Set(policies.filter((_, index) => index % 10 === 0));
  const hours = Array.from({ length: runs }, (_, back) => LAST_HOUR - back * HOUR);
  const now = await seedAll(server, [POLICY, DEFRAG], policies, (owner) =>
    (hourly.has(owner) ? hours : lastSlots(runs)).map((slot) => completeDefrag(owner, slot)),
  );
  const finish = (slot: Instant): Promise<void> =>
    seed(
      server,
      DEFRAG,
      [...hourly].map((owner) => completeDefrag(owner, slot)),
    );
  return { now, hourly: hourly.size, finish };
}
