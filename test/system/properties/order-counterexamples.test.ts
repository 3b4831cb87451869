import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { live } from './support/orders/history.ts';

const PLAN = { kind: 'Plan', namespace: 'harbor', name: 'nightly', expression: '3 8 * * *' };
const OLD = { strategy: 'dump', bucket: 'one' };
const NEW = { strategy: 'copy', bucket: 'two' };

// The tick creates the BackupJob, writes the Plan's status and event, reads the class, and starts the BackupJob.
test.each([
  ['before the tick creates the BackupJob', 0, NEW],
  ["before the tick writes the Plan's status", 1, NEW],
  ['while the tick starts the BackupJob', 3, OLD],
])('a class that is edited %s gives one Job from the version that was read', async (_when, write, used) => {
  const act = { act: 'setClass', name: 'gold', draft: { binding: 'ours', ...NEW } };
  const history = {
    beginning: {
      timetables: [{ ...PLAN, concurrency: 'Allow', suspend: false }],
      classes: { gold: { binding: 'ours', ...OLD } },
    },
    start: Date.parse('2026-06-10T08:01:20Z') / 1000,
    steps: [
      { advance: 60, acts: [], dice: 0, trouble: { trouble: 'none' } },
      { advance: 60, acts: [], dice: 0, trouble: { trouble: 'meddle', write, act } },
    ],
  };

  const { orders } = await live(history, 'needed');

  expect([...orders.pinned.values()]).toEqual([used]);
});

const LINES = readFileSync('test/fixtures/order-histories.jsonl', 'utf8').trim().split('\n');

test.each(LINES.map((line) => JSON.parse(line)))('every invariant holds if $title', async ({ history }) => {
  const { orders } = await live(history, 'needed');
  expect(orders.started.size).toBeGreaterThan(0);
});
