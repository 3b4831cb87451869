import { describe, expect, it } from 'vitest';
import { type Listing, type Observed, typeId } from '#core/model/observed.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { type Instant, parseInstant } from '#core/time/instant.ts';
import { etcdDefragPolicy } from '#schedules/etcd-defrag-policy/index.ts';

const NOW = parseInstant('2026-06-10T03:00:10Z') as Instant;

function policy(namespace: string, more: Partial<KubeObject> = {}, name = 'nightly'): KubeObject {
  return {
    apiVersion: 'etcd-operator.cozystack.io/v1alpha2',
    kind: 'EtcdDefragPolicy',
    metadata: {
      name,
      namespace,
      uid: `uid-${namespace}-${name}`,
      resourceVersion: '1',
      generation: 1,
      creationTimestamp: '2026-01-01T00:00:00Z',
    },
    spec: { clusterRef: { name: 'etcd' }, schedule: '0 3 * * *' },
    status: { lastScheduleTime: '2026-06-09T03:00:00Z' },
    ...more,
  };
}

function verdicts(schedules: readonly KubeObject[], runs: Listing): Readonly<Record<string, string>> {
  const observed: Observed = new Map<string, Listing>([
    [typeId(etcdDefragPolicy.resource), { state: 'read', objects: schedules.map((object) => ({ object })) }],
    [typeId(etcdDefragPolicy.run), runs],
  ]);
  const settings = { graceSeconds: 90, defaultTimeZone: 'UTC', writers: {}, retention: {} };
  const { changeSet } = reconcile({ observed, kinds: [etcdDefragPolicy], settings, now: NOW });
  return Object.fromEntries(
    changeSet.schedules.map(({ key, verdict, changes }) => [
      `${key.namespace}/${key.name}`,
      `${verdict.code} ${changes.length}`,
    ]),
  );
}

describe('an incomplete list of runs', () => {
  it('makes only the schedules in the affected namespace unreadable', () => {
    const incomplete = new Map([['team-b', 'x.json is no JSON']]);
    expect(
      verdicts([policy('team-a'), policy('team-b')], { state: 'read', objects: [], incomplete }),
    ).toEqual({ 'team-a/nightly': 'fired 3', 'team-b/nightly': 'unreadable 0' });
  });

  it('makes every schedule unreadable if the cluster does not serve its runs', () => {
    expect(verdicts([policy('team-a')], { state: 'absent' })).toEqual({ 'team-a/nightly': 'unreadable 0' });
  });

  it('makes every schedule unreadable if the whole list request failed', () => {
    expect(verdicts([policy('team-a')], { state: 'unreadable', reason: 'timeout' })).toEqual({
      'team-a/nightly': 'unreadable 0',
    });
  });
});

describe('a malformed schedule is invalid and gets no writes', () => {
  const none: Listing = { state: 'read', objects: [] };

  it.each(['a/b', 'a%2fb', '.', '..', 'line\nbreak', ''])('rejects the name %j', (name) => {
    expect(verdicts([policy('team-a', {}, name)], none)).toEqual({ [`team-a/${name}`]: 'invalid 0' });
  });

  it.each([['x'], [[]], [0], [true]])('rejects a status of %j', (status) => {
    expect(verdicts([policy('team-a', { status })], none)).toEqual({ 'team-a/nightly': 'invalid 0' });
  });

  it.each<[Json]>([[null], [{}]])('accepts a status of %j as empty', (status) => {
    expect(verdicts([policy('team-a', { status })], none)).toEqual({ 'team-a/nightly': 'fired 3' });
  });

  it.each(['K_8 s!', 'Etcd', 'a..b'])('rejects the cluster name %j', (name) => {
    const spec = { clusterRef: { name }, schedule: '0 3 * * *' };
    expect(verdicts([policy('team-a', { spec })], none)).toEqual({ 'team-a/nightly': 'invalid 0' });
  });

  it('rejects a quantity written as an unquoted fraction', () => {
    const spec = { clusterRef: { name: 'etcd' }, schedule: '0 3 * * *', rule: { freeSpaceAbove: 1.5 } };
    expect(verdicts([policy('team-a', { spec })], none)).toEqual({ 'team-a/nightly': 'invalid 0' });
  });
});
