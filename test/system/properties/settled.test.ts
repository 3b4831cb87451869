import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ChangeSet } from '#core/change/change-set.ts';
import { instant } from '#core/time/instant.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { propertyOptions, TIMEOUT_MS } from './support/effort.ts';
import { planTick, runTick } from './support/tick.ts';
import { someWorld } from './support/world.ts';

function changesOf(changeSet: ChangeSet): readonly string[] {
  return changeSet.schedules.flatMap(({ changes }) =>
    changes.map((change) => `${change.verb} ${change.key.kind} ${change.key.namespace}/${change.key.name}`),
  );
}

describe('repeating a tick on random cluster states', () => {
  test(
    'plans no changes at the same time or one second later',
    async () => {
      const world = someWorld({ min: 1, max: 6 });
      await fc.assert(
        fc.property(world, async ({ now, schedules, runs }) => {
          const store = memoryStore({ objects: [...schedules, ...runs], now });
          const { report } = await runTick(store, now);
          expect(report.partial).toBe(false);
          expect(report.diagnostics).toEqual([]);
          const again = await planTick(store, now);
          expect(changesOf(again.changeSet)).toEqual([]);
          const later = await planTick(store, instant(now + 1));
          expect(changesOf(later.changeSet)).toEqual([]);
        }),
        propertyOptions('settled'),
      );
    },
    TIMEOUT_MS,
  );

  test(
    'sends no writes',
    async () => {
      const world = someWorld({ min: 1, max: 6 });
      await fc.assert(
        fc.property(world, async ({ now, schedules, runs }) => {
          const store = memoryStore({ objects: [...schedules, ...runs], now });
          await runTick(store, now);
          const written = store.writes().length;
          await runTick(store, now);
          expect(store.writes()).toHaveLength(written);
        }),
        propertyOptions('order'),
      );
    },
    TIMEOUT_MS,
  );
});
