import { describe, expect, test } from 'vitest';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import { renderTemplate } from '#backups/driver/templates/template.ts';
import type { OrderChanges } from '#core/change/change-set.ts';
import { checkChangeSet } from '#core/change/check.ts';
import type { OrderApply, OrderChange, OrderCreate } from '#core/model/change.ts';
import { typeId } from '#core/model/observed.ts';
import { observedOf, referentsOf } from '#core/model/referents.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { NO_LIVE_READS } from '#core/reconcile/orders.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { instant } from '#core/time/instant.ts';
import { DRIVERS } from '#drivers.ts';
import { POD } from '#kubernetes/api/resources.ts';

const SETTINGS = { graceSeconds: 90, defaultTimeZone: 'UTC', writers: {}, retention: {} };
const NOW = instant(1_795_969_820);

function object(kind: string, name: string, group: string, spec: KubeObject['spec']): KubeObject {
  const scoped = kind === 'BackupJob' || kind === 'Redis' ? { namespace: 'tenant' } : {};
  const metadata = { name, ...scoped, uid: `uid-${name}`, resourceVersion: '7', generation: 1 };
  return { apiVersion: `${group}/v1alpha1`, kind, metadata, ...(spec === undefined ? {} : { spec }) };
}

const DRIVER_GROUP = 'jobdriver.backups.cozystack.io';
const OBJECTS = [
  object('BackupJob', 'order', 'backups.cozystack.io', {
    applicationRef: { kind: 'Redis', name: 'sessions' },
    backupClassName: 'silver',
  }),
  object('BackupClass', 'silver', 'backups.cozystack.io', {
    strategies: [
      {
        application: { kind: 'Redis' },
        strategyRef: { apiGroup: DRIVER_GROUP, kind: 'JobBackupStrategy', name: 'rdb' },
      },
    ],
  }),
  object('JobBackupStrategy', 'rdb', DRIVER_GROUP, {
    template: { spec: { containers: [{ name: 'mover', image: 'mover' }] } },
  }),
];
const APPLICATION = object('Redis', 'sessions', 'apps.cozystack.io', {});

/** Returns a change set that starts one BackupJob. */
function started() {
  const observed = new Map([
    ...observedOf(OBJECTS.map((one) => ({ object: one }))),
    ['batch/Job', { state: 'read' as const, objects: [] }],
    [typeId({ ...BACKUP_JOB, kind: 'Backup' }), { state: 'read' as const, objects: [] }],
  ]);
  const live = { ...NO_LIVE_READS, object: () => ({ state: 'found' as const, object: APPLICATION }) };
  const input = { observed, kinds: [], settings: SETTINGS, drivers: DRIVERS };
  const { changeSet } = reconcile({
    ...input,
    now: NOW,
    live,
    render: renderTemplate,
  });
  return { changeSet, input, referents: referentsOf(observed) };
}

/** Edits the changes of the order and returns the problems that the self-check reports. */
function problems(edit: (work: OrderChanges) => OrderChanges): readonly string[] {
  const { changeSet, input } = started();
  const works = changeSet.works.map(edit);
  return checkChangeSet({ ...changeSet, works }, input)
    .map(({ what }) => what)
    .filter((what) => !what.includes('counts that do not add up'));
}

function withChange(index: number, edit: (change: OrderChange) => OrderChange) {
  return (work: OrderChanges): OrderChanges => ({
    ...work,
    changes: work.changes.map((change, at) => (at === index ? edit(change) : change)),
  });
}

const APPLY = 0;
const CREATE = 1;

/** Replaces fields of the first change, which is aimed at the BackupJob. */
const withFields = (fields: object) => withChange(APPLY, (change) => ({ ...change, ...fields }));
const OTHER_UID = { precondition: { uid: 'other', resourceVersion: '7' } };
const AT_CLASS = { key: keyOf(OBJECTS[1]), precondition: { uid: 'uid-silver', resourceVersion: '7' } };

function asCreate(change: OrderChange): OrderCreate {
  if (change.verb !== 'create') throw new Error('a create is expected');
  return change;
}

function asApply(change: OrderChange): OrderApply {
  if (change.verb !== 'apply') throw new Error('an apply is expected');
  return change;
}

describe('the self-check of orders', () => {
  test('accepts the unmodified changes of a driver', () => {
    const { changeSet, input } = started();
    expect(changeSet.works.map(({ state }) => state)).toEqual(['started']);
    expect(checkChangeSet(changeSet, input)).toEqual([]);
  });

  test.each<[string, (work: OrderChanges) => OrderChanges]>([
    ['a job with an unknown driver', (work) => ({ ...work, driver: 'nobody' })],
    ['a write for an invalid job', (work) => ({ ...work, state: 'invalid' })],
    ['an invalid job without an error diagnostic', (work) => ({ ...work, state: 'invalid', changes: [] })],
    ['a job that was not read', (work) => ({ ...work, uid: 'another' })],
    [
      'a create of a type that its driver does not support',
      withChange(CREATE, (change) => ({ ...asCreate(change), type: POD })),
    ],
    [
      'a create in another namespace',
      withChange(CREATE, (change) => {
        const create = asCreate(change);
        const key = { ...create.key, namespace: 'other' };
        const metadata = { ...create.object.metadata, namespace: 'other' };
        return { ...create, key, object: { ...create.object, metadata } };
      }),
    ],
    [
      'a create whose object does not match its key',
      withChange(CREATE, (change) => ({
        ...asCreate(change),
        key: { ...asCreate(change).key, name: 'other' },
      })),
    ],
    [
      'a create with a missing or wrong owner annotation',
      withChange(CREATE, (change) => {
        const create = asCreate(change);
        const { annotations: _marks, ...metadata } = create.object.metadata;
        return { ...create, object: { ...create.object, metadata } };
      }),
    ],
    [
      'a write to a job with the wrong precondition',
      withChange(APPLY, (change) => ({
        ...asApply(change),
        precondition: { uid: 'uid-order', resourceVersion: '6' },
      })),
    ],
    [
      'a write to an object other than the job',
      withChange(APPLY, (change) => ({
        ...asApply(change),
        key: { ...asApply(change).key, name: 'other' },
      })),
    ],
    [
      'a status write for an object that was not created first',
      withChange(APPLY, (change) => {
        const { precondition: _precondition, ...apply } = asApply(change);
        return { ...apply, key: { ...apply.key, name: 'other' } };
      }),
    ],
    [
      'a release that its driver does not allow',
      withChange(APPLY, (change) => ({
        verb: 'release',
        type: BACKUP_JOB,
        key: change.key,
        reason: 'FinalizerDone',
        precondition: { uid: 'uid-order', resourceVersion: '7' },
        finalizers: ['backups.cozystack.io/cleanup'],
      })),
    ],
    ['a write to a job with the wrong precondition', withFields(OTHER_UID)],
    ['an annotation that Minutehand does not own', withFields({ annotations: { team: 'a' } })],
    ['a delete that its driver does not allow', withFields({ verb: 'delete' })],
    ['a delete with the wrong precondition', withFields({ verb: 'delete', ...OTHER_UID })],
    [
      'a release with the wrong precondition',
      withFields({ verb: 'release', precondition: { uid: 'uid-order', resourceVersion: '6' } }),
    ],
    ['a delete of an object that the job does not control', withFields({ verb: 'delete', ...AT_CLASS })],
    ['a delete of an object that was not read', withFields({ verb: 'delete', ...AT_CLASS, ...OTHER_UID })],
    ['an annotation in another namespace', withFields({ verb: 'annotate', annotations: {}, ...AT_CLASS })],
    [
      'an annotation on an object that was not read',
      withFields({ verb: 'annotate', annotations: {}, ...OTHER_UID }),
    ],
    [
      'an annotation that is not ours',
      withFields({ verb: 'annotate', annotations: { 'minutehand.dev/notes': '', team: 'a' } }),
    ],
  ])('reports %s', (problem, edit) => {
    expect(problems(edit).join('; ')).toContain(problem);
  });

  test('rejects a change set whose counts omit the orders', () => {
    const { changeSet, input } = started();
    const { works: _works, ...counts } = changeSet.counts;
    const [found] = checkChangeSet({ ...changeSet, counts }, input);
    expect(found?.what).toContain('counts that do not add up');
  });
});
