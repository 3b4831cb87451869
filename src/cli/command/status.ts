import { status } from '#app/health/status/status.ts';
import { EXIT, EXIT_BY_STATUS } from '#app/session/exit-code.ts';
import {
  choicesFlag,
  defaultChoiceFlag,
  inputFlags,
  inspectionFlags,
  listFlags,
  tickFlags,
} from '#cli/args/flags.ts';
import { objectArgument, referenceOf } from '#cli/args/object-argument.ts';
import { callOf } from '#cli/args/options.ts';
import { defineCommand, INSPECTION_EXIT_CODES } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { statusMarkdown, statusText } from '#cli/output/health/status-table.ts';
import { present, printList } from '#cli/output/present.ts';
import { isUnhealthy } from '#health/status/health.ts';
import { type HealthReport, scheduleDocuments, toStatusDocument } from '#health/status/status-document.ts';
import { jsonPieces } from '#render/text/json.ts';

/** With the run history, the whole document would double the memory of the process. */
async function printJson({ stdout }: Io, report: HealthReport): Promise<void> {
  for (const piece of jsonPieces(toStatusDocument(report, []), 'schedules', scheduleDocuments(report))) {
    stdout.write(piece);
    await stdout.drain?.();
  }
}

export const command = defineCommand({
  brief: 'Show which schedules are failing, overdue or stuck',
  description: `Shows the health of all schedules, a KIND or KIND/NAME, worst first. It includes schedules that other
controllers run. Nothing is written.

With -f, add --state to include the status and runs that reconcile recorded.`,
  examples: {
    'Show the health of every schedule in the cluster': 'status',
    'Exit 3 if a schedule in one namespace is unhealthy': 'status -n shop --fail-on unhealthy',
    'Print a Markdown report from a kubectl dump': 'status -f examples/cron-job-dump -o markdown',
  },
  exitCodes: {
    ...INSPECTION_EXIT_CODES,
    3: '--fail-on tripped, or some files, lists or schedules could not be read',
  },
  flags: {
    ...inputFlags,
    from: inspectionFlags.from,
    ...tickFlags,
    ...listFlags,
    output: defaultChoiceFlag(
      ['text', 'json', 'yaml', 'markdown', 'html', 'name', 'wide'],
      'Output format; wide shows all columns on a terminal, and html is a self-contained page',
    ),
    history: {
      kind: 'boolean',
      optional: true,
      brief: 'List every recorded slot in JSON and YAML, instead of the last ten',
    },
    'fail-on': choicesFlag(
      ['unhealthy', 'unknown'],
      'Exit 3 if a schedule is invalid, stuck, overdue or failing (unhealthy), or if its health is unknown',
    ),
  },
  positional: objectArgument(0),
  run(flags, io, args) {
    const options = {
      schedule: referenceOf(args) || undefined,
      history: flags.history === true || flags.output === 'html',
    };
    return present(io, flags, status(callOf(io, flags, options)), async (result) => {
      const { output, 'fail-on': failOn = [] } = flags;
      const shown = result.expectsHistory ? result : { ...result, history: undefined };
      if (output === 'markdown') io.stdout.write(statusMarkdown(shown));
      else if (output === 'html')
        io.stdout.write((await import('#cli/output/explain/timeline/status-html.ts')).statusHtml(shown));
      else if (output === 'json') await printJson(io, result);
      else
        await printList(io, { ...flags, output }, result, result.rows, (style) => statusText(shown, style));
      const fails = result.rows.some(({ state }) =>
        failOn.some((word) => word === (isUnhealthy(state) ? 'unhealthy' : state)),
      );
      return fails ? EXIT.partly : EXIT_BY_STATUS[result.status];
    });
  },
});
