import { expect, test } from 'vitest';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { KINDS } from '#kinds.ts';
import { TERMINATING } from '#test/backups/support/series.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { policy, schedule, snapshot } from '#test/schedules/snapshot-schedule/world.ts';
import { at } from '#test/support/given-tick.ts';
import { observedOf } from '#test/system/properties/support/decided.ts';
import { SETTINGS } from '#test/system/properties/support/tick.ts';

const slotOf = (day) => `2026-06-${day}T03:00:00Z`;
const run = (day, phase, name = phase) => snapshot(name, slotOf(day), { phase });
const OLD = run('08', 'Succeeded', 'old');
const RUNNING = run('08', 'Running');
const OTHER_SHARD = { isOwn: () => false };
const REPLACE = { spec: { schedule: { concurrencyPolicy: 'Replace' } } };

test.each([
  ['its schedule in another shard', 'deleted', OTHER_SHARD],
  [
    'an invalid schedule in another shard',
    'kept',
    { ...OTHER_SHARD, patch: { spec: { failedJobsHistoryLimit: 'few' } } },
  ],
  [
    'an invalid expression in another shard',
    'kept',
    { ...OTHER_SHARD, patch: { spec: { schedule: { cron: '61 3 * * *' } } } },
  ],
  [
    'a slot that another shard has not recorded',
    'kept',
    { ...OTHER_SHARD, patch: { status: { nextSchedule: { at: slotOf('08') } } } },
  ],
  [
    'the slot that another shard has recorded last',
    'deleted',
    {
      ...OTHER_SHARD,
      patch: { status: { nextSchedule: { at: slotOf('08') }, lastSchedule: { at: slotOf('08') } } },
    },
  ],
  ['a running Snapshot of its slot in another shard', 'kept', { ...OTHER_SHARD, runs: [OLD, RUNNING] }],
  ['a running Snapshot of its slot', 'kept', { runs: [OLD, RUNNING] }],
  ['a pending Snapshot of its slot', 'kept', { runs: [OLD, run('08', 'Pending')] }],
  ['a Snapshot of its slot in an unknown phase', 'kept', { runs: [OLD, run('08', 'Paused')] }],
  ['an unknown phase', 'kept', { runs: [run('08', 'Paused', 'old')] }],
  ['a deletion timestamp', 'kept', { runs: [mergePatched(OLD, { metadata: TERMINATING })] }],
  ['another namespace', 'kept', { runs: [mergePatched(OLD, { metadata: { namespace: 'books' } })] }],
  [
    'a repository of another kind',
    'kept',
    { runs: [mergePatched(OLD, { spec: { repository: { kind: 'ClusterRepository', name: 'nas' } } })] },
  ],
  [
    'a repository in another namespace',
    'kept',
    { runs: [mergePatched(OLD, { spec: { repository: { namespace: 'books', name: 'nas' } } })] },
  ],
  ['a running Snapshot of another slot', 'deleted', { runs: [OLD, run('07', 'Running')] }],
  [
    'a terminating Snapshot of its slot',
    'deleted',
    { runs: [OLD, mergePatched(RUNNING, { metadata: TERMINATING })] },
  ],
  ['a Snapshot of its slot that is being replaced', 'deleted', { runs: [OLD, RUNNING], patch: REPLACE }],
  [
    'an unknown schedule in a partial tick',
    'kept',
    { isPartial: true, patch: { metadata: { uid: 'other' } } },
  ],
  [
    'no schedule in a partial tick',
    'deleted',
    { isPartial: true, runs: [mergePatched(OLD, { metadata: { annotations: null } })] },
  ],
  ['a terminating policy', 'kept', { metadata: TERMINATING }],
  [
    'a failure of its slot that another shard has not counted',
    'kept',
    { ...OTHER_SHARD, runs: [OLD, run('08', 'Failed'), run('07', 'Running'), run('09', 'Running', 'last')] },
  ],
  ['a null pin', 'deleted', { runs: [{ ...OLD, spec: { ...OLD.spec, pin: null } }] }],
  ['no time', 'kept', { runs: [mergePatched(OLD, { metadata: { creationTimestamp: null } })] }],
  [
    'the latest end',
    'kept',
    { runs: [mergePatched(OLD, { status: { timing: { endTime: '2026-06-09T04:00:00Z' } } })] },
  ],
  [
    'a policy whose spec has a manager',
    'deleted',
    { metadata: { managedFields: [{ manager: 'flux', fieldsV1: { 'f:spec': {} } }] } },
  ],
  [
    'a policy whose status has a manager',
    'kept',
    { metadata: { managedFields: [{ manager: 'kopiur', fieldsV1: { 'f:status': {} } }] } },
  ],
])(
  'under keepLatest: 1, an older Snapshot with %s is %s',
  (_title, expected, { patch = {}, runs = [OLD], metadata = {}, ...input }) => {
    const owner = mergePatched(policy('pg', { retention: { keepLatest: 1 } }), { metadata });
    const { changeSet } = reconcile({
      observed: observedOf([
        mergePatched(schedule('nightly'), patch),
        owner,
        ...runs,
        run('09', 'Succeeded'),
      ]),
      kinds: KINDS,
      settings: { ...SETTINGS, retention: { 'snapshot-policy': 'manage' } },
      now: at(slotOf('10')),
      ...input,
    });
    const deleted = changeSet.retention.flatMap(({ changes }) => changes.map(({ key }) => key.name));
    expect(deleted.includes('old') ? 'deleted' : 'kept').toBe(expected);
  },
);
