import { expect, test } from 'vitest';
import type { OrderState } from '#core/kind/driver.ts';
import type { JsonObject } from '#core/object/object.ts';
import { backupClass, type DriverCase, LONG_AGO, linesOf, planOrder, strategy } from './given.ts';

export const READY = [backupClass(), strategy()];
export const OTHER_OWNER = { owner: 'uid-of-another' };
export const RUNNING: JsonObject = { phase: 'Running', startedAt: LONG_AGO };
export const TERMINATING = { deletionTimestamp: '2026-11-29T03:00:00Z' };
export const FAILED = ['status BackupJob Failed BackupFailed'];
export const START = [
  'status BackupJob Running JobStarting',
  'create Job nightly-1-backup',
  'status BackupJob Running JobCreated',
];

/** A title, the input, and the expected state, writes and events. */
export type StateRow = readonly [
  name: string,
  given: DriverCase,
  state: OrderState,
  steps: readonly string[],
  event: readonly string[],
];

export function testStates(rows: readonly StateRow[]): void {
  test.each(rows)('%s', (_name, given, state, steps, events) => {
    const work = planOrder(given);
    const reported = work.events.map(({ type, reason }) => `${type} ${reason}`);
    expect([work.state, linesOf(work), reported]).toEqual([state, steps, events]);
  });
}
