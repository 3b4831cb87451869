import { objectsIn } from '#app/load/list.ts';
import type { Session } from '#app/load/session.ts';
import type { ApplicationRef } from '#app/query/object-ref.ts';
import { didYouMean, notice, rejected } from '#app/result.ts';
import { type Parameters, recordedParameters } from '#backups/api/parameters.ts';
import { ofGroup, referenceText } from '#backups/api/reference.ts';
import { capacityOf } from '#backups/database/capacity.ts';
import { engineOf } from '#backups/database/engine.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import type { LiveObject, LiveReference } from '#core/kind/driver.ts';
import { CLAIM, groupOf } from '#core/object/resource.ts';

function isSameType({ application }: RestorePoint, { kind, group }: ApplicationRef): boolean {
  const isOfGroup = group === undefined || group === application.group;
  return isOfGroup && kind.toLowerCase() === application.kind.toLowerCase();
}

function otherType({ application, key }: RestorePoint, { kind, group }: ApplicationRef): string {
  const intended = ofGroup(kind, group);
  const taken = ofGroup(application.kind, application.group);
  const fix = `use ${application.kind}/NAME, or to restore across kinds, create the RestoreJob from a manifest`;
  return `\`target\` is a ${intended}, but Backup ${key.name} contains a ${taken}; ${fix}`;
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
  if (parameters['capacity'] || !isShipped || engine === 'sqlite' || engine === 'mongodb') return;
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
  if (typed !== undefined && isKnown && !isSameType(backup, typed)) throw rejected(otherType(backup, typed));
  const target =
    typed === undefined ? undefined : { ...typed, ...(isKnown ? { kind: application.kind } : {}) };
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
