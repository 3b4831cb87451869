import { openGroups } from '#core/group/group.ts';
import { currentHold } from '#core/group/hold.ts';
import type { ChangeSet, ScheduleChanges } from './change-set.ts';
import type { SelfCheckContext, SelfCheckInput } from './check-facts.ts';

interface GroupViolation {
  readonly schedule: ScheduleChanges;
  readonly what: string;
}

/** A tick creates at most one run in a concurrency group, and none unless it is free. Backfills are exempt. */
export function checkGroups(
  { schedules }: ChangeSet,
  input: SelfCheckInput,
  { find }: SelfCheckContext,
): readonly GroupViolation[] {
  const groupOf = openGroups(input);
  const starts = schedules
    .filter(({ backfill }) => !backfill)
    .flatMap((schedule) => schedule.changes.filter(({ verb }) => verb === 'create').map(() => schedule));
  const byGroup = Map.groupBy(starts, ({ key, uid }) => {
    const object = find(key, uid);
    return object && groupOf(object);
  });
  return [...byGroup].flatMap(([group, members]) => {
    if (group === undefined) return [];
    const hold = currentHold(group);
    if (hold === undefined && members.length === 1) return [];
    const what = hold
      ? `a create although ${hold.what}`
      : `${members.length} creates in the concurrency group ${group.name}`;
    return members.map((schedule) => ({ schedule, what }));
  });
}
