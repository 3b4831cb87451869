import { clusterName } from '#app/load/cluster-name.ts';
import { type Call, prepareStore, type Session } from '#app/load/session.ts';
import { type Optional, toInstant } from '#app/options.ts';
import { invalidOptions, notice, type ResultStatus, type UseCaseResult } from '#app/result.ts';
import type { ChoiceFilter } from '#backups/restore/restore-choice.ts';
import { findTargetPlan } from './restore/backup-first.ts';
import type { RestoreDocument, RestoreRow } from './restore/document.ts';
import { checkRestoreOptions, type RestoreOptions, withRestoreSession } from './restore/request.ts';
import { parseSubjects, type RestoreSubjects, type Subjects, selectBackups } from './restore/select.ts';
import {
  checkSelection,
  followRestore,
  planUndo,
  type Restore,
  startRestore,
  takeUndoBackup,
} from './restore/steps.ts';
import { announceNotices } from './wait.ts';

export type RestoreManyOptions = RestoreOptions &
  Optional<{
    /** Chooses among the Backups that were taken before this time. */
    before: Date;
    /** Chooses among the Backups of the cluster with this ID. */
    writer: string;
    /** Backs up each target with its own Plan, and restores only those for which that succeeds. */
    backupFirst: boolean;
  }>;

/** The person who runs the command. The library has none. */
export interface Reviewer {
  readonly show: (rows: readonly RestoreRow[], cluster: string | undefined) => void;
  /** Asks whether to back up first. Undefined if that is already decided. */
  readonly offerBackup: (() => Promise<boolean>) | undefined;
  readonly approve: (count: number) => Promise<boolean>;
}

function checkSubjects({ plans, backups }: Subjects, options: RestoreManyOptions): void {
  if (typeof plans === 'string' && options.namespace === undefined && !options.allNamespaces)
    throw invalidOptions(`restoring ${plans} Plans needs \`namespace\` or \`allNamespaces\``);
  if (options.namespace !== undefined && options.allNamespaces)
    throw invalidOptions('use either `namespace` or `allNamespaces`');
  const planCount = typeof plans === 'string' ? Infinity : plans.length;
  const count = planCount + backups.length;
  if (count === 0) throw invalidOptions('specify plan/NAME, backup/NAME, `lost` or `all`');
  if (count > 1 && (options.target ?? options.name) !== undefined)
    throw invalidOptions('`target` and `name` need a single Plan or Backup');
  if (planCount === 0 && (options.before ?? options.writer) !== undefined)
    throw invalidOptions('`before` and `writer` choose among the Backups of a Plan: use plan/NAME');
}

function filterOf({ before, writer, parameters = {} }: RestoreManyOptions): ChoiceFilter {
  // An unset shell variable must not widen a restore, or aim it at the live database.
  const empty = ['database', 'into', 'path', 'dataClaim'].find((name) => parameters[name] === '');
  if (empty !== undefined)
    throw invalidOptions(`the parameter ${empty} is empty: give it a value, or leave it out`);
  const database = parameters['database'] === '*' ? undefined : parameters['database'];
  return { before: before && toInstant(before), writer, database };
}

async function inTurn<T>(
  items: readonly T[],
  step: (item: T) => Promise<Restore>,
): Promise<readonly Restore[]> {
  const restores: Restore[] = [];
  for (const item of items) restores.push(await step(item));
  return restores;
}

function rowsOf(restores: readonly Restore[]): readonly RestoreRow[] {
  return restores.map(({ row }) => row);
}

function countPlanned(restores: readonly Restore[]): number {
  return restores.filter(({ row }) => row.state === 'planned').length;
}

async function canBackUpAny(session: Session, restores: readonly Restore[]): Promise<boolean> {
  if (session.ref.kind !== 'cluster') return false;
  for (const { request } of restores)
    if (request && typeof (await findTargetPlan(session, request)) !== 'string') return true;
  return false;
}

/** Returns the restores to run, or undefined if the person declines. */
async function review(
  session: Session,
  restores: readonly Restore[],
  { offerBackup, approve }: Reviewer,
): Promise<readonly Restore[] | undefined> {
  announceNotices(session);
  const wantsBackup = offerBackup && (await canBackUpAny(session, restores)) && (await offerBackup());
  const final = wantsBackup ? await inTurn(restores, (one) => planUndo(session, one)) : restores;
  announceNotices(session);
  return (await approve(countPlanned(final))) ? final : undefined;
}

/** The undo Backups run at the same time, and each restore starts as soon as its own is taken. */
async function startAll(
  session: Session,
  restores: readonly Restore[],
  options: RestoreOptions,
): Promise<readonly Restore[]> {
  if (countPlanned(restores) === 0) return restores;
  if (options.dryRun !== 'client') await prepareStore(session);
  const start = (one: Restore): Promise<Restore> => startRestore(session, one, options);
  if (!restores.some(({ undoPlan }) => undoPlan)) return inTurn(restores, start);
  return Promise.all(restores.map((one) => takeUndoBackup(session, one, options).then(start)));
}

function statusOf(all: readonly RestoreRow[], { dryRun, waitSeconds }: RestoreOptions): ResultStatus {
  const rows = all.filter(({ state }) => state !== 'skipped');
  const afterWrite = waitSeconds === undefined ? 'created' : 'succeeded';
  const goal = dryRun === undefined ? afterWrite : 'planned';
  if (rows.every(({ state }) => state === goal)) return 'complete';
  return rows.every(({ state }) => state === 'refused') ? 'failed' : 'partial';
}

const MUST_CHOOSE =
  'nothing was restored, because you must choose: add one candidate to the command as backup/NAME, or narrow the choice with `before` or `writer`';
const VOLUME_WARNING =
  'Minutehand cannot see whether a volume has survived; if one has, the restore overwrites its newer data';

/** Chooses a Backup for each Plan, and creates the RestoreJobs. It creates none while any choice is open. */
export async function restoreMany(
  call: Call<RestoreManyOptions>,
  which: RestoreSubjects,
  reviewer?: Reviewer,
): Promise<UseCaseResult<RestoreDocument>> {
  const { options } = call;
  const dryRun = options.dryRun !== undefined;
  const subjects = parseSubjects(which);
  checkSubjects(subjects, options);
  checkRestoreOptions(call);
  if (options.backupFirst && call.ref.kind !== 'cluster' && !dryRun)
    throw invalidOptions('`backupFirst` waits for a backup, so it needs a cluster');
  const filter = filterOf(options);
  const result = (status: ResultStatus, restores: readonly Restore[]): UseCaseResult<RestoreDocument> => ({
    status,
    diagnostics: [],
    document: () => ({ formatVersion: 1, dryRun, restores: rowsOf(restores) }),
  });
  return withRestoreSession(call, async (session) => {
    const { notices } = session;
    if ((filter.before ?? 0) > session.now)
      notices.push(notice('`before` is in the future, so it leaves out no Backup', 'warning'));
    const selected = await selectBackups(session, subjects, filter);
    const checked = await inTurn(selected, (one) => checkSelection(session, one, options));
    const prepared = options.backupFirst ? await inTurn(checked, (one) => planUndo(session, one)) : checked;
    reviewer?.show(rowsOf(prepared), clusterName(session));
    if (prepared.some(({ row }) => row.state === 'undecided')) {
      notices.push(notice(MUST_CHOOSE, 'error'));
      return result('failed', prepared);
    }
    const hasWork = countPlanned(prepared) > 0;
    if (hasWork && subjects.plans === 'lost') notices.push(notice(VOLUME_WARNING, 'warning'));
    const approved = reviewer && hasWork && !dryRun ? await review(session, prepared, reviewer) : prepared;
    if (approved === undefined) return result('failed', prepared);

    const started = await startAll(session, approved, options);
    const followed = await Promise.all(started.map((one) => followRestore(session, one, options)));
    return result(statusOf(rowsOf(followed), options), followed);
  });
}
