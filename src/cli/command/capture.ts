import { capture } from '#app/reconcile/capture/capture.ts';
import { EXIT_BY_STATUS } from '#app/session/exit-code.ts';
import { budgetFlags, defaultChoiceFlag, inputFlags, outputFlags, tickFlags } from '#cli/args/flags.ts';
import { callOf } from '#cli/args/options.ts';
import { defineCommand } from '#cli/define-command.ts';
import { captureText } from '#cli/output/capture-text.ts';
import { present } from '#cli/output/present.ts';

export const command = defineCommand({
  brief: "Save a tick's input to a file for offline plan, next and explain",
  description: `Prints the objects and settings that a tick reads. Attach the file to a bug report, or pass it
to --from to inspect the cluster offline, as it was at the time of the capture.

Review the file before sharing it. Secret objects are never read. The values of variables and the words
of commands in your CronJobs, Jobs, pods and backed-up applications are left out, except for a database's
user. Other values are masked if they look secret: keys, tokens, passwords in URLs, and fields or
annotations with names such as password, token or secret. Everything else is included, such as names,
labels, UIDs, images, addresses and messages.

With -n, the file has only that namespace, and the classes, strategies and repositories that it refers
to. If one of its backups waits for budgets.maxRunningBackups, the file also has the backups in that
queue. Only events about schedules, BackupJobs, RestoreJobs and managed Jobs are included.

Equal secrets get the same numbered mask. The command checks that the capture gives the same plan as its
source.

A capture of more than about 4 MiB is printed as JSON with one object per line, which is also valid YAML.
The limit is 400 MiB.`,
  examples: {
    'Capture the current cluster': 'capture > capture.yaml',
    'Capture one namespace': 'capture -n team-a > capture.yaml',
    'Capture manifests and a state directory':
      'capture -f examples/etcd-defrag --state /tmp/state > capture.yaml',
    'Plan offline from the capture': 'plan --from capture.yaml',
  },
  exitCodes: {
    1: 'nothing could be read, or the capture is too large',
    3: 'the capture was written, but some input could not be read or a masked value affects the plan',
  },
  flags: {
    ...inputFlags,
    ...tickFlags,
    ...budgetFlags,
    output: defaultChoiceFlag(['yaml', 'json'], 'Output format'),
    'no-color': outputFlags['no-color'],
  },
  run(flags, io) {
    const written = capture(callOf(io, flags)).then((result) => ({
      ...result,
      text: captureText(result.document(), flags.output),
    }));
    return present(io, flags, written, ({ text, status }) => {
      io.stdout.write(text);
      return EXIT_BY_STATUS[status];
    });
  },
});
