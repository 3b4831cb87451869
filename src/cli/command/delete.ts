import { type DeletionReviewer, deleteBackups } from '#app/backups/files/delete.ts';
import type { DeleteSubjects } from '#app/backups/files/delete-selection.ts';
import { readText } from '#app/session/config/parsers.ts';
import { invalidOptions, notice } from '#app/session/result.ts';
import { matchesType } from '#app/tick/select/object-ref.ts';
import { BACKUP } from '#backups/api/resources.ts';
import {
  clusterFlags,
  decisionFlags,
  dryRunFlag,
  optionalFlag,
  selectionFlags,
  switchFlag,
  tableFlags,
} from '#cli/args/flags.ts';
import { referencesOf, wordArgument } from '#cli/args/object-argument.ts';
import { callOf } from '#cli/args/options.ts';
import { defineCommand, type FlagValues } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { deletePreviewText, deleteResultText } from '#cli/output/backups/delete-text.ts';
import { presentResult, printPreview } from '#cli/output/present.ts';
import { printNotice } from '#cli/output/stderr.ts';
import { plural } from '#core/text/plural.ts';

const FLAGS = {
  plan: optionalFlag(readText, 'NAME', 'Delete all Backups of this Plan, which must no longer exist'),
  yes: switchFlag('Do not ask before deleting; required without a terminal'),
  source: optionalFlag(
    readText,
    'PATH',
    'Directory or rclone path to delete from in place of the root of the bucket or volume; never a copy',
  ),
  'dry-run': { ...dryRunFlag, brief: 'Only show the preview' },
  ...clusterFlags,
  namespace: { ...selectionFlags.namespace, brief: "Namespace of the Backups (default: the context's)" },
  now: decisionFlags.now,
  config: decisionFlags.config,
  ...tableFlags,
} as const;
type Flags = FlagValues<typeof FLAGS>;

const { parameter } = wordArgument('KIND/NAME', 'backup/NAME, or backups with --plan', () => [
  'backup/',
  'backups',
]);

export const command = defineCommand({
  brief: 'Delete Backups and their files',
  description: `Shows the Backups, says if one is the last good one, and asks. It then marks each Backup, removes its
files, and deletes the object. After an interruption, repeat the command.

It refuses a Backup that is pinned, in use, or imported but not owned. It removes only files that
are named after the Backup and its namespace, and that no other Backup shares.

The command needs rclone. It reads the storage's Secret with your credentials, as import backups
does.`,
  examples: {
    'Delete one Backup': 'delete backup/db-30064500 -n shop',
    'Delete the Backups of a retired application': 'delete backups --plan db -n shop',
  },
  exitCodes: {
    1: 'nothing was changed: no Backup was found, all were refused, or the deletion was not confirmed',
    3: 'some Backups were refused, or a deletion failed or was interrupted',
  },
  flags: FLAGS,
  positional: { kind: 'array', minimum: 1, parameter },
  run(flags, io, args) {
    const call = callOf(io, flags, { source: flags.source });
    const deleting = deleteBackups(call, subjectsOf(flags, args), reviewerOf(io, flags));
    return presentResult(io, flags, deleting, ({ document }) => deleteResultText(document()));
  },
});

function subjectsOf({ plan }: Flags, args: readonly string[]): DeleteSubjects {
  if (plan === undefined) return referencesOf(args);
  if (args.length > 1 || !matchesType(args[0] ?? '', BACKUP))
    throw invalidOptions('--plan selects all Backups of a Plan: use delete backups --plan NAME');
  return { plan };
}

function reviewerOf(io: Io, flags: Flags): DeletionReviewer {
  return {
    show(rows, cluster) {
      printPreview(io, flags, cluster, (style) => deletePreviewText(rows, style));
    },
    async approve(count) {
      if (flags.yes || (await io.confirm?.(`Delete ${plural(count, 'Backup')}, including the files?`)))
        return true;
      const advice = io.confirm ? '' : '; without a terminal, confirm with --yes';
      printNotice(io, notice(`nothing was deleted${advice}`, 'error'));
      return false;
    },
  };
}
