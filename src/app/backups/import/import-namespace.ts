/** Imports the Backups of one namespace. */

import type { SinkPorts } from '#app/health/sinks/sink.ts';
import type { Session } from '#app/session/load/session.ts';
import { MinutehandError, notice } from '#app/session/result.ts';
import { BACKUP, BACKUP_JOB, RESTORE_JOB } from '#backups/api/resources.ts';
import { backupNameOf, isOpenOrder } from '#backups/restore/open-restores.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { maskText, newMask } from '#core/mask/mask.ts';
import type { KubeObject } from '#core/object/object.ts';
import { applyStep, changesBackup, clearEarlierBackups } from './apply-import.ts';
import { decideImport, type ImportStep } from './decide-import.ts';
import { type Destination, readDestination } from './destinations.ts';
import { artifactsIn, type Directory } from './directory.ts';
import { expiringBackups } from './expiring.ts';
import type { Definitions } from './find-destinations.ts';
import { describeBackup, type ImportDocument, type ImportRow, type WriterRow } from './import-document.ts';
import type { ImportOptions } from './import-options.ts';
import { listAll } from './list-all.ts';
import { type Ownership, withOwnership } from './ownership.ts';
import { finishReplacements, withReplacementsFinished } from './replace-backup.ts';
import { writerRows } from './writer-rows.ts';

/** The import for one namespace, with that namespace's Plans and destinations. */
interface NamespaceImport extends Definitions {
  readonly session: Session;
  readonly options: ImportOptions & Pick<SinkPorts, 'env'>;
  readonly namespace: string;
}

export type NamespaceResult = Pick<ImportDocument, 'artifacts' | 'writers' | 'expiring'>;

/** Lists the Backups. A dry run gets them as they would be after its steps. */
async function listBackups(
  { session, namespace }: NamespaceImport,
  done: readonly ImportStep[],
): Promise<readonly KubeObject[]> {
  const backups = withReplacementsFinished(await listAll(session, BACKUP, namespace));
  if (session.options.dryRun === undefined) return backups;
  const byName = new Map(backups.map((one) => [one.metadata.name, one]));
  for (const { backup, duplicate } of done.filter(changesBackup)) {
    byName.set(backup.metadata.name, backup);
    if (duplicate) byName.delete(duplicate.metadata.name);
  }
  return [...byName.values()];
}

/** Returns undefined if they cannot be read. Creating Backups does not need that permission. */
function listRestores({ session, namespace }: NamespaceImport): Promise<readonly KubeObject[] | undefined> {
  return listAll(session, RESTORE_JOB, namespace).catch(() => undefined);
}

/** @param destinations those that share a directory */
async function readDirectory(
  task: NamespaceImport,
  destinations: readonly Destination[],
  done: readonly ImportStep[],
): Promise<Directory | undefined> {
  const { session, namespace, options, writer } = task;
  const first = destinations.find(({ isSelected }) => isSelected);
  if (first === undefined) return undefined;
  const before = new Set((await listBackups(task, done)).map((one) => restorePointOf(one).uri));
  // After a move of the files, the other namespace's directory may be out of reach.
  const isOptional = first.isForeign && done.some(({ artifact }) => artifact.stored.isOfOtherNamespace);
  const files = await readDestination(session, first, options).catch((error: Error) => {
    const text = `cannot read ${first.directory}: ${maskText(error.message, newMask())}`;
    session.notices.push(notice(text, isOptional ? 'warning' : 'error'));
  });
  if (files === undefined) return undefined;
  // List the storage, then BackupJobs, then Backups, so that a backup finishing meanwhile is in one of the last two.
  const open = (await listAll(session, BACKUP_JOB, namespace)).filter(isOpenOrder);
  const backups = (await listBackups(task, done)).map(restorePointOf);
  const restores = await listRestores(task);
  const artifacts = artifactsIn(files, { destinations, backups, now: session.now });
  const expectsFiles = first.fromNamespace === undefined || (first.isForeign && !isOptional);
  if (artifacts.length === 0 && expectsFiles)
    session.notices.push(notice(`${first.directory} is empty`, 'warning'));
  return {
    destinations,
    artifacts,
    backups,
    before,
    writer,
    plans: planNames(task),
    running: open.map(({ metadata }) => metadata.name),
    restoring: restores && new Set(restores.filter(isOpenOrder).map(backupNameOf)),
    now: session.now,
  };
}

function planNames({ plans }: NamespaceImport): ReadonlySet<string> {
  return new Set(plans.map(({ metadata }) => metadata.name));
}

async function importDirectory(
  { session, options }: NamespaceImport,
  directory: Directory,
): Promise<readonly ImportStep[]> {
  const decided = decideImport(directory, options);
  const { steps, refusal }: Ownership = options.own ? withOwnership(decided, directory) : { steps: decided };
  if (refusal !== undefined)
    session.notices.push(
      notice(`cannot own the Backups in ${directory.destinations[0]?.directory}: ${refusal}`, 'warning'),
    );
  const done: ImportStep[] = [];
  for (const step of steps) {
    if (session.ports.isStopped()) throw new MinutehandError('Stopped');
    done.push(await applyStep(session, step));
  }
  return done;
}

function rowsOf(task: NamespaceImport, steps: readonly ImportStep[]): readonly ImportRow[] {
  const plans = planNames(task);
  return steps.map(({ artifact, state, backup, message }) => ({
    namespace: task.namespace,
    uri: artifact.stored.uri,
    ...(backup && describeBackup(restorePointOf(backup), plans)),
    ...(message && { message }),
    state,
  }));
}

async function forecast(
  task: NamespaceImport,
  backups: readonly KubeObject[],
): Promise<NamespaceResult['expiring']> {
  const { session, namespace, destinations } = task;
  const plans = destinations
    .filter((one) => one.isSelected && !one.isForeign)
    .map(({ planObject }) => planObject);
  const restores = await listRestores(task);
  if (restores !== undefined) return expiringBackups({ plans, backups, restores }, session);
  session.notices.push(
    notice(
      `cannot tell which Backups expire in ${namespace}: its RestoreJobs could not be listed`,
      'warning',
    ),
  );
  return null;
}

export async function importNamespace(task: NamespaceImport): Promise<NamespaceResult> {
  const { session, namespace, options, destinations } = task;
  if (options.dryRun === undefined) {
    const failures = await finishReplacements(session.store, await listAll(session, BACKUP, namespace));
    session.notices.push(...failures.map((text) => notice(text, 'error')));
  }
  const done: ImportStep[] = [];
  const writers: WriterRow[] = [];
  for (const group of Map.groupBy(destinations, ({ directory }) => directory).values()) {
    const directory = await readDirectory(task, group, done);
    if (directory === undefined) continue;
    writers.push(...writerRows(directory));
    done.push(...(await importDirectory(task, directory)));
  }
  const backups = await listBackups(task, done);
  if (options.dryRun === undefined) await clearEarlierBackups(session, backups);
  const affectsRetention = options.own || done.some(({ state }) => state === 'moved');
  return {
    artifacts: rowsOf(task, done),
    writers,
    expiring: affectsRetention ? await forecast(task, backups) : [],
  };
}
