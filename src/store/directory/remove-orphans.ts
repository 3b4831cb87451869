import type { Diagnostic } from '#core/model/diagnostic.ts';
import { compareKeys, keyId, keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { StateRecord } from './files/state-object.ts';
import { readRecords, removeObject } from './remove-object.ts';
import type { OrphanRemoval, Session } from './session.ts';

/** Pruning is unsafe if no manifest was read or any was unreadable. Returns the reason. */
function whyPruningIsUnsafe(session: Session): string | undefined {
  if (session.manifests.size === 0) return 'no manifests were read';
  return session.complete ? undefined : 'a manifest could not be read';
}

function namesText(keys: readonly ObjectKey[], most: number): string {
  const names = [...keys].sort(compareKeys).slice(0, most).map(keyText).join(', ');
  return keys.length > most ? `${names} and ${keys.length - most} more` : names;
}

function controlledText(objects: readonly KubeObject[], { isDry, isUnfinished }: OrphanRemoval): string {
  const sorted = [...objects].sort((a, b) => compareKeys(keyOf(a), keyOf(b)));
  const names = sorted.map(
    (object) => keyText(keyOf(object)) + (isUnfinished(object) ? ' (unfinished)' : ''),
  );
  const count = objects.length === 1 ? 'one object' : `${objects.length} objects`;
  return `${count} that it ${isDry ? 'controls' : 'controlled'}: ${names.join(', ')}`;
}

/** @param removed the objects that were removed, which may include `object` */
function outcomeText(object: KubeObject, removed: readonly KubeObject[], pruning: OrphanRemoval): string {
  const name = keyText(keyOf(object));
  const id = keyId(keyOf(object));
  const controlled = removed.filter((one) => keyId(keyOf(one)) !== id);
  const others = controlled.length === 0 ? '' : `, with ${controlledText(controlled, pruning)}`;
  const { isDry } = pruning;
  if (controlled.length < removed.length)
    return `${name} ${isDry ? 'would be' : 'was'} removed from the state${others}`;
  const finalizers = object.metadata.finalizers ?? [];
  if (finalizers.length === 0) return `the removal of ${name} was interrupted${others}`;
  const [is, stays] = isDry ? ['would be', 'stay'] : ['is', 'stays'];
  return `${name} ${is} marked as deleted and ${stays} in the state until its finalizers are gone: ${finalizers.join(', ')}`;
}

async function removeOrphan(
  session: Session,
  record: StateRecord,
  pruning: OrphanRemoval,
): Promise<readonly KubeObject[]> {
  const removed: KubeObject[] = [];
  try {
    await removeObject(session, record, { removed, isDry: pruning.isDry });
  } finally {
    // Report a partial removal too.
    session.report({
      code: pruning.isDry ? 'Prunable' : 'Pruned',
      severity: 'note',
      object: keyOf(record.object),
      what: outcomeText(record.object, removed, pruning),
      why: 'its manifest was removed, and --prune is set',
    });
  }
  return removed;
}

/**
 * Removes and reports stored objects without a manifest, and their dependents. A dry run reports them and
 * hides them from lists.
 */
export async function removeOrphans(session: Session, pruning: OrphanRemoval): Promise<void> {
  if (whyPruningIsUnsafe(session) !== undefined) return;
  const records = (await readRecords(session)).filter(
    ({ object, origin }) => origin === 'manifest' && session.manifests.at(keyOf(object)) === undefined,
  );
  const gone = new Set<string>();
  for (const record of [...records].sort((a, b) => compareKeys(keyOf(a.object), keyOf(b.object)))) {
    if (gone.has(keyId(keyOf(record.object)))) continue;
    for (const object of await removeOrphan(session, record, pruning)) gone.add(keyId(keyOf(object)));
  }
  if (pruning.isDry) for (const id of gone) session.orphans.add(id);
}

/** Returns advice for objects without a manifest, or undefined if another diagnostic covers them. */
function remedy(session: Session): string | undefined {
  const obstacle = whyPruningIsUnsafe(session);
  if (session.orphanRemoval === undefined)
    return session.complete
      ? 'restore the manifests, or run `reconcile --prune` to remove these objects and their runs'
      : undefined;
  return obstacle === undefined
    ? undefined
    : `nothing ${session.orphanRemoval.isDry ? 'would be' : 'was'} pruned, because ${obstacle}`;
}

/** Builds one note for all listed objects whose manifest was removed. */
export function removedManifestsNote(session: Session): Diagnostic | undefined {
  const keys = [...session.gone.values()].flat();
  const fix = remedy(session);
  if (keys.length === 0 || fix === undefined) return undefined;
  const subject = keys.length === 1 ? 'one stored object' : `${keys.length} stored objects`;
  const verb = keys.length === 1 ? 'has' : 'have';
  return {
    code: 'ManifestGone',
    severity: 'note',
    what: `${subject} ${verb} no manifest any more: ${namesText(keys, 3)}`,
    why: 'an object without a manifest is not reconciled, and its state is kept',
    fix,
  };
}
