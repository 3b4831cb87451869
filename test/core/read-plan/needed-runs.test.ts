import { describe, expect, test } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { instant } from '#core/time/instant.ts';
import { KINDS } from '#kinds.ts';
import { observedOf } from '#test/system/properties/support/decided.ts';
import { unrelatedObjects } from '#test/system/properties/support/snapshot/apart.ts';
import { MANAGING } from '#test/system/properties/support/snapshot/history.ts';

const NOW = instant(1_781_060_410);
const MINUTE = 1_781_060_400;

/** Returns the runs that keepLatest: 1 prunes. `isOwn` selects the schedules of this shard. */
function pruned(isOwn: (schedule: KubeObject) => boolean, recorded: number): readonly string[] {
  const objects = unrelatedObjects(NOW).map((object): KubeObject => {
    if (object.metadata.name !== 'apart-named') return object;
    const at = (seconds: number) => ({ at: new Date(seconds * 1000).toISOString().replace('.000', '') });
    const status = {
      lastSchedule: at(recorded),
      lastSuccessfulSchedule: at(recorded),
      nextSchedule: { ...at(recorded + 60), cron: '* * * * *', timezone: 'Asia/Kolkata' },
    };
    return { ...object, status };
  });
  const { changeSet } = reconcile({
    observed: observedOf(objects.filter(({ metadata }) => metadata.name !== 'apart-held')),
    kinds: KINDS,
    settings: MANAGING,
    now: NOW,
    isOwn,
  });
  return changeSet.retention.flatMap(({ changes }) =>
    changes.map(({ slot = 0 }) => `${(MINUTE - slot) / 60} minutes ago`),
  );
}

const NONE = (): boolean => false;
const ALL = (): boolean => true;

describe('pruning runs by retention across shards', () => {
  test('any shard prunes a run that the status of its schedule has recorded', () => {
    expect(pruned(NONE, MINUTE - 540)).toEqual(['10 minutes ago']);
    expect(pruned(ALL, MINUTE - 540)).toEqual(['10 minutes ago']);
  });

  test('another shard keeps a run that the status of its schedule has not recorded', () => {
    expect(pruned(NONE, MINUTE - 660)).toEqual([]);
  });

  test('the shard that owns the schedule prunes an unrecorded run, since it writes the status first', () => {
    expect(pruned(ALL, MINUTE - 660)).toEqual(['10 minutes ago']);
  });
});
