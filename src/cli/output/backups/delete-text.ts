import type { DeleteDocument, DeletionRow } from '#app/backups/files/delete.ts';
import { plural } from '#core/text/plural.ts';
import { sizeText } from '#core/text/size-text.ts';
import { escapeText } from '#render/text/escape-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { type Column, table } from '#render/text/table.ts';
import { fitLine } from '#render/text/wrap.ts';

const COLUMNS: readonly (Column | string)[] = [
  'NAMESPACE',
  'BACKUP',
  'TAKEN',
  { title: 'SIZE', optional: 1 },
  'FILES',
  { title: 'ARTIFACT', optional: 2 },
];

function cellsOf({ namespace, name, takenAt, sizeBytes, files, uri }: DeletionRow): readonly string[] {
  const count = files?.length ? `${files.length}` : 'none found';
  return [namespace, name, takenAt ?? '-', sizeText(sizeBytes ?? undefined), count, uri ?? '-'].map(
    escapeText,
  );
}

function lastGoodLine({ namespace, name, plan }: DeletionRow): string {
  const owner = plan === null ? 'its application that has no Plan' : `Plan ${namespace}/${plan}`;
  return escapeText(`backup/${name} is the last good Backup of ${owner}.`);
}

/** Lists the Backups to delete. Each refused one has its own error. */
export function deletePreviewText(rows: readonly DeletionRow[], style: TextOptions): string {
  const planned = rows.filter(({ state }) => state === 'planned');
  if (planned.length === 0) return '';
  return [
    ...table(COLUMNS, planned.map(cellsOf), style),
    '',
    ...planned.filter(({ lastGood }) => lastGood).map((row) => fitLine(lastGoodLine(row), style)),
    '',
  ].join('\n');
}

export function deleteResultText({ dryRun, backups }: DeleteDocument): string {
  if (dryRun) return 'This was a dry run; nothing was deleted.\n';
  const deleted = backups.filter(({ state }) => state === 'deleted');
  const files = deleted.flatMap((one) => one.files ?? []);
  return deleted.length === 0
    ? ''
    : `Deleted ${plural(deleted.length, 'Backup')} and ${plural(files.length, 'file')}.\n`;
}
