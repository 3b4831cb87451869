/** The arguments and the flow that `suspend` and `resume` share. `mute` has the same arguments. */

import type { Subjects } from '#app/schedules/select-schedules.ts';
import { type SuspendResult, setSuspended } from '#app/schedules/set-suspended.ts';
import { setSuspendedMany } from '#app/schedules/set-suspended-many.ts';
import type { ExitCode } from '#app/session/exit-code.ts';
import { invalidOptions } from '#app/session/result.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { selectionFlags, switchFlag, writeFlags } from './args/flags.ts';
import { objectArgument, referencesOf } from './args/object-argument.ts';
import { callOf, withDefaultState } from './args/options.ts';
import type { FlagValues } from './define-command.ts';
import type { Io } from './io.ts';
import { followUp } from './output/follow-up.ts';
import { presentResult } from './output/present.ts';
import { dryRunText } from './output/schedules/suspension-text.ts';

export const SUSPENSION_FLAGS = {
  ...writeFlags,
  namespace: { ...writeFlags.namespace, brief: 'Namespace of the schedules' },
  'all-namespaces': { ...selectionFlags['all-namespaces'], brief: 'With -l, select in all namespaces' },
  selector: selectionFlags.selector,
} as const;
export type SuspensionFlags = FlagValues<typeof SUSPENSION_FLAGS>;

export const SELECT_ALL_FLAGS = {
  ...SUSPENSION_FLAGS,
  'all-namespaces': {
    ...SUSPENSION_FLAGS['all-namespaces'],
    brief: 'With -l or --all, select in all namespaces',
  },
  all: switchFlag("Select all schedules except Minutehand's own CronJobs; on a cluster, it needs -n or -A"),
} as const;

export const SCHEDULE_ARGUMENTS = {
  kind: 'array',
  minimum: 0,
  parameter: objectArgument(0).parameter,
} as const;

export const SELECTION_HELP = `Name the schedules as KIND/NAME... or KIND NAME..., or select them with -l and an optional KIND. On a
cluster, -l needs -n or -A. Forecast-only kinds, such as Velero's Schedule, are never selected.`;

export const SUSPENSION_EXIT_CODES = {
  0: 'success, or no change was needed',
  1: 'a schedule was not found, the only one is defined in a manifest, or the state directory is locked',
  3: 'the API server rejected a change, a schedule changed after it was read, or one of several was not changed',
};

interface Operation {
  readonly suspended: boolean;
  readonly text: (result: SuspendResult, style: TextOptions) => string;
}

function resultsText(results: readonly SuspendResult[], text: Operation['text'], style: TextOptions): string {
  const outcomes = results.map(({ document }) => document().outcome);
  return results.map((result) => text(result, style)).join('') + dryRunText(outcomes);
}

/** Prints one command for each namespace. Schedules that were already suspended are not in it. */
function resumeText(results: readonly SuspendResult[], flags: SuspensionFlags): string {
  const changed = results.filter(({ document }) => document().outcome === 'done');
  if (changed.length === 0) return '';
  const byNamespace = Map.groupBy(changed, ({ schedule }) => schedule.changes.key.namespace);
  const commands = [...byNamespace].map(([namespace, group]) => {
    const names = group.map(
      ({ schedule: { kind, changes } }) => `${kind.resource.singular}/${changes.key.name}`,
    );
    return `  ${followUp(['resume', ...names], { ...flags, namespace })}\n`;
  });
  return `To resume only the schedules that this command suspended:\n${commands.join('')}`;
}

/** @param takesAll the command has the flag --all */
export function subjectsOf(
  names: readonly string[],
  { selector, all }: { readonly selector?: string | undefined; readonly all?: boolean },
  takesAll: boolean,
): Subjects {
  const [first] = names;
  if (first === undefined && selector === undefined && !all)
    throw invalidOptions(`specify KIND/NAME or -l${takesAll ? ', or --all' : ''}`);
  return first === undefined || !first.includes('/') ? { all: true, kind: first } : names;
}

export function changeSuspension(
  given: SuspensionFlags & { readonly all?: boolean },
  io: Io,
  args: readonly string[],
  { suspended, text }: Operation,
): Promise<ExitCode> {
  const flags = withDefaultState(given);
  const call = callOf(io, flags, { all: given.all });
  const names = referencesOf(args);
  const [first] = names;
  const hasSelector = flags.selector !== undefined || given.all;
  if (first !== undefined && names.length === 1 && !hasSelector)
    return presentResult(io, flags, setSuspended(call, first, suspended), (one, style) =>
      resultsText([one], text, style),
    );
  const changing = setSuspendedMany(call, subjectsOf(names, given, suspended), suspended);
  return presentResult(
    io,
    flags,
    changing,
    ({ results }, style) => resultsText(results, text, style) + (given.all ? resumeText(results, given) : ''),
  );
}
