import { describe, expect, test } from 'vitest';
import { type ChangeSet, countChanges, type ScheduleChanges } from '#core/change/change-set.ts';
import { checkChangeSet, dropUnsafeChanges } from '#core/change/check.ts';
import type { Settings } from '#core/kind/kind.ts';
import type { Change, CreateChange, DeleteChange } from '#core/model/change.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { instant } from '#core/time/instant.ts';
import { KINDS } from '#kinds.ts';
import { etcdDefragPolicy } from '#schedules/etcd-defrag-policy/index.ts';
import { observedOf } from '#test/system/properties/support/decided.ts';
import { type RunDraft, runNameOf, runObject } from '#test/system/properties/support/run-object.ts';
import { scheduleObject, type Timetable } from '#test/system/properties/support/timetable.ts';

const NOW = instant(1_781_060_410); // 2026-06-10T03:00:10Z
const SLOT = 1_781_060_400;
const HOUR = 3600;
const SETTINGS: Settings = {
  graceSeconds: 90,
  defaultTimeZone: 'UTC',
  writers: { 'cron-job': 'manage' },
  retention: {},
};

const BASE: Timetable = {
  kind: 'CronJob',
  namespace: 'harbor',
  name: 'rotate',
  expression: '0 * * * *',
  zone: undefined,
  deadline: undefined,
  concurrency: 'Replace',
  suspend: false,
  limit: 0,
  failedLimit: 0,
  ttl: undefined,
};
const POLICY: Timetable = { ...BASE, kind: 'EtcdDefragPolicy', name: 'defrag', concurrency: 'Forbid' };

function run(timetable: Timetable, slot: number, progress: RunDraft['progress']): KubeObject {
  const draft: RunDraft = {
    name: runNameOf(timetable, slot),
    slot,
    owner: 'own',
    manual: false,
    created: slot,
    progress,
    since: slot + 60,
    terminating: false,
  };
  return runObject(timetable, draft);
}

const RUNNING = run(BASE, SLOT - HOUR, 'running');
const FINISHED = run(BASE, SLOT - 2 * HOUR, 'succeeded');
const ODD = run(POLICY, SLOT - 2 * HOUR, 'odd');
const STRANGER = runObject(BASE, {
  name: 'stranger',
  slot: undefined,
  owner: 'none',
  manual: false,
  created: SLOT,
  progress: 'succeeded',
  since: SLOT,
  terminating: false,
});

function anchored(timetable: Timetable): KubeObject {
  return scheduleObject(timetable, SLOT - 24 * HOUR, { lastScheduleTime: '2026-06-10T02:00:00Z' });
}

const OBJECTS = [anchored(BASE), anchored(POLICY), RUNNING, FINISHED, ODD, STRANGER];

function changeSetOf(objects: readonly KubeObject[], settings: Settings = SETTINGS): ChangeSet {
  return reconcile({ observed: observedOf(objects), kinds: KINDS, settings, now: NOW }).changeSet;
}

function problemsOf(
  set: ChangeSet,
  objects: readonly KubeObject[] = OBJECTS,
  settings: Settings = SETTINGS,
): readonly string[] {
  return checkChangeSet(set, { observed: observedOf(objects), kinds: KINDS, settings }).map(
    ({ what }) => what,
  );
}

/**
 * Alters the changes of the CronJob and recomputes the counts, so that the injected error is the only one.
 */
function alter(change: (schedule: ScheduleChanges) => ScheduleChanges): ChangeSet {
  const set = changeSetOf(OBJECTS);
  const schedules = set.schedules.map((one) => (one.key.name === BASE.name ? change(one) : one));
  return { ...set, schedules, counts: countChanges(schedules, []) };
}

function each(change: (one: Change) => Change | readonly Change[]): ChangeSet {
  return alter((schedule) => ({ ...schedule, changes: schedule.changes.flatMap(change) }));
}

function creates(change: (one: CreateChange) => Change | readonly Change[]): ChangeSet {
  return each((one) => (one.verb === 'create' ? change(one) : one));
}

function deletes(reason: DeleteChange['reason'], change: (one: DeleteChange) => DeleteChange): ChangeSet {
  return each((one) => (one.verb === 'delete' && one.reason === reason ? change(one) : one));
}

function named(one: CreateChange, name: string): CreateChange {
  const object = { ...one.object, metadata: { ...one.object.metadata, name } };
  return { ...one, key: { ...one.key, name }, object };
}

function aimed(one: DeleteChange, target: KubeObject): DeleteChange {
  const { uid = '' } = target.metadata;
  return { ...one, key: keyOf(target), precondition: { uid, resourceVersion: '' } };
}

function annotates(target: KubeObject, annotations: Record<string, string | null>): ChangeSet {
  return deletes('HistoryLimit', (one) => ({ ...aimed(one, target), verb: 'annotate', annotations }));
}

const FAULTS: readonly (readonly [rule: string, set: () => ChangeSet, what: RegExp])[] = [
  [
    'a second run of one slot under another name',
    () => creates((one) => [one, named(one, 'rotate-again')]),
    /more than one create for one schedule, target and slot/,
  ],
  [
    'a create of another type',
    () => creates((one) => ({ ...one, type: etcdDefragPolicy.run })),
    /does not match its key/,
  ],
  [
    'a status write with another resourceVersion',
    () =>
      each((one) =>
        one.verb === 'apply' ? { ...one, precondition: { ...one.precondition, resourceVersion: '7' } } : one,
      ),
    /a status write with the wrong precondition/,
  ],
  [
    'an annotation on a run without an owner',
    () => annotates(STRANGER, { 'minutehand.dev/unrecorded': null }),
    /a run of another schedule/,
  ],
  [
    'an annotation on a run that was not read',
    () => annotates(run(BASE, SLOT, 'running'), {}),
    /was not read/,
  ],
  [
    'a record on another schedule',
    () => annotates(anchored(POLICY), { 'minutehand.dev/next-slot': 'none' }),
    /a record on another object/,
  ],
  ['the same create twice', () => creates((one) => [one, one]), /a second create/],
  [
    'two schedules that create one run',
    () => {
      const set = changeSetOf(OBJECTS);
      const [first] = set.schedules.flatMap(({ changes }) => changes.filter(({ verb }) => verb === 'create'));
      const schedules = set.schedules.map((one) =>
        first === undefined || one.key.name === BASE.name ? one : { ...one, changes: [first] },
      );
      return { ...set, schedules, counts: countChanges(schedules, []) };
    },
    /a second create/,
  ],
  [
    'one schedule decided twice',
    () => {
      const set = changeSetOf(OBJECTS);
      const schedules = [...set.schedules, ...set.schedules.map((one) => ({ ...one, changes: [] }))];
      return { ...set, schedules, counts: countChanges(schedules, []) };
    },
    /a duplicate schedule/,
  ],
  [
    'a slot after now',
    () => creates((one) => ({ ...one, slot: instant(NOW + 1) })),
    /a create for a future slot/,
  ],
  [
    'a verdict on a future slot',
    () => alter((one) => ({ ...one, verdict: { ...one.verdict, slot: instant(NOW + 60) } })),
    /a verdict on a future slot/,
  ],
  [
    'an event for a future slot',
    () => each((one) => (one.verb === 'event' ? { ...one, slot: instant(NOW + 1) } : one)),
    /an? event for a future slot/,
  ],
  [
    'a run that carries another slot',
    () => creates((one) => ({ ...one, slot: instant(one.slot - HOUR) })),
    /wrong slot annotation/,
  ],
  [
    'a history-limit delete of an unfinished run',
    () => deletes('HistoryLimit', (one) => aimed(one, RUNNING)),
    /a delete of an unfinished run/,
  ],
  [
    'a TTL delete of an unfinished run',
    () => deletes('HistoryLimit', (one) => ({ ...aimed(one, RUNNING), reason: 'TimeToLive' })),
    /a delete of an unfinished run/,
  ],
  [
    'a delete with the wrong resource type',
    () => deletes('HistoryLimit', (one) => ({ ...one, type: etcdDefragPolicy.run })),
    /a delete whose type does not match its key/,
  ],
  [
    'the replacement of a finished run',
    () => deletes('Replaced', (one) => aimed(one, FINISHED)),
    /a replacement of a finished run/,
  ],
  ['a replacement without a create', () => creates(() => []), /a replacement without a new run/],
  [
    'the delete of a run that was not read',
    () => deletes('HistoryLimit', (one) => ({ ...one, precondition: { uid: 'new', resourceVersion: '' } })),
    /was not read/,
  ],
  [
    'a delete without the version that was read',
    () =>
      deletes('HistoryLimit', (one) => ({
        ...one,
        precondition: { ...one.precondition, resourceVersion: '7' },
      })),
    /the wrong resourceVersion/,
  ],
  [
    'the delete of a run without an owner',
    () => deletes('HistoryLimit', (one) => aimed(one, STRANGER)),
    /a delete of a run that the schedule does not control/,
  ],
  [
    'the delete of another schedule’s run',
    () => deletes('HistoryLimit', (one) => aimed(one, ODD)),
    /does not control/,
  ],
  ['one delete twice', () => each((one) => (one.verb === 'delete' ? [one, one] : one)), /a second delete/],
  [
    'a write to a status field of another controller',
    () => each((one) => (one.verb === 'apply' ? { ...one, fields: { ...one.fields, phase: 'x' } } : one)),
    /status fields that Minutehand does not own: phase/,
  ],
  [
    'a write to the status of another object',
    () => each((one) => (one.verb === 'apply' ? { ...one, key: { ...one.key, name: 'other' } } : one)),
    /a status of another object/,
  ],
  [
    'a status write without its precondition',
    () =>
      each((one) =>
        one.verb === 'apply' ? { ...one, precondition: { uid: '', resourceVersion: '' } } : one,
      ),
    /a status write with the wrong precondition/,
  ],
  [
    'two writes of one status',
    () => each((one) => (one.verb === 'apply' ? [one, one] : one)),
    /more than one write of one status/,
  ],
  [
    'a name of 64 characters',
    () => creates((one) => named(one, 'x'.repeat(64))),
    /a name of 64 characters, the limit is 63/,
  ],
  [
    'a run that its schedule does not control',
    () =>
      creates((one) => {
        const { ownerReferences: _owners, ...metadata } = one.object.metadata;
        return { ...one, object: { ...one.object, metadata } };
      }),
    /a run that its schedule does not control/,
  ],
  [
    'a run in another namespace',
    () =>
      creates((one) => ({
        ...one,
        key: { ...one.key, namespace: 'vault' },
        object: { ...one.object, metadata: { ...one.object.metadata, namespace: 'vault' } },
      })),
    /a run in another namespace/,
  ],
  [
    'a create whose key differs from the name in its body',
    () => creates((one) => ({ ...one, key: { ...one.key, name: 'rotate-1' } })),
    /a create whose object does not match its key/,
  ],
  [
    'an event about another object',
    () =>
      each((one) =>
        one.verb === 'event' ? { ...one, object: { ...one.object, regarding: { name: 'other' } } } : one,
      ),
    /an event about another object/,
  ],
  [
    'changes in the wrong order',
    () => alter((one) => ({ ...one, changes: [...one.changes].reverse() })),
    /changes out of order/,
  ],
  [
    'changes to a schedule that is only observed',
    () => alter((one) => ({ ...one, verdict: { code: 'observed' } })),
    /changes for an object that is only observed/,
  ],
  [
    'changes for a schedule that was not read',
    () => alter((one) => ({ ...one, uid: 'another' })),
    /changes for a schedule that was not read/,
  ],
  [
    'changes for an unknown kind',
    () => alter((one) => ({ ...one, type: { ...one.type, kind: 'Sundial' } })),
    /changes for an unknown kind/,
  ],
  [
    'counts that omit a create',
    () => {
      const set = changeSetOf(OBJECTS);
      return { ...set, counts: { ...set.counts, creates: 0 } };
    },
    /counts that do not add up/,
  ],
];

/** Errors that invalidate the whole change set, not just one schedule. */
const UNATTRIBUTABLE = ['one schedule decided twice', 'counts that omit a create'];

describe('checkChangeSet', () => {
  test('accepts a valid change set with a create, a delete, a status write and an event', () => {
    const set = changeSetOf(OBJECTS);
    const verbs = new Set(set.schedules.flatMap(({ changes }) => changes.map(({ verb }) => verb)));
    expect(verbs).toEqual(new Set(['create', 'delete', 'apply', 'event']));
    expect(problemsOf(set)).toEqual([]);
  });

  test.each(FAULTS)('rejects %s', (_rule, set, what) => {
    const problems = problemsOf(set());
    expect(
      problems.some((problem) => what.test(problem)),
      problems.join('\n'),
    ).toBe(true);
  });

  test.each(FAULTS)(
    'blocks only the affected schedules, if it can identify them, given %s',
    (rule, faulty) => {
      const set = faulty();
      const input = { observed: observedOf(OBJECTS), kinds: KINDS, settings: SETTINGS };
      const { changeSet, problems } = dropUnsafeChanges(set, input);
      expect(problems.length).toBeGreaterThan(0);
      expect(changeSet === undefined).toBe(UNATTRIBUTABLE.includes(rule));
      if (changeSet === undefined) return;
      expect(checkChangeSet(changeSet, input)).toEqual([]);
      const held = changeSet.schedules.filter((one, index) => one !== set.schedules[index]);
      expect(held).toHaveLength(rule === 'two schedules that create one run' ? 2 : 1);
      for (const { changes, verdict } of held) expect([changes, verdict.code]).toEqual([[], 'failed']);
    },
  );

  test('rejects the delete of a run in an unknown phase, even as a replacement', () => {
    const set = changeSetOf(OBJECTS);
    const odd: DeleteChange = {
      verb: 'delete',
      type: etcdDefragPolicy.run,
      key: {
        group: 'etcd-operator.cozystack.io',
        kind: 'EtcdDefrag',
        namespace: 'harbor',
        name: ODD.metadata.name,
      },
      reason: 'Replaced',
      precondition: { uid: ODD.metadata.uid ?? '', resourceVersion: '' },
    };
    const schedules = set.schedules.map((one) =>
      one.key.name === POLICY.name ? { ...one, changes: [odd, ...one.changes] } : one,
    );
    expect(problemsOf({ ...set, schedules, counts: countChanges(schedules, []) }).join()).toMatch(
      /unknown phase/,
    );
  });

  test('rejects changes to an object whose status another field manager owns', () => {
    const set = changeSetOf(OBJECTS);
    const fieldsV1 = { 'f:status': { 'f:lastScheduleTime': {} } };
    const managedFields = [{ manager: 'kube-controller-manager', operation: 'Update', fieldsV1 }];
    const owned = OBJECTS.map((object) =>
      object.kind === 'CronJob' ? { ...object, metadata: { ...object.metadata, managedFields } } : object,
    );
    expect(problemsOf(set, owned).join()).toMatch(/only observed/);
  });

  test('rejects changes to a kind that is configured as observe', () => {
    const settings: Settings = { ...SETTINGS, writers: { 'cron-job': 'observe' }, retention: {} };
    expect(problemsOf(changeSetOf(OBJECTS), OBJECTS, settings).join()).toMatch(/only observed/);
  });

  test('rejects creates and deletes that exceed maxCreates and maxDeletes', () => {
    const set = changeSetOf(OBJECTS);
    const { creates: created, deletes: deleted } = set.counts;
    const tight: Settings = { ...SETTINGS, maxCreates: created - 1, maxDeletes: deleted - 1 };
    expect(problemsOf(set, OBJECTS, tight)).toEqual([
      `the change set has ${created} creates, the budget is ${created - 1}`,
      `the change set has ${deleted} deletes, the budget is ${deleted - 1}`,
    ]);
    expect(problemsOf(set, OBJECTS, { ...SETTINGS, maxCreates: created, maxDeletes: deleted })).toEqual([]);
  });
});
