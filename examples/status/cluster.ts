/** Prints the objects of a small, invented cluster, as they are at 2026-11-30T09:20:00Z. */
const NOW = Date.parse('2026-11-30T09:20:00Z') / 60_000;
const DAY = 1440;
const BACKUPS = 'backups.cozystack.io/v1alpha1';
const JOB_DRIVER = 'jobdriver.backups.cozystack.io';

const items: object[] = [];
const at = (minute: number) => new Date(minute * 60_000).toISOString().replace('.000', '');

/** Adds an object, and returns a reference to it for its dependents. */
function add(apiVersion: string, kind: string, id: string, minute: number, { metadata, ...body }: Body) {
  const [name, namespace] = id.split('/').reverse();
  const uid = `00000000-0000-4000-8000-${String(items.length).padStart(12, '0')}`;
  const identity = { name, namespace, uid, creationTimestamp: at(minute) };
  items.push({ apiVersion, kind, metadata: { ...identity, ...metadata }, ...body });
  return [{ apiVersion, kind, name, uid, controller: true }];
}
type Body = { metadata?: object; spec: object; status?: object };

/** One slot for each letter, the last one `age` minutes ago. S: succeeded, F: failed, A: active. */
function slots(outcomes: string, every: number, age: number): [string, number][] {
  return [...outcomes].map((outcome, index) => [outcome, NOW - age - (outcomes.length - 1 - index) * every]);
}

function jobStatus(outcome: string, slot: number): object {
  const [startTime, end] = [at(slot), at(slot + 4)];
  const condition = { status: 'True', lastTransitionTime: end };
  if (outcome === 'A') return { startTime, active: 1 };
  if (outcome === 'F')
    return {
      startTime,
      failed: 1,
      conditions: [{ ...condition, type: 'Failed', reason: 'BackoffLimitExceeded' }],
    };
  return { startTime, completionTime: end, succeeded: 1, conditions: [{ ...condition, type: 'Complete' }] };
}

/** @param state of the container of the last Job's pod */
function cronJob(id: string, schedule: string, runs: [string, number][], state?: object, suspend = false) {
  const pod = { restartPolicy: 'Never', containers: [{ name: 'main', image: `registry.example/${id}:2.4` }] };
  const spec = { template: { spec: pod } };
  const last = runs.at(-1)?.[1] ?? NOW;
  const success = runs.findLast(([outcome]) => outcome === 'S')?.[1] ?? NOW;
  const owner = add('batch/v1', 'CronJob', id, NOW - 90 * DAY, {
    spec: { schedule, suspend, concurrencyPolicy: 'Forbid', jobTemplate: { spec } },
    status: { lastScheduleTime: at(last), lastSuccessfulTime: at(success + 4) },
  });
  for (const [outcome, slot] of runs) {
    const ownerReferences = add('batch/v1', 'Job', `${id}-${slot}`, slot, {
      metadata: { ownerReferences: owner },
      spec,
      status: jobStatus(outcome, slot),
    });
    if (slot !== last || state === undefined) continue;
    add('v1', 'Pod', `${id}-${slot}-x7k2p`, slot, {
      metadata: { ownerReferences, labels: { 'batch.kubernetes.io/job-name': ownerReferences[0]?.name } },
      spec: pod,
      status: { phase: outcome === 'F' ? 'Failed' : 'Pending', containerStatuses: [{ name: 'main', state }] },
    });
  }
}

/** A daily backup whose last restore test has passed, after one that failed. */
function plan(namespace: string, name: string) {
  const applicationRef = { apiGroup: 'apps', kind: 'StatefulSet', name };
  const strategyRef = { apiGroup: JOB_DRIVER, kind: 'JobBackupStrategy', name: 'postgres-s3' };
  const spec = { applicationRef, backupClassName: 'postgres-s3' };
  const [planRef, last] = [{ name }, NOW - 440];
  add(BACKUPS, 'BackupClass', spec.backupClassName, 0, {
    spec: { strategies: [{ application: { apiGroup: 'apps', kind: 'StatefulSet' }, strategyRef }] },
  });
  const template = { spec: { containers: [{ name: 'dump', image: 'postgres:17' }] } };
  add(`${JOB_DRIVER}/v1alpha1`, strategyRef.kind, strategyRef.name, 0, { spec: { template } });
  const ownerReferences = add(BACKUPS, 'Plan', `${namespace}/${name}`, NOW - 90 * DAY, {
    spec: { ...spec, schedule: { cron: '0 2 * * *' } },
    status: { lastScheduleTime: at(last) },
  });
  for (const [, slot] of slots('SSSSSSS', DAY, 440))
    add(BACKUPS, 'BackupJob', `${namespace}/${name}-${slot}`, slot, {
      metadata: { ownerReferences, annotations: { 'minutehand.dev/slot': at(slot) } },
      spec: { ...spec, planRef },
      status: { phase: 'Succeeded', startedAt: at(slot + 1), completedAt: at(slot + 9) },
    });
  for (const [outcome, slot] of slots('SFS', DAY, 440)) {
    const result =
      outcome === 'S'
        ? { result: 'Passed', restoreSeconds: 190 }
        : { result: 'Failed', message: 'the table orders is empty' };
    const test = { ...result, requestedAt: at(slot + 10), completedAt: at(slot + 15) };
    const artifact = { uri: `s3://backups/${namespace}/${name}-${slot}.pgdump`, sizeBytes: 412_000_000 };
    add(BACKUPS, 'Backup', `${namespace}/${name}-${slot}`, slot + 9, {
      metadata: { annotations: { 'minutehand.dev/verification': JSON.stringify(test) } },
      spec: { applicationRef, planRef, strategyRef, takenAt: at(slot + 9) },
      status: { phase: 'Ready', artifact },
    });
  }
}

cronJob('billing/invoices', '0 * * * *', slots('SSSSSSSA', 60, 20), {
  waiting: {
    reason: 'ImagePullBackOff',
    message: 'Back-off pulling image "registry.example/billing/invoices:2.4"',
  },
});
cronJob('shop/export', '30 3 * * *', slots('SSFSSSSFFF', DAY, 350), {
  terminated: { exitCode: 1, message: 'FATAL: password authentication failed for user "export"' },
});
cronJob('shop/newsletter', '0 8 * * *', slots('SSS', DAY, 80 + 4 * DAY), undefined, true);
cronJob('search/reindex', '15 * * * *', slots('SSSFSSSSSS', 60, 5));
plan('shop', 'orders');

export const CLUSTER: string = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
export const CLUSTER_TIME: string = at(NOW);

if (import.meta.filename === process.argv[1]) console.log(CLUSTER);
