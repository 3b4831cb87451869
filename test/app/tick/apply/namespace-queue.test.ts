import { setImmediate as nextTurn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createNamespaceQueue } from '#app/tick/apply/namespace-queue.ts';

const itself = (namespace) => namespace;

test('with any delays and slow namespaces, each task runs once, after the earlier rounds of its namespace and within the limit', async () => {
  const task = fc.record({
    namespace: fc.constantFrom(...'abcdefgh'),
    turns: fc.nat(4),
    isSlow: fc.boolean(),
  });
  const rounds = fc.array(fc.array(task, { maxLength: 20 }), { maxLength: 4 });
  await fc.assert(
    fc.property(rounds, async (given) => {
      const queue = createNamespaceQueue(2);
      const tasks = given.map((list, round) => list.map((one) => ({ ...one, round, runs: 0 })));
      const unfinished = () => tasks.flat().filter(({ runs }) => runs === 0);
      let running = 0;
      async function work(one) {
        running += 1;
        expect(running).toBeLessThanOrEqual(10);
        expect(
          unfinished().filter(({ namespace, round }) => namespace === one.namespace && round < one.round),
        ).toEqual([]);
        await nextTurn();
        if (one.isSlow) queue.markSlow(one.namespace);
        for (let turn = 0; turn < one.turns; turn++) await nextTurn();
        running -= 1;
        one.runs += 1;
      }
      for (const list of tasks) {
        await queue.run(list, ({ namespace }) => namespace, work);
        expect(list.filter(({ namespace, runs }) => runs === 0 && !queue.isSlow(namespace))).toEqual([]);
      }
      await queue.drain();
      expect(tasks.flat().filter(({ runs }) => runs !== 1)).toEqual([]);
    }),
  );
});

test.each([
  [1, 'aaabbc'],
  [2, 'abcaba'],
])(
  '%i writers start the tasks of the namespaces a, a, a, b, b and c in the order %s',
  async (atOnce, expected) => {
    const started = [];
    await createNamespaceQueue(atOnce).run([...'aaabbc'], itself, async (one) => started.push(one));
    expect(started.join('')).toBe(expected);
  },
);

test('after a task throws, the running task ends, no other starts, and the error is rethrown', async () => {
  const ended = [];
  const running = createNamespaceQueue(2).run([...'abc'], itself, async (one) => {
    if (one === 'a') throw new Error('broken');
    await nextTurn();
    ended.push(one);
  });
  await expect(running).rejects.toThrow('broken');
  expect(ended).toEqual(['b']);
});

test('with two writers and 30 namespaces that hang, ten tasks start', async () => {
  const queue = createNamespaceQueue(2);
  const namespaces = Array.from({ length: 30 }, (_, index) => `team-${index}`);
  const recovery = Promise.withResolvers();
  const started = [];
  void queue.run(namespaces, itself, (one) => started.push(one) && recovery.promise);
  for (const namespace of started) queue.markSlow(namespace);
  expect(started).toHaveLength(10);
  recovery.resolve();
  await queue.drain();
  expect(started).toHaveLength(30);
});
