import { objectsIn } from '#app/load/list.ts';
import { isSelected } from '#app/load/select.ts';
import { type Call, type Session, withSession } from '#app/load/session.ts';
import type { Optional, WriteOptions } from '#app/options.ts';
import type { Ports } from '#app/ports.ts';
import { invalidOptions, MinutehandError, notice, type UseCaseResult } from '#app/result.ts';
import type { SinkPorts } from '#app/sinks/sink.ts';
import { IMPORTED_ANNOTATION } from '#backups/annotations.ts';
import { isOpenOrder } from '#backups/open-restores.ts';
import { BACKUP, BACKUP_CLASS, BACKUP_JOB, JOB_BACKUP_STRATEGY, PLAN } from '#backups/resources.ts';
import { type RestorePoint, restorePointOf } from '#backups/restore-point.ts';
import { maskText, newMask } from '#core/change/mask.ts';
import { preconditionOf } from '#core/model/change.ts';
import { observedOf, referentsOf } from '#core/model/referents.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { formatOrNull } from '#core/time/instant.ts';
import type { WriteResult } from '#store/port.ts';
import { backupDestinationOfPlan, type Destination, readDestination } from './destinations.ts';
import { type StoredBackup, storedBackups } from './stored-backups.ts';

export type ImportOptions = WriteOptions &
  Optional<{
    /** This cluster owns the artifacts, so retention may delete them. Also applies to earlier imports. */
    own: boolean;
    /** An rclone path or a directory to read in place of the root of the bucket or volume. */
    source: string;
  }>;

const IN_ORDER = ['imported', 'owned', 'exists', 'in-progress'] as const;

export interface ImportRow {
  readonly state: (typeof IN_ORDER)[number] | Exclude<StoredBackup['state'], 'complete'> | 'failed';
  readonly namespace: string;
  readonly uri: string;
  readonly name?: string;
  readonly application?: RestorePoint['application'];
  readonly takenAt?: string | null;
  readonly sizeBytes?: number | null;
  /** This cluster does not own the artifact. */
  readonly imported?: boolean;
  readonly message?: string;
}

export interface ImportDocument {
  readonly formatVersion: 1;
  readonly dryRun: boolean;
  /** False if the storage of a Plan could not be read. */
  readonly complete: boolean;
  readonly artifacts: readonly ImportRow[];
}

type PlanDestination = Destination & { readonly selected: boolean };
type Outcome = Omit<ImportRow, 'namespace' | 'uri'>;

async function listAll(
  { store }: Session,
  type: ResourceType,
  namespace?: string,
): Promise<readonly KubeObject[]> {
  const listing = await store.list(type, namespace === undefined ? {} : { namespaces: [namespace] });
  const fail = (reason: string) =>
    new MinutehandError('Unavailable', `${type.plural} could not be read: ${reason}`);
  if (listing.state === 'absent') throw fail('the CRD is not installed');
  const [reason] = listing.state === 'read' ? (listing.incomplete?.values() ?? []) : [listing.reason];
  if (reason !== undefined) throw fail(reason);
  return objectsIn(listing);
}

function describe({ key, application, takenAt, sizeBytes, imported }: RestorePoint): Omit<Outcome, 'state'> {
  const { name } = key;
  return { name, application, takenAt: formatOrNull(takenAt), sizeBytes: sizeBytes ?? null, imported };
}

async function write(
  { options }: Session,
  state: Outcome['state'],
  send: () => Promise<WriteResult>,
): Promise<Outcome> {
  const result = options.dryRun === 'client' ? undefined : await send();
  return result?.ok === false ? { state: 'failed', message: result.failure.message } : { state };
}

/** The Backups and unfinished BackupJobs of a namespace. */
interface Known {
  readonly byUri: ReadonlyMap<string | undefined, RestorePoint>;
  readonly names: Set<string>;
  readonly running: readonly string[];
  /** The URIs of the Backups before the storage was listed. */
  readonly before: ReadonlySet<string | undefined>;
}

async function importOne(
  session: Session,
  stored: StoredBackup,
  known: Known,
  own: boolean,
): Promise<Outcome> {
  const { store } = session;
  const existing = known.byUri.get(stored.uri);
  const isRunning = known.running.some((name) => stored.uri.includes(`/${name}.`));
  const hasChanged = known.before.has(stored.uri) !== known.byUri.has(stored.uri);
  if (existing?.phase === 'Deleting' || isRunning || hasChanged) return { state: 'in-progress' };
  const found = { ...(existing && describe(existing)), ...(stored.message && { message: stored.message }) };
  if (stored.state === 'no-artifact' || stored.state === 'damaged') return { ...found, state: stored.state };
  if (existing !== undefined) {
    const release = (): Promise<WriteResult> =>
      store.annotate(BACKUP, existing.key, preconditionOf(existing.object), { [IMPORTED_ANNOTATION]: null });
    if (!(own && existing.imported)) return { ...describe(existing), state: 'exists' };
    const outcome = await write(session, 'owned', release);
    return { ...describe(existing), ...outcome, imported: outcome.state === 'failed' };
  }
  if (stored.state !== 'complete') return { ...found, state: stored.state };
  const { metadata } = stored.backup;
  const isTaken = known.names.has(metadata.name);
  const clash = `two backups are named ${metadata.name}, so clusters may share this storage; check which one you restore`;
  if (isTaken) session.notices.push(notice(clash, 'warning'));
  const { [IMPORTED_ANNOTATION]: _imported, ...annotations } = metadata.annotations ?? {};
  const backup = {
    ...stored.backup,
    metadata: { ...metadata, ...(isTaken && { name: stored.stem }), ...(own && { annotations }) },
  };
  known.names.add(backup.metadata.name);
  // A tick writes the status from the artifact annotation.
  return {
    ...found,
    ...describe(restorePointOf(backup)),
    ...(await write(session, 'imported', () => store.create(BACKUP, backup))),
  };
}

/**
 * Whether an artifact belongs to the Plan, since Plans can share a directory. Without a Backup or record, the file
 * name decides.
 */
function isOfPlan(stored: StoredBackup, { byUri }: Known, { plan, directory }: Destination): boolean {
  const point = byUri.get(stored.uri) ?? (stored.state === 'complete' && restorePointOf(stored.backup));
  return point ? point.plan === plan : stored.uri.startsWith(`${directory}${plan}-`);
}

/** @param destinations those that share a namespace and a directory */
async function importDirectory(
  session: Session,
  destinations: readonly PlanDestination[],
  { own = false, selector, ...storage }: ImportOptions & Pick<SinkPorts, 'env'>,
): Promise<readonly ImportRow[]> {
  const selected = destinations.filter((one) => one.selected);
  const first = selected[0] as Destination;
  const { namespace, directory } = first;
  const listPoints = async () => (await listAll(session, BACKUP, namespace)).map(restorePointOf);
  const before = new Set((await listPoints()).map(({ uri }) => uri));
  const files = await readDestination(session, first, storage).catch((error: Error) => {
    session.notices.push(notice(`cannot read ${directory}: ${maskText(error.message, newMask())}`, 'error'));
  });
  if (files === undefined) return [];
  // List the storage, then BackupJobs, then Backups, so that a backup finishing meanwhile is in one of the last two.
  const running = (await listAll(session, BACKUP_JOB, namespace))
    .filter(isOpenOrder)
    .map(({ metadata }) => metadata.name);
  const points = await listPoints();
  const known = {
    running,
    before,
    byUri: new Map(points.map((one) => [one.uri, one])),
    names: new Set(points.map(({ key }) => key.name)),
  };
  const stored = new Map(storedBackups(files, destinations, session.now).map((one) => [one.uri, one]));
  for (const { uri = '' } of points)
    if (uri.replace(/[^/]*$/, '') === directory && !files.has(uri.slice(directory.length)))
      stored.set(uri, { uri, state: 'no-artifact', message: 'the Backup cannot be restored; delete it' });
  if (stored.size === 0) session.notices.push(notice(`${directory} is empty`, 'warning'));
  const rows: ImportRow[] = [];
  for (const one of stored.values()) {
    if (session.ports.isStopped()) throw new MinutehandError('Stopped');
    if (selector !== undefined && !selected.some((plan) => isOfPlan(one, known, plan))) continue;
    rows.push({ namespace, uri: one.uri, ...(await importOne(session, one, known, own)) });
  }
  return rows;
}

/** Includes the Plans that the selector excludes, so that their artifacts are recognised. */
async function findDestinations(session: Session): Promise<readonly PlanDestination[]> {
  const plans = (await listAll(session, PLAN)).filter((one) =>
    isSelected(one, { namespaces: session.selection.namespaces }),
  );
  const definitions = [
    ...(await listAll(session, BACKUP_CLASS)),
    ...(await listAll(session, JOB_BACKUP_STRATEGY)),
  ];
  const referents = referentsOf(observedOf(definitions.map((object) => ({ object }))));
  const templates = await session.ports.drivers
    .find(({ orders }) => orders.includes(BACKUP))
    ?.loadTemplates?.();
  return plans.flatMap((plan) => {
    const found = templates && backupDestinationOfPlan(plan, referents, templates.render);
    const selected = session.options.selector === undefined || isSelected(plan, session.selection);
    if (typeof found !== 'string') return found ? { ...found, selected } : [];
    const { namespace, name } = plan.metadata;
    if (selected) session.notices.push(notice(`Plan ${namespace}/${name}: ${found}`, 'error'));
    return [];
  });
}

/** Creates a Backup for each artifact in the storage of the cluster's Plans. It never writes to the storage. */
export async function importBackups(
  call: Call<ImportOptions, Ports & SinkPorts>,
): Promise<UseCaseResult<ImportDocument>> {
  const { ports, ref, options } = call;
  if (ref.kind !== 'cluster') throw invalidOptions('Backups can only be imported into a cluster');
  return withSession(
    { ...call, needsInstallation: true },
    async (session): Promise<UseCaseResult<ImportDocument>> => {
      const all = Map.groupBy(await findDestinations(session), (one) => `${one.namespace} ${one.directory}`);
      const groups = [...all.values()].filter((group) => group.some(({ selected }) => selected));
      if (groups.length === 0)
        throw new MinutehandError(
          'NotFound',
          `no usable Plan of the Job driver was found: ${all.size > 0 ? 'check the selector' : 'apply your Plans, BackupClasses and strategies first'}`,
        );
      const artifacts: ImportRow[] = [];
      for (const group of groups)
        artifacts.push(...(await importDirectory(session, group, { ...options, env: ports.env })));
      const complete = !session.notices.some(({ severity }) => severity === 'error');
      const isInOrder = complete && artifacts.every(({ state }) => IN_ORDER.some((one) => one === state));
      return {
        status: isInOrder ? 'complete' : artifacts.length > 0 ? 'partial' : 'failed',
        diagnostics: [],
        document: () => ({ formatVersion: 1, dryRun: options.dryRun !== undefined, complete, artifacts }),
      };
    },
  );
}

export interface RestoreCandidates {
  readonly newest: ImportRow;
  /** The newest Backup of more than twice that size. A new cluster may have backed up its empty application. */
  readonly larger: ImportRow | undefined;
}

/** The imported Backups to offer for a restore, with one entry for each application. */
export function restoreCandidates(rows: readonly ImportRow[]): readonly RestoreCandidates[] {
  const newestFirst = rows
    .filter(({ state, imported }) => state === 'imported' || (state === 'exists' && imported))
    .sort((a, b) => compareText(b.takenAt ?? '', a.takenAt ?? ''));
  const applications = Map.groupBy(newestFirst, (row) => JSON.stringify([row.namespace, row.application]));
  return [...applications.values()].flatMap(([newest, ...older]) => {
    if (newest === undefined) return [];
    const larger = older.find(({ sizeBytes }) => (sizeBytes ?? 0) > 2 * (newest.sizeBytes ?? Infinity));
    return [{ newest, larger }];
  });
}
