import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { type MemberSketch, memberObjects } from '#test/support/group-members.ts';
import { leaseInMemory } from '#test/support/lease-in-memory.ts';
import { HOUR, MINUTE, START, simulatedCluster, time } from './cluster.ts';

const at = (hours: number): number => START + Math.round(hours * HOUR);
const hourOf = (text: string): number => (Date.parse(text) / 1000 - START) / HOUR;

/** An hourly CronJob with a calendar, whose slot of 01:00 has succeeded. */
async function afterFirstRun(spec: MemberSketch['spec'] = {}) {
  const sketch = { name: 'rollup', cron: '0 0 1 1 *', group: '', spec, annotations: { cron: '0 * * * *' } };
  const [schedule] = memberObjects([sketch], 'shop', time(START).slice(0, 10));
  const cluster = simulatedCluster([schedule], { openLease: leaseInMemory() });
  await cluster.ticksAt([at(0), at(1), at(1) + MINUTE]);
  return {
    ...cluster,
    edit(hours: number, keys: Record<string, string>): void {
      cluster.advanceTo(at(hours));
      const managedFields = [{ manager: 'git', time: time(at(hours)), fieldsV1: { 'f:spec': {} } }];
      const added = Object.entries(keys).map(([key, value]) => [`minutehand.dev/${key}`, value]);
      cluster.store.edit(keyOf(schedule), (old) => {
        const annotations = { ...old.metadata.annotations, ...Object.fromEntries(added) };
        return { ...old, metadata: { ...old.metadata, annotations, managedFields } };
      });
    },
    backfill: (hours: number) =>
      cluster.command(
        'backfill',
        'cj/rollup',
        '-n',
        'shop',
        '--from',
        time(at(hours)),
        '--to',
        time(at(hours)),
      ),
    /** Returns the records after 01:00, such as `2..4 x3 missed: CAUSE`. */
    async recordsAfterTicks(hours: number): Promise<string[]> {
      await cluster.ticksAt([0, 1, 2, 3].map((minutes) => at(hours) + minutes * MINUTE));
      const [{ history }] = (await cluster.status()).schedules;
      return history.slots.slice(1).map(({ slot, lastSlot, count, outcome, cause }) => {
        const range = count ? `${hourOf(slot)}..${hourOf(lastSlot)} x${count}` : hourOf(slot);
        return `${range} ${outcome}${cause ? `: ${cause}` : ''}`;
      });
    },
  };
}

const STOPPED = 'missed: ticks had stopped';

test.each([
  [2, ['2 succeeded', `3..7 x5 ${STOPPED}`]],
  [4, [`2..3 x2 ${STOPPED}`, '4 succeeded', `5..7 x3 ${STOPPED}`]],
  [6, [`2..5 x4 ${STOPPED}`, '6 succeeded', `7 ${STOPPED}`]],
  [7, [`2..6 x5 ${STOPPED}`, '7 succeeded']],
])('a backfill of the slot %i of six missed ones keeps the other five', async (hours, records) => {
  const cluster = await afterFirstRun();
  await cluster.tickAt(at(8));
  await cluster.backfill(hours);
  expect(await cluster.recordsAfterTicks(8.1)).toEqual([...records, '8 succeeded']);
});

test('a backfill of a slot that an edit has added takes none of the missed slots', async () => {
  const cluster = await afterFirstRun();
  await cluster.tickAt(at(8));
  cluster.edit(8.1, { cron: '30 * * * *' });
  await cluster.backfill(4.5);
  expect(await cluster.recordsAfterTicks(8.2)).toEqual([
    `2..7 x6 ${STOPPED}`,
    '4.5 succeeded',
    '8 succeeded',
  ]);
});

test.each([
  ['adds a slot before the next one', 1.1, '0,30 * * * *', [`1.5..3.5 x5 ${STOPPED}`, '4 succeeded']],
  ['moves the slots before any is due', 1.6, '30 * * * *', [`2.5 ${STOPPED}`, '3.5 succeeded']],
  ['moves the slots after one is due', 2.1, '30 * * * *', [`2..2.5 x2 ${STOPPED}`, '3.5 succeeded']],
])(
  'after an edit in an outage that %s, the history has the slots that passed',
  async (_, hours, cron, records) => {
    const cluster = await afterFirstRun();
    cluster.edit(hours, { cron });
    expect(await cluster.recordsAfterTicks(4)).toEqual(records);
  },
);

test.each([
  [56, {}],
  [56, { successfulJobsHistoryLimit: 0 }],
  [59, { successfulJobsHistoryLimit: 0 }],
])('a slot of 01:54 that an edit adds in an outage until 01:%i, with %j, is missed', async (end, spec) => {
  const cluster = await afterFirstRun(spec);
  cluster.edit(1.75, { cron: '0,54 * * * *' });
  for (let minute = end; minute < 60; minute += 1) await cluster.tickAt(at(1) + minute * MINUTE);
  expect(await cluster.recordsAfterTicks(2)).toEqual([`1.9 ${STOPPED}`, '2 succeeded']);
});

test('slots of an outage that ends with a pause are missed, and later ones are skipped', async () => {
  const cluster = await afterFirstRun();
  cluster.edit(3.5, { suspend: 'true' });
  expect(await cluster.recordsAfterTicks(4.5)).toEqual([
    `2..3 x2 ${STOPPED}`,
    '4 skipped: the schedule was suspended',
  ]);
});

test.each([3.05, 3.5])('slots that expire in an outage until hour %f have its cause', async (hours) => {
  const cluster = await afterFirstRun({ startingDeadlineSeconds: 120 });
  expect(await cluster.recordsAfterTicks(hours)).toEqual([`2..3 x2 ${STOPPED}`]);
});

test('the first tick of a schedule that was created in an outage records the slots that it passes over', async () => {
  const sketch = { name: 'rollup', cron: '0 * * * *', group: '' };
  const cluster = simulatedCluster(memberObjects([sketch], 'shop', time(START).slice(0, 10)));
  await cluster.tickAt(at(4));
  const [{ history }] = (await cluster.status()).schedules;
  expect(history.slots).toMatchObject([
    { slot: time(at(1)), count: 3, outcome: 'missed', cause: expect.any(String) },
    { slot: time(at(4)), outcome: 'running' },
  ]);
});
