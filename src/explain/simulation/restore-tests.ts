/** Simulates the places that restore tests take in a pool. A test is assumed to last as long as its backup. */

import type { Instant } from '#core/time/instant.ts';
import type { PoolState, RunLaunch } from './state.ts';

/** Makes a test due after a successful run, unless the next test has a time of its own. */
export function requestTest({ tests }: PoolState, run: RunLaunch, tick: Instant): void {
  if (run.line?.schedule?.backups?.nextRestoreTest === undefined) return;
  const test = tests.get(run.line) ?? { run, dueAt: undefined, isQueued: false, endsAt: 0 };
  test.dueAt ??= tick;
  tests.set(run.line, test);
}

/** A schedule has one test at a time. */
export function queueDueTests({ tests, queued }: PoolState, tick: Instant): void {
  for (const [line, test] of tests) {
    if (test.dueAt === undefined || test.dueAt > tick || test.isQueued || test.endsAt > tick) continue;
    test.isQueued = true;
    test.dueAt = line.schedule?.backups?.nextRestoreTest?.(tick);
    queued.push({ ...test.run, since: tick, test });
  }
}

export function countRunningTests({ tests }: PoolState, tick: Instant): number {
  return [...tests.values()].filter(({ endsAt }) => endsAt > tick).length;
}
