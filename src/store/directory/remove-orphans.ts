import type { Diagnostic } from '#core/model/diagnostic.ts';
import { compareKeys, keyId, keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { StateRecord } from './files/state-object.ts';
import type { OrphanRemoval } from './orphan-removal.ts';
import { readRecords, removeObject } from './remove-object.ts';
import type { Session } from './session.ts';

/** Pruning is unsafe if no manifest was read or any was unreadable. Returns the reason. */
export function whyPruningIsUnsafe(session: Session): string | undefined {
  if (session.manifests.size === 0) return 'no manifests were read';
  return session.complete ? undefined : 'a manifest could not be read';
}

export function namesText(keys: readonly ObjectKey[], most: number): string {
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

/** @param removed the objects that were removed, which may include `object` */
function removalDiagnostic(
  object: KubeObject,
  removed: readonly KubeObject[],
  pruning: OrphanRemoval,
): Diagnostic {
  return {
    code: pruning.isDry ? 'Prunable' : 'Pruned',
    severity: 'note',
    object: keyOf(object),
    what: outcomeText(object, removed, pruning),
    why: 'its manifest was removed, and --prune is set',
  };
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
    session.report(removalDiagnostic(record.object, removed, pruning));
  }
  return removed;
}

function isGone(session: Session, { object, origin }: StateRecord): boolean {
  return origin === 'manifest' && session.manifests.at(keyOf(object)) === undefined;
}

/**
 * Removes and reports stored objects without a manifest, and their dependents. A dry run reports them and
 * hides them from lists.
 */
export async function removeOrphans(session: Session, pruning: OrphanRemoval): Promise<void> {
  if (whyPruningIsUnsafe(session) !== undefined) return;
  const records = (await readRecords(session)).filter((record) => isGone(session, record));
  const gone = new Set<string>();
  for (const record of [...records].sort((a, b) => compareKeys(keyOf(a.object), keyOf(b.object)))) {
    if (gone.has(keyId(keyOf(record.object)))) continue;
    for (const object of await removeOrphan(session, record, pruning)) gone.add(keyId(keyOf(object)));
  }
  if (pruning.isDry) for (const id of gone) session.orphans.add(id);
}
