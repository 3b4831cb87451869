import { describe, expect, test } from 'vitest';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import { minuteRunName } from '#core/kind/run-fields.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { instant } from '#core/time/instant.ts';
import { orderTable } from '#health/telemetry/tick-totals.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import type { ListOptions, Store } from '#store/port.ts';
import { type MemoryStore, memoryStore } from '#test/fakes/memory-store.ts';
import { planTick, runTick, SETTINGS } from '#test/system/properties/support/tick.ts';
import { BACKUP_CLASS, backupJob, DAY, NOW, plan, SLOT, TODAY, YESTERDAY } from './plans-and-backup-jobs.ts';

/** Wraps a store to record its BackupJob and Job lists. `between` runs before a namespaced BackupJob list. */
function watched(
  inner: MemoryStore,
  between: (store: MemoryStore) => void = () => {},
): { readonly store: Store; readonly asked: string[] } {
  const asked: string[] = [];
  const list = (type: typeof JOB, narrowing: ListOptions = {}): ReturnType<Store['list']> => {
    const { namespaces, without, records } = narrowing;
    const isOrders = type.kind === BACKUP_JOB.kind;
    if (isOrders && namespaces !== undefined) between(inner);
    const where = namespaces === undefined ? 'all' : namespaces.join(', ');
    const what = without === undefined ? '' : ` that are not ${without.value}`;
    if (isOrders || type.kind === JOB.kind) asked.push(`${type.plural} of ${where}${what}, with ${records}`);
    return inner.list(type, narrowing);
  };
  return { store: { ...inner, list }, asked };
}

const FIRST = 'backupjobs of all that are not Succeeded, with status';
const ended = backupJob('gold', minuteRunName('nightly', instant(SLOT - DAY)), {
  phase: 'Succeeded',
  owner: 'plan',
});

describe('BackupJobs in a staged read', () => {
  test.each<[what: string, objects: readonly KubeObject[], further: readonly string[]]>([
    ['need no second list if no slot is due', [plan('gold', TODAY), ended], []],
    [
      'are listed again in the namespace of a Plan with a due slot',
      [plan('gold', YESTERDAY), plan('silver', TODAY), ended],
      ['backupjobs of gold, with owners'],
    ],
    [
      'cause only a list of Jobs if one is unfinished',
      [plan('gold', TODAY), ended, backupJob('gold', 'by-hand', { phase: 'Running' })],
      ['jobs of gold, with none'],
    ],
    [
      'are listed before Jobs if both lists are needed',
      [plan('gold', YESTERDAY), backupJob('silver', 'by-hand', { phase: 'Running' })],
      ['backupjobs of gold, with owners', 'jobs of silver, with none'],
    ],
  ])('%s', async (_what, objects, further) => {
    const { store, asked } = watched(memoryStore({ objects, now: NOW }));
    await planTick(store, NOW, SETTINGS, 'needed');
    expect(asked).toEqual([FIRST, ...further]);
  });

  test("are listed in full when a Plan's namespace is due for its sweep", async () => {
    const objects = [plan('gold', TODAY), ended, plan('silver', TODAY)];
    for (let minute = 1; minute <= 60; minute++) {
      const now = instant(NOW + 60 * minute);
      const { store, asked } = watched(memoryStore({ objects, now }));
      await planTick(store, now, SETTINGS, 'needed');
      const swept = ['gold', 'silver'].filter((namespace) => isSweepDue(namespace, now));
      expect(asked).toEqual([FIRST, ...(swept.length === 0 ? [] : [`backupjobs of ${swept}, with owners`])]);
    }
  });

  test.each<[what: string, run: KubeObject, made: number]>([
    [
      "is the Plan's run for the due slot prevents a second run",
      backupJob('gold', minuteRunName('nightly', SLOT), { phase: 'Succeeded', owner: 'plan' }),
      0,
    ],
    [
      "has the due slot's name but no owner prevents the create",
      backupJob('gold', minuteRunName('nightly', SLOT), { phase: 'Succeeded' }),
      0,
    ],
    ['belongs to another slot does not prevent the create', ended, 1],
  ])('a finished one that %s', async (_what, run, made) => {
    const store = memoryStore({ objects: [plan('gold', YESTERDAY), run], now: NOW });
    const { report } = await runTick(store, NOW, SETTINGS, 'needed');
    expect(store.objects().filter(({ kind }) => kind === 'BackupJob')).toHaveLength(1 + made);
    expect(report.schedules.flatMap(({ applied }) => applied).map(({ state }) => state)).not.toContain(
      'failed',
    );
  });

  test('are evaluated with their Jobs and class if they appear between two lists', async () => {
    const inner = memoryStore({ objects: [plan('gold', YESTERDAY), BACKUP_CLASS], now: NOW });
    const { store, asked } = watched(inner, (one) => one.put(backupJob('gold', 'sudden')));
    const { changeSet } = await planTick(store, NOW, SETTINGS, 'needed');
    expect(asked).toEqual([FIRST, 'backupjobs of gold, with owners', 'jobs of gold, with none']);
    const wanted = 'BackupClass daily has no strategy for Redis of apps.cozystack.io';
    expect(changeSet.works).toMatchObject([{ key: { name: 'sudden' }, state: 'failed', detail: wanted }]);
  });

  test('are not processed if they finish between two lists', async () => {
    const open = backupJob('gold', 'by-hand', { phase: 'Pending' });
    const over = backupJob('gold', 'by-hand', { phase: 'Succeeded' });
    const inner = memoryStore({ objects: [plan('gold', YESTERDAY), open, BACKUP_CLASS], now: NOW });
    const { store } = watched(inner, (one) => one.put(over));
    const { changeSet } = await planTick(store, NOW, SETTINGS, 'needed');
    expect(changeSet.works).toEqual([]);
  });
});

test('BackupJob counts are the same in a staged read and a full read', async () => {
  const objects = [
    plan('gold', YESTERDAY),
    ended,
    backupJob('gold', 'broken', { phase: 'Failed' }),
    backupJob('silver', 'over', { phase: 'Succeeded' }),
    backupJob('silver', 'odd', { phase: 'Paused' }),
  ];
  const counts = async (reading: 'whole' | 'needed') => {
    const { works } = await planTick(memoryStore({ objects, now: NOW }), NOW, SETTINGS, reading);
    const report = { schedules: [], retention: [], works: [], diagnostics: [], partial: false };
    return [...(orderTable({ works, report }).get('BackupJob') ?? [])].sort();
  };
  const wanted = [
    ['failed', 1],
    ['invalid', 1],
  ];
  expect(await counts('whole')).toEqual(wanted);
  expect(await counts('needed')).toEqual(wanted);
});
