/**
 * Handles namespaces that are listed in the Helm values but missing from the cluster, for `minutehand install`. The
 * values have two lists:
 * - `workloadNamespaces` says where Jobs may run. A deleted namespace is dropped from it, with a warning.
 * - `config.namespaces` says what the ticks watch. A deleted namespace there is an error, which the user must fix.
 */

import { type ClusterChoice, commandText } from '#app/session/command-text.ts';
import { ALL_NAMESPACES } from '#app/session/load/installation.ts';
import { objectsIn } from '#app/session/load/list.ts';
import type { OpenedStore } from '#app/session/ports.ts';
import { invalidOptions, type MinutehandError, type Notice, notice } from '#app/session/result.ts';
import type { JsonObject } from '#core/object/object.ts';
import { scalarTextsAt } from '#core/object/value-at.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { NAMESPACE, readIfExists } from './cluster.ts';
import { RELEASE } from './helm.ts';
import type { ValueFlags } from './values.ts';

/** Helm's `--set` would read a namespace such as 2027 or true as a number or a boolean, and not as a name. */
const NUMBER_OR_KEYWORD = /^(\d+|true|false|null)$/;

interface ClusterAccess {
  readonly store: OpenedStore;
  /** The user's `--kubeconfig` and `--context`, to repeat in suggested commands. */
  readonly cluster: ClusterChoice;
}

export interface MissingNamespace {
  readonly name: string;
  /** It still exists, but accepts no new object. */
  readonly isTerminating: boolean;
}

export async function findMissingNamespaces(
  store: OpenedStore,
  names: readonly string[],
): Promise<readonly MissingNamespace[]> {
  const missing: MissingNamespace[] = [];
  for (const name of new Set(names)) {
    const namespace = await readIfExists(store, NAMESPACE, name);
    const isTerminating = namespace?.metadata.deletionTimestamp !== undefined;
    // The command creates the release's own namespace.
    const isAbsent = namespace === undefined && name !== RELEASE;
    if (isTerminating || isAbsent) missing.push({ name, isTerminating });
  }
  return missing;
}

export function creationCommands(
  cluster: ClusterChoice,
  missing: readonly MissingNamespace[],
): readonly string[] {
  return missing.flatMap(({ name, isTerminating }) => {
    const wait = commandText(cluster, 'kubectl', [
      'wait',
      '--for=delete',
      `namespace/${name}`,
      '--timeout=10m',
    ]);
    const create = commandText(cluster, 'kubectl', ['create', 'namespace', name]);
    return isTerminating ? [wait, create] : [create];
  });
}

export async function assertNamespacesExist(
  { store, cluster }: ClusterAccess,
  names: readonly string[],
): Promise<void> {
  const [missing] = await findMissingNamespaces(store, names);
  if (missing === undefined) return;
  const subject = `nothing was changed: the namespace ${missing.name}`;
  if (missing.isTerminating) throw invalidOptions(`${subject} is being deleted; wait until it is gone`);
  // The list only serves to suggest a similar name, so it may fail, and it needs no managedFields (`records`).
  const others = objectsIn(await store.list(NAMESPACE, { optional: true, records: 'none' }));
  const nearest = nearestName(
    missing.name,
    others.map(({ metadata }) => metadata.name),
  );
  const guess = nearest === undefined ? '' : `did you mean ${nearest}? Otherwise `;
  const otherFix = `${guess}leave it out of --jobs-in, --set and --values, or`;
  const [create] = creationCommands(cluster, [missing]);
  throw invalidOptions(`${subject} does not exist; ${otherFix} create it with ${create}`);
}

function without(names: readonly string[], deleted: readonly MissingNamespace[]): readonly string[] {
  return names.filter((name) => !deleted.some((one) => one.name === name));
}

function deletionText(deleted: readonly MissingNamespace[]): string {
  const names = deleted.map(({ name }) => name).join(', ');
  return deleted.length === 1 ? `the namespace ${names} was deleted` : `the namespaces ${names} were deleted`;
}

function emptyListError(
  cluster: ClusterChoice,
  key: string,
  deleted: readonly MissingNamespace[],
): MinutehandError {
  const problem = `${deletionText(deleted)}, and ${key} would be left empty`;
  return invalidOptions(`nothing was changed: ${problem}`, [
    `fix: before you repeat the command, run ${creationCommands(cluster, deleted).join(' && ')}`,
    'or move the release to another namespace: repeat the command with --jobs-in NAMESPACE',
  ]);
}

/** The command never stops watching a namespace by itself, because a restore may be about to bring it back. */
function watchedListError(
  cluster: ClusterChoice,
  remaining: readonly string[],
  deleted: readonly MissingNamespace[],
  { jobsIn }: ValueFlags,
): MinutehandError {
  const problem = `nothing was changed: ${deletionText(deleted)}, and must be taken out of config.namespaces`;
  const create = `before you repeat the command, run ${creationCommands(cluster, deleted).join(' && ')}`;
  if (remaining.some((name) => NUMBER_OR_KEYWORD.test(name)))
    return invalidOptions(problem, [`fix: ${create}`, 'or set config.namespaces in a file of --values']);
  const ofJobs = jobsIn.flatMap((name) => ['--jobs-in', name]);
  const setting = `config.namespaces={${remaining.join(',')}}`;
  const command = commandText(cluster, 'minutehand', ['install', ...ofJobs, '--set', setting]);
  return invalidOptions(problem, [`fix: with your other flags, run ${command}`]);
}

function dropWarning(cluster: ClusterChoice, deleted: MissingNamespace): Notice {
  const install = commandText(cluster, 'minutehand', ['install', '--jobs-in', deleted.name]);
  const command = [...creationCommands(cluster, [deleted]), install].join(' && ');
  const change = `${deletionText([deleted])}, so this drops it from workloadNamespaces`;
  return notice(`${change}; to add it again, run ${command}`, 'warning');
}

/**
 * Drops the deleted namespaces from the release's `workloadNamespaces`. It never empties a list, because the release
 * would then reach further or have no place for its pods. `assertNamespacesExist` checks the names that come from
 * `--jobs-in`, `--set` or `--values`.
 */
export async function dropDeletedNamespaces(
  { store, cluster }: ClusterAccess,
  values: JsonObject,
  flags: ValueFlags,
): Promise<{ readonly values: JsonObject; readonly warnings: readonly Notice[] }> {
  /** Divides the list at `key` into the deleted and the remaining namespaces. It throws if all were deleted. */
  async function splitList(key: string) {
    const isReplacedByUser = flags.given.hasKey(key);
    const names = isReplacedByUser ? [] : scalarTextsAt(values, ...key.split('.'));
    // The release's own namespace always stays. A missing one from `--jobs-in` may be a typo, so it stays too, for
    // `assertNamespacesExist` to reject.
    const droppable = names.filter((name) => ![ALL_NAMESPACES, RELEASE, ...flags.jobsIn].includes(name));
    const deleted = await findMissingNamespaces(store, droppable);
    const remaining = without(names, deleted);
    if (deleted.length > 0 && remaining.length === 0) throw emptyListError(cluster, key, deleted);
    return { deleted, remaining };
  }

  const permitted = await splitList('workloadNamespaces');
  const watched = await splitList('config.namespaces');
  if (watched.deleted.length > 0) throw watchedListError(cluster, watched.remaining, watched.deleted, flags);
  if (permitted.deleted.length === 0) return { values, warnings: [] };
  return {
    values: { ...values, workloadNamespaces: [...permitted.remaining] },
    warnings: permitted.deleted.map((one) => dropWarning(cluster, one)),
  };
}
