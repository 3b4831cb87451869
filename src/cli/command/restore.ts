import { type Reviewer, restoreMany } from '#app/backups/restore/restore-many.ts';
import { parseSubjects, type RestoreSubjects } from '#app/backups/restore/select.ts';
import { readText } from '#app/session/config/parsers.ts';
import { invalidOptions, notice } from '#app/session/result.ts';
import {
  clusterFlags,
  dryRunFlag,
  inputFlags,
  optionalFlag,
  outputFlags,
  parameterFlag,
  selectionFlags,
  sessionFlags,
  switchFlag,
  waitFlag,
} from '#cli/args/flags.ts';
import { referencesOf, wordArgument } from '#cli/args/object-argument.ts';
import { callOf, toDate, withDefaultState } from '#cli/args/options.ts';
import { readPastTime } from '#cli/args/times.ts';
import { defineCommand, type FlagValues } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { restoreResultText } from '#cli/output/backups/restore-result.ts';
import { restorePreviewText } from '#cli/output/backups/restore-text.ts';
import { presentResult, printPreview } from '#cli/output/present.ts';
import { printNotice } from '#cli/output/stderr.ts';
import { plural } from '#core/text/plural.ts';

const FLAGS = {
  lost: switchFlag('Restore the applications that still need it after import backups; needs -n or -A'),
  all: switchFlag('Restore the applications of all Plans, even healthy ones; needs -n or -A'),
  'backup-first': switchFlag('Take the undo Backup without asking, and skip a target that has no Plan'),
  'without-undo': switchFlag('Take no undo Backup, as in a drill with read-only storage'),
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
  yes: switchFlag('Take the undo Backup and overwrite without asking; required without a terminal'),
  target: optionalFlag(readText, 'KIND/NAME', 'Application to overwrite (default: the original)'),
  name: optionalFlag(readText, 'NAME', 'Name of the RestoreJob (default: the Backup name and the time)'),
  parameter: parameterFlag,
  wait: waitFlag,
  'despite-running': switchFlag('Start even while a backup or restore of the target is unfinished'),
  'dry-run': dryRunFlag,
  ...inputFlags,
  ...clusterFlags,
  namespace: { ...selectionFlags.namespace, brief: 'Namespace of the Plans or Backups' },
  'all-namespaces': switchFlag('With --lost or --all, restore the Plans of all namespaces'),
  ...sessionFlags,
  ...outputFlags,
} as const;
type Flags = FlagValues<typeof FLAGS>;

const { parameter } = wordArgument('KIND/NAME', 'plan/NAME or backup/NAME', () => ['plan/', 'backup/']);

export const command = defineCommand({
  brief: 'Restore applications from their Backups',
  description: `For plan/NAME, chooses the newest Backup that is fit to restore. It passes over Backups that are
lost, have failed their test, or were taken after a failed restore or in a rebuilt cluster before any
restore. For backup/NAME, it takes that Backup.

The command shows what it chose, what it overwrites and what it stops, and asks before it acts. It
scales to zero the workload whose files it restores, and those that a Plan names in the annotation
minutehand.dev/stop. It then waits until the restore has ended, whatever --wait says, and starts them
again. Pause Flux or Argo CD first. While the command waits, it starts extra ticks, if you may create
Jobs in Minutehand's namespace.

Plans with the same application, or that stop the same workload, are restored together or not at all.
If a choice is doubtful, such as after a collapse in size, the command lists the candidates and
restores only the other applications. Add one candidate as backup/NAME, also with --lost or --all.

On a cluster, the target's Plan first takes an undo Backup, and the command prints how to restore it.
The command waits for that backup as long as --wait says, or else for an hour, and skips an
application whose backup fails. If no target has a Plan, it warns and restores without an undo.

--lost takes the Plans whose Backups were imported after a rebuild, and are neither restored nor
accepted. It never takes a Service. It overwrites an application only if that has no database, or if
its undo Backup has collapsed and is not from the same data directory. With --without-undo, it cannot
check that. It also stops for an application that was renamed, or for which a newer Backup was
imported after its last restore.

To restore into another namespace, first run minutehand import backups -n NEW --from-namespace OLD.`,
  examples: {
    'Restore the newest good Backup': 'restore plan/db -n shop --wait 30m',
    'Go back to before a bad release': 'restore plan/db -n shop --before 2026-11-29T12:00:00Z',
    'Recover after minutehand import backups': 'restore --lost -A',
    'Restore into another application': 'restore backup/sessions-1 --target Redis/sessions-staging',
    "Restore an old Backup with the image of today's BackupClass":
      'restore backup/orders-29932800 --parameter image=docker.io/library/postgres:18',
  },
  exitCodes: {
    1: 'nothing was created: a choice is doubtful, the restore was not confirmed, or no Plan can be restored',
    3: 'some Plans cannot be restored, an awaited restore did not succeed in time, or a workload stays stopped',
  },
  flags: FLAGS,
  positional: { kind: 'array', minimum: 0, parameter },
  // Here --target names an application, so it must not reach the code that reads the repository flags.
  run({ target, ...given }, io, args) {
    const flags = withDefaultState(given);
    const call = callOf(io, flags, {
      target,
      name: flags.name,
      before: toDate(flags.before),
      writer: flags.writer,
      backupFirst: backupFirstOf(flags),
      parameters: Object.fromEntries(flags.parameter ?? []),
      despiteRunning: flags['despite-running'],
      stopWorkloads: true,
      waitSeconds: flags.wait,
    });
    const restoring = restoreMany(call, subjectsOf(flags, args), reviewerOf(io, flags));
    return presentResult(io, flags, restoring, ({ document }) =>
      restoreResultText(document(), flags, target),
    );
  },
});

function subjectsOf({ all, lost }: Flags, args: readonly string[]): RestoreSubjects {
  const references = referencesOf(args);
  if (all && lost) throw invalidOptions('use either --lost or --all');
  if (!all && !lost) return references;
  const { plans, backups } = parseSubjects(references);
  if (plans.length > 0) throw invalidOptions(`plan/NAME cannot be used with ${all ? '--all' : '--lost'}`);
  return all ? { all, backups } : { lost: true, backups };
}

function backupFirstOf({
  'backup-first': backupFirst,
  'without-undo': withoutUndo,
}: Flags): boolean | undefined {
  if (backupFirst && withoutUndo) throw invalidOptions('use either --backup-first or --without-undo');
  return withoutUndo ? false : backupFirst || undefined;
}

function reviewerOf(io: Io, flags: Flags): Reviewer {
  const { yes } = flags;
  const ask = yes ? undefined : io.confirm;
  const checksSurvival = flags.lost && !flags['without-undo'];
  return {
    offerBackup:
      ask && (() => ask('Back up the current data first, so that you can undo the restore?', true)),
    show(rows, cluster) {
      printPreview(io, flags, cluster, (style) => restorePreviewText(rows, style, checksSurvival));
    },
    async approve(count) {
      const condition = checksSurvival ? ', unless that data has survived' : '';
      const question = `Overwrite the data of ${plural(count, 'application')}${condition}?`;
      if (yes || (await io.confirm?.(question))) return true;
      const advice = io.confirm ? '' : '; without a terminal, confirm with --yes';
      printNotice(io, notice(`nothing was restored${advice}`, 'error'));
      return false;
    },
  };
}
