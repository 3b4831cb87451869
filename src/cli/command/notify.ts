import { deliveryText } from '#app/health/notify/delivery-text.ts';
import { type TestNotificationDocument, testSinks } from '#app/health/notify/send-test.ts';
import { readDuration, readNamespace } from '#app/session/config/parsers.ts';
import type { ExitCode } from '#app/session/exit-code.ts';
import { invalidOptions, type UseCaseResult } from '#app/session/result.ts';
import {
  clusterFlags,
  inputFlags,
  optionalFlag,
  outputFlags,
  repeatedFlag,
  sessionFlags,
  switchFlag,
} from '#cli/args/flags.ts';
import { wordArgument } from '#cli/args/object-argument.ts';
import { callOf, clusterOf, firstGiven } from '#cli/args/options.ts';
import { defineCommand, type FlagValues } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { summaryPreviewText } from '#cli/output/health/summary-text.ts';
import { presentResult } from '#cli/output/present.ts';

const ACTIONS = ['test', 'summary'];
const DEFAULT_WAIT_SECONDS = 300;

const FLAGS = {
  sink: repeatedFlag('NAME', 'Send only to this sink; may be repeated for test'),
  'in-cluster': switchFlag("Send the test message from a Job, to the installation's sinks"),
  namespace: optionalFlag(
    readNamespace,
    'NAME',
    'Namespace of the installation to test, if there are several',
  ),
  wait: optionalFlag(readDuration, 'DURATION', 'Wait this long for the Job of --in-cluster (default: 5m)'),
  'dry-run': switchFlag('Print the summary instead of sending it'),
  filename: inputFlags.filename,
  ...clusterFlags,
  ...sessionFlags,
  ...outputFlags,
} as const;
type Flags = FlagValues<typeof FLAGS>;

export const command = defineCommand({
  brief: 'Send a test message or a weekly summary to the sinks',
  description: `test sends one message to each sink, and reports which sinks accepted it. With --in-cluster, a
temporary Job sends it to the sinks of the installation. With --config, this process sends it; that
needs the sinks' variables or files, and no cluster.

summary sends each chat sink a report of the last seven whole UTC days.`,
  examples: {
    'Send a test message to every sink of the installation': 'notify test --in-cluster',
    'Print the weekly summary': 'notify summary --dry-run',
  },
  exitCodes: {
    0: 'every sink accepted the message',
    1: 'all sinks failed, or the cluster could not be read',
    3: 'some sinks failed',
  },
  flags: FLAGS,
  positional: wordArgument('test|summary', 'The message to send', () => ACTIONS),
  async run(flags, io, [action]) {
    if (action === 'summary') return runSummary(flags, io);
    if (action === 'test') return runTest(flags, io);
    throw invalidOptions('unknown action: use minutehand notify test or minutehand notify summary');
  },
});

async function runSummary(all: Flags, io: Io): Promise<ExitCode> {
  const { 'dry-run': isDryRun, 'in-cluster': inCluster, wait, sink: [sink, second] = [], ...flags } = all;
  const misplaced = firstGiven({
    'in-cluster': inCluster,
    namespace: flags.namespace,
    wait: wait !== undefined,
  });
  if (misplaced !== undefined) throw invalidOptions(`--${misplaced} applies only to notify test`);
  if (second !== undefined) throw invalidOptions('--sink is given twice; notify summary takes one');
  const { sendSummary } = await import('#app/health/notify/send-summary.ts');
  const call = callOf(io, flags, { sink, dryRun: isDryRun ? 'client' : undefined });
  return presentResult(io, flags, sendSummary(call), (result) =>
    isDryRun ? summaryPreviewText(result) : deliveryText(result.sinks),
  );
}

async function runTest(all: Flags, io: Io): Promise<ExitCode> {
  const { 'dry-run': isDryRun, filename, state, now, ...flags } = all;
  const misplaced = firstGiven({ 'dry-run': isDryRun, filename, state, now });
  if (misplaced !== undefined) throw invalidOptions(`--${misplaced} applies only to notify summary`);
  const testing = flags.config === undefined ? testInstalledSinks(flags, io) : testConfiguredSinks(flags, io);
  return presentResult(io, flags, testing, ({ document }) => deliveryText(document().sinks));
}

type TestFlags = Omit<Flags, 'dry-run'>;
type TestResult = UseCaseResult<TestNotificationDocument>;

function testConfiguredSinks(flags: TestFlags, io: Io): Promise<TestResult> {
  const { config, sink = [], output: _output, 'no-color': _noColor, wait, ...ofCluster } = flags;
  const misplaced = firstGiven({ ...ofCluster, wait: wait !== undefined });
  if (misplaced !== undefined)
    throw invalidOptions(`--${misplaced} cannot be used with --config, which sends from this machine`);
  return testSinks(io, { config }, sink);
}

async function testInstalledSinks(flags: TestFlags, io: Io): Promise<TestResult> {
  const { 'in-cluster': inCluster, namespace, sink: names = [], wait = DEFAULT_WAIT_SECONDS } = flags;
  if (wait === 0)
    throw invalidOptions('--wait must be longer than 0s, because the Job is deleted afterwards');
  const { explainTest, testInstallation } = await import('#app/health/notify/test-installation.ts');
  const target = { cluster: clusterOf(flags), namespace, names };
  return inCluster ? testInstallation(io, target, wait) : explainTest(io, target);
}
