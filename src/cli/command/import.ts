import { readText } from '#app/config/parsers.ts';
import {
  type ImportDocument,
  type ImportRow,
  importBackups,
  type RestoreCandidates,
  restoreCandidates,
} from '#app/import/import-backups.ts';
import { matchesType } from '#app/query/object-ref.ts';
import { invalidOptions } from '#app/result.ts';
import { BACKUP } from '#backups/resources.ts';
import {
  clusterFlags,
  decisionFlags,
  dryRunFlag,
  optionalFlag,
  outputFlags,
  selectionFlags,
  switchFlag,
} from '#cli/args/flags.ts';
import { wordArgument } from '#cli/args/object-argument.ts';
import { callOf } from '#cli/args/options.ts';
import { defineCommand, type FlagValues } from '#cli/define-command.ts';
import { followUp } from '#cli/output/follow-up.ts';
import { presentResult } from '#cli/output/present.ts';
import { plural } from '#core/text/plural.ts';
import { sizeText } from '#render/explain/backups-text.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { table } from '#render/text/table.ts';

const FLAGS = {
  own: switchFlag(
    'This cluster owns the artifacts: retention may delete them, also those of earlier imports',
  ),
  source: optionalFlag(
    readText,
    'PATH',
    'Directory or rclone path to read in place of the root of the bucket or volume',
  ),
  'dry-run': dryRunFlag,
  ...clusterFlags,
  namespace: { ...selectionFlags.namespace, brief: 'Import for the Plans in this namespace' },
  'all-namespaces': { ...selectionFlags['all-namespaces'], brief: 'Import for all Plans (default)' },
  now: decisionFlags.now,
  config: decisionFlags.config,
  ...outputFlags,
} as const;
type Flags = FlagValues<typeof FLAGS>;

export const command = defineCommand({
  brief: 'Rebuild Backups from their bucket',
  description: `Lists the storage of each Plan and creates a Backup for every artifact that has none. Reports
artifacts without a record, and records or Backups without an artifact. The storage is only read.

The command needs rclone. It reads the storage's Secret with your credentials, and RCLONE_*
variables in your environment override the Secret's keys.

Retention ignores imported Backups until you run the command with --own.`,
  examples: {
    'Compare the buckets with the Backups': 'import backups --dry-run=client',
    'Rebuild the Backups of one namespace': 'import backups -n shop',
  },
  exitCodes: {
    0: 'every artifact has a Backup, and every record has an artifact',
    1: 'no Plan was found, or no storage could be read',
    3: 'some artifacts are missing, damaged or were not imported, or some storage could not be read',
  },
  flags: FLAGS,
  positional: wordArgument('backups', 'Resource to import; only backups is supported', () => ['backups']),
  run(flags, io, [resource = '']) {
    if (!matchesType(resource, BACKUP))
      throw invalidOptions(`"${resource}" is not a supported resource: use import backups`);
    const importing = importBackups(callOf(io, flags, { own: flags.own, source: flags.source }));
    return presentResult(io, flags, importing, ({ document }) => text(document(), flags));
  },
});

function restoreCommands({ newest, larger }: RestoreCandidates, flags: Flags): readonly string[] {
  const commands = [larger ?? [], newest]
    .flat()
    .map(
      ({ name = '', namespace, sizeBytes, takenAt }) =>
        `  ${followUp(['run', 'restorejob', '--backup', name], { ...flags, namespace })}  # ${sizeText(sizeBytes ?? undefined)}, ${takenAt}`,
    );
  if (larger === undefined) return commands;
  return [
    `  # The newest Backup of ${escapeText(larger.application?.name ?? '')} is much smaller and may be empty. Choose one:`,
    ...commands.map((line) => `  #${line}`),
  ];
}

function restoreAdvice(rows: readonly ImportRow[], flags: Flags): readonly string[] {
  const candidates = restoreCandidates(rows);
  if (candidates.length === 0) return [];
  return [
    ...(flags.own ? [] : ['Retention ignores the imported Backups until you run this command with --own.']),
    'To restore the newest imported Backup of each application:',
    ...candidates.flatMap((one) => restoreCommands(one, flags)),
  ];
}

function text({ artifacts, dryRun, complete }: ImportDocument, flags: Flags): string {
  if (artifacts.length === 0) return complete ? 'No artifacts were found.\n' : '';
  const cells = artifacts
    .filter(({ state }) => state !== 'exists')
    .map(({ state, namespace, name = '-', takenAt, sizeBytes, uri, message = '' }) =>
      [state, namespace, name, takenAt ?? '-', sizeText(sizeBytes ?? undefined), uri, message].map(
        escapeText,
      ),
    );
  const counts = [...Map.groupBy(artifacts, ({ state }) => state)].map(
    ([state, rows]) => `${rows.length} ${state}`,
  );
  return [
    ...(cells.length === 0
      ? []
      : [...table(['RESULT', 'NAMESPACE', 'BACKUP', 'TAKEN', 'SIZE', 'ARTIFACT', 'NOTE'], cells), '']),
    `${plural(artifacts.length, 'artifact')}: ${counts.join(', ')}.`,
    ...(dryRun ? ['This was a dry run; nothing was stored.'] : restoreAdvice(artifacts, flags)),
    '',
  ].join('\n');
}
