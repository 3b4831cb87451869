import { isUnhealthy } from '#analysis/health/health.ts';
import { status } from '#app/query/status.ts';
import { inputFlags, inspectionFlags, outputFlags, tickFlags } from '#cli/args/flags.ts';
import { objectArgument } from '#cli/args/object-argument.ts';
import { optionsOf, storeOf } from '#cli/args/options.ts';
import { defineCommand, type FlagValues } from '#cli/define-command.ts';
import { EXIT, EXIT_BY_STATUS, type ExitCode, INSPECTION_EXIT_CODES } from '#cli/exit-code.ts';
import type { Io } from '#cli/io.ts';
import { present, printResult } from '#cli/output/present.ts';
import { statusMarkdown, statusText } from '#render/status/status-table.ts';

const FLAGS = {
  ...inputFlags,
  from: inspectionFlags.from,
  ...tickFlags,
  ...outputFlags,
  output: {
    ...outputFlags.output,
    values: ['text', 'json', 'yaml', 'markdown', 'html'],
    brief: 'Output format; html is a self-contained page',
  },
  history: {
    kind: 'boolean',
    optional: true,
    brief: 'List every recorded slot in JSON and YAML, instead of the last ten',
  },
  'fail-on': {
    kind: 'enum',
    values: ['unhealthy', 'unknown'],
    variadic: ',',
    optional: true,
    brief:
      'Exit 3 if a schedule is invalid, stuck, overdue or failing (unhealthy), or if its health is unknown',
  },
} as const;

type Flags = FlagValues<typeof FLAGS>;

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
  flags: FLAGS,
  positional: objectArgument(0),
  run,
});

function run(flags: Flags, io: Io, args: readonly string[]): Promise<ExitCode> {
  const options = {
    ...optionsOf(flags),
    schedule: args.join('/') || undefined,
    history: flags.history === true || flags.output === 'html',
  };
  return present(io, flags, status(io, storeOf(flags), options), async (result) => {
    const { output, 'fail-on': failOn = [] } = flags;
    if (output === 'markdown') io.stdout.write(statusMarkdown(result));
    else if (output === 'html')
      io.stdout.write((await import('#render/status/status-html.ts')).statusHtml(result));
    else await printResult(io, { ...flags, output }, result, (style) => statusText(result, style));
    const fails = result.rows.some(({ state }) =>
      failOn.some((word) => word === (isUnhealthy(state) ? 'unhealthy' : state)),
    );
    return fails ? EXIT.partly : EXIT_BY_STATUS[result.status];
  });
}
