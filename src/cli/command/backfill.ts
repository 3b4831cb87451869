import { backfill } from '#app/schedules/backfill.ts';
import { DEFAULT_WAIT } from '#cli/args/argv.ts';
import { budgetFlags, optionalFlag, switchFlag, waitFlag, writeFlags } from '#cli/args/flags.ts';
import { objectArgument, referenceOf } from '#cli/args/object-argument.ts';
import { callOf, toDate, withDefaultState } from '#cli/args/options.ts';
import { type GivenTime, readPastRangeEnd, readPastTime } from '#cli/args/times.ts';
import { defineCommand } from '#cli/define-command.ts';
import { presentResult } from '#cli/output/present.ts';
import { backfillResultText, continuationText } from '#cli/output/schedules/backfill-text.ts';
import { isPlainDate } from '#core/time/written-time.ts';

/** Leaves a plain date as text, because only the schedule has its zone. */
function orDay(read: (text: string) => GivenTime): (text: string) => GivenTime | string {
  return (text) => {
    const time = read(text);
    return isPlainDate(text) ? text : time;
  };
}

const FLAGS = {
  from: {
    kind: 'parsed',
    parse: orDay(readPastTime),
    placeholder: 'TIME',
    brief: 'Start of the range, inclusive, such as 2026-11-29 or 2h',
  },
  to: optionalFlag(orDay(readPastRangeEnd), 'TIME', 'End of the range, inclusive (default: now)'),
  'max-creates': {
    ...budgetFlags['max-creates'],
    brief: 'Maximum runs to create, oldest slots first (default: 10, or no limit with --wait)',
  },
  repeat: switchFlag('Also run the slots that have succeeded, if their runs are gone'),
  'despite-exclusion': switchFlag('Start runs although an exclusion covers the current time'),
  'despite-running': switchFlag(
    'Ignore concurrencyPolicy, the concurrency group, exclusions and minutehand.dev/after, and start all slots at once',
  ),
  wait: {
    ...waitFlag,
    brief: `Run the slots one after another, for up to this long in total (without a value: ${DEFAULT_WAIT})`,
  },
  ...writeFlags,
} as const;

export const command = defineCommand({
  brief: 'Create runs for missed slots',
  description: `Creates a run for each slot in the range that has none, oldest first. Runs get the usual names
of their slots, so an existing run is never duplicated. A slot whose run is gone is left out if the run
history or the status shows its success. If runs are left, continue with the command that is printed.

Slots follow the current cron expression, regardless of the schedule's creation time, deadline or past
suspensions. The schedule's status is not changed. A plain date is a whole day in the schedule's zone.

If concurrencyPolicy is Forbid or Replace, each call starts one slot, and only if no run is unfinished.
Nothing starts during an exclusion, or before a due member of the schedule's concurrency group.

With --wait, the command runs the whole range in order, and waits for whatever blocks it. It stops if a run
fails or is deleted. Slots that no tick has handled yet are left to the scheduled ticks. For a Plan's
runs, it starts extra ticks, if you may create Jobs in Minutehand's namespace.

With -f, runs are written to the state directory (default: ./.minutehand).`,
  examples: {
    'Preview the missing runs': 'backfill cj/dump -n shop --from 2026-11-01T00:00:00Z --dry-run=client',
    'Run a range in order': 'backfill cj/rollup -n shop --from 2026-11-01 --to 2026-11-08 --wait 2h',
    'Create the first three missing runs in a range':
      'backfill cj/dump --from 2026-11-01T00:00:00Z --to 2026-11-01T06:00:00Z --max-creates 3',
  },
  exitCodes: {
    0: 'every slot in the range has its runs, or has succeeded',
    1: 'nothing was created: the schedule was not found, or another controller manages it',
    3: 'a run, a due member of the group or an exclusion blocks the schedule, slots remain for another backfill, some runs could not be created, or with --wait a run did not succeed in time',
  },
  flags: FLAGS,
  positional: objectArgument(1),
  run({ from, to, ...given }, io, args) {
    const flags = withDefaultState(given);
    const options = {
      from: typeof from === 'string' ? from : new Date(from * 1000),
      to: typeof to === 'string' ? to : toDate(to),
      repeat: flags.repeat,
      despiteRunning: flags['despite-running'],
      despiteExclusion: flags['despite-exclusion'],
      waitSeconds: flags.wait,
    };
    const name = referenceOf(args);
    const filling = backfill(callOf(io, flags, options), name);
    return presentResult(
      io,
      flags,
      filling,
      (result, { palette, width }) =>
        backfillResultText(flags, result, { palette, width }) + continuationText(given, name, result),
    );
  },
});
