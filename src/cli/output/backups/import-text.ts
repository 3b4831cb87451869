import type { ImportDocument, ImportRow, WriterRow } from '#app/backups/import/import-document.ts';
import { muchLargerRow, rowsToRestore } from '#app/backups/import/rows-to-restore.ts';
import { isService } from '#backups/api/reference.ts';
import { isUndoName } from '#backups/restore/undo-backup.ts';
import { clashingBackups, NO_WRITER, writerText } from '#backups/storage/writers.ts';
import type { CommonFlags } from '#cli/args/flags.ts';
import { followUp, shellWord } from '#cli/output/follow-up.ts';
import { plural } from '#core/text/plural.ts';
import { sizeText } from '#core/text/size-text.ts';
import { escapeText } from '#render/text/escape-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { type Column, table } from '#render/text/table.ts';
import { fitCommand } from '#render/text/wrap.ts';

type Columns = readonly (Column | string)[];

const ARTIFACT_COLUMNS: Columns = [
  'RESULT',
  'NAMESPACE',
  'BACKUP',
  { title: 'TAKEN', optional: 1 },
  { title: 'SIZE', optional: 2 },
  { title: 'ARTIFACT', isWide: true },
  { title: 'WRITER', isWide: true },
  { title: 'NOTE', isReason: true },
];
const WRITER_COLUMNS: Columns = [
  'WRITER',
  'NAMESPACE',
  'APPLICATION',
  'BACKUPS',
  { title: 'FIRST', optional: 3 },
  { title: 'LAST', optional: 1 },
  { title: 'LAST SIZE', optional: 2 },
  { title: 'NOTE', isReason: true },
];
const EXPIRING_COLUMNS: Columns = [
  'NAMESPACE',
  'BACKUP',
  { title: 'PLAN', optional: 2 },
  'TAKEN',
  { title: 'SIZE', optional: 1 },
];

function tableLines(
  columns: Columns,
  rows: readonly (readonly string[])[],
  style: TextOptions,
): readonly string[] {
  const escaped = rows.map((cells) => cells.map(escapeText));
  return rows.length === 0 ? [] : [...table(columns, escaped, style), ''];
}

function artifactLines(artifacts: readonly ImportRow[], style: TextOptions): readonly string[] {
  const rows = artifacts
    .filter(({ state, message }) => state !== 'exists' || message)
    .map(({ state, namespace, name, writer = '-', takenAt, sizeBytes, uri, message = '' }) => [
      state,
      namespace,
      // A terminal has no column for the artifact, which is the only name of one without a record.
      name ?? (style.isFitted ? uri : '-'),
      takenAt ?? '-',
      sizeText(sizeBytes ?? undefined),
      uri,
      writer,
      message,
    ]);
  return tableLines(ARTIFACT_COLUMNS, rows, style);
}

function writerLines(writers: readonly WriterRow[], style: TextOptions): readonly string[] {
  if (new Set(writers.map(({ writer }) => writer)).size < 2) return [];
  const rows = writers.map((one) => [
    writerText(one.writer, one.name),
    one.namespace,
    one.application,
    `${one.count}`,
    one.firstTakenAt ?? '-',
    one.lastTakenAt ?? '-',
    sizeText(one.lastSizeBytes ?? undefined),
    [one.isThisCluster && 'this cluster', one.isConcurrent && 'overlaps another writer']
      .filter(Boolean)
      .join(', '),
  ]);
  return tableLines(WRITER_COLUMNS, rows, style);
}

function expiringLines({ expiring, dryRun }: ImportDocument, style: TextOptions): readonly string[] {
  if (expiring === null) return [];
  const verb = dryRun ? 'would' : 'will';
  if (expiring.length === 0) return [`Retention ${verb} delete no Backup now.`];
  const rows = expiring.map(({ namespace, name, plan, takenAt, sizeBytes }) => [
    namespace,
    name,
    plan,
    takenAt ?? '-',
    sizeText(sizeBytes ?? undefined),
  ]);
  return [
    `Retention ${verb} delete ${plural(expiring.length, 'expired Backup')}, including the files:`,
    ...tableLines(EXPIRING_COLUMNS, rows, style),
  ];
}

/**
 * Why the application may still have its data, so that `restore --lost` leaves it alone. Names are quoted even in a
 * comment, because an interactive zsh evaluates a pasted one.
 */
function survivalText({ application, plan }: ImportRow, rows: readonly ImportRow[]): string | undefined {
  if (application && isService(application))
    return `The database behind Service ${shellWord(application.name)} has probably survived.`;
  if (plan === undefined || rows.some((one) => one.plan === plan && one.recovered)) return undefined;
  return `Plan ${shellWord(plan)} was not rebuilt.`;
}

/**
 * One command restores all lost Plans. A Backup without a Plan must be named, so its application's newest is offered.
 * @param rows of one namespace
 */
function restoreCommands(rows: readonly ImportRow[], flags: CommonFlags, writer?: string): readonly string[] {
  const command = (words: readonly string[]): string =>
    `${followUp(['restore', ...words], { ...flags, namespace: rows[0]?.namespace ?? '' })} --wait=1h`;
  const backupCommands = (row: ImportRow): readonly string[] => {
    const larger = muchLargerRow(row, rows);
    if (larger === undefined) return [command([`backup/${row.name}`])];
    return [
      `# The newest Backup of ${shellWord(row.application?.name ?? '')} is much smaller and may be empty. Choose one:`,
      ...[larger, row].map(({ name }) => `#  ${command([`backup/${name}`])}`),
    ];
  };
  const ofWriter = writer ? ['--writer', writer] : [];
  const survivorCommands = (row: ImportRow): readonly string[] => {
    const lines = row.plan ? [command([`plan/${row.plan}`, ...ofWriter])] : backupCommands(row);
    return [`# ${survivalText(row, rows)} Only if it has lost data:`, ...lines.map((line) => `#  ${line}`)];
  };
  const { surviving = [], lost = [] } = Object.groupBy(rowsToRestore(rows), (row) =>
    survivalText(row, rows) ? 'surviving' : 'lost',
  );
  return [
    ...(lost.some(({ plan }) => plan) ? [command(['--lost', ...ofWriter])] : []),
    ...lost.filter(({ plan }) => !plan).flatMap(backupCommands),
    ...surviving.flatMap(survivorCommands),
  ];
}

/** If the writers are ambiguous, the commands are comments, so that pasting them restores nothing. */
function namespaceAdvice(
  rows: readonly ImportRow[],
  writers: readonly WriterRow[],
  flags: ImportFlags,
): readonly string[] {
  const namespace = rows[0]?.namespace;
  const unnamed = rows.filter(({ writer }) => !writer).map(({ uri }) => ({ uri, takenAt: undefined }));
  const isShared = writers.some((one) => one.namespace === namespace && one.isConcurrent);
  const hasClash = clashingBackups(unnamed).length > 0;
  if (!hasClash && (!isShared || flags.writer)) return restoreCommands(rows, flags, flags.writer);
  const choices = [...Map.groupBy(rows, ({ writer = NO_WRITER }) => writer)].flatMap(([writer, own]) =>
    writer === NO_WRITER && hasClash
      ? `${followUp(['restore', 'backup/NAME'], { ...flags, namespace: namespace ?? '' })}  # the records name no writer`
      : restoreCommands(own, flags, writer),
  );
  return [
    `# Several clusters have stored Backups for ${shellWord(namespace ?? '')}. Choose one:`,
    ...choices.map((line) => `#   ${line}`),
  ];
}

type ImportFlags = CommonFlags & { readonly writer?: string | undefined; readonly own?: boolean | undefined };

function advice(
  { artifacts, writers }: ImportDocument,
  flags: ImportFlags,
  style: TextOptions,
): readonly string[] {
  const restorable = artifacts
    .filter(({ state, imported }) => state === 'imported' || (state === 'exists' && imported))
    .filter(({ name = '' }) => !isUndoName(name));
  const commands = [...Map.groupBy(restorable, ({ namespace }) => namespace).values()].flatMap((rows) =>
    namespaceAdvice(rows, writers, flags),
  );
  const canOwn = !flags.own && artifacts.some(({ imported, plan }) => imported && plan);
  return [
    ...(canOwn ? ['Retention ignores the imported Backups until you run this command with --own.'] : []),
    ...(commands.length > 0
      ? ['To restore the applications that are still lost, pause Flux or Argo CD and run:']
      : []),
    ...commands.map((line) => (line.startsWith('#') ? `  ${line}` : fitCommand('  ', line, style))),
  ];
}

export function importText(document: ImportDocument, flags: ImportFlags, style: TextOptions): string {
  const { artifacts, writers, dryRun, complete } = document;
  if (artifacts.length === 0) return complete ? 'No artifacts were found.\n' : '';
  const counts = [...Map.groupBy(artifacts, ({ state }) => state)].map(
    ([state, rows]) => `${rows.length} ${state === 'exists' ? 'already known' : state}`,
  );
  return [
    ...artifactLines(artifacts, style),
    ...writerLines(writers, style),
    `${plural(artifacts.length, 'artifact')}: ${counts.join(', ')}.`,
    ...expiringLines(document, style),
    ...(dryRun ? ['This was a dry run; nothing was stored.'] : advice(document, flags, style)),
    '',
  ].join('\n');
}
