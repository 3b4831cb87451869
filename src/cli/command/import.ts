import { importBackups } from '#app/backups/import/import-backups.ts';
import { readText } from '#app/session/config/parsers.ts';
import { invalidOptions } from '#app/session/result.ts';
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
import { wordArgument } from '#cli/args/object-argument.ts';
import { callOf } from '#cli/args/options.ts';
import { defineCommand } from '#cli/define-command.ts';
import { importText } from '#cli/output/backups/import-text.ts';
import { presentResult } from '#cli/output/present.ts';

const FLAGS = {
  own: switchFlag(
    'This cluster owns the artifacts: retention may delete them, also those of earlier imports',
  ),
  source: optionalFlag(
    readText,
    'PATH',
    'Directory or rclone path to read in place of the root of the bucket or volume',
  ),
  writer: optionalFlag(
    readText,
    'ID',
    'Only the artifacts of this cluster; none selects those without a writer',
  ),
  'from-namespace': optionalFlag(
    readText,
    'NAME',
    'Also import the Backups of this namespace, into the one that -n names',
  ),
  'dry-run': dryRunFlag,
  ...clusterFlags,
  namespace: { ...selectionFlags.namespace, brief: 'Import for the Plans in this namespace' },
  'all-namespaces': { ...selectionFlags['all-namespaces'], brief: 'Import for all Plans (default)' },
  selector: {
    ...selectionFlags.selector,
    brief: 'Import for the Plans with these labels, such as store=offsite',
  },
  now: decisionFlags.now,
  config: decisionFlags.config,
  ...tableFlags,
} as const;

export const command = defineCommand({
  brief: 'Rebuild Backups from their bucket after a cluster is lost',
  description: `Lists the storage of each Plan and creates a Backup for every artifact that has none. Reports
artifacts without a record, and records or Backups without an artifact. The storage is only read.
A known Backup follows its renamed Plan or its moved artifact.

The command needs rclone. It reads the storage's Secret with your credentials, and RCLONE_*
variables in your environment override the Secret's keys, except for a named store such as
s3-offsite.

Retention ignores imported Backups until you run the command with --own, which lists the Backups
that expire. It refuses to mix two clusters that have used the storage at the same time.`,
  examples: {
    'Compare the buckets with the Backups': 'import backups --dry-run=client',
    'Rebuild the Backups of one namespace': 'import backups -n shop',
  },
  exitCodes: {
    0: 'every artifact has a Backup, and every record has an artifact',
    1: 'no Plan or no such writer was found, or no storage could be read',
    3: 'some artifacts are missing, damaged, unreadable or were not imported or owned, or some storage could not be read',
  },
  flags: FLAGS,
  positional: wordArgument('backups', 'Resource to import; only backups is supported', () => ['backups']),
  run(flags, io, [resource = '']) {
    if (!matchesType(resource, BACKUP))
      throw invalidOptions(`"${resource}" is not a supported resource: use import backups`);
    const { own, source, writer, 'from-namespace': fromNamespace } = flags;
    const importing = importBackups(callOf(io, flags, { own, source, writer, fromNamespace }));
    return presentResult(io, flags, importing, ({ document }, style) => importText(document(), flags, style));
  },
});
