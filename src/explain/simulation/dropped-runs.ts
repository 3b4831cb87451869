import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyId, keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { listed, plural } from '#core/text/plural.ts';
import type { SlotOutcomeSummary } from './slot-recorder.ts';
import type { QueuedRuns } from './tally.ts';

interface Outcome {
  readonly key: ObjectKey;
  readonly account: SlotOutcomeSummary;
  readonly queued: readonly QueuedRuns[];
  readonly droppedByLimit?: number;
}

/** Whether the schedule both waited for a pool and had slots that expired. */
export function mayHaveLostSlotsToPool({ queued, account }: Outcome): boolean {
  return queued.length > 0 && (account.fates.expired ?? 0) > 0;
}

/** Adds the number of slots that expired only because of a pool, from a second simulation without limits. */
export function withLostSlots<T extends Outcome>(
  schedules: readonly T[],
  unlimited: readonly Outcome[],
): readonly T[] {
  const byId = new Map(unlimited.map(({ key, account }) => [keyId(key), account.fates]));
  return schedules.map((one) => {
    const { expired = 0, fired = 0 } = one.account.fates;
    const free = byId.get(keyId(one.key));
    const dropped = Math.min(expired - (free?.expired ?? 0), (free?.fired ?? 0) - fired);
    return mayHaveLostSlotsToPool(one) && dropped > 0 ? { ...one, droppedByLimit: dropped } : one;
  });
}

/** Warns once per pool. A schedule that uses several pools counts for the one with its longest wait. */
export function droppedRunWarnings(schedules: readonly Outcome[]): readonly Diagnostic[] {
  const losses = schedules.flatMap(({ key, queued: [longest], droppedByLimit }) =>
    longest === undefined || droppedByLimit === undefined
      ? []
      : [{ key, pool: longest.pool, droppedByLimit }],
  );
  return [...Map.groupBy(losses, ({ pool }) => keyId(pool.key)).values()].flatMap((same) => {
    const slots = same.reduce((sum, { droppedByLimit }) => sum + droppedByLimit, 0);
    return same.slice(0, 1).map(
      ({ pool: { key, setting, limit } }): Diagnostic => ({
        code: 'LimitDropsRuns',
        severity: 'warning',
        object: key,
        what: `${setting}: ${limit} of ${keyText(key)} drops ${plural(slots, 'slot')} of ${listed(same.map((one) => keyText(one.key)))}`,
        why: 'a queued run holds the next slot of its schedule, and that slot is skipped at its deadline',
        fix: 'raise the limit, spread the schedules, or raise or remove startingDeadlineSeconds',
      }),
    );
  });
}
