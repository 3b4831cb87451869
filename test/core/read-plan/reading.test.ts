import { describe, expect, test } from 'vitest';
import { BACKUP_JOB, PLAN } from '#backups/api/resources.ts';
import { JOB_DRIVER } from '#backups/driver/index.ts';
import { backupPlan } from '#backups/plan/index.ts';
import {
  incompleteReason,
  isDeferred,
  type Listing,
  NOT_IN_THIS_TICK,
  type Observed,
  typeId,
} from '#core/model/observed.ts';
import type { FieldValue } from '#core/object/field-value.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { secondStageLists, withListResult, withUnreadPlaceholders } from '#core/read-plan/reading.ts';
import { DEFRAG } from '#schedules/etcd-defrag-policy/resources.ts';

const DEFERRED = new Set(['blue', 'green', 'pink']);
const UNREAD: Observed = new Map<string, Listing>([
  [
    typeId(DEFRAG),
    {
      state: 'read',
      objects: [],
      scope: { namespaces: new Set(), reason: NOT_IN_THIS_TICK, deferred: DEFERRED },
    },
  ],
]);

function leftBy(listing: Listing): readonly string[] {
  const observed = withListResult(UNREAD, { type: DEFRAG, namespaces: new Set(['blue']) }, listing);
  const after = observed.get(typeId(DEFRAG)) ?? { state: 'absent' };
  return [...DEFERRED].filter((namespace) => isDeferred(after, namespace));
}

describe('after listing one of several deferred namespaces', () => {
  test.each<[string, Listing, readonly string[]]>([
    [
      'the others stay deferred if the list succeeds',
      { state: 'read', objects: [], scope: { namespaces: new Set(['blue']), reason: 'x' } },
      ['green', 'pink'],
    ],
    [
      'the others stay deferred if the list fails',
      { state: 'unreadable', reason: 'forbidden' },
      ['green', 'pink'],
    ],
    ['none stays deferred if the type is not served', { state: 'absent' }, []],
  ])('%s', (_what, listing, left) => {
    expect(leftBy(listing)).toEqual(left);
  });
});

const WITHOUT: FieldValue = { path: ['status', 'phase'], value: 'Succeeded' };
const READERS = { kinds: [backupPlan], drivers: [JOB_DRIVER] };

function object(kind: string, where: string, phase?: string): SourcedObject {
  const [namespace = '', name = ''] = where.split('/');
  const status = phase === undefined ? {} : { status: { phase } };
  return {
    object: { apiVersion: `${BACKUP_JOB.group}/v1alpha1`, kind, metadata: { namespace, name }, ...status },
  };
}

/** A listing of only the unfinished BackupJobs, with a Plan in each namespace of `plans`. */
function partial(open: readonly string[], plans: readonly string[], more: Partial<Listing> = {}): Observed {
  const orders = open.map((where) => object('BackupJob', where, 'Running'));
  const scope = { namespaces: new Set<string>(), reason: NOT_IN_THIS_TICK, without: WITHOUT };
  const observed: Observed = new Map<string, Listing>([
    [
      typeId(PLAN),
      { state: 'read', objects: plans.map((namespace) => object('Plan', `${namespace}/nightly`)) },
    ],
    [typeId(BACKUP_JOB), { state: 'read', objects: orders, scope, ...more } as Listing],
  ]);
  return withUnreadPlaceholders(observed, READERS);
}

interface Known {
  readonly names: readonly string[];
  readonly whole: readonly string[];
  readonly deferred: readonly string[];
}

const NAMESPACES = ['blue', 'green', 'pink'];

function knownOf(observed: Observed): Known | string {
  const listing = observed.get(typeId(BACKUP_JOB)) ?? { state: 'absent' };
  if (listing.state !== 'read') return listing.state;
  return {
    names: listing.objects.map(({ object: { metadata } }) => `${metadata.namespace}/${metadata.name}`),
    whole: NAMESPACES.filter((namespace) => incompleteReason(listing, namespace) === undefined),
    deferred: NAMESPACES.filter((namespace) => isDeferred(listing, namespace)),
  };
}

describe('a BackupJob list that excludes completed jobs', () => {
  test('is incomplete in every namespace, and deferred in those with a Plan', () => {
    expect(knownOf(partial(['blue/b', 'pink/p'], ['blue', 'green']))).toEqual({
      names: ['blue/b', 'pink/p'],
      whole: [],
      deferred: ['blue', 'green'],
    });
  });

  test('is followed by one full list of each namespace where a Plan needs its runs', () => {
    const before = partial(['blue/b'], ['blue', 'green']);
    const needed = { namespaces: new Map([[backupPlan, new Set(['blue'])]]) };
    const isOfOrders = ({ type }: { readonly type: typeof BACKUP_JOB }) => type === BACKUP_JOB;
    const wanted = secondStageLists(before, READERS, needed).filter(isOfOrders);
    expect(wanted).toEqual([{ type: BACKUP_JOB, namespaces: new Set(['blue']), isOfOrders: true }]);
    const scope = { namespaces: new Set(['blue']), reason: 'x' };
    const after = withListResult(
      before,
      { type: BACKUP_JOB, namespaces: new Set(['blue']) },
      {
        state: 'read',
        objects: [],
        scope,
      },
    );
    expect(secondStageLists(after, READERS, needed).filter(isOfOrders)).toEqual([]);
  });

  const scope = { namespaces: new Set(['blue']), reason: 'x' };
  test.each<[what: string, listing: Listing, known: Known | string]>([
    [
      'includes its completed jobs and keeps the other namespaces',
      {
        state: 'read',
        objects: [object('BackupJob', 'blue/a', 'Succeeded'), object('BackupJob', 'blue/b')],
        scope,
      },
      { names: ['blue/a', 'blue/b', 'green/g', 'pink/p'], whole: ['blue'], deferred: ['green'] },
    ],
    [
      'drops a job that the new list no longer has',
      { state: 'read', objects: [], scope },
      { names: ['green/g', 'pink/p'], whole: ['blue'], deferred: ['green'] },
    ],
    [
      'stays incomplete if that list was incomplete',
      { state: 'read', objects: [], scope, incomplete: new Map([['blue', 'forbidden']]) },
      { names: ['green/g', 'pink/p'], whole: [], deferred: ['green'] },
    ],
    ['becomes unreadable if that list failed', { state: 'unreadable', reason: 'gone' }, 'unreadable'],
    ['becomes absent if the type is no longer served', { state: 'absent' }, 'absent'],
  ])('after a full list of one namespace, %s', (_what, listing, known) => {
    const before = partial(['blue/b', 'green/g', 'pink/p'], ['blue', 'green']);
    expect(
      knownOf(withListResult(before, { type: BACKUP_JOB, namespaces: new Set(['blue']) }, listing)),
    ).toEqual(known);
  });

  test('is complete after a full list of all namespaces', () => {
    const before = partial(['blue/b'], ['blue', 'green']);
    const all: Listing = { state: 'read', objects: [object('BackupJob', 'blue/a', 'Succeeded')] };
    const after = withListResult(before, { type: BACKUP_JOB, namespaces: 'all' }, all);
    expect(knownOf(after)).toEqual({ names: ['blue/a'], whole: NAMESPACES, deferred: [] });
  });

  test('keeps the read error of one namespace when another is listed in full', () => {
    const incomplete = new Map([['green', 'forbidden']]);
    const before = partial(['blue/b'], ['blue'], { incomplete });
    const after = withListResult(
      before,
      { type: BACKUP_JOB, namespaces: new Set(['blue']) },
      {
        state: 'read',
        objects: [],
        scope,
      },
    );
    const listing = after.get(typeId(BACKUP_JOB));
    expect(listing?.state === 'read' && incompleteReason(listing, 'green')).toBe('forbidden');
  });
});
