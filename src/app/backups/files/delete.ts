/** The use case of `delete`: removes Backups and their files in the storage. */

import { type BackupSummary, summaryOf } from '#app/backups/restore/document.ts';
import type { SinkPorts } from '#app/health/sinks/sink.ts';
import { announceNotices } from '#app/health/status/wait.ts';
import { clusterName } from '#app/session/load/cluster-name.ts';
import { type Call, type Session, withSession } from '#app/session/load/session.ts';
import type { Optional, WriteOptions } from '#app/session/options.ts';
import type { Ports } from '#app/session/ports.ts';
import { invalidOptions, notice, type ResultStatus, type UseCaseResult } from '#app/session/result.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { artifactRoot } from '#backups/storage/artifact-uri.ts';
import { listed } from '#core/text/plural.ts';
import { type BackupInventory, whyNotDeletable } from './delete-rules.ts';
import {
  assertPlanIsGone,
  type DeleteSelection,
  type DeleteSubjects,
  parseSelection,
  readInventory,
  selectForDeletion,
} from './delete-selection.ts';
import { eraseBackup, markBackup, ownFiles, WRITE_ATTEMPTS } from './erase.ts';
import { lastGoodBackups } from './last-good.ts';
import { artifactLocator, causeOf, type LocateArtifact, type LocatedArtifact } from './locate.ts';
import { findImportedCopies, findSharers } from './shared-files.ts';

export type DeleteOptions = WriteOptions &
  Optional<{
    /** An rclone path or a directory to delete from in place of the root of the bucket or volume. */
    source: string;
  }>;

export interface DeletionRow extends BackupSummary {
  /** A Backup that is `planned` or `refused` was not changed. */
  readonly state: 'planned' | 'refused' | 'deleted' | 'failed';
  readonly namespace: string;
  readonly plan: string | null;
  readonly uri: string | null;
  /** The Backup's files that the storage had. Null if it was refused. */
  readonly files: readonly string[] | null;
  /** Whether its Plan has no good Backup of the application after this command. */
  readonly lastGood: boolean;
  readonly message?: string;
}

export interface DeleteDocument {
  readonly formatVersion: 1;
  readonly dryRun: boolean;
  readonly backups: readonly DeletionRow[];
}

/** The person who runs the command. The library has none. */
export interface DeletionReviewer {
  readonly show: (rows: readonly DeletionRow[], cluster: string | undefined) => void;
  readonly approve: (count: number) => Promise<boolean>;
}

interface Task {
  readonly session: Session;
  readonly selection: DeleteSelection;
  readonly namespace: string;
  readonly locate: LocateArtifact;
}

interface Deletion {
  readonly backup: RestorePoint;
  readonly row: DeletionRow;
}

function isPlanned({ row }: Deletion): boolean {
  return row.state === 'planned';
}

/** Ends one deletion with an error, and lets the others go on. */
function ended(
  { notices }: Session,
  row: DeletionRow,
  state: DeletionRow['state'],
  error: unknown,
): DeletionRow {
  const message = causeOf(error);
  notices.push(notice(`cannot delete Backup ${row.namespace}/${row.name}: ${message}`, 'error'));
  return { ...row, state, message };
}

function deletableArtifact(
  { locate }: Task,
  backup: RestorePoint,
  inventory: BackupInventory,
): LocatedArtifact {
  const artifact = locate(backup);
  const reason = whyNotDeletable(backup, artifact.layout, inventory);
  if (reason !== undefined) throw new Error(reason);
  return artifact;
}

async function previewRow(
  task: Task,
  backup: RestorePoint,
  inventory: BackupInventory,
): Promise<DeletionRow> {
  const { plan = null, uri = null } = backup;
  const row: DeletionRow = {
    state: 'planned',
    namespace: task.namespace,
    ...summaryOf(backup, task.session.now),
    plan,
    uri,
    files: null,
    lastGood: false,
  };
  try {
    const artifact = deletableArtifact(task, backup, inventory);
    return { ...row, files: await ownFiles(backup, artifact, await artifact.open()) };
  } catch (error) {
    return ended(task.session, row, 'refused', error);
  }
}

function lastGoodAmong(
  { settings, now }: Session,
  deletions: readonly Deletion[],
  { referents }: BackupInventory,
): ReadonlySet<string> {
  const going = deletions.filter(isPlanned).map(({ backup }) => backup);
  return lastGoodBackups(going, { referents, settings, now });
}

/** The files of any other storage would look as if they were already gone. */
function assertOneStorage(backups: readonly RestorePoint[]): void {
  const roots = new Set(backups.flatMap(({ uri }) => artifactRoot(uri) ?? []));
  if (roots.size > 1)
    throw invalidOptions(
      `\`source\` stands for one storage, but the Backups are in ${listed([...roots])}: name those of one as backup/NAME`,
    );
}

async function preview(task: Task, { source }: DeleteOptions): Promise<readonly Deletion[]> {
  const { session, selection, namespace } = task;
  const own = await readInventory(session, namespace);
  assertPlanIsGone(selection, namespace, own);
  const backups = selectForDeletion(session, selection, namespace, own);
  if (source !== undefined) assertOneStorage(backups);
  const copies = await findImportedCopies(session, backups);
  const inventory = { ...own, backups: [...own.backups, ...copies.backups] };
  if (!copies.isClusterWide)
    session.notices.push(
      notice('not all namespaces were read, so a Backup that another one has imported may share these files'),
    );
  const deletions: Deletion[] = [];
  for (const backup of backups) deletions.push({ backup, row: await previewRow(task, backup, inventory) });
  const last = lastGoodAmong(session, deletions, inventory);
  return deletions.map(({ backup, row }) => ({ backup, row: { ...row, lastGood: last.has(row.name) } }));
}

/** Applies the rules again, because the cluster may have changed since the preview. */
async function deleteOne(
  task: Task,
  { backup: shown, row }: Deletion,
  all: readonly Deletion[],
  elsewhere: readonly RestorePoint[],
): Promise<void> {
  const { session, selection, namespace } = task;
  for (let attempt = 1; ; attempt += 1) {
    const inventory = await readInventory(session, namespace, elsewhere);
    assertPlanIsGone(selection, namespace, inventory);
    const backup = inventory.backups.find(({ key }) => key.namespace === namespace && key.name === row.name);
    if (backup === undefined)
      throw new Error('its object was removed after the preview, so its files were left alone');
    if (backup.object.metadata.uid !== shown.object.metadata.uid || backup.uri !== shown.uri)
      throw new Error('it was replaced after the preview; repeat the command');
    const wasWarned = all.some((one) => one.row.lastGood && one.row.plan === row.plan);
    if (!wasWarned && lastGoodAmong(session, all, inventory).has(row.name))
      throw new Error(
        'it has become the last good Backup after the preview; to delete it anyway, repeat the command',
      );
    const artifact = deletableArtifact(task, backup, inventory);
    const marked = await markBackup(session, backup);
    if (marked.ok) return eraseBackup(session, backup, marked.object, artifact);
    if (marked.failure.kind !== 'conflict' || attempt === WRITE_ATTEMPTS)
      throw new Error(marked.failure.message);
  }
}

async function deleteAll(task: Task, deletions: readonly Deletion[]): Promise<readonly DeletionRow[]> {
  const { session } = task;
  // A copy that was written manually can have any name, and removed files cannot be brought back.
  const sharers = await findSharers(
    session,
    deletions.map(({ backup }) => backup),
  );
  const rows: DeletionRow[] = [];
  for (const deletion of deletions) {
    const { row } = deletion;
    if (!isPlanned(deletion) || session.ports.isStopped()) {
      rows.push(row);
      continue;
    }
    try {
      await deleteOne(task, deletion, deletions, sharers.backups);
      rows.push({ ...row, state: 'deleted' });
    } catch (error) {
      rows.push(ended(session, row, 'failed', error));
    }
  }
  if (rows.some(({ state }) => state === 'planned'))
    session.notices.push(
      notice('the command was interrupted; repeat it to delete the other Backups', 'error'),
    );
  return rows;
}

function statusOf(rows: readonly DeletionRow[], goal: DeletionRow['state']): ResultStatus {
  if (rows.every(({ state }) => state === goal)) return 'complete';
  return rows.some(({ state }) => state === goal || state === 'failed') ? 'partial' : 'failed';
}

/** Shows what would be deleted, asks the reviewer, and then deletes. */
export async function runDeletion(
  task: Task,
  options: DeleteOptions,
  reviewer?: DeletionReviewer,
): Promise<UseCaseResult<DeleteDocument>> {
  const { session } = task;
  const deletions = await preview(task, options);
  const shown = deletions.map(({ row }) => row);
  reviewer?.show(shown, clusterName(session));
  announceNotices(session);
  const dryRun = options.dryRun !== undefined;
  const count = deletions.filter(isPlanned).length;
  const mayDelete = !dryRun && count > 0 && (reviewer === undefined || (await reviewer.approve(count)));
  const backups = mayDelete ? await deleteAll(task, deletions) : shown;
  return {
    status: statusOf(backups, dryRun ? 'planned' : 'deleted'),
    diagnostics: [],
    document: () => ({ formatVersion: 1, dryRun, backups }),
  };
}

/** Removes the files of Backups, and then their objects. */
export async function deleteBackups(
  call: Call<DeleteOptions, Ports & SinkPorts>,
  subjects: DeleteSubjects,
  reviewer?: DeletionReviewer,
): Promise<UseCaseResult<DeleteDocument>> {
  const { ports, ref, options } = call;
  const selection = parseSelection(subjects);
  if (ref.kind !== 'cluster') throw invalidOptions('Backups can only be deleted in a cluster');
  if (options.allNamespaces || options.selector !== undefined)
    throw invalidOptions(
      '`allNamespaces` and `selector` cannot select Backups to delete: use `namespace` and their names',
    );
  return withSession(
    { ...call, needsInstallation: true },
    async (session): Promise<UseCaseResult<DeleteDocument>> => {
      // Other commands search all namespaces. Here, a repeated command would then find another application's namesake.
      const namespace = options.namespace ?? session.store.contextNamespace ?? 'default';
      const locate = await artifactLocator(session, {
        source: options.source,
        env: ports.env,
        deletes: true,
      });
      const task: Task = { session, selection, namespace, locate };
      return runDeletion(task, options, reviewer);
    },
  );
}
