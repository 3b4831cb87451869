/** What `restore` has done to each application, and the commands that go on from there. */

import type { RestoreDocument, RestoreRow, WorkloadRow } from '#app/backups/restore/document.ts';
import { readOrderMessage } from '#backups/api/order-message.ts';
import type { Parameters } from '#backups/api/parameters.ts';
import { acceptAnnotation } from '#backups/data-loss/data-loss-findings.ts';
import { targetArgument } from '#backups/restore/moved-application.ts';
import { restoreArguments } from '#backups/stop/stop-record.ts';
import type { CommonFlags } from '#cli/args/flags.ts';
import { cancelRestoreText, followUp, kubectlCommand } from '#cli/output/follow-up.ts';
import { listed, plural } from '#core/text/plural.ts';
import { formatDuration } from '#core/time/duration.ts';
import { formatInstant, type Instant, parseInstant } from '#core/time/instant.ts';
import { linesText } from './restore-text.ts';

type Flags = CommonFlags & {
  readonly wait?: number | undefined;
  readonly name?: string | undefined;
  readonly parameter?: readonly (readonly [name: string, value: string])[] | undefined;
  readonly before?: Instant | undefined;
  readonly writer?: string | undefined;
  readonly lost?: boolean;
  readonly 'despite-running'?: boolean;
  readonly 'backup-first'?: boolean;
  readonly 'without-undo'?: boolean;
};

/** The rows of one application, and the command that was typed. */
interface Application {
  readonly rows: readonly RestoreRow[];
  readonly namespace: string;
  readonly flags: Flags;
  /** The value of --target. */
  readonly target: string | undefined;
  /** Another client has started one of its workloads. */
  readonly isRunning: boolean;
}

function resultLines(row: RestoreRow, flags: Flags): readonly string[] {
  const { restoreJob, namespace, state, outcome, message } = row;
  if (restoreJob === undefined) return [];
  const name = `RestoreJob ${namespace}/${restoreJob}`;
  const explain = followUp(['explain', `restorejob/${restoreJob}`], { ...flags, namespace });
  const details = message ? `: ${message}` : '.';
  if (state === 'succeeded') return [`${name} succeeded.`, ...readOrderMessage(message).remarks];
  if (state === 'failed')
    return [
      `${name} failed (outcome: ${outcome ?? 'unknown'})${details}`,
      ...(row.isDeleted ? [] : [`For details: ${explain}`]),
    ];
  if (!row.isUnfinished) return [`${name} was created. To follow it: ${explain}`];
  return [
    `${name} is not finished, and continues. To follow it: ${explain}`,
    cancelRestoreText(namespace, restoreJob, flags),
  ];
}

function undoLines({ rows, namespace, flags }: Application): readonly string[] {
  const undos = rows.flatMap(({ undo, restoreJob, outcome }) =>
    undo && restoreJob && outcome !== 'unchanged' ? undo : [],
  );
  const parts = undos.flatMap(({ backup = '', restores = [] }) =>
    restores.map((parameters) => ({ backup, parameters })),
  );
  const commands = restoreArguments(parts);
  // An application takes one restore at a time.
  const wait = commands.length > 1 ? ['--wait=1h'] : [];
  return [
    ...rows
      .filter(({ undo }) => undo?.state === 'not-needed' && undos.includes(undo))
      .map(({ plan }) => `The target of Plan ${namespace}/${plan} had no data, so it needed no undo Backup.`),
    ...commands.map((words) => `To undo it: ${followUp([...words, ...wait], { ...flags, namespace })}`),
    ...undos.flatMap(({ backup, lacking = [] }) =>
      lacking.length > 0
        ? `Backup ${backup} has no database ${listed(lacking)}, so an undo leaves that in place.`
        : [],
    ),
  ];
}

/** Whether an undo Backup has shown that the data is lost. Otherwise `--lost` must check it again. */
const isJudged = ({ undo }: RestoreRow): boolean => undo?.state === 'taken' || undo?.state === 'not-needed';

interface Repeat {
  /** Such as `backup/NAME`. */
  readonly subjects: readonly string[];
  readonly isChecked?: boolean;
  readonly withoutUndo?: boolean;
  readonly target?: string | undefined;
  /** The user's own parameters win over these, apart from the one that the cluster has rejected. */
  readonly needed?: Parameters | undefined;
}

/** The flags that choose among a Plan's Backups. */
function choiceFlags({ before, writer }: Flags): readonly string[] {
  return [
    ...(before === undefined ? [] : ['--before', formatInstant(before)]),
    ...(writer === undefined ? [] : ['--writer', writer]),
  ];
}

function undoFlags(flags: Flags): readonly string[] {
  if (flags['without-undo']) return ['--without-undo'];
  return flags['backup-first'] ? ['--backup-first'] : [];
}

/** Repeats the user's command for some of an application's parts. */
function repeat({ rows, namespace, flags, target: typed }: Application, given: Repeat): string {
  const { subjects, isChecked, withoutUndo, target = typed, needed = {} } = given;
  const { antiAffinity } = needed;
  const parameters = {
    ...needed,
    ...Object.fromEntries(flags.parameter ?? []),
    ...(antiAffinity && { antiAffinity }),
  };
  const isLost = isChecked && flags.lost;
  const words = [
    ...['restore', ...subjects],
    ...Object.entries(parameters).flatMap((pair) => ['--parameter', pair.join('=')]),
    ...(target ? ['--target', target] : []),
    ...(flags.name && rows.every(({ restoreJob }) => !restoreJob) ? ['--name', flags.name] : []),
    ...(flags['despite-running'] ? ['--despite-running'] : []),
    ...(flags.wait === undefined ? [] : [`--wait=${formatDuration(flags.wait)}`]),
    ...(isLost ? ['--lost'] : []),
    ...(isLost || subjects.some((one) => one.startsWith('plan/')) ? choiceFlags(flags) : []),
    ...(withoutUndo ? ['--without-undo'] : undoFlags(flags)),
  ];
  return followUp(words, { ...flags, namespace });
}

const backupsOf = (rows: readonly RestoreRow[]): readonly string[] =>
  rows.flatMap(({ backup, unconfirmed }) =>
    (unconfirmed ?? backup) ? `backup/${(unconfirmed ?? backup)?.name}` : [],
  );

const heldRows = ({ rows }: Application): readonly RestoreRow[] =>
  rows.filter(({ heldBy }) => heldBy !== undefined);

function repeatRows(application: Application, rows: readonly RestoreRow[]): string {
  const needed = rows.find(({ neededParameters }) => neededParameters)?.neededParameters;
  return repeat(application, { subjects: backupsOf(rows), isChecked: !rows.every(isJudged), needed });
}

/** The command that overwrites doubted data also restores the parts that are known to be lost. */
function doubtLines(application: Application): readonly string[] {
  const doubted = application.rows.filter(({ unconfirmed }) => unconfirmed);
  if (doubted.length === 0) return [];
  const moved = doubted.filter(({ needsTarget }) => needsTarget);
  const inPlace = doubted.filter(({ needsTarget }) => !needsTarget);
  const joined = inPlace.length > 0 ? heldRows(application).filter(isJudged) : [];
  const later = heldRows(application).filter((row) => !joined.includes(row));
  const commands = [
    ...moved.map((row) =>
      repeat(application, {
        subjects: backupsOf([row]),
        target: row.target && targetArgument(row.target),
        needed: row.neededParameters,
      }),
    ),
    ...(inPlace.length > 0 ? [repeat(application, { subjects: backupsOf([...inPlace, ...joined]) })] : []),
  ];
  return [
    ...doubted.map(({ namespace, plan, hasSurvived }) =>
      hasSurvived
        ? `Plan ${namespace}/${plan} was left alone, because its data has probably survived.`
        : `Plan ${namespace}/${plan} was not restored, because you must choose between its current data and a Backup.`,
    ),
    ...doubted.flatMap(({ plan, hasSurvived, unconfirmed }) => {
      const takenAt = hasSurvived ? parseInstant(unconfirmed?.takenAt ?? '') : undefined;
      return takenAt === undefined
        ? []
        : `To keep the current data, annotate Plan ${plan} in Git: ${acceptAnnotation(takenAt)}`;
    }),
    ...commands.map((command) => `To overwrite the current data: ${command}`),
    ...(later.length > 0
      ? [`After your choice, restore the rest of the application: ${repeatRows(application, later)}`]
      : []),
  ];
}

function candidateLines(application: Application): readonly string[] {
  const [first, ...others] = application.rows.filter(({ state }) => state === 'undecided');
  if (first === undefined) return [];
  const open = application.flags.lost ? [] : others.map(({ plan }) => `plan/${plan}`);
  const rest = [...backupsOf(heldRows(application)), ...open];
  return [
    `Plan ${first.namespace}/${first.plan} was not restored, because you must choose one of its Backups.`,
    ...first.candidates.map(
      ({ name, takenAt }) =>
        `To restore the one of ${takenAt}: ${repeat(application, { subjects: [`backup/${name}`, ...rest], isChecked: true })}`,
    ),
  ];
}

function withoutBackupLines(application: Application): readonly string[] {
  const rows = application.rows.filter(
    ({ undo }) => undo?.state === 'failed' || undo?.state === 'unfinished',
  );
  const [first] = rows;
  if (first === undefined) return [];
  const name = `${first.target?.kind} ${first.namespace}/${first.target?.name}`;
  const all = [...rows, ...heldRows(application)];
  if (rows.some(({ undo }) => undo?.state === 'unfinished'))
    return [
      `${name} was not restored, because the wait for its undo Backup has ended. That backup continues.`,
      `When it has finished, restore again: ${repeatRows(application, all)}`,
    ];
  return [
    `${name} was not restored, because it could not be backed up.`,
    ...(all.length > 1 ? [`To try again: ${repeatRows(application, all)}`] : []),
    `To restore it without an undo: ${repeat(application, { subjects: backupsOf(all), withoutUndo: true })}`,
  ];
}

function retryLines(application: Application): readonly string[] {
  const { rows, isRunning } = application;
  const held = heldRows(application);
  if (rows.some(({ isUnfinished }) => isUnfinished))
    return held.length > 0
      ? [`When it has succeeded, restore the rest of the application: ${repeatRows(application, held)}`]
      : [];
  const failed = rows.filter(
    ({ state, outcome, overwrites }) =>
      overwrites !== undefined && (state === 'refused' || (state === 'failed' && outcome !== 'restored')),
  );
  if (failed.length === 0) return [];
  if (failed.length === held.length)
    return [`To restore only the other parts of the application: ${repeatRows(application, held)}`];
  // An application that runs has gone on writing to the parts that were restored.
  const again = isRunning ? rows.filter(({ overwrites }) => overwrites !== undefined) : failed;
  return [`To try again: ${repeatRows(application, again)}`];
}

function applicationLines(application: Application): readonly string[] {
  const { rows, flags } = application;
  const advice = [withoutBackupLines, doubtLines, candidateLines].flatMap((lines) => lines(application));
  return [
    ...rows.flatMap((row) => resultLines(row, flags)),
    ...undoLines(application),
    ...(advice.length > 0 ? advice : retryLines(application)),
  ];
}

function workloadLines(workload: WorkloadRow, rows: readonly RestoreRow[], flags: Flags): readonly string[] {
  const { namespace, kind, name, replicas, state, data, message, scaledBy, unrestored = [] } = workload;
  const subject = `${kind} ${namespace}/${name}`;
  if (state === 'scaled-up') return [`${subject} was scaled up by ${scaledBy}.`];
  if (state === 'started')
    return [
      `${subject} was started again with ${plural(replicas, 'replica')}${data === 'unchanged' ? ', and has its previous data' : ''}.`,
    ];
  // The lines above have the commands for this command's own parts.
  const earlier = unrestored.filter(
    ({ plan }) =>
      !rows.some((row) => row.namespace === namespace && row.plan === plan && row.overwrites !== undefined),
  );
  const start = kubectlCommand(
    ['scale', `${kind.toLowerCase()}/${name}`, '-n', namespace, `--replicas=${replicas}`],
    flags,
  );
  const isAwaited = data === 'unfinished' && unrestored.length === 0;
  return [
    `${subject} stays stopped, because ${message}.${unrestored.length > 0 ? ' The command that finishes the restore starts it.' : ''}`,
    ...restoreArguments(earlier).map(
      (words) => `To finish the restore: ${followUp(words, { ...flags, namespace })}`,
    ),
    `${isAwaited ? 'When the RestoreJob has succeeded, start it' : 'To start it as it is'}: ${start}`,
  ];
}

/** @param target the value of --target */
export function restoreResultText(
  { restores, workloads }: RestoreDocument,
  flags: Flags,
  target?: string,
): string {
  const groups = Map.groupBy(restores, (row) =>
    row.group === undefined ? row : `${row.namespace}/${row.group}`,
  );
  const lines = [...groups.values()].flatMap((rows) => {
    const namespace = rows[0]?.namespace ?? '';
    const isRunning = workloads.some(
      (one) =>
        one.state === 'scaled-up' &&
        one.namespace === namespace &&
        rows.some(({ stops = [] }) => stops.some(({ kind, name }) => kind === one.kind && name === one.name)),
    );
    return applicationLines({ rows, namespace, flags, target, isRunning });
  });
  const isIdle = restores.every(({ state }) => state === 'skipped');
  return linesText([
    ...(isIdle ? ['There is nothing to restore.'] : lines),
    ...workloads.flatMap((one) => workloadLines(one, restores, flags)),
    ...(flags['dry-run'] === undefined || isIdle ? [] : ['This was a dry run; nothing was restored.']),
  ]);
}
