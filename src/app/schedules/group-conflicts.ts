/** Keeps a manual run from starting while its concurrency group is busy. */

import { MinutehandError } from '#app/session/result.ts';
import type { Entry } from '#core/decide/settle.ts';
import { kindAndName } from '#core/group/group.ts';
import { currentHold } from '#core/group/hold.ts';
import { groupIdOf } from '#core/object/group.ts';
import type { KubeObject } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';

/** Returns undefined if the schedule has no concurrency group, or if that is known to be free. */
export function busyGroupError({ group }: Entry): MinutehandError | undefined {
  const hold = group && currentHold(group);
  if (hold === undefined) return undefined;
  const fix = hold.code === 'held' ? 'wait until it is free' : 'fix that';
  return new MinutehandError('Blocked', `${hold.what}: ${fix}, or use \`despiteRunning\``);
}

export function assertGroupIsFree(entry: Entry): void {
  const error = busyGroupError(entry);
  if (error !== undefined) throw error;
}

/** Throws if a command names several members of one group, because it would start them at the same time. */
export function assertSeparateGroups(schedules: readonly KubeObject[]): void {
  for (const [id, members] of Map.groupBy(schedules, groupIdOf)) {
    if (id === undefined || members.length === 1) continue;
    const problem = `${listed(members.map(kindAndName))} share the concurrency group ${id}, so no run was started`;
    throw new MinutehandError('Blocked', `${problem}: run them one after another, or use \`despiteRunning\``);
  }
}
