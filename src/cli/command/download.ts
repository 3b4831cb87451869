import { downloadBackup } from '#app/backups/files/download.ts';
import { readText } from '#app/session/config/parsers.ts';
import { clusterFlags, decisionFlags, optionalFlag, outputFlags, selectionFlags } from '#cli/args/flags.ts';
import { referenceOf, wordArgument } from '#cli/args/object-argument.ts';
import { callOf, toDate } from '#cli/args/options.ts';
import { readPastTime } from '#cli/args/times.ts';
import { defineCommand } from '#cli/define-command.ts';
import { downloadProgress, downloadText } from '#cli/output/backups/download-text.ts';
import { presentResult } from '#cli/output/present.ts';

const FLAGS = {
  to: optionalFlag(readText, 'PATH', 'New file or existing directory (default: the working directory)'),
  before: optionalFlag(
    readPastTime,
    'TIME',
    'Choose among the Backups before this time, such as 2026-11-29 or 2h',
  ),
  writer: optionalFlag(
    readText,
    'ID',
    'Choose among the Backups of this cluster, if several share the storage',
  ),
  source: optionalFlag(
    readText,
    'PATH',
    'Directory or rclone path to read in place of the root of the bucket or volume',
  ),
  ...clusterFlags,
  namespace: { ...selectionFlags.namespace, brief: 'Namespace of the Plan or Backup' },
  now: decisionFlags.now,
  config: decisionFlags.config,
  ...outputFlags,
} as const;

export const command = defineCommand({
  brief: "Save a Backup's dump to a file",
  description: `Fetches the dump, verifies its checksum, decrypts it, and prints the command that loads it. It
leaves no partial file, and overwrites none. For plan/NAME, it chooses the Backup as restore does,
also after the Plan was deleted.

The command needs rclone. It reads the Secrets of the storage and the encryption with your
credentials, as import backups does.`,
  examples: {
    'Download the newest good Backup': 'download plan/db -n shop',
    'Download one Backup to a named file': 'download backup/db-30064500 -n shop --to db.pgdump',
  },
  exitCodes: { 1: 'no file was written' },
  flags: FLAGS,
  positional: wordArgument('KIND/NAME', 'plan/NAME or backup/NAME', () => ['plan/', 'backup/'], 2),
  run(flags, io, args) {
    const { to, source, writer } = flags;
    const progress = downloadProgress(io);
    const call = callOf(io, flags, {
      to,
      source,
      writer,
      before: toDate(flags.before),
      onProgress: progress.update,
    });
    const downloading = downloadBackup(call, referenceOf(args)).finally(progress.clear);
    return presentResult(io, flags, downloading, ({ document }, style) => downloadText(document(), style));
  },
});
