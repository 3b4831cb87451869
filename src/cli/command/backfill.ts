import { backfill } from '#app/manual/backfill.ts';
import { budgetFlags, optionalFlag, switchFlag, writeFlags } from '#cli/args/flags.ts';
import { objectArgument, referenceOf } from '#cli/args/object-argument.ts';
import { callOf, toDate, withDefaultState } from '#cli/args/options.ts';
import { readPastTime } from '#cli/args/times.ts';
import { defineCommand } from '#cli/define-command.ts';
import { presentResult } from '#cli/output/present.ts';
import { backfillText } from '#render/manual/backfill-text.ts';
import { applyReportText, SERVER_DRY_RUN_FOOTER } from '#render/plan/apply-text.ts';
import { planText } from '#render/plan/plan-text.ts';

export const command = defineCommand({
  brief: 'Create runs for missed slots',
  description: `Creates a run for each slot in the range that has none, oldest first. Runs get the usual names
of their slots, so an existing run is never duplicated. A run that was deleted by a history limit or TTL
counts as missing.

Slots follow the current cron expression, regardless of the schedule's creation time, deadline or past
suspensions. The schedule's status is not changed.

If concurrencyPolicy is Forbid or Replace, each call starts one slot, and only if no run is unfinished.
With -f, runs are written to the state directory (default: ./.minutehand).`,
  examples: {
    'Preview the missing runs': 'backfill cj/dump -n shop --from 2026-11-01T00:00:00Z --dry-run=client',
    'Create the first three missing runs in a range':
      'backfill cj/dump --from 2026-11-01T00:00:00Z --to 2026-11-01T06:00:00Z --max-creates 3',
  },
  exitCodes: {
    0: 'every slot in the range has its runs',
    1: 'nothing was created: the schedule was not found, or another controller manages it',
    3: 'an unfinished run blocks the schedule, slots remain for another backfill, or some runs could not be created',
  },
  flags: {
    from: {
      kind: 'parsed',
      parse: readPastTime,
      placeholder: 'TIME',
      brief: 'Start of the range, inclusive, such as 2026-11-29 or 2h',
    },
    to: optionalFlag(readPastTime, 'TIME', 'End of the range, inclusive (default: now)'),
    'max-creates': {
      ...budgetFlags['max-creates'],
      brief: 'Maximum runs to create, oldest slots first (default: 10)',
    },
    'despite-running': switchFlag(
      'Ignore concurrencyPolicy: start all slots at once, even while runs are unfinished',
    ),
    ...writeFlags,
  },
  positional: objectArgument(1),
  run({ from, to, ...given }, io, args) {
    const flags = withDefaultState(given);
    const options = {
      from: new Date(from * 1000),
      to: toDate(to),
      despiteRunning: flags['despite-running'],
    };
    const dryRun = flags['dry-run'] === 'server';
    const filling = backfill(callOf(io, flags, options), referenceOf(args));
    return presentResult(io, flags, filling, ({ planned, range, report }, { palette, width }) => {
      const applied = report
        ? applyReportText(report, { palette, width, dryRun })
        : 'This was a dry run: nothing was written.\n';
      return `${planText(planned.reconciliation, { palette, width })}\n${backfillText(planned, range)}${applied}${dryRun ? SERVER_DRY_RUN_FOOTER : ''}`;
    });
  },
});
