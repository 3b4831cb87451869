/** Plays the example at the top of "How a tick decides". */

import { expect, test } from 'vitest';
import { simulatedCluster, time } from '#test/app/reconcile/history/cluster.ts';
import { type MemberSketch, memberObjects } from '#test/support/group-members.ts';
import { tableRows } from './page-table.ts';

const DATE = '2026-06-08';
const ROWS = tableRows('how-a-tick-decides.md', '| Situation | Next tick');
const UNFINISHED = { at: '09:00' };

const SITUATIONS: Record<string, Partial<MemberSketch>> = {
  'The next slot has not come': {},
  'The next slot has come': {},
  'Ticks were down': {},
  'Ticks were down, and the starting deadline is ten minutes': { spec: { startingDeadlineSeconds: 600 } },
  'The starting deadline is ten seconds': { spec: { startingDeadlineSeconds: 10 } },
  'The run of 09:00 is unfinished': { run: UNFINISHED },
  'That run is unfinished, under concurrencyPolicy: Forbid': {
    run: UNFINISHED,
    spec: { concurrencyPolicy: 'Forbid' },
  },
  'The CronJob is paused': { annotations: { suspend: 'true' } },
};

test.each(ROWS)('%s: a tick at %s gives the verdict %s', async (situation, at, verdict, started) => {
  const sketch = { name: 'report', cron: '0 * * * *', group: '', last: '09:00', ...SITUATIONS[situation] };
  const cluster = simulatedCluster(memberObjects([sketch], 'shop', DATE));
  const { stdout } = await cluster.tickAt(Date.parse(`${DATE}T${at}:00Z`) / 1000, '-o', 'json');
  expect(JSON.parse(stdout).changeSet.schedules[0].verdict.code).toBe(verdict);
  expect(cluster.runs.map(({ slot }) => time(slot).slice(11, 16)).join() || 'None').toBe(started);
});

test('the table has a row for each situation', () => {
  expect(ROWS.map(([situation]) => situation)).toEqual(Object.keys(SITUATIONS));
});
