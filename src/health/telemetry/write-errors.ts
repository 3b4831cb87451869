import type { AppliedChange } from '#core/change/applied.ts';
import { keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { controllerOf } from '#core/object/owner.ts';
import { groupOf } from '#core/object/resource.ts';
import type { TickOutcome } from './tick-record.ts';

/** Whether a failed write keeps a run from starting. */
export function isFailedStart({ change, state }: AppliedChange): boolean {
  return state === 'failed' && (change.verb === 'create' || change.verb === 'apply');
}

/** Returns the first matching error of each schedule, by `keyId`. An order counts for the schedule that controls it. */
export function writeErrors(
  { report, works }: TickOutcome,
  matches: (write: AppliedChange) => boolean,
): ReadonlyMap<string, string> {
  const scheduleOf = (key: ObjectKey): ObjectKey => {
    const order = works.get(keyId(key))?.work.source.object;
    const owner = order && controllerOf(order);
    return owner ? { ...key, group: groupOf(owner.apiVersion), kind: owner.kind, name: owner.name } : key;
  };
  const owners = [
    ...report.works.map(({ work, applied }) => ({ key: scheduleOf(work.key), applied })),
    ...report.schedules.map(({ schedule, applied }) => ({ key: schedule.key, applied })),
  ];
  return new Map(
    owners.flatMap(({ key, applied }) => {
      const message = applied.find(matches)?.message;
      return message === undefined ? [] : [[keyId(key), message]];
    }),
  );
}
