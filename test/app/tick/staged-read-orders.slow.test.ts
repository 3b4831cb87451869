import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { minuteRunName } from '#core/kind/run-fields.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { instant } from '#core/time/instant.ts';
import type { Store } from '#store/port.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { checkBothReadings } from '#test/system/properties/support/both-readings.ts';
import { propertyOptions, TIMEOUT_MS } from '#test/system/properties/support/effort.ts';
import { runTick, SETTINGS } from '#test/system/properties/support/tick.ts';
import { BACKUP_CLASS, backupJob, DAY, NOW, plan, SLOT, TODAY, YESTERDAY } from './plans-and-backup-jobs.ts';

const someOrder = fc.record({
  namespace: fc.constantFrom('gold', 'silver'),
  name: fc.constantFrom(
    minuteRunName('nightly', SLOT),
    minuteRunName('nightly', instant(SLOT - DAY)),
    'by-hand',
    'by-hand-2',
  ),
  phase: fc.constantFrom(undefined, 'Pending', 'Running', 'Succeeded', 'Succeeded', 'Failed', 'Paused'),
  owner: fc.constantFrom(undefined, 'plan' as const, 'other' as const),
  leaving: fc.boolean(),
  marked: fc.boolean(),
});

const somePlan = fc.record({
  namespace: fc.constantFrom('gold', 'silver'),
  last: fc.constantFrom(undefined, YESTERDAY, TODAY, 'garbage'),
  leaving: fc.boolean(),
});

const LEAVING = { deletionTimestamp: '2026-06-10T02:00:00Z', finalizers: ['example.org/hold'] };

function marks(namespace: string): JsonObject {
  return {
    annotations: {
      'minutehand.dev/slot': '2026-06-10T03:00:00Z',
      'minutehand.dev/owner-uid': `plan-${namespace}`,
    },
  };
}

/** A tick finds the successful run of a fresh slot by its name, so only later ticks get a renamed copy of that run. */
function someWorldAt(minute: number): fc.Arbitrary<readonly KubeObject[]> {
  const somePlans = fc.uniqueArray(somePlan, { selector: ({ namespace }) => namespace });
  const someOrders = fc.uniqueArray(someOrder, {
    selector: ({ namespace, name }) => `${namespace}/${name}`,
    maxLength: 6,
  });
  return fc.tuple(somePlans, someOrders, fc.boolean()).map(([plans, orders, hasClass]) => [
    ...plans.map(({ namespace, last, leaving }) => plan(namespace, last, leaving ? LEAVING : {})),
    ...orders.map(({ namespace, name, phase, owner, leaving, marked }) => {
      const isFreshCopy = minute === 0 && phase === 'Succeeded' && name !== minuteRunName('nightly', SLOT);
      const metadata = { ...(leaving ? LEAVING : {}), ...(marked && !isFreshCopy ? marks(namespace) : {}) };
      const known = { ...(phase === undefined ? {} : { phase }), ...(owner === undefined ? {} : { owner }) };
      return backupJob(namespace, name, { ...known, metadata });
    }),
    ...(hasClass ? [BACKUP_CLASS] : []),
  ]);
}

/** Wraps a store to ignore the `without` filter, like a server without field selectors. */
function plain(inner: Store): Store {
  return {
    ...inner,
    list: (type, { without: _without, ...narrowing } = {}) => inner.list(type, narrowing),
  };
}

describe('generated Plans and BackupJobs', () => {
  test(
    'get the same decisions from staged and full reads, with or without server-side filtering',
    async () => {
      const minutes = fc.integer({ min: 0, max: 60 });
      const worlds = minutes.chain((minute) => fc.tuple(someWorldAt(minute), fc.constant(minute)));
      await fc.assert(
        fc.property(worlds, async ([objects, minute]) => {
          const now = instant(NOW + 60 * minute);
          const store = memoryStore({ objects, now });
          await checkBothReadings(store, now, SETTINGS);
          await checkBothReadings(plain(store), now, SETTINGS);
        }),
        propertyOptions('settled'),
      );
    },
    TIMEOUT_MS,
  );

  test(
    'end with the same BackupJobs after three ticks with staged or full reads',
    async () => {
      await fc.assert(
        fc.property(someWorldAt(0), async (objects) => {
          const names = async (reading: 'whole' | 'needed'): Promise<readonly string[]> => {
            const store = memoryStore({ objects, now: NOW });
            for (const minute of [0, 1, 2])
              await runTick(store, instant(NOW + 60 * minute), SETTINGS, reading);
            const made = store.objects().filter(({ kind }) => kind === 'BackupJob');
            return made.map(
              ({ metadata, status }) => `${metadata.namespace}/${metadata.name} ${JSON.stringify(status)}`,
            );
          };
          expect(await names('needed')).toEqual(await names('whole'));
        }),
        propertyOptions('settled'),
      );
    },
    TIMEOUT_MS,
  );
});
