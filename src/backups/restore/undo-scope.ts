/** Aims an undo Backup, and its later restore, at exactly the data that a restore overwrites. */

import { listItems } from '#backups/api/parameter-lists.ts';
import { type Parameters, recordedParameters } from '#backups/api/parameters.ts';
import { isExcludedDatabase } from '#backups/data-loss/excluded-databases.ts';
import { engineOf, protocolOf } from '#backups/database/engine.ts';
import { CONNECTION_PARAMETERS } from '#backups/database/target.ts';
import { lacksDatabase } from '#backups/storage/contents.ts';
import type { RestorePoint } from './restore-point.ts';

const LOCATION = [...CONNECTION_PARAMETERS, 'serverVersion', 'dataClaim', 'path', 'runAsUser', 'exclude'];
/** The other parameters of a restore describe its Backup, and would be wrong for the undo Backup. */
const ABOUT_TARGET = [...LOCATION, 'capacity', 'eraseFirst', 'antiAffinity'];

function only(names: readonly string[], parameters: Parameters): Parameters {
  return Object.fromEntries(Object.entries(parameters).filter(([name]) => names.includes(name)));
}

/** The parameters that say which server or file a restore writes to. */
export function locationParameters(parameters: Parameters): Parameters {
  return only(LOCATION, parameters);
}

export interface UndoScope {
  /** The parameters of each restore of the undo Backup. Empty if the restore only adds databases. */
  readonly restores: readonly Parameters[];
  /** The databases that the restore writes to, and that the undo Backup lacks. */
  readonly lacking: readonly string[];
  /** Those of them that exist, but that the Plan leaves out. */
  readonly excluded: readonly string[];
}

function allDatabases({ contents }: RestorePoint): readonly string[] | undefined {
  return contents?.truncated?.includes('databases') ? undefined : contents?.databases;
}

/** The databases that a restore writes to. Undefined if they are unknown, or cannot be restored one by one. */
function writtenDatabases(
  source: RestorePoint,
  undo: RestorePoint,
  { database, into }: Parameters,
): readonly string[] | undefined {
  if (into) return [into];
  const selected = database && database !== '*' ? [database] : undefined;
  const { engine, isShipped } = engineOf(source.strategy.name, recordedParameters(source.object), 'restore');
  if (!isShipped || !['postgres', 'mysql', 'mongodb'].includes(protocolOf(engine))) return selected;
  const [stored, held] = [allDatabases(source), allDatabases(undo)];
  // PostgreSQL restores a Backup's only database into the one that the target's Secret names.
  const isOneToOne = engine === 'postgres' && database !== '*' && stored?.length === 1 && held?.length === 1;
  const { databases, excludeDatabases } = recordedParameters(undo.object);
  return isOneToOne && !databases && !excludeDatabases ? held : (selected ?? stored);
}

/**
 * The databases that the restore writes to, and that a backup with this parameter `databases` does not look for. They
 * may exist although that backup has found no database.
 */
export function unselectedDatabases(
  source: RestorePoint,
  selection: string | undefined,
  { database, into }: Parameters,
): readonly string[] {
  const names = listItems(selection);
  if (names.length === 0 || names.includes('*')) return [];
  const one = into || (database === '*' ? undefined : database);
  return (one ? [one] : (source.contents?.databases ?? [])).filter((name) => !names.includes(name));
}

/** A shortened list of exclusions may lack the name of a database that exists. */
function mayLeaveOut({ contents = {}, object }: RestorePoint, name: string): boolean {
  if (contents.excluded?.includes(`database ${name}`)) return true;
  const { excludeDatabases } = recordedParameters(object);
  return contents.truncated?.includes('excluded') === true && isExcludedDatabase(name, excludeDatabases);
}

/** @param parameters those of the restore of `source` */
export function undoScope(source: RestorePoint, undo: RestorePoint, parameters: Parameters): UndoScope {
  const shared = only(ABOUT_TARGET, parameters);
  const written = writtenDatabases(source, undo, parameters);
  if (written === undefined) return { restores: [shared], lacking: [], excluded: [] };
  const lacking = written.filter((name) => lacksDatabase(name, undo.contents));
  const excluded = lacking.filter((name) => mayLeaveOut(undo, name));
  const saved = written.filter((name) => !lacking.includes(name));
  // Restoring all of it would also set back the databases that the restore has not touched.
  const isWhole = allDatabases(undo)?.every((name) => saved.includes(name));
  const restores = isWhole ? [shared] : saved.map((database) => ({ ...shared, database }));
  return { restores, lacking, excluded };
}
