import { describe, expect, test } from 'vitest';
import { type ChangeSet, countChanges } from '#core/change/change-set.ts';
import { checkChangeSet } from '#core/change/check.ts';
import type { AnnotateChange, Change, CreateChange, DeleteChange } from '#core/model/change.ts';
import type { KubeObject } from '#core/object/object.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { instant } from '#core/time/instant.ts';
import { KINDS } from '#kinds.ts';
import { mover, policy, schedule, snapshot } from '#test/schedules/snapshot-schedule/world.ts';
import { observedOf } from '#test/system/properties/support/decided.ts';
import { SETTINGS as BASE } from '#test/system/properties/support/tick.ts';

const NOW = instant(1_781_060_410); // 2026-06-10T03:00:10Z
const SETTINGS = { ...BASE, retention: { 'snapshot-policy': 'manage' } } as const;
const MARK = 'kopiur.home-operations.com/pruned-by';

function finished(day: string, phase: string): KubeObject {
  const status = { phase, origin: 'scheduled', timing: { endTime: `2026-06-${day}T03:10:00Z` } };
  return snapshot(`nightly-202606${day}030000`, `2026-06-${day}T03:00:00Z`, status);
}

function marked(object: KubeObject): KubeObject {
  const annotations = { ...object.metadata.annotations, [MARK]: 'replaced-run' };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

/**
 * One tick on these objects replaces a run and its Job, creates two runs, prunes, and removes a deletion
 * marker.
 */
const OBJECTS = [
  schedule(
    'nightly',
    { policyRef: null, policySelector: {}, failedJobsHistoryLimit: 0 },
    { concurrencyPolicy: 'Replace' },
  ),
  policy('pg', { retention: { keepLatest: 1 } }),
  policy('files'),
  snapshot('nightly-20260609030000', '2026-06-09T03:00:00Z', { phase: 'Running' }),
  mover('nightly-20260609030000'),
  finished('08', 'Failed'),
  marked(finished('07', 'Succeeded')),
  finished('06', 'Succeeded'),
];

const OBSERVED = observedOf(OBJECTS);

function changeSet(): ChangeSet {
  return reconcile({ observed: OBSERVED, kinds: KINDS, settings: SETTINGS, now: NOW }).changeSet;
}

function problems(set: ChangeSet): readonly string[] {
  return checkChangeSet(set, { observed: OBSERVED, kinds: KINDS, settings: SETTINGS }).map(
    ({ what }) => what,
  );
}

/** Recomputes the counts, so that the injected error is the only one. */
function recounted(set: ChangeSet): ChangeSet {
  return { ...set, counts: countChanges(set.schedules, set.retention) };
}

function each(alter: (change: Change) => Change | readonly Change[]): ChangeSet {
  const set = changeSet();
  const schedules = set.schedules.map((one) => ({ ...one, changes: one.changes.flatMap(alter) }));
  return recounted({ ...set, schedules });
}

function deletes(kind: string, alter: (change: DeleteChange) => Change | readonly Change[]): ChangeSet {
  return each((change) => (change.verb === 'delete' && change.key.kind === kind ? alter(change) : change));
}

function creates(alter: (change: CreateChange) => Change | readonly Change[]): ChangeSet {
  return each((change) => (change.verb === 'create' ? alter(change) : change));
}

function annotates(alter: (change: AnnotateChange) => Change): ChangeSet {
  return each((change) => (change.verb === 'annotate' ? alter(change) : change));
}

function prunes(alter: (change: DeleteChange) => DeleteChange): ChangeSet {
  const set = changeSet();
  const retention = set.retention.map((one) => ({ ...one, changes: one.changes.map(alter) }));
  return recounted({ ...set, retention });
}

const RUNNING = { uid: 'uid-nightly-20260609030000', resourceVersion: '5' };

describe('the self-check of SnapshotSchedule changes', () => {
  test('accepts an unmodified change set', () => {
    const set = changeSet();
    expect(problems(set)).toEqual([]);
    expect(set.schedules[0]?.changes.map(({ verb, key }) => `${verb} ${key.kind} ${key.name}`)).toEqual([
      'delete Job nightly-20260609030000',
      'delete Snapshot nightly-20260609030000',
      'create Snapshot nightly-files-20260610030000',
      'create Snapshot nightly-pg-20260610030000',
      'apply SnapshotSchedule nightly',
      'delete Snapshot nightly-20260608030000',
      'annotate Snapshot nightly-20260607030000',
      `event Event ${set.schedules[0]?.changes.at(-1)?.key.name ?? ''}`,
    ]);
    expect(set.retention[0]?.changes.map(({ key }) => key.name)).toEqual(['nightly-20260606030000']);
  });

  test.each<readonly [string, () => ChangeSet, RegExp]>([
    [
      'a retention delete with another resourceVersion',
      () => prunes((one) => ({ ...one, precondition: { ...one.precondition, resourceVersion: '4' } })),
      /the wrong resourceVersion/,
    ],
    [
      'a retention delete without its marker',
      () => prunes((one) => ({ ...one, marks: undefined })),
      /do not match its reason/,
    ],
    [
      "a retention delete of another policy's Snapshot",
      () => {
        const set = changeSet();
        const retention = set.retention.map((one) => ({
          ...one,
          key: { ...one.key, name: 'files' },
          uid: 'uid-files',
        }));
        return { ...set, retention };
      },
      /a run of another policy/,
    ],
    [
      'deleting a mover Job for a history limit',
      () => deletes('Job', (one) => ({ ...one, reason: 'HistoryLimit' })),
      /a workload without its run/,
    ],
    [
      'deleting a mover Job without its Snapshot',
      () => deletes('Snapshot', (one) => (one.reason === 'Replaced' ? [] : one)),
      /a workload without its run/,
    ],
    [
      'deleting a mover Job with another resourceVersion',
      () =>
        deletes('Job', (one) => ({ ...one, precondition: { ...one.precondition, resourceVersion: '1' } })),
      /the wrong resourceVersion/,
    ],
    [
      'deleting a mover Job before another Snapshot',
      () => deletes('Snapshot', (one) => ({ ...one, precondition: { ...one.precondition, uid: 'other' } })),
      /a workload without its run/,
    ],
    [
      'deleting a mover Job before a Snapshot that is not replaced',
      () => deletes('Snapshot', (one) => ({ ...one, reason: 'HistoryLimit' })),
      /a workload without its run/,
    ],
    [
      'recording the next slot on a run',
      () => annotates((one) => ({ ...one, annotations: { 'minutehand.dev/next-slot': 'none' } })),
      /a record on another object/,
    ],
    [
      'removing another annotation together with a deletion marker',
      () => annotates((one) => ({ ...one, annotations: { [MARK]: null, 'x/y': null } })),
      /other than removing a deletion marker/,
    ],
    ['deleting a mover Job after its Snapshot', workloadAfterRun, /a workload without its run/],
    [
      'deleting a replaced run without a deletion marker',
      () => deletes('Snapshot', ({ marks: _marks, ...one }) => one),
      /annotations do not match its reason/,
    ],
    [
      'a deletion marker that does not match the reason',
      () => deletes('Snapshot', (one) => ({ ...one, marks: { [MARK]: 'retention' } })),
      /annotations do not match its reason/,
    ],
    [
      'two creates for one target',
      () => creates((one) => ({ ...one, target: 'pg' })),
      /more than one create for one schedule, target and slot/,
    ],
    [
      'creates for two slots',
      () => creates((one) => (one.target === 'pg' ? { ...one, slot: instant(one.slot - 60) } : one)),
      /creates for more than one slot/,
    ],
    [
      'a run with the uid of another schedule',
      () => creates(ofAnotherSchedule),
      /a run that its schedule does not control/,
    ],
    [
      'setting an annotation instead of removing it',
      () => annotates((one) => ({ ...one, annotations: { [MARK]: 'retention' } })),
      /other than removing a deletion marker/,
    ],
    [
      'removing an annotation that is not a deletion marker',
      () => annotates((one) => ({ ...one, annotations: { 'x/y': null } })),
      /other than removing a deletion marker/,
    ],
    [
      'an annotation change with the wrong resourceVersion',
      () => annotates((one) => ({ ...one, precondition: { ...one.precondition, resourceVersion: '1' } })),
      /the wrong resourceVersion/,
    ],
    ['a retention delete of a running Snapshot', () => prunes(aimedAtRunning), /an unsuccessful run/],
    [
      'a retention delete of an object that was not read',
      () => prunes((one) => ({ ...one, precondition: { ...one.precondition, uid: 'uid-none' } })),
      /an object that was not read/,
    ],
    [
      'a retention delete for another reason',
      () => prunes((one) => ({ ...one, reason: 'HistoryLimit' })),
      /a non-retention delete/,
    ],
    [
      'a retention delete listed in the changes of a schedule',
      () =>
        deletes('Snapshot', (one) => (one.reason === 'HistoryLimit' ? { ...one, reason: 'Retention' } : one)),
      /a retention delete among the deletes of a schedule/,
    ],
  ])('rejects %s', (_name, set, what) => {
    const found = problems(set());
    expect(
      found.some((problem) => what.test(problem)),
      found.join('\n'),
    ).toBe(true);
  });
});

function workloadAfterRun(): ChangeSet {
  const set = changeSet();
  const schedules = set.schedules.map((one) => {
    const [first, second, ...rest] = one.changes;
    return first === undefined || second === undefined ? one : { ...one, changes: [second, first, ...rest] };
  });
  return { ...set, schedules };
}

function ofAnotherSchedule(change: CreateChange): CreateChange {
  const { object } = change;
  const annotations = { ...object.metadata.annotations, 'minutehand.dev/owner-uid': 'uid-other' };
  return { ...change, object: { ...object, metadata: { ...object.metadata, annotations } } };
}

function aimedAtRunning(change: DeleteChange): DeleteChange {
  return { ...change, key: { ...change.key, name: 'nightly-20260609030000' }, precondition: RUNNING };
}
