import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readSelector } from '#app/session/config/parsers.ts';
import { isSelected, type Selection } from '#app/session/load/select.ts';
import { applyChangeSet } from '#app/tick/apply/apply.ts';
import { decideTick } from '#app/tick/tick.ts';
import { isConditionTrue } from '#core/object/condition.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { DRIVERS } from '#drivers.ts';
import { KINDS } from '#kinds.ts';
import { MANAGED_BY } from '#kubernetes/api/managed-by.ts';
import type { MemoryStore } from '#test/fakes/memory-store.ts';
import { propertyOptions, TIMEOUT_MS } from './support/effort.ts';
import { NAMESPACES, restoreJobObject } from './support/orders/objects.ts';
import { cronJob, finishWorkloads, minute, ofKind, phases, plan, tenantStore } from './support/tenants.ts';
import { SETTINGS } from './support/tick.ts';

async function runTicks(
  store: MemoryStore,
  minutes: readonly number[],
  selection: Selection,
  count = 1,
): Promise<void> {
  for (const now of minutes.map(minute)) {
    for (let index = 0; index < count; index++) {
      await store.prepare();
      const { reconciliation } = await decideTick(
        { ...store, diagnostics: () => [] },
        {
          settings: SETTINGS,
          kinds: KINDS,
          drivers: DRIVERS,
          selection,
          now,
          reading: 'needed',
          shard: { index, count },
        },
      );
      await applyChangeSet(store, reconciliation);
      await store.close();
    }
    finishWorkloads(store, now);
  }
}

function labelled(object: KubeObject, labels: Record<string, string>): KubeObject {
  return { ...object, metadata: { ...object.metadata, labels } };
}

function requestRestores(store: MemoryStore, labels: Record<string, string>): void {
  for (const { namespace, name } of ofKind(store, 'Backup').map(keyOf))
    store.put(labelled(restoreJobObject(namespace, `undo-${name}`, name), labels));
}

test('every created run finishes under any selector, namespace list and shard count', {
  timeout: TIMEOUT_MS,
}, async () => {
  const tenants = fc.array(
    fc.tuple(
      fc.constantFrom(...NAMESPACES),
      fc.constantFrom<Record<string, string>>({ team: 'a' }, { team: 'b' }, {}),
    ),
    { minLength: 2, maxLength: 4 },
  );
  const selectors = fc.constantFrom('team=a', 'team!=a', 'team', '!team', 'team in (a,b)', 'team,!origin');
  const namespaceLists = fc.option(fc.subarray([...NAMESPACES], { minLength: 1 }), { nil: undefined });
  await fc.assert(
    fc.property(
      tenants,
      selectors,
      namespaceLists,
      fc.integer({ min: 1, max: 3 }),
      async (owners, selector, namespaces, shards) => {
        const store = tenantStore(
          owners.flatMap(([namespace, labels], index) => [
            labelled(plan(namespace, `plan-${index}`), labels),
            labelled(cronJob(namespace, `cron-${index}`, {}, { managedBy: MANAGED_BY }), labels),
          ]),
        );
        const selection = { namespaces, selector: readSelector(selector) };
        const selected = ofKind(store, 'Plan').filter((one) => isSelected(one, selection));
        await runTicks(store, [0, 1, 2], selection, shards);
        requestRestores(store, { origin: 'git' });
        await runTicks(store, [3, 4], selection, shards);
        expect(phases(store, 'BackupJob')).toEqual(selected.map(() => 'Succeeded'));
        expect(phases(store, 'RestoreJob')).toEqual(selected.map(() => 'Succeeded'));
        expect(ofKind(store, 'Job').filter(({ status }) => isConditionTrue(status, 'Complete'))).toHaveLength(
          3 * selected.length,
        );
      },
    ),
    propertyOptions('sharded'),
  );
});

test.each([
  ['team=a', 'Succeeded'],
  ['team=b', undefined],
  ['team!=a', undefined],
])('under -l %s an existing BackupJob of team a reaches phase %s', async (selector, phase) => {
  const store = tenantStore([labelled(plan('harbor', 'daily'), { team: 'a' })]);
  await runTicks(store, [0], {});
  await runTicks(store, [1, 2], { selector: readSelector(selector) });
  expect(phases(store, 'BackupJob')).toEqual([phase]);
});

test.each<[Record<string, string>, string | undefined]>([
  [{}, 'Succeeded'],
  [{ team: 'a' }, 'Succeeded'],
  [{ team: 'b' }, undefined],
])('without a Plan, a RestoreJob labelled %j reaches phase %s under -l team=a', async (labels, phase) => {
  const daily = plan('harbor', 'daily');
  const store = tenantStore([daily]);
  await runTicks(store, [0, 1, 2], {});
  store.remove(keyOf(daily));
  requestRestores(store, labels);
  await runTicks(store, [3, 4], { selector: readSelector('team=a') });
  expect(phases(store, 'RestoreJob')).toEqual([phase]);
});
