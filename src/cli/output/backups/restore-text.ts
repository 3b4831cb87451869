import type { BackupSummary, JudgedSummary, RestoreRow } from '#app/backups/restore/document.ts';
import { readOrderMessage } from '#backups/api/order-message.ts';
import { isService } from '#backups/api/reference.ts';
import { targetArgument } from '#backups/restore/moved-application.ts';
import { writerText } from '#backups/storage/writers.ts';
import type { CommonFlags } from '#cli/args/flags.ts';
import { cancelRestoreText, followUp } from '#cli/output/follow-up.ts';
import { listed } from '#core/text/plural.ts';
import { sizeText } from '#core/text/size-text.ts';
import { formatDuration } from '#core/time/duration.ts';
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

function previewLines(row: RestoreRow, style: TextOptions): readonly string[] {
  const { namespace, plan, overwrites, state, undo, message, newer } = row;
  const title = plan === null ? `Namespace ${namespace}` : `Plan ${namespace}/${plan}`;
  if (state === 'skipped') return [`${title} is skipped: ${message}`, ''];
  const lines = choiceLines(row, style, [
    ...field('Overwrites', overwrites ? [overwrites] : [], style),
    ...field('Warning', cautions(row), style),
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

/** What each restore would use and overwrite. */
export function restorePreviewText(rows: readonly RestoreRow[], style: TextOptions): string {
  return linesText(rows.flatMap((row) => previewLines(row, style)));
}

type ParameterList = readonly (readonly [name: string, value: string])[];
type Flags = CommonFlags & {
  readonly wait?: number | undefined;
  readonly name?: string | undefined;
  readonly parameter?: ParameterList | undefined;
  readonly lost?: boolean;
  readonly 'despite-running'?: boolean;
  readonly 'backup-first'?: boolean;
  readonly 'without-undo'?: boolean;
};

function resultLines(
  { restoreJob, namespace, state, outcome, message }: RestoreRow,
  flags: Flags,
): readonly string[] {
  if (restoreJob === undefined) return [];
  const name = `RestoreJob ${namespace}/${restoreJob}`;
  const explain = followUp(['explain', `restorejob/${restoreJob}`], { ...flags, namespace });
  const details = message ? `: ${message}` : '.';
  if (state === 'succeeded') return [`${name} succeeded.`, ...readOrderMessage(message).remarks];
  if (state === 'failed')
    return [`${name} failed (outcome: ${outcome ?? 'unknown'})${details}`, `For details: ${explain}`];
  if (flags.wait === undefined) return [`${name} was created. To follow it: ${explain}`];
  return [
    `${name} is not finished, and continues. To follow it: ${explain}`,
    cancelRestoreText(namespace, restoreJob, flags),
  ];
}

function restoreWords(backup: string | undefined, parameters: ParameterList): readonly string[] {
  return ['restore', `backup/${backup}`, ...parameters.flatMap((pair) => ['--parameter', pair.join('=')])];
}

function undoLines({ undo, namespace, restoreJob, outcome }: RestoreRow, flags: Flags): readonly string[] {
  if (undo === undefined || restoreJob === undefined || outcome === 'unchanged') return [];
  if (undo.state === 'not-needed') return ['The target had no database, so it needed no backup.'];
  const { backup, restores = [], lacking = [] } = undo;
  // An application takes one restore at a time.
  const wait = restores.length > 1 ? ['--wait=1h'] : [];
  const commands = restores.map((one) => [...restoreWords(backup, Object.entries(one)), ...wait]);
  const lines = commands.map((words) => `To undo it: ${followUp(words, { ...flags, namespace })}`);
  if (lacking.length === 0) return lines;
  return [...lines, `Backup ${backup} has no database ${listed(lacking)}, so an undo leaves that in place.`];
}

/** Repeats the user's restore for one Backup. */
function repeatWords(
  backup: string | undefined,
  flags: Flags,
  typedTarget: string | undefined,
): readonly string[] {
  return [
    ...restoreWords(backup, flags.parameter ?? []),
    ...(typedTarget ? ['--target', typedTarget] : []),
    ...(flags.name ? ['--name', flags.name] : []),
    ...(flags['despite-running'] ? ['--despite-running'] : []),
    ...(flags.wait === undefined ? [] : [`--wait=${formatDuration(flags.wait)}`]),
  ];
}

function withoutBackupLines(
  row: RestoreRow,
  flags: Flags,
  typedTarget: string | undefined,
): readonly string[] {
  const { undo, backup, namespace, target } = row;
  const name = `${target?.kind} ${namespace}/${target?.name}`;
  const repeat = (...more: string[]): string =>
    followUp([...repeatWords(backup?.name, flags, typedTarget), ...more], { ...flags, namespace });
  if (undo?.state === 'unfinished') {
    const checks = (['lost', 'backup-first'] as const).filter((one) => flags[one]).map((one) => `--${one}`);
    return [
      `${name} was not restored, because the wait for its undo Backup has ended. That backup continues.`,
      `When it has finished, restore again: ${repeat(...checks)}`,
    ];
  }
  if (undo?.state !== 'failed') return [];
  return [
    `${name} was not restored, because it could not be backed up.`,
    `To restore it without an undo: ${repeat('--without-undo')}`,
  ];
}

/** The value of --target that the restore of an unconfirmed Backup needs. */
function neededTarget({ needsTarget, target }: RestoreRow): string | undefined {
  return needsTarget && target ? targetArgument(target) : undefined;
}

/** The user's own parameters win over those that the restore of an unconfirmed Backup needs. */
function withNeededParameters({ neededParameters }: RestoreRow, flags: Flags): Flags {
  const parameters = { ...neededParameters, ...Object.fromEntries(flags.parameter ?? []) };
  return { ...flags, parameter: Object.entries(parameters) };
}

function unconfirmedLines(row: RestoreRow, flags: Flags): readonly string[] {
  const { unconfirmed, namespace, plan } = row;
  if (unconfirmed === undefined) return [];
  const words = [
    ...repeatWords(unconfirmed.name, withNeededParameters(row, flags), neededTarget(row)),
    ...(flags['backup-first'] ? ['--backup-first'] : []),
    ...(flags['without-undo'] ? ['--without-undo'] : []),
  ];
  return [
    `Plan ${namespace}/${plan} was not restored, because you must choose between its current data and a Backup.`,
    `To overwrite the current data: ${followUp(words, { ...flags, namespace })}`,
  ];
}

/** @param target the value of --target */
export function restoreResultText(rows: readonly RestoreRow[], flags: Flags, target?: string): string {
  if (rows.every(({ state }) => state === 'skipped')) return 'There is nothing to restore.\n';
  const lines = rows.flatMap((row) => [
    ...resultLines(row, flags),
    ...undoLines(row, flags),
    ...withoutBackupLines(row, flags, target),
    ...unconfirmedLines(row, flags),
  ]);
  if (flags['dry-run'] !== undefined) lines.push('This was a dry run; nothing was restored.');
  return linesText(lines);
}
