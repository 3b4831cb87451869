import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { ScheduleSpec } from '#schedules/snapshot-schedule/schema.ts';
import { decided } from './support/decided.ts';
import { propertyOptions, TIMEOUT_MS } from './support/effort.ts';
import { somePoisoned } from './support/poison.ts';
import { isUnrelated, unrelatedObjects } from './support/snapshot/apart.ts';
import { ageCluster, someShortHistory } from './support/snapshot/grown-world.ts';
import { MANAGING } from './support/snapshot/history.ts';

/** The decisions for the schedules and policies that are unrelated to all others. */
function toldOfApart(objects: readonly KubeObject[], now: Instant, what = 'whole'): string {
  const { changeSet, problems } = decided(objects, now, MANAGING);
  expect(problems, what).toEqual([]);
  const { schedules, retention, diagnostics } = changeSet;
  return JSON.stringify(
    {
      schedules: schedules.filter(({ key }) => isUnrelated(key.name)),
      retention: retention.filter(({ key }) => isUnrelated(key.name)),
      diagnostics: diagnostics.filter(({ object }) => object !== undefined && isUnrelated(object.name)),
    },
    undefined,
    1,
  );
}

const POISONED = ['SnapshotSchedule', 'SnapshotPolicy', 'Repository', 'Snapshot'];

describe('one corrupted object of a SnapshotSchedule', () => {
  test(
    'never changes the decisions for schedules with other policies',
    async () => {
      const some = fc.record({ growth: someShortHistory, seed: fc.nat() });
      const what = new Set<string>();
      await fc.assert(
        fc.property(some, async ({ growth, seed }) => {
          const { objects, now } = await ageCluster(growth);
          const whole = unrelatedObjects(now);
          const clean = toldOfApart([...objects, ...whole], now);
          const victims = objects.filter(({ kind }) => POISONED.includes(kind));
          const poisons = fc
            .constantFrom(...victims)
            .chain((victim) => somePoisoned(victim).map((poisoned) => ({ victim, poisoned })));
          for (const { victim, poisoned } of await fc.sample(poisons, { numRuns: POISONS, seed })) {
            what.add(poisoned.what);
            const id = keyId(keyOf(victim));
            const dirty = objects.map((object) => (keyId(keyOf(object)) === id ? poisoned.object : object));
            expect(toldOfApart([...dirty, ...whole], now, poisoned.what), poisoned.what).toBe(clean);
          }
        }),
        propertyOptions('poisonedSnapshots'),
      );
      expect(what.size).toBeGreaterThan(100);
    },
    TIMEOUT_MS,
  );

  test('is tested against schedules that fire, replace, prune and wait', () => {
    const now = instant(1_781_060_410);
    const told = toldOfApart(unrelatedObjects(now), now);
    const words = [
      'fired',
      'held',
      'ReplacedActiveRun',
      'OtherRunActive',
      'HistoryLimit',
      'Retention',
      'apart-disk',
    ];
    expect(words.filter((word) => !told.includes(word))).toEqual([]);
  });
});

test('parsing a deeply nested selector does not overflow the stack', () => {
  const matchLabels = JSON.parse('['.repeat(50_000) + ']'.repeat(50_000));
  expect(() => ScheduleSpec.safeParse({ policySelector: { matchLabels } })).not.toThrow();
});

/** Corruptions per generated cluster. */
const POISONS = 25;
