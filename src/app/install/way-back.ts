/**
 * Builds the commands that undo a failed or interrupted `install`, for the user to paste. It changes nothing itself.
 * - If an earlier revision has worked, the advice is `helm rollback`, after the steps without which that would fail.
 * - Otherwise it is `helm uninstall`. Handed-over schedules are suspended for their usual controller, so they would
 *   never run again. The advice therefore first hands them back, which ends their handover.
 *
 * Suppose that revision 3 works, an upgrade to 4 failed yesterday, and this command has just failed with 5:
 * - `earlier` is 3, the revision that the command builds on, and the target of a rollback.
 * - `earlier.latestAtStart` is 4, the newest revision when the command started.
 * - `latest` is 5, the newest revision now, which the advice undoes. Before the command has changed anything, it is 4.
 *
 * `purpose` is always the opening of the advice, such as "to undo it".
 */

import { type ClusterChoice, commandText } from '#app/session/command-text.ts';
import { hasGaps, objectsIn } from '#app/session/load/list.ts';
import { MinutehandError, type Notice, notice } from '#app/session/result.ts';
import { type Handover, handoverOf } from '#core/kind/handover.ts';
import { compareKeys, keyText } from '#core/object/key.ts';
import type { JsonObject, ObjectKey } from '#core/object/object.ts';
import { memberAt, scalarTextsAt } from '#core/object/value-at.ts';
import { conflictArguments, isHelm3, RELEASE } from './helm.ts';
import { objectsOnlyIn, readManifest, requiredNamespacesOf } from './manifest.ts';
import { creationCommands, findMissingNamespaces } from './namespaces.ts';
import type { InstallSession } from './prepare.ts';
import {
  hasWorked,
  isChanging,
  type Release,
  type Revision,
  readManifestText,
  readRevisions,
  readValues,
} from './release.ts';

function uninstallCommand(cluster: ClusterChoice, flags: readonly string[] = []): string {
  return commandText(cluster, 'helm', ['uninstall', RELEASE, '-n', RELEASE, ...flags]);
}

function rollbackCommand(
  cluster: ClusterChoice,
  { number }: Revision,
  flags: readonly string[] = [],
): string {
  return commandText(cluster, 'helm', ['rollback', RELEASE, String(number), '-n', RELEASE, ...flags]);
}

/** Such as `configmap/minutehand` or `cronjob.batch/minutehand`. */
function kubectlName({ kind, group, name }: ObjectKey): string {
  const groupSuffix = group === '' ? '' : `.${group}`;
  return `${kind.toLowerCase()}${groupSuffix}/${name}`;
}

function deletionCommands(cluster: ClusterChoice, keys: readonly ObjectKey[]): readonly string[] {
  const byNamespace = Map.groupBy(keys, ({ namespace }) => namespace);
  return [...byNamespace].map(([namespace, objects]) => {
    const names = objects.map(kubectlName);
    const scope = namespace === '' ? [] : ['-n', namespace];
    return commandText(cluster, 'kubectl', ['delete', ...names, '--ignore-not-found', ...scope]);
  });
}

/**
 * The objects to delete before a rollback under Helm 3. Suppose that revision 1 has a Role, and the upgrade to
 * revision 2 drops it, but fails before deleting it. Helm 3 then rejects the rollback, because the Role exists and
 * revision 2 lacks it. Deleting it is safe, because the rollback creates it again.
 */
async function findRollbackObstacles(
  { helm }: InstallSession,
  target: Release,
  latest: Revision,
): Promise<readonly ObjectKey[]> {
  if (latest.status === 'deployed' || !(await isHelm3(helm))) return [];
  const latestManifest = await readManifestText(helm, latest);
  return objectsOnlyIn([target.manifest], [latestManifest]);
}

/** Under Helm 4 the command forces conflicts, as Helm 3 always does. Otherwise a kubectl edit would stop it halfway. */
async function rollbackAdvice(
  session: InstallSession,
  purpose: string,
  target: Release,
  latest: Revision,
): Promise<readonly string[]> {
  const { ports, store, helm, cluster } = session;
  const manifest = await readManifest(ports, target.manifest);
  const missing = await findMissingNamespaces(store, requiredNamespacesOf(manifest));
  const commands = [
    ...creationCommands(cluster, missing),
    ...deletionCommands(cluster, await findRollbackObstacles(session, target, latest)),
    rollbackCommand(cluster, target, await conflictArguments(helm)),
  ];
  // A pause with kubectl is such an edit. The ticks stay paused only if the target's own values suspend them.
  const resumes = memberAt(target.values, 'suspend') === true ? '' : ', so it resumes paused ticks';
  return [
    `${purpose}, run ${commands.join(' && ')}`,
    `the rollback overwrites edits made with kubectl${resumes}`,
  ];
}

/** Lists the handed-over schedules in the namespaces that the release watches. */
async function findHandovers(
  { ports, store }: InstallSession,
  values: JsonObject,
): Promise<readonly Handover[]> {
  const watched = scalarTextsAt(values, 'config', 'namespaces');
  const handovers: Handover[] = [];
  // Only some kinds support a handover. A list with gaps is an error, because it could hide a handed-over schedule.
  for (const kind of ports.kinds.filter(({ rules }) => rules.handover)) {
    const listing = await store.list(kind.resource, { records: 'none', optional: true });
    if (listing.state === 'unreadable' || hasGaps(listing))
      throw new MinutehandError('Unavailable', `the ${kind.resource.plural} cannot be read`);
    handovers.push(...objectsIn(listing).flatMap((object) => handoverOf(kind, object) ?? []));
  }
  const selected = handovers.filter(({ key }) => watched.length === 0 || watched.includes(key.namespace));
  return selected.sort((a, b) => compareKeys(a.key, b.key));
}

/**
 * The chart's uninstall hook checks for handovers in a tick's pod, which may be unable to start after a failed install.
 * This function therefore makes that check itself, and advises `--no-hooks` if there are none.
 */
async function uninstallAdvice(
  session: InstallSession,
  purpose: string,
  latest: Revision,
): Promise<readonly string[]> {
  const { helm, cluster } = session;
  const values = await readValues(helm, latest);
  const handovers = await findHandovers(session, values);
  if (handovers.length === 0) return [`${purpose}, run ${uninstallCommand(cluster, ['--no-hooks'])}`];
  return [
    `${purpose}, first hand back these schedules, or they stay suspended:`,
    ...handovers.map(({ key, handBack }) => `${keyText(key)}: ${handBack}`),
    adviceAfterHandBack(cluster, values, latest),
  ];
}

/**
 * How to uninstall once the user has handed the schedules back. The hook must be avoided here too, but the advice never
 * has `--no-hooks` while schedules are handed over: pasted too early, it would silently leave them suspended.
 *
 * The chart has the hook only with the value `handover`, so an upgrade first removes that value, and warns that
 * handed-over schedules stop. Helm rejects upgrades while the release is changing. The user must then repeat `install`,
 * which finds no more handovers, and advises `--no-hooks`.
 */
function adviceAfterHandBack(cluster: ClusterChoice, values: JsonObject, latest: Revision): string {
  const uninstall = uninstallCommand(cluster);
  if (scalarTextsAt(values, 'handover').length === 0) return `then run ${uninstall}`;
  if (isChanging(latest)) return 'then repeat the command, which prints the uninstall';
  const removeHook = commandText(cluster, 'minutehand', [
    'install',
    '--set',
    'handover=null',
    '--wait',
    '0s',
  ]);
  return `then run ${removeHook} && ${uninstall}`;
}

/**
 * Falls back to the `plain` command if the cluster cannot be read, so that this error does not hide the original one.
 */
async function adviceOrPlain(plain: string, advice: Promise<readonly string[]>): Promise<readonly string[]> {
  try {
    return await advice;
  } catch (error) {
    if (!(error instanceof MinutehandError)) throw error;
    return [plain, `that command may need more steps, which were not checked: ${error.message}`];
  }
}

function uninstallAdviceOrPlain(
  session: InstallSession,
  purpose: string,
  latest: Revision,
): Promise<readonly string[]> {
  const plain = `${purpose}, run ${uninstallCommand(session.cluster)}`;
  return adviceOrPlain(plain, uninstallAdvice(session, purpose, latest));
}

/** Returns the steps to roll back to the last working revision, or to uninstall if there is none. */
export function undoAdvice(
  session: InstallSession,
  purpose: string,
  latest: Revision,
): Promise<readonly string[]> {
  const { cluster, earlier } = session;
  if (earlier === undefined || !hasWorked(earlier)) return uninstallAdviceOrPlain(session, purpose, latest);
  const plain = `${purpose}, run ${rollbackCommand(cluster, earlier)}`;
  return adviceOrPlain(plain, rollbackAdvice(session, purpose, earlier, latest));
}

/**
 * Warns about objects that only a failed upgrade has created, such as a role. Helm compares the next upgrade with the
 * last deployed revision, so it never deletes them.
 */
export async function leftoverWarnings(
  { helm, cluster, earlier }: InstallSession,
  nextManifest: string,
): Promise<readonly Notice[]> {
  if (earlier === undefined || earlier.latestAtStart.number === earlier.number) return [];
  const failed = (await readRevisions(helm)).filter(({ number }) => number > earlier.number);
  const manifests = await Promise.all(failed.map((one) => readManifestText(helm, one)));
  const leftovers = objectsOnlyIn(manifests, [earlier.manifest, nextManifest]);
  if (leftovers.length === 0) return [];
  const command = deletionCommands(cluster, leftovers).join(' && ');
  const problem = 'a failed upgrade may have left objects that these values do not need';
  return [notice(`${problem}; to remove them after this change, run ${command}`, 'warning')];
}

/** Throws, with advice, if a Helm operation on the release is in progress or was interrupted. */
export async function assertIsNotChanging(session: InstallSession): Promise<void> {
  const latest = session.earlier?.latestAtStart;
  if (latest === undefined || !isChanging(latest)) return;
  if (latest.status === 'uninstalling') {
    const finish = await uninstallAdviceOrPlain(session, 'to finish it', latest);
    const keep = await undoAdvice(session, 'to keep the release', latest);
    throw new MinutehandError(
      'Rejected',
      'an uninstall of the release was stopped',
      [],
      [...finish, ...keep],
    );
  }
  const undo = await undoAdvice(session, 'to undo an interrupted change', latest);
  const problem = 'Helm is changing the release, or was interrupted; wait for it, or undo that change';
  throw new MinutehandError('Rejected', problem, [], undo);
}
