/** Checks the application that `restore` would overwrite. */

import { objectsIn } from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import { didYouMean, notice, rejected } from '#app/session/result.ts';
import type { ApplicationRef } from '#app/tick/select/object-ref.ts';
import { kindsWithStrategy } from '#backups/api/backup-class.ts';
import { strategyRefOf } from '#backups/api/backup-status.ts';
import { type Parameters, recordedParameters } from '#backups/api/parameters.ts';
import { type Application, applicationIn, ofGroup, referenceText } from '#backups/api/reference.ts';
import { BACKUP_CLASS } from '#backups/api/resources.ts';
import { capacityOf } from '#backups/database/capacity.ts';
import { engineOf, isOnClaim } from '#backups/database/engine.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import type { LiveObject, LiveReference } from '#core/kind/driver.ts';
import { sameValue } from '#core/object/canonical.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { CLAIM, groupOf } from '#core/object/resource.ts';

type Kind = Omit<Application, 'name'>;

function isOfKind(typed: ApplicationRef, { apiGroup, kind }: Kind): boolean {
  const isOfGroup = typed.group === undefined || typed.group === apiGroup;
  return isOfGroup && typed.kind.toLowerCase() === kind.toLowerCase();
}

/** The kinds that share a BackupClass and its strategy with the Backup's application. */
async function relatedKinds({ store }: Session, { object }: RestorePoint): Promise<readonly Kind[]> {
  const listing = await store.list(BACKUP_CLASS, {});
  if (listing.state === 'unreadable')
    throw rejected(`\`target\` is of another kind, and backupclasses could not be read: ${listing.reason}`);
  const { apiGroup, kind } = applicationIn(object);
  const kinds = objectsIn(listing)
    .map((one) => kindsWithStrategy(one, strategyRefOf(object)))
    .filter((ofClass) => ofClass.some((one) => sameValue(one, { apiGroup, kind })))
    .flat();
  return distinctBy(kinds, (one) => `${one.kind}.${one.apiGroup}`);
}

function otherType({ application, key }: RestorePoint, { kind, group }: ApplicationRef): string {
  const intended = ofGroup(kind, group);
  const taken = ofGroup(application.kind, application.group);
  const fix = `use ${application.kind}/NAME, or a kind that its BackupClass sends to the same strategy`;
  return `\`target\` is a ${intended}, but Backup ${key.name} contains a ${taken}; ${fix}`;
}

/** Gives the target its kind's exact spelling. Another kind than the Backup's also gets its group. */
async function withExactKind(
  session: Session,
  backup: RestorePoint,
  typed: ApplicationRef,
): Promise<ApplicationRef> {
  const { group, kind } = backup.application;
  if (isOfKind(typed, { apiGroup: group, kind })) return { ...typed, kind };
  const related = await relatedKinds(session, backup);
  const [match, other] = related.filter((one) => isOfKind(typed, one));
  if (match === undefined) throw rejected(otherType(backup, typed));
  if (other !== undefined)
    throw rejected(
      `\`target\`: ${match.apiGroup} and ${other.apiGroup} both have the kind ${match.kind}; use KIND.GROUP/NAME`,
    );
  return { group: match.apiGroup, kind: match.kind, name: typed.name };
}

/** Suggests a similar application from the manifests. */
function suggestion({ input }: Session, { group, kind, namespace, name }: LiveReference): string {
  const names = input.objects.flatMap(({ object: { apiVersion, kind: other, metadata } }) =>
    groupOf(apiVersion) === group && other === kind && metadata.namespace === namespace
      ? [metadata.name]
      : [],
  );
  return didYouMean(name, names);
}

/** Describes why the application may not exist. Undefined if it does. */
function existenceProblem(found: LiveObject, reference: LiveReference, session: Session): string | undefined {
  const { group, kind, namespace, name } = reference;
  const shown = `${referenceText({ apiGroup: group, kind, name })} in namespace ${namespace}`;
  switch (found.state) {
    case 'found':
      return found.object.metadata.deletionTimestamp === undefined ? undefined : `${shown} is being deleted`;
    case 'missing':
      return session.origin === 'cluster'
        ? `${shown} does not exist`
        : `${shown} was not found in the manifests${suggestion(session, reference)}`;
    case 'unserved':
      return `${shown} cannot exist: the cluster does not serve this kind`;
    case 'failed':
      return `cannot check whether ${shown} exists: ${found.reason}`;
  }
}

/** Warns before a shipped class restores into a server whose volume has no known size. */
async function warnOfUnknownCapacity(
  { store, notices }: Session,
  { object, key: { namespace }, strategy }: RestorePoint,
  found: LiveObject,
  stated: Parameters,
): Promise<void> {
  if (found.state !== 'found') return;
  const application = found.object;
  const parameters = { ...recordedParameters(object), ...stated };
  const { engine, isShipped } = engineOf(strategy.name, parameters, 'restore');
  if (parameters['capacity'] || !isShipped || isOnClaim(engine) || engine === 'mongodb') return;
  const listing = await store.listLabelled({ type: CLAIM, namespace, labels: {} });
  if (capacityOf(application, objectsIn(listing)).data !== undefined) return;
  const what = `the capacity of ${application.kind} ${application.metadata.name} is unknown, so the restore may fill its volume unless its login can measure the free space`;
  notices.unshift(notice(`${what}; to have the room checked, pass --parameter capacity=SIZE`, 'warning'));
}

/**
 * Checks the restore target. An explicit target that is missing from a cluster is an error. Otherwise it is a
 * warning, because manifests may be incomplete and the original application may be about to be recreated.
 * @param stated the parameters that win over those of the Backup
 */
export async function checkRestoreTarget(
  session: Session,
  backup: RestorePoint,
  typed: ApplicationRef | undefined,
  stated: Parameters,
): Promise<ApplicationRef | undefined> {
  const { application, key } = backup;
  // Backups from other drivers may not record their application.
  const isKnown = application.kind !== '';
  if (typed === undefined && !isKnown)
    throw rejected(`${key.name} does not record its application: specify \`target\` KIND/NAME`);
  const target = typed !== undefined && isKnown ? await withExactKind(session, backup, typed) : typed;
  const reference = {
    group: target?.group ?? application.group,
    kind: target?.kind ?? application.kind,
    namespace: key.namespace,
    name: target?.name ?? application.name,
  };
  const found = await session.store.find(reference);
  await warnOfUnknownCapacity(session, backup, found, stated);
  const problem = existenceProblem(found, reference, session);
  if (problem === undefined) return target;
  const isCertain = found.state === 'unserved' || (found.state === 'missing' && session.origin === 'cluster');
  if (typed !== undefined && isCertain) throw rejected(`\`target\`: ${problem}`);
  session.notices.push(notice(problem, 'warning'));
  return target;
}
