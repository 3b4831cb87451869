import { describe, expect, test } from 'vitest';
import { checkChangeSet } from '#core/change/check.ts';
import type { Settings } from '#core/kind/kind.ts';
import type { KubeObject } from '#core/object/object.ts';
import { instant } from '#core/time/instant.ts';
import { KINDS } from '#kinds.ts';
import { decided, observedOf } from '#test/system/properties/support/decided.ts';
import { unrelatedObjects } from '#test/system/properties/support/snapshot/apart.ts';
import { MANAGING } from '#test/system/properties/support/snapshot/history.ts';

const NOW = instant(1_781_060_410);

/** Two policies that share a repository. The second also uses another repository. */
const OBJECTS = unrelatedObjects(NOW).map(
  (object): KubeObject =>
    object.kind === 'SnapshotPolicy' && object.metadata.name === 'apart-media'
      ? {
          ...object,
          spec: { ...Object(object.spec), repositories: twoRepositories(), repository: undefined },
        }
      : object,
);

function twoRepositories(): readonly object[] {
  return ['apart-nas', 'apart-offsite'].map((name) => ({ kind: 'Repository', name }));
}

function creates(more: Partial<Settings>): readonly string[] {
  const { changeSet, problems } = decided(OBJECTS, NOW, { ...MANAGING, ...more });
  expect(problems).toEqual([]);
  return changeSet.schedules.flatMap(({ changes }) =>
    changes.flatMap((change) => (change.verb === 'create' ? [change.target] : [])),
  );
}

describe('the limit on creates per repository (maxCreatesPerLane)', () => {
  test('counts each run of a fan-out against its own repository', () => {
    const all = creates({});
    const some = creates({ maxCreatesPerLane: 1 });
    const media = 'apart-media pvc billing/apart-disk Repository/billing';
    expect(all).toEqual(['apart-data', `${media}/apart-nas`, `${media}/apart-offsite`]);
    // The slots are equally old, so the schedule name decides.
    expect(some).toEqual(['apart-data', `${media}/apart-offsite`]);
  });

  test('a limit of 0 allows no creates, and a high limit allows all', () => {
    expect(creates({ maxCreatesPerLane: 0 })).toEqual([]);
    expect(creates({ maxCreatesPerLane: 50 })).toEqual(creates({}));
  });

  test('the self-check rejects a change set that exceeds the limit', () => {
    const { changeSet } = decided(OBJECTS, NOW, MANAGING);
    const check = (maxCreatesPerLane: number): readonly string[] =>
      checkChangeSet(changeSet, {
        observed: observedOf(OBJECTS),
        kinds: KINDS,
        settings: { ...MANAGING, maxCreatesPerLane },
      }).map(({ what }) => what);
    expect(check(1)).toEqual([
      'the change set has 2 creates for Repository billing/apart-nas, the budget is 1',
    ]);
    expect(check(50)).toEqual([]);
  });
});
