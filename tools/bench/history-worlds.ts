import { hash } from 'node:crypto';
import { type BackupFields, newBackup } from '#backups/api/backup.ts';
import { BACKUP, BACKUP_JOB, JOB_DRIVER_GROUP, PLAN } from '#backups/api/resources.ts';
import * as plans from '#backups/plan/runs.ts';
import { minuteRunName } from '#core/kind/run-fields.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { apiVersionOf, type ResourceType } from '#core/object/resource.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import * as policies from '#schedules/etcd-defrag-policy/runs.ts';

const HOUR = 3600;
const DAY = 24 * HOUR;
/** A midnight with a typical sweep: none of ten namespaces, and two of a hundred. */
export const SLOT = instant(22_003 * DAY);

export interface HistoryWorld {
  readonly scenario: string;
  readonly type: ResourceType;
  readonly runType: ResourceType;
  readonly schedules: readonly KubeObject[];
  readonly due: readonly KubeObject[];
  readonly runOf: (schedule: KubeObject, slot: Instant) => KubeObject;
  readonly history: () => readonly (readonly [ResourceType, readonly KubeObject[]])[];
}

const time = (seconds: number): string => formatInstant(instant(seconds));

function scheduleOf(type: ResourceType, index: number, namespaces: number, fields: JsonObject): KubeObject {
  const metadata = {
    name: `app-${index}`,
    namespace: `team-${index % namespaces}`,
    uid: crypto.randomUUID(),
    creationTimestamp: time(SLOT - 400 * DAY),
  };
  return { apiVersion: apiVersionOf(type), kind: type.kind, metadata, ...fields };
}

function finished(run: KubeObject, slot: Instant, status: JsonObject): KubeObject {
  const metadata = { ...run.metadata, creationTimestamp: time(slot) };
  return {
    ...run,
    metadata,
    status: { ...status, startedAt: time(slot + 12), completedAt: time(slot + 97) },
  };
}

function pastRuns(
  { schedules, runOf }: Pick<HistoryWorld, 'schedules' | 'runOf'>,
  count: number,
  interval: number,
): readonly KubeObject[] {
  return schedules.flatMap((one) =>
    Array.from({ length: count }, (_, age) => runOf(one, instant(SLOT - (age + 1) * interval))),
  );
}

function backupOf({
  metadata: { name, namespace = '', creationTimestamp = '' },
  spec,
}: KubeObject): KubeObject {
  const backup = newBackup({
    ...(spec as Pick<BackupFields, 'applicationRef'>),
    name,
    namespace,
    strategyRef: { apiGroup: JOB_DRIVER_GROUP, kind: 'JobBackupStrategy', name: 'dump' },
    takenAt: instant(Date.parse(creationTimestamp) / 1000),
    parameters: { bucket: 'backups' },
    artifact: {
      uri: `s3://backups/${namespace}/${name}`,
      sizeBytes: 1_000_000,
      checksum: `sha256:${hash('sha256', name)}`,
    },
    annotations: { 'minutehand.dev/owner-uid': crypto.randomUUID() },
  });
  return { ...backup, metadata: { ...backup.metadata, creationTimestamp } };
}

const PLAN_SPEC = {
  applicationRef: { kind: 'Redis', name: 'sessions' },
  backupClassName: 'daily',
  schedule: { type: 'cron', cron: '0 */4 * * *' },
};

/** At size 1: 100 four-hourly Plans with 90 days of history. */
export function planWorld(size: number, namespaces = 10, spec = PLAN_SPEC): HistoryWorld {
  const status = { lastScheduleTime: time(SLOT - 4 * HOUR) };
  const schedules = Array.from({ length: 100 }, (_, index) =>
    scheduleOf(PLAN, index, namespaces, { spec, status }),
  );
  const count = Math.ceil(540 * size);
  const runOf: HistoryWorld['runOf'] = (plan, slot) => {
    const name = minuteRunName(plan.metadata.name, slot);
    const ready = {
      type: 'Ready',
      status: 'True',
      reason: 'BackupCompleted',
      message: `Backup ${name} was taken`,
      lastTransitionTime: time(slot + 97),
    };
    return finished(plans.buildRun(plan, spec, { name, slot }), slot, {
      phase: 'Succeeded',
      backupRef: { name },
      conditions: [ready],
    });
  };
  const history: HistoryWorld['history'] = () => {
    const runs = pastRuns({ schedules, runOf }, count, 4 * HOUR);
    return [
      [BACKUP_JOB, runs],
      [BACKUP, runs.map(backupOf)],
    ];
  };
  const scenario = `100 Plans due, ${100 * count} BackupJobs and Backups`;
  return { scenario, type: PLAN, runType: BACKUP_JOB, schedules, due: schedules, runOf, history };
}

/** At size 1: 10,000 daily schedules with ten runs each, of which 1,000 are due. */
export function policyWorld(size: number, namespaces = Math.ceil(100 * size)): HistoryWorld {
  const count = Math.ceil(1000 * size);
  const active = {
    type: 'Active',
    status: 'True',
    reason: 'Scheduled',
    message: 'the schedule is valid and not suspended',
    observedGeneration: 1,
    lastTransitionTime: time(SLOT - DAY),
  };
  const schedules = Array.from({ length: 10 * count }, (_, index) => {
    const hour = index < count ? 0 : 12;
    const rule = { freeSpaceAbove: '200Mi', quotaUsageAbove: '80%', minReclaim: '32Mi' };
    return scheduleOf(POLICY, index, namespaces, {
      spec: { clusterRef: { name: `app-${index}` }, schedule: `0 ${hour} * * *`, historyLimit: 10, rule },
      status: {
        lastScheduleTime: time(SLOT - DAY + hour * HOUR),
        lastSuccessfulTime: time(SLOT - DAY + 97),
        conditions: [active],
      },
    });
  });
  const runOf: HistoryWorld['runOf'] = (policy, slot) => {
    const { name } = policy.metadata;
    return finished(policies.buildRun(policy, name, { name: policies.runName(name, slot), slot }), slot, {
      phase: 'Complete',
    });
  };
  const history: HistoryWorld['history'] = () => [[DEFRAG, pastRuns({ schedules, runOf }, 10, DAY)]];
  const scenario = `${count} of ${10 * count} schedules due, ${100 * count} finished runs`;
  return {
    scenario,
    type: POLICY,
    runType: DEFRAG,
    schedules,
    due: schedules.slice(0, count),
    runOf,
    history,
  };
}
