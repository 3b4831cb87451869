import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { checkChangeSet } from '#core/change/check.ts';
import type { KubeObject } from '#core/object/object.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { snapshotSchedule } from '#schedules/snapshot-schedule/index.ts';
import { retention } from '#schedules/snapshot-schedule/retention.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { propertyOptions } from '#test/system/properties/support/effort.ts';
import { read, runTick, SETTINGS } from '#test/system/properties/support/tick.ts';
import { policy, snapshot } from './world.ts';

const NOW = instant(Date.parse('2026-09-10T12:00:10Z') / 1000);
const MANAGING = { ...SETTINGS, retention: { 'snapshot-policy': 'manage' } } as const;
const STATUS = {
  restorable: { phase: 'Succeeded', snapshot: { kopiaSnapshotID: 'k1' } },
  unchanged: { phase: 'Unchanged' },
  empty: { phase: 'Succeeded' },
  failed: { phase: 'Failed' },
} as const;

function taken(hoursAgo: number, result: keyof typeof STATUS, pvc = 'a', repository = 'nas'): KubeObject {
  return {
    ...snapshot(`run-${hoursAgo}`, formatInstant(instant(NOW - hoursAgo * 3600)), STATUS[result]),
    spec: {
      policyRef: { name: 'pg' },
      repository: { name: repository },
      source: { target: { pvc: { name: pvc } } },
    },
  };
}

async function deleted(objects: readonly KubeObject[]): Promise<readonly string[]> {
  const { changeSet } = await runTick(memoryStore({ objects }), NOW, MANAGING);
  return changeSet.retention.flatMap(({ changes }) => changes.map(({ key }) => key.name));
}

test('Unchanged Snapshots do not displace the Snapshot that holds the data', async () => {
  const text = readFileSync(
    `${import.meta.dirname}/../../fixtures/snapshot-schedule/unchanged-retention.yaml`,
    'utf8',
  );
  expect(await deleted(parseAllDocuments(text).map((document) => document.toJS()))).toEqual([]);
});

test('the newest ten Unchanged Snapshots of a source are kept', async () => {
  const unchanged = Array.from({ length: 12 }, (_, index) => taken(index + 1, 'unchanged'));
  const others = [taken(20, 'restorable'), taken(21, 'restorable'), taken(22, 'unchanged', 'b')];
  expect(await deleted([policy('pg', { retention: { keepLatest: 1 } }), ...unchanged, ...others])).toEqual([
    'run-21',
    'run-12',
    'run-11',
  ]);
});

test('retention never deletes the newest restorable Snapshot of a source', async () => {
  const run = fc.tuple(
    fc.integer({ min: 1, max: 2000 }),
    fc.constantFrom('restorable', 'unchanged', 'empty', 'failed'),
    fc.constantFrom('a', 'b'),
    fc.constantFrom('nas', 'offsite'),
  );
  const runs = fc.uniqueArray(run, { selector: ([age]) => age, minLength: 8, maxLength: 30 });
  const rule = fc.dictionary(
    fc.constantFrom('keepLatest', 'keepHourly', 'keepDaily', 'keepWeekly', 'keepMonthly', 'keepAnnual'),
    fc.nat(2),
    { noNullPrototype: true },
  );
  let deletes = 0;
  await fc.assert(
    fc.property(runs, rule, async (history, keep) => {
      const gone = await deleted([policy('pg', { retention: keep }), ...history.map((one) => taken(...one))]);
      deletes += gone.length;
      const restorable = history.filter(([, result]) => result === 'restorable');
      for (const source of Map.groupBy(restorable, ([, , pvc, repository]) => pvc + repository).values())
        expect(gone).not.toContain(`run-${Math.min(...source.map(([age]) => age))}`);
    }),
    propertyOptions('order'),
  );
  expect(deletes).toBeGreaterThan(0);
});

test.each([
  ['a newer Unchanged Snapshot', taken(1, 'unchanged'), 1],
  ['a newer Snapshot of another PVC', taken(1, 'restorable', 'b'), 1],
  ['a newer Snapshot in another repository', taken(1, 'restorable', 'a', 'offsite'), 1],
  [
    'a newer Snapshot of a PVC in another namespace',
    mergePatched(taken(1, 'restorable'), { spec: { source: { target: { pvc: { namespace: 'books' } } } } }),
    1,
  ],
  ['a newer Snapshot without data', taken(1, 'empty'), 1],
  [
    'a newer Snapshot that has failed',
    mergePatched(taken(1, 'restorable'), { status: { phase: 'Failed' } }),
    1,
  ],
  [
    'a newer Snapshot that is terminating',
    mergePatched(taken(1, 'restorable'), { metadata: { deletionTimestamp: formatInstant(NOW) } }),
    1,
  ],
  [
    'a newer Snapshot of another policy',
    mergePatched(taken(1, 'restorable'), { spec: { policyRef: { name: 'files' } } }),
    1,
  ],
  [
    'a Snapshot of the same time',
    mergePatched(taken(5, 'restorable'), { metadata: { name: 'twin', uid: 'twin' } }),
    0,
  ],
  ['an older Snapshot', taken(9, 'restorable'), 1],
  ['a newer Snapshot of the same source', taken(1, 'restorable'), 0],
])(
  'the self-check allows a retention delete only if a newer copy remains, given %s',
  async (_name, remaining, problems) => {
    const tick = await read(
      memoryStore({ objects: [policy('pg'), taken(5, 'restorable'), remaining] }),
      NOW,
      MANAGING,
      'whole',
    );
    const surplus: typeof retention.surplus = (_policy, runs) =>
      runs.filter(({ metadata }) => metadata.name === 'run-5');
    const { changeSet } = reconcile({
      ...tick,
      now: NOW,
      kinds: [{ ...snapshotSchedule, retention: { ...retention, surplus } }],
    });
    expect(changeSet.counts.deletes).toBe(1);
    expect(checkChangeSet(changeSet, tick)).toHaveLength(problems);
  },
);
