import { runSchedule } from '#app/schedules/run.ts';
import { runSchedules } from '#app/schedules/run-many.ts';
import { readText } from '#app/session/config/parsers.ts';
import type { ExitCode } from '#app/session/exit-code.ts';
import { invalidOptions } from '#app/session/result.ts';
import { matchesType } from '#app/tick/select/object-ref.ts';
import { RESTORE_JOB } from '#backups/api/resources.ts';
import {
  clusterFlags,
  dryRunFlag,
  inputFlags,
  optionalFlag,
  outputFlags,
  readAssignment,
  selectionFlags,
  sessionFlags,
  switchFlag,
  waitFlag,
} from '#cli/args/flags.ts';
import { kindCompletions, referencesOf, wordArgument } from '#cli/args/object-argument.ts';
import { callOf, firstGiven, withDefaultState } from '#cli/args/options.ts';
import { RESTORE_HINT } from '#cli/args/usage-text.ts';
import { defineCommand, type FlagValues } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { logWriter } from '#cli/output/log-lines.ts';
import { presentResult } from '#cli/output/present.ts';
import { runText } from '#cli/output/schedules/run-text.ts';
import { SELECTION_HELP, SUSPENSION_FLAGS, subjectsOf } from '#cli/suspension.ts';

const FLAGS = {
  env: {
    ...optionalFlag(readAssignment, 'KEY=VALUE', 'cronjob: set a variable for this run; may be repeated'),
    variadic: true,
  },
  arg: {
    ...optionalFlag(String, 'VALUE', "cronjob: replace the container's args for this run; may be repeated"),
    variadic: true,
  },
  container: optionalFlag(readText, 'NAME', 'Container to change or follow, if the pod has several'),
  follow: switchFlag('cronjob, plan: print the log until the run ends, and exit with 3 unless it succeeds'),
  wait: waitFlag,
  'despite-running': switchFlag('Start even while a conflicting run, backup or restore is unfinished'),
  'dry-run': dryRunFlag,
  ...inputFlags,
  ...clusterFlags,
  namespace: { ...selectionFlags.namespace, brief: 'Namespace of the schedule' },
  'all-namespaces': SUSPENSION_FLAGS['all-namespaces'],
  selector: selectionFlags.selector,
  ...sessionFlags,
  ...outputFlags,
} as const;
type Flags = FlagValues<typeof FLAGS>;

export const command = defineCommand({
  brief: 'Take a backup now, or run any other schedule once',
  description: `With KIND/NAME, creates the schedule's runs once and marks them with minutehand.dev/manual. A
manual run does not use up a slot or count against a budget, and it works for a suspended schedule. The
usual history and retention rules of the kind apply; a Snapshot gets the origin "manual".

${SELECTION_HELP}

With --env or --arg, the result does not count for the schedule's health, and the Job is deleted a week
after it ends, unless it has its own time to live. Kubernetes expands $(NAME) in these values.

If concurrencyPolicy is Forbid or Replace, an unfinished run blocks a manual run and is never replaced.
An unfinished restore into a Plan's application blocks a manual run of that Plan, and holds its
scheduled runs too. --despite-running overrides these checks for the manual run.

While the command waits for a Plan's run, it starts extra ticks, if you may create Jobs in Minutehand's
namespace.

With -f, objects are written to the state directory (default: ./.minutehand).

Without -n, the schedule must be in the context's namespace. If the context names none, all namespaces are
searched, and a name with several matches is an error.`,
  examples: {
    'Run a CronJob now': 'run cronjob/nightly -n shop',
    'Run it with another variable, and print its log':
      'run cronjob/nightly -n shop --env DAY=monday --follow',
    'Take a backup before an upgrade, and wait for it': 'run plan/db -n shop --wait 30m',
    'Take the first Backups of the Plans that coverage --suggest has written':
      'run plans -l backup=nightly -A --wait 1h',
    'Preview the Job': 'run cj/pg-backup -f examples/cron-job-dump --dry-run=client',
  },
  exitCodes: {
    1: 'nothing was created: the schedule is missing or unusable, the request was rejected, or the awaited run was deleted before its result was read',
    3: 'an unfinished run blocks the schedule, some runs could not be created, or the awaited run had no success in time',
  },
  flags: FLAGS,
  positional: {
    ...wordArgument('KIND/NAME', 'One or more schedules to run', kindCompletions, Infinity),
    minimum: 0,
  },
  run,
});

function run(given: Flags, io: Io, args: readonly string[]): Promise<ExitCode> {
  const flags = withDefaultState(given);
  const options = { despiteRunning: flags['despite-running'], waitSeconds: flags.wait };
  const { env = [], arg = [], container, follow } = flags;
  const singleFlag = firstGiven({ env: env.length, arg: arg.length, container, follow });
  const names = referencesOf(args);
  const [name = ''] = names;
  const [kind = ''] = name.split('/');
  if (matchesType(kind, RESTORE_JOB)) throw invalidOptions(RESTORE_HINT);
  const subjects = subjectsOf(names, flags, false);
  const hasSelector = flags.selector !== undefined;
  if (!hasSelector && !name.includes('/'))
    throw invalidOptions(`"${name}" cannot be run: use KIND/NAME, such as cronjob/nightly`);
  if (names.length === 1 && !hasSelector) {
    const change = { env: Object.fromEntries(env), args: arg.length > 0 ? arg : undefined, container };
    // Standard output must stay one document.
    const onLines = logWriter(flags.output === 'text' ? io.stdout : io.stderr);
    const call = callOf(io, flags, { ...options, ...change, follow, onLines });
    return presentResult(io, flags, runSchedule(call, name), (one) => runText(flags, one));
  }
  if (singleFlag) throw invalidOptions(`--${singleFlag} can only be used with one schedule`);
  return presentResult(io, flags, runSchedules(callOf(io, flags, options), subjects), ({ results }) =>
    results.map((one) => runText(flags, one)).join(''),
  );
}
