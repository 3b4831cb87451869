import { describe, expect, test } from 'vitest';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { typesOf } from '#core/kind/types-of.ts';
import { type ListError, type Listing, typeId } from '#core/model/observed.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { unreadLists } from '#core/reconcile/unread-lists.ts';
import { KINDS } from '#kinds.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { CLUSTER_REPOSITORY } from '#schedules/snapshot-schedule/resources.ts';

const WHY = 'objects that depend on an incomplete list are skipped';

function reported(
  unread: readonly (readonly [ResourceType, Omit<Listing & { state: 'unreadable' }, 'state'>])[],
  kinds: readonly ScheduleKind[] = KINDS,
): readonly (readonly (string | undefined)[])[] {
  const observed = new Map<string, Listing>(
    typesOf(kinds).map((type) => [typeId(type), { state: 'read', objects: [] }]),
  );
  for (const [type, why] of unread) observed.set(typeId(type), { state: 'unreadable', ...why });
  return unreadLists(observed, kinds).map(({ code, severity, what, why, fix }) => {
    expect([code, severity]).toEqual(['ListUnreadable', 'error']);
    return [what, why, fix];
  });
}

const CUT: ListError = { reason: 'reset', server: 'the server x cannot be reached: reset', fix: 'look' };
const DENIED: ListError = { reason: 'they are closed', fix: 'open them', denied: true };

describe('diagnostics for lists that could not be read', () => {
  test('group the types by reason, in sorted order', () => {
    expect(
      reported([
        [POLICY, { reason: 'it broke off' }],
        [JOB, { reason: 'it expired' }],
        [DEFRAG, { reason: 'it broke off' }],
      ]),
    ).toEqual([
      ['etcddefragpolicies, etcddefrags could not be read: it broke off', WHY, undefined],
      ['jobs could not be read: it expired', WHY, undefined],
    ]);
  });

  test('report an unserved run type only if schedules of that kind exist', () => {
    const policy = { apiVersion: 'etcd-operator.cozystack.io/v1alpha2', kind: 'EtcdDefragPolicy' };
    const object = { ...policy, metadata: { name: 'nightly', namespace: 'vaults' } };
    const diagnosticsForObject = (objects: readonly { readonly object: typeof object }[]) =>
      unreadLists(
        new Map<string, Listing>([
          [typeId(POLICY), { state: 'read', objects }],
          [typeId(DEFRAG), { state: 'absent' }],
        ]),
        KINDS,
      );
    expect(diagnosticsForObject([{ object }])).toEqual([
      {
        code: 'ListUnreadable',
        severity: 'error',
        what: 'etcddefrags are not served, but the cluster has etcddefragpolicies',
        why: WHY,
        fix: 'install the CRD etcddefrags.etcd-operator.cozystack.io',
      },
    ]);
    expect(diagnosticsForObject([])).toEqual([]);
  });

  test('report one server error if every list failed for that reason', () => {
    const reset = (type: ResourceType) => [type, { reason: 'reset', fault: CUT }] as const;
    const all = typesOf(KINDS);
    expect(reported(all.map(reset))).toEqual([[CUT.server, undefined, CUT.fix]]);
    expect(reported([reset(JOB), reset(POLICY)])).toEqual([
      ['etcddefragpolicies, jobs could not be read: reset', WHY, CUT.fix],
    ]);
    expect(reported([...all.map(reset), [JOB, { reason: 'it expired' }]])).toHaveLength(2);
  });

  test('suggest turning off the affected kinds after an RBAC denial, unless no kind would remain', () => {
    const denied = (type: ResourceType) =>
      [type, { reason: `${type.plural} is forbidden`, fault: DENIED }] as const;
    const fixes = (types: readonly ResourceType[], kinds?: readonly ScheduleKind[]) =>
      reported(types.map(denied), kinds).map(([, , fix]) => fix);
    expect(fixes([CLUSTER_REPOSITORY])).toEqual([
      'open them; if you do not use SnapshotSchedules, set `snapshotSchedule: off` in the configuration',
    ]);
    expect(fixes([JOB])).toEqual([
      'open them; if you do not use CronJobs and SnapshotSchedules, set `cronJob: off` and `snapshotSchedule: off` in the configuration',
    ]);
    const unplanned = KINDS.filter(({ id }) => id !== 'backup-plan');
    expect(fixes([JOB, POLICY], unplanned)).toEqual(['open them']);
    const only = KINDS.filter(({ id }) => id === 'snapshot-schedule');
    expect(fixes([CLUSTER_REPOSITORY], only)).toEqual(['open them']);
  });
});
