import { parseTestSubject, verifyBackup } from '#app/backups/verify.ts';
import {
  clusterFlags,
  dryRunFlag,
  inputFlags,
  outputFlags,
  parameterFlag,
  selectionFlags,
  sessionFlags,
  waitFlag,
} from '#cli/args/flags.ts';
import { referenceOf, wordArgument } from '#cli/args/object-argument.ts';
import { callOf, withDefaultState } from '#cli/args/options.ts';
import { defineCommand } from '#cli/define-command.ts';
import { testOutcomeText } from '#cli/output/backups/verify-text.ts';
import { presentResult } from '#cli/output/present.ts';
import { objectText } from '#render/text/object-text.ts';

export const command = defineCommand({
  brief: 'Test a Backup by restoring it',
  description: `Requests a restore test. The next tick starts a Job from the strategy's verifyTemplate, which
restores the Backup into a throwaway server and runs the Plan's check. The application is not touched.
The result is stored on the Backup, and a failure makes its Plan unhealthy.

With --wait, the command starts extra ticks, if you may create Jobs in Minutehand's namespace.`,
  examples: {
    "Test a Plan's newest Backup": 'verify plan/orders -n shop',
    'Fail unless the test passes in time': 'verify backup/orders-29932800 -n shop --wait 30m',
  },
  exitCodes: {
    0: 'the test was requested, and with --wait it passed',
    1: 'the Backup was not found or cannot be tested, or the request was rejected',
    3: 'with --wait, the test failed or had no result in time',
  },
  flags: {
    wait: waitFlag,
    parameter: parameterFlag,
    'dry-run': dryRunFlag,
    ...inputFlags,
    ...clusterFlags,
    namespace: { ...selectionFlags.namespace, brief: 'Namespace of the Backup' },
    ...sessionFlags,
    ...outputFlags,
  },
  positional: wordArgument(
    'plan/NAME|backup/NAME',
    'Backup to test, or a Plan for its newest Backup',
    () => ['backup/', 'plan/'],
    2,
  ),
  run(given, io, args) {
    const subject = parseTestSubject(referenceOf(args));
    const flags = withDefaultState(given);
    const options = { waitSeconds: flags.wait, parameters: Object.fromEntries(flags.parameter ?? []) };
    const verifying = verifyBackup(callOf(io, flags, options), subject);
    return presentResult(
      io,
      flags,
      verifying,
      ({ backup }) => `The restore test of ${objectText(backup.key)} ${testOutcomeText(backup, flags)}\n`,
    );
  },
});
