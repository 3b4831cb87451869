/**
 * The command `minutehand install`: its flags, its help, and its questions and messages. The steps are in
 * app/install/install.ts, which calls back through `InstallDialog` whenever the user takes part.
 */

import { sinkNames } from '#app/health/notify/delivery-text.ts';
import { readBucket } from '#app/install/bucket.ts';
import { type InstallDialog, install } from '#app/install/install.ts';
import { parseSlackUrl } from '#app/install/slack-url.ts';
import { readDuration, readNamespace, readText } from '#app/session/config/parsers.ts';
import {
  clusterFlags,
  defaultFlag,
  optionalFlag,
  outputFlags,
  repeatedFlag,
  switchFlag,
} from '#cli/args/flags.ts';
import { defineCommand, type FlagValues } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { installPreviewText, installResultText } from '#cli/output/install/install-text.ts';
import { presentResult, printPreview } from '#cli/output/present.ts';
import { decodeText } from '#core/text/decode-text.ts';
import { runExport } from './install-export.ts';
import { type Interrupts, watchInterrupts } from './install-interrupts.ts';

const FLAGS = {
  slack: optionalFlag(
    readText,
    '-',
    "Send alerts to Slack; asks for the webhook's URL, or reads standard input",
  ),
  'jobs-in': {
    ...optionalFlag(
      readNamespace,
      'NAMESPACE',
      'Allow handed-over CronJobs and backups here; may be repeated',
    ),
    // The flag may be repeated, and may list several namespaces with commas.
    variadic: ',',
  },
  bucket: optionalFlag(readBucket, 'BUCKET', 'Store backups in this bucket, such as s3://backups/production'),
  set: repeatedFlag('KEY=VALUE', "Set a chart value with Helm's syntax; KEY=null removes one"),
  values: repeatedFlag('FILE', 'Read chart values from this file'),
  export: optionalFlag(readText, 'DIR', 'Write manifests for Flux, Argo CD or a review; needs no cluster'),
  'force-conflicts': switchFlag('Let Helm 4 overwrite fields that kubectl has changed'),
  yes: switchFlag('Do not ask; required without a terminal'),
  'dry-run': switchFlag('Only check the values and show the summary'),
  wait: defaultFlag(
    readDuration,
    'DURATION',
    '5m',
    'Wait this long for a tick and the test message; 0s skips both',
  ),
  kubeconfig: clusterFlags.kubeconfig,
  context: clusterFlags.context,
  ...outputFlags,
} as const;
type Flags = FlagValues<typeof FLAGS>;

export const command = defineCommand({
  brief: 'Install or upgrade Minutehand in the cluster',
  description: `Installs the Helm release minutehand in the namespace minutehand. It needs Helm, and no image of
your own. The command shows what the release may do, asks, and waits for a successful tick.
Each added or changed chat gets a test message from the cluster.

A first installation takes over no CronJob. A later call keeps all earlier values.

With --export, the command only writes manifests, from the values in DIR/values.yaml. The first
export creates that file from --jobs-in and --bucket.`,
  examples: {
    'Send alerts to Slack': 'install --slack -',
    'Allow handovers and backups in one namespace': 'install --jobs-in shop --bucket backups/production',
    'Write manifests to commit or review': 'install --export minutehand',
  },
  exitCodes: {
    1: 'the change was rejected or not confirmed, or Helm failed or was interrupted',
    3: 'the release is installed, but no tick has succeeded or a test message has failed',
  },
  flags: FLAGS,
  run(flags, io) {
    if (flags.export !== undefined) return runExport(io, flags, flags.export);
    const options = {
      kubeconfig: flags.kubeconfig,
      context: flags.context,
      bucket: flags.bucket,
      jobsIn: flags['jobs-in'] ?? [],
      files: flags.values ?? [],
      settings: flags.set ?? [],
      forcesConflicts: flags['force-conflicts'],
      isDryRun: flags['dry-run'],
      waitSeconds: flags.wait,
    };
    const { output, 'no-color': noColor } = flags;
    const interrupts = watchInterrupts(io);
    const ports = { ...io, isStopped: interrupts.isStopped };
    const installing = install(ports, options, dialogOf(io, flags, interrupts));
    return presentResult(io, { output, 'no-color': noColor }, installing, ({ document }) =>
      installResultText(document()),
    );
  },
});

const POD_LOGS_TEXT = `Alerts can quote the error from a failed job's log (health.podLogs). Minutehand's account
can then read the log of every pod in the watched namespaces, and all sinks and the run
history get lines from those logs.
`;

/** Undefined if the command must not ask. `confirm` exists only on a terminal. */
function podLogsQuestion({ confirm, stderr }: Io, flags: Flags): InstallDialog['askPodLogs'] {
  if (confirm === undefined || flags.yes || flags['dry-run']) return undefined;
  return () => {
    stderr.write(POD_LOGS_TEXT);
    return confirm("May alerts quote the job's log?");
  };
}

async function readSlackUrl(io: Io, given: string | undefined): Promise<string | undefined> {
  if (given === undefined) return undefined;
  if (given !== '-') return parseSlackUrl(given);
  // Without a terminal there is no prompt, and the URL comes from standard input.
  const typed = await io.askSecret?.("The webhook's URL (not shown):");
  const text = typed ?? decodeText(await io.readStdin());
  return parseSlackUrl(text);
}

function dialogOf(io: Io, flags: Flags, { startWriting }: Interrupts): InstallDialog {
  return {
    readSlackUrl: () => readSlackUrl(io, flags.slack),
    askPodLogs: podLogsQuestion(io, flags),
    show(preview, cluster) {
      printPreview(io, flags, cluster, () => installPreviewText(preview));
    },
    async askToContinue() {
      if (flags.yes || (await io.confirm?.('Continue?'))) return undefined;
      return `nothing was changed${io.confirm ? '' : '; without a terminal, confirm with --yes'}`;
    },
    onFirstWrite: startWriting,
    deployed({ notes }, { tick: awaitsTick, chats }) {
      if (flags.output !== 'text') return;
      io.stdout.write(`${notes.trim()}\n`);
      if (chats.length > 0) io.stdout.write(`\nSending a test message to ${sinkNames(chats)}.\n`);
      if (awaitsTick) io.stdout.write('\nWaiting for a tick. One starts every minute.\n');
    },
  };
}
