import { POLICY, REPOSITORY, SCHEDULE, SNAPSHOT } from '#schedules/snapshot-schedule/resources.ts';
import { createClaim, createWithStatus, writeOperatorStatus } from '#test/cluster/health/operators.ts';
import { NAME, type Site } from '#test/cluster/health/site.ts';
import { DAY, HOUR, MINUTE, NOT_STARTED, type Situation, TOO_LONG } from '#test/cluster/health/situation.ts';
import { tick } from '#test/cluster/health/tick.ts';
import { OPERATOR_TYPES } from '#test/cluster/health/types.ts';

const SUCCEEDED = { phase: 'Succeeded', snapshot: { kopiaSnapshotID: 'k1' } };
const failed = (message: string) => ({
  phase: 'Failed',
  failure: { kopiaErrorClass: 'AuthFailure', message, retryRecommended: false },
});

type Status = { readonly phase: string };

/** Ticks through one slot a day, up to the site's slot. Kopiur gives each new Snapshot the next status. */
async function snapshots(site: Site, days: readonly (readonly Status[])[], spec: object = {}) {
  const first = (1 - days.length) * DAY;
  await createClaim(site, 'data');
  await site.create(REPOSITORY, { spec: { backend: { filesystem: { path: '/backups' } } } });
  await site.create(POLICY, { spec: { repository: { name: NAME }, sources: [{ pvc: { name: 'data' } }] } });
  const schedule = { cron: site.daily(), timezone: 'UTC', jitter: '0s' };
  await site.createAt(first - HOUR, SCHEDULE, { spec: { policyRef: { name: NAME }, schedule, ...spec } });
  await tick(site, first - HOUR + MINUTE);
  for (const [day, statuses] of days.entries()) {
    const slot = first + day * DAY;
    await tick(site, slot + 10);
    const fresh = (await site.list(SNAPSHOT)).filter(({ status }) => status === undefined);
    if (fresh.length !== statuses.length) throw new Error(`the tick created ${fresh.length} Snapshots`);
    for (const [index, { metadata }] of fresh.entries()) {
      const status = statuses[index];
      const endTime = status?.phase === 'Running' ? undefined : site.time(slot + 2 * MINUTE);
      const timing = { startTime: site.time(slot + 20), endTime };
      await writeOperatorStatus(site, slot + 2 * MINUTE, SNAPSHOT, metadata.name, { ...status, timing });
    }
    await tick(site, slot + 3 * MINUTE);
  }
}

/** One slot for two policies. */
async function twoPolicies(site: Site, statuses: readonly Status[]) {
  const spec = { repository: { name: NAME }, sources: [{ pvc: { name: 'logs' } }] };
  await createClaim(site, 'logs');
  await site.create(POLICY, { metadata: { name: 'logs' }, spec });
  const policySelector = { matchExpressions: [{ key: 'skip', operator: 'DoesNotExist' }] };
  await snapshots(site, [statuses], { policyRef: undefined, policySelector });
}

export const SNAPSHOT_SCHEDULES: readonly Situation[] = [
  {
    title: 'the repository rejects the password',
    source: 'operator source',
    plant: (site) => snapshots(site, [[SUCCEEDED], [failed('the repository cannot be opened')]]),
    after: HOUR,
    cause: ['the repository cannot be opened'],
  },
  {
    title: 'one of the two Snapshots of a slot failed',
    source: 'model-written',
    plant: (site) => twoPolicies(site, [failed('the bucket denies access'), SUCCEEDED]),
    after: HOUR,
    cause: ['the bucket denies access'],
  },
  {
    title: 'a Snapshot of two minutes has been running for eight hours',
    source: 'model-written',
    plant: (site) => snapshots(site, [[SUCCEEDED], [{ phase: 'Running' }]]),
    after: 8 * HOUR,
    cause: [TOO_LONG],
  },
  {
    title: 'the policy was deleted',
    source: 'model-written',
    plant: async (site) => {
      await snapshots(site, [[SUCCEEDED]]);
      await site.remove(POLICY, NAME);
      for (const at of [DAY + 10, DAY + 2 * HOUR]) await tick(site, at);
    },
    after: DAY + 2 * HOUR + 30,
    cause: [/policy/i],
  },
  {
    title: 'a Snapshot succeeded after a failure',
    source: 'model-written',
    plant: (site) => snapshots(site, [[failed('timeout')], [SUCCEEDED]]),
    after: HOUR,
    expected: 'healthy',
  },
  {
    title: 'the data has not changed since the last Snapshot',
    source: 'operator source',
    plant: (site) => snapshots(site, [[SUCCEEDED], [{ phase: 'Unchanged' }]]),
    after: HOUR,
    expected: 'healthy',
  },
];

function maintenance(site: Site, lastQuick: number, lastFull: number) {
  const schedule = { quick: { cron: site.hourly() }, full: { cron: site.daily() }, timezone: 'UTC' };
  const status = { quick: { lastRunAt: site.time(lastQuick) }, full: { lastRunAt: site.time(lastFull) } };
  const object = { spec: { repository: { name: NAME }, schedule }, status };
  return createWithStatus(site, OPERATOR_TYPES.maintenance, object, -30 * DAY, Math.max(lastQuick, lastFull));
}

export const MAINTENANCE: readonly Situation[] = [
  {
    title: 'no maintenance has succeeded for five days',
    source: 'kopia/kopia#4279',
    plant: (site) => maintenance(site, -5 * DAY + HOUR + MINUTE, -5 * DAY + MINUTE),
    after: 30 * MINUTE,
    cause: [NOT_STARTED],
  },
  {
    title: 'quick maintenance succeeds, but full maintenance has not for five days',
    source: 'kopia/kopia#3214',
    plant: (site) => maintenance(site, MINUTE, -5 * DAY + MINUTE),
    after: 30 * MINUTE,
    cause: [/full/],
  },
  {
    title: 'a full run took the place of the quick one',
    source: 'operator source',
    plant: (site) => maintenance(site, -HOUR + MINUTE, 10 * MINUTE),
    after: 30 * MINUTE,
    expected: 'healthy',
  },
  {
    title: 'the full run has been in progress for 40 minutes, which the status does not show',
    source: 'operator source',
    plant: (site) => maintenance(site, -HOUR + MINUTE, -DAY + 50 * MINUTE),
    after: 40 * MINUTE,
    expected: 'no alarm',
  },
];
