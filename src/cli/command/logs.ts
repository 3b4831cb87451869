/**
 * The command `minutehand logs`: its flags and help. app/health/logs/logs.ts finds the run and reads its log.
 * cli/args/meant-command.ts decides earlier whether a command line with `logs` runs this command or `status`.
 */

import { showLogs } from '#app/health/logs/logs.ts';
import { readCount, readText } from '#app/session/config/parsers.ts';
import { EXIT } from '#app/session/exit-code.ts';
import {
  clusterFlags,
  inputFlags,
  optionalFlag,
  outputFlags,
  selectionFlags,
  sessionFlags,
  switchFlag,
} from '#cli/args/flags.ts';
import { kindCompletions, referenceOf, wordArgument } from '#cli/args/object-argument.ts';
import { callOf } from '#cli/args/options.ts';
import { defineCommand } from '#cli/define-command.ts';
import { logWriter } from '#cli/output/log-lines.ts';
import { present } from '#cli/output/present.ts';

/** The schedule is one word, as in `cronjob/nightly`, or two, as in `cronjob nightly`. */
const MAX_WORDS = 2;

export const command = defineCommand({
  brief: "Print the log of a CronJob's or Plan's latest run",
  description: `Prints the log of each container of the latest run, which may be a manual one. Values that look
like secrets are masked. Standard error names the Job, or says why there is no log.

Without a name, with another kind, or with a flag such as -o, logs means status.`,
  examples: {
    'Print the log of the latest run': 'logs cronjob/nightly -n shop',
    'Follow a backup': 'logs plan/db -n shop --tail 20 --follow',
  },
  exitCodes: {
    0: 'the log was printed, or the reason why there is none',
    1: 'the schedule was not found, or could not be read',
  },
  flags: {
    tail: optionalFlag(readCount, 'N', 'Print only the last N lines of each container'),
    follow: switchFlag('Print new lines until the run ends (-f is --filename)'),
    container: optionalFlag(readText, 'NAME', 'Print only the log of this container'),
    ...inputFlags,
    ...clusterFlags,
    namespace: { ...selectionFlags.namespace, brief: 'Namespace of the schedule' },
    'all-namespaces': selectionFlags['all-namespaces'],
    ...sessionFlags,
    'no-color': outputFlags['no-color'],
  },
  positional: wordArgument(
    'KIND/NAME',
    'cronjob/NAME or plan/NAME',
    (io) => kindCompletions({ ...io, kinds: io.kinds.filter(({ hasLogs }) => hasLogs) }),
    MAX_WORDS,
  ),
  run(flags, io, args) {
    const { tail, follow, container } = flags;
    // A closed pipe, as with `| head`, stops the command like Ctrl-C.
    const isStopped = (): boolean => io.isStopped() || io.stdout.isClosed?.() === true;
    // Combines the shared flags, which select the cluster or the files, with this command's own options.
    const call = callOf({ ...io, isStopped }, flags, {
      tail,
      follow,
      container,
      onLines: logWriter(io.stdout),
    });
    // `onLines` has printed the log by then, so only the notices and the exit code remain.
    return present(io, flags, showLogs(call, referenceOf(args)), () => EXIT.done);
  },
});
