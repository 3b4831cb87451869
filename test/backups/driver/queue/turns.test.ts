import { expect, test } from 'vitest';
import { inTurn } from '#backups/driver/queue/turns.ts';
import { backupJob } from '#test/backups/driver/support/given.ts';

const NOW = 10_000;
const failing = (first, last) => ({ attempts: { first: NOW - first, last: NOW - last } });
const renewed = (age) => ({ wait: { seenAt: NOW - age } });

function waiter(name, age, mark = {}, namespace = name) {
  return { object: backupJob({}, { metadata: { name, namespace } }), since: NOW - age, ...mark };
}

test.each([
  ['has no mark', 'a b', [waiter('a', 2000)]],
  ['has arrived at the same time as b', 'a b', [waiter('a', 1000)]],
  ['has arrived just after b', 'b a', [waiter('a', 999)]],
  ['failed 179 s ago', 'b a', [waiter('a', 2000, failing(179, 179))]],
  ['failed 180 s ago', 'a b', [waiter('a', 2000, failing(180, 180))]],
  ['failed for 400 s until 399 s ago', 'b a', [waiter('a', 2000, failing(799, 399))]],
  ['failed for 400 s until 400 s ago', 'a b', [waiter('a', 2000, failing(800, 400))]],
  [
    'has just failed in the namespace of c',
    'b c a',
    [waiter('a', 2000, failing(9, 9), 'c'), waiter('c', 1500)],
  ],
  [
    'failed 400 s before c of its namespace',
    'b a c',
    [waiter('a', 2000, failing(700, 700), 'c'), waiter('c', 1500, failing(300, 300))],
  ],
  ['was renewed 600 s before b', 'a b', [waiter('a', 2000, renewed(600))]],
  ['was renewed 601 s before b, and c is new', 'b c a', [waiter('a', 2000, renewed(601)), waiter('c', 0)]],
])('if the run a %s, the order is %s', (_title, expected, others) => {
  const waiters = [waiter('b', 1000, renewed(0)), ...others];
  for (const listed of [waiters, waiters.toReversed()])
    expect(
      inTurn(listed, NOW)
        .map(({ object }) => object.metadata.name)
        .join(' '),
    ).toBe(expected);
});
