/** The file or databases that a restore overwrites, as far as the objects show them. Only a pod can read a Secret. */

import { strategyRefOf } from '#backups/api/backup-status.ts';
import { listItems } from '#backups/api/parameter-lists.ts';
import { annotatedParameters, type Parameters, recordedParameters } from '#backups/api/parameters.ts';
import { isOfSameApplication } from '#backups/api/plan-backups.ts';
import { engineOf, isOnClaim } from '#backups/database/engine.ts';
import { contentsOf } from '#backups/storage/contents.ts';
import { isFilesClass } from '#backups/storage/formats.ts';
import type { KubeObject } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';
import { shell } from '#core/text/shell-quote.ts';

interface RestoreRequest {
  readonly backup: KubeObject;
  /** All parameters of the restore's Job. */
  readonly parameters: Parameters;
  /** Those of them that the RestoreJob sets. */
  readonly overrides: Parameters;
  readonly isOtherTarget: boolean;
  /** The target has replaced the Backup's application, so it may have taken over its claim. */
  readonly isSuccessor?: boolean | undefined;
}

/** The restore would overwrite something that the user has not named. */
export interface DestinationConflict {
  readonly message: string;
  /** The conflict depends on this path of the claim: the pod refuses only if it exists. Otherwise the data has moved. */
  readonly path?: string;
}

export interface RestoreDestination {
  /** Such as "the databases shop, wiki". */
  readonly text?: string;
  readonly conflict?: DestinationConflict | undefined;
}

/** Spells equal paths in one way. The root of the claim is ".". */
export function pathOf({ path = '' }: Parameters): string {
  const parts = path.split('/').filter((part) => part !== '' && part !== '.');
  return parts.join('/') || '.';
}

export function isSameFile(a: Parameters, b: Parameters): boolean {
  return a['dataClaim'] === b['dataClaim'] && pathOf(a) === pathOf(b);
}

function fileText(parameters: Parameters): string {
  const path = pathOf(parameters);
  return `${path === '.' ? 'the files' : path} on claim ${parameters['dataClaim']}`;
}

function overwritesOriginal(recorded: Parameters): DestinationConflict {
  return {
    message: `The restore has another target, but would overwrite the original, ${fileText(recorded)}. Name the target's file with --parameter dataClaim=CLAIM --parameter path=PATH.`,
  };
}

function overwritesOtherFile(recorded: Parameters, parameters: Parameters): DestinationConflict {
  const [from, to] = [pathOf(recorded), pathOf(parameters)];
  const isSameClaim = recorded['dataClaim'] === parameters['dataClaim'];
  const claim = isSameClaim ? '' : shell`--parameter dataClaim=${recorded['dataClaim'] ?? ''} `;
  const original = claim + shell`--parameter path=${from}`;
  const current = shell`--parameter path=${to}`;
  const message = `The Backup holds ${fileText(recorded)}, but the restore would overwrite ${fileText(parameters)}. Choose with ${original} or with ${current}.`;
  // A pod cannot look into the recorded claim, so on another one it may only create the file.
  return { message, path: isSameClaim ? from : to };
}

/**
 * Compares the restore's claim and path with those that the Backup has recorded. The first matching row decides.
 *
 * | The restore                  | Example                                       | Result                  |
 * | ---------------------------- | --------------------------------------------- | ----------------------- |
 * | names its path               | `--parameter path=new.db`                     | goes on                 |
 * | has another path             | the Plan now names `new.db`                   | overwrites another file |
 * | names its claim              | `--parameter dataClaim=copy`                  | goes on                 |
 * | has another claim            | files, with `--target deployment/staging`     | goes on                 |
 * |                              | otherwise, as when the Plan names a new claim | overwrites another file |
 * | has the same claim and path  | with a target beside the living original      | overwrites the original |
 * |                              | otherwise                                     | goes on                 |
 */
function fileConflict(request: RestoreRequest): DestinationConflict | undefined {
  const { backup, parameters, overrides, isOtherTarget, isSuccessor } = request;
  const recorded = recordedParameters(backup);
  if (!recorded['dataClaim'] || overrides['path'] !== undefined) return undefined;
  if (pathOf(recorded) !== pathOf(parameters)) return overwritesOtherFile(recorded, parameters);
  if (overrides['dataClaim'] !== undefined) return undefined;
  if (recorded['dataClaim'] !== parameters['dataClaim'])
    return isOtherTarget && isFilesClass(parameters) ? undefined : overwritesOtherFile(recorded, parameters);
  return isOtherTarget && !isSuccessor ? overwritesOriginal(recorded) : undefined;
}

function databasesText(names: readonly string[]): string {
  return `the ${names.length === 1 ? 'database' : 'databases'} ${listed(names, 20)}`;
}

/** Finds the databases of the Backup that the Plan has stopped naming. */
function databaseConflict(
  { backup, parameters }: RestoreRequest,
  held: readonly string[],
): DestinationConflict | undefined {
  const named = listItems(parameters['databases']);
  const recorded = listItems(recordedParameters(backup)['databases']);
  if (named.length === 0 || named.join() === recorded.join()) return undefined;
  const others = held.filter((name) => !named.includes(name));
  if (others.length === 0 || named.includes('*')) return undefined;
  return {
    message: `The Plan now names ${databasesText(named)}, but the restore would overwrite ${databasesText(others)}. Choose one of the Backup's databases with --parameter database=NAME, or all with --parameter 'database=*'.`,
  };
}

export function restoreDestination(request: RestoreRequest): RestoreDestination {
  const { backup, parameters } = request;
  if (parameters['dataClaim']) return { text: fileText(parameters), conflict: fileConflict(request) };
  const { engine, isShipped } = engineOf(strategyRefOf(backup).name, parameters, 'restore');
  if (!isShipped || engine === 'redis' || isOnClaim(engine)) return {};
  const chosen = parameters['into'] || parameters['database'];
  if (chosen && chosen !== '*') return { text: databasesText([chosen]) };
  const { databases = [], truncated } = contentsOf(backup) ?? {};
  if (databases.length === 0) return {};
  const more = truncated?.includes('databases') ? ', and the others of the Backup' : '';
  return {
    text: databasesText(databases) + more,
    conflict: chosen ? undefined : databaseConflict(request, databases),
  };
}

/**
 * The destination for a caller that may be unable to read classes and strategies.
 * @param location for files: the claim and the path, with the application's defaults
 */
export function plannedDestination(
  backup: KubeObject,
  plan: KubeObject | undefined,
  overrides: Parameters,
  isOtherTarget: boolean,
  {
    location,
    isSuccessor,
  }: { readonly location?: Parameters | undefined; readonly isSuccessor?: boolean } = {},
): RestoreDestination {
  const current = plan && isOfSameApplication(plan, backup) ? annotatedParameters(plan) : {};
  const ofPlan = isOtherTarget ? { dataClaim: '', path: '', databases: '' } : current;
  const parameters = { ...recordedParameters(backup), ...ofPlan, ...overrides, ...location };
  return restoreDestination({ backup, parameters, overrides, isOtherTarget, isSuccessor });
}
