import type {
  BackupSummary,
  JudgedSummary,
  RestoreRow,
  WorkloadSummary,
} from '#app/backups/restore/document.ts';
import { isService } from '#backups/api/reference.ts';
import { writerText } from '#backups/storage/writers.ts';
import { plural } from '#core/text/plural.ts';
import { sizeText } from '#core/text/size-text.ts';
import { distanceText } from '#core/time/span-text.ts';
import { escapeText } from '#render/text/escape-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { hanging } from '#render/text/wrap.ts';

/** The number of Backups that are listed for each reason. The JSON output has all. */
const SHOWN_PER_REASON = 3;
const UNFINISHED_TEST =
  'its restore test has not finished; minutehand get backups shows which have passed one';

function backupText(
  { name, takenAt, ageSeconds, sizeBytes, writer, writerName }: BackupSummary,
  hasSeveralWriters: boolean,
): string {
  const facts = [
    takenAt,
    ageSeconds !== null && distanceText(-ageSeconds),
    sizeBytes !== null && sizeText(sizeBytes),
    writer && (hasSeveralWriters || writerName) && `writer ${writerText(writer, writerName)}`,
  ];
  return `backup/${name} (${facts.filter(Boolean).join(', ')})`;
}

function passedOverLines(
  backups: readonly JudgedSummary[],
  judgedText: (backup: JudgedSummary) => string,
): readonly string[] {
  return [...Map.groupBy(backups, ({ reason }) => reason).values()].flatMap((group) => {
    const lines = group.slice(0, SHOWN_PER_REASON).map(judgedText);
    const more = group.length - lines.length;
    return more > 0 ? [...lines, `and ${more} more for this reason`] : lines;
  });
}

function field(
  label: string,
  values: readonly string[],
  { width, isFitted }: TextOptions,
): readonly string[] {
  return values
    .map((value, index) => {
      const start = `  ${(index === 0 ? `${label}:` : '').padEnd(13)}`;
      return hanging(start, escapeText(value), isFitted ? width : Infinity);
    })
    .flatMap((text) => text.split('\n'));
}

/** Marks an application that the user has not named, and that may not need a restore. */
function cautions({ showsLoss, target }: RestoreRow): readonly string[] {
  if (showsLoss === undefined) return [];
  if (!showsLoss) return ['it shows no loss, and the restore discards everything written since the Backup'];
  return target && isService(target) ? ['the database behind a Service has probably survived a rebuild'] : [];
}

/** @param effects the lines that follow the chosen Backup */
export function choiceLines(
  { backup, candidates, passedOver }: Pick<RestoreRow, 'backup' | 'candidates' | 'passedOver'>,
  style: TextOptions,
  effects: readonly string[] = [],
): readonly string[] {
  const shown = [backup ?? [], candidates, passedOver].flat();
  const hasSeveralWriters = new Set(shown.map(({ writer }) => writer)).size > 1;
  const judgedText = (one: JudgedSummary): string => `${backupText(one, hasSeveralWriters)} ${one.reason}`;
  return [
    ...field('Chosen', backup ? [backupText(backup, hasSeveralWriters)] : [], style),
    ...field('Warning', backup?.verifyingSince ? [UNFINISHED_TEST] : [], style),
    ...effects,
    ...field('Choose from', candidates.map(judgedText), style),
    ...field('Passed over', passedOverLines(passedOver, judgedText), style),
  ];
}

function stopText({ kind, name, replicas, isRunning }: WorkloadSummary, isJudged: boolean): string {
  const start = `started with ${plural(replicas, 'replica')} afterwards`;
  if (isRunning) return `${kind} ${name}${isJudged ? ', if the data is lost' : ''}; it is ${start}`;
  return `${kind} ${name} is already stopped, and ${replicas > 0 ? `is ${start}` : 'stays so'}`;
}

function previewLines(row: RestoreRow, style: TextOptions, isJudged: boolean): readonly string[] {
  const { namespace, plan, overwrites, state, undo, message, newer, stops = [], warnings = [] } = row;
  const title = plan === null ? `Namespace ${namespace}` : `Plan ${namespace}/${plan}`;
  if (state === 'skipped') return [`${title} is skipped: ${message}`, ''];
  const lines = choiceLines(row, style, [
    ...field('Overwrites', overwrites ? [overwrites] : [], style),
    ...field('Stops', state === 'planned' ? stops.map((one) => stopText(one, isJudged)) : [], style),
    ...field('Warning', [...cautions(row), ...warnings], style),
    ...field(
      'Warning',
      newer ? [`the same data has a newer good Backup in another store: ${backupText(newer, false)}`] : [],
      style,
    ),
    ...field('Undo', undo?.plan ? [`Plan ${undo.plan} backs up the target first`] : [], style),
  ]);
  // A rejected restore is reported as an error.
  return lines.length === 0
    ? []
    : [state === 'refused' ? `${title} cannot be restored` : title, ...lines, ''];
}

export function linesText(lines: readonly string[]): string {
  return lines.map((line) => `${escapeText(line)}\n`).join('');
}

/**
 * What each restore would use, overwrite and stop.
 * @param isJudged an undo Backup first shows whether the data is lost
 */
export function restorePreviewText(
  rows: readonly RestoreRow[],
  style: TextOptions,
  isJudged: boolean,
): string {
  return linesText(rows.flatMap((row) => previewLines(row, style, isJudged)));
}
