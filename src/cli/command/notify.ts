import { readText } from '#app/config/parsers.ts';
import { testNotifications } from '#app/notify/send-test.ts';
import { invalidOptions } from '#app/result.ts';
import { decisionFlags, optionalFlag, outputFlags } from '#cli/args/flags.ts';
import { wordArgument } from '#cli/args/object-argument.ts';
import { defineCommand } from '#cli/define-command.ts';
import { printResult } from '#cli/output/present.ts';
import { printProblems } from '#cli/output/stderr.ts';

export const command = defineCommand({
  brief: 'Send a test message to the notification sinks',
  description: `Sends one message to each sink under notifications.sinks in the configuration, and reports
which sinks accepted it. It needs the sinks' variables or files, and no cluster.
For a Helm release, run helm test instead.`,
  examples: {
    'Send a test message to every sink': 'notify test --config config.yaml',
    'Test one sink': 'notify test --config config.yaml --sink ops',
  },
  exitCodes: {
    0: 'every sink accepted the message',
    1: 'all sinks failed',
    3: 'some sinks failed',
  },
  flags: {
    sink: optionalFlag(readText, 'NAME', 'Send only to this sink'),
    config: decisionFlags.config,
    ...outputFlags,
  },
  positional: wordArgument('test', 'The only action', () => ['test']),
  async run(flags, io, [action]) {
    if (action !== 'test') throw invalidOptions('unknown action: use minutehand notify test');
    const result = await testNotifications(io, { config: flags.config, sink: flags.sink });
    const lines = result
      .document()
      .sinks.map(
        ({ name, type, error }) => `${name} (${type}): ${error === null ? 'sent' : `failed: ${error}`}\n`,
      );
    const code = await printResult(io, flags, result, () => lines.join(''));
    await printProblems(io, flags, result);
    return code;
  },
});
