import type { BackupRules, Declared } from '#core/kind/backup-rules.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import { typeId } from '#core/model/observed.ts';
import { leavesOf, type UnresolvedInput } from '#core/model/unresolved.ts';
import { textMember } from '#core/object/canonical.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { ObjectKey, SourcedObject } from '#core/object/object.ts';
import { itemsAt } from './data.ts';
import { toHidden } from './hidden.ts';

export interface Installed {
  readonly objects: readonly SourcedObject[];
  readonly unresolved: readonly UnresolvedInput[];
}

/** The names of the charts and images, such as `longhorn` for `longhornio/longhorn-manager:v1`. */
function programsOf({ objects, unresolved }: Installed): ReadonlySet<string> {
  const images = objects
    .flatMap(({ object }) => itemsAt(object.spec, 'template', 'spec', 'containers'))
    .flatMap((container) => textMember(container, 'image') ?? []);
  const charts = unresolved.flatMap((one) => toHidden(one).chartNames ?? one.object?.name ?? []);
  return new Set(
    [...images, ...charts].map((name) =>
      name.replace(/^.*\/|(?:-(?:manager|controller|operator))?(?:[:@].*)?$/g, ''),
    ),
  );
}

function storageFinder({
  objects,
  unresolved,
}: Installed): (key: ObjectKey, rules: BackupRules) => string | undefined {
  const byKind = Map.groupBy(
    objects.map(({ object }) => object),
    ({ kind }) => kind,
  );
  const declared: Declared = {
    ofKind: (kind) => byKind.get(kind) ?? [],
    hasValue: (path) =>
      unresolved.some(({ content }) =>
        leavesOf(content).some(({ label, value }) => value && path.test(label)),
      ),
  };
  return (key, { storage }) => {
    const schedule =
      storage &&
      declared
        .ofKind(key.kind)
        .find((one) => one.metadata.name === key.name && keyId(keyOf(one)) === keyId(key));
    return schedule && storage.find(schedule, declared);
  };
}

/** Returns a function that says whether a change removes the operator or the storage of a schedule. */
export function removedPrerequisites(
  kinds: readonly BaseKind[],
  base: Installed,
  head: Installed,
): (schedule: ObjectKey) => string | undefined {
  const [before, after] = [programsOf(base), programsOf(head)];
  const [oldStorage, newStorage] = [storageFinder(base), storageFinder(head)];
  const rulesByType = new Map(kinds.map(({ resource, backups }) => [typeId(resource), backups]));
  const whyStopped = (schedule: ObjectKey): string | undefined => {
    const rules = rulesByType.get(typeId(schedule));
    if (rules === undefined) return undefined;
    const { operator } = rules;
    if (operator && before.has(operator) && !after.has(operator))
      return `its operator ${operator} is removed`;
    const storage = newStorage(schedule, rules) === undefined ? oldStorage(schedule, rules) : undefined;
    return storage && `it used ${storage}, and the change leaves it without storage`;
  };
  // One schedule can back up thousands of claims.
  const reasons = new Map<string, string | undefined>();
  return (schedule) => {
    const id = keyId(schedule);
    if (!reasons.has(id)) reasons.set(id, whyStopped(schedule));
    return reasons.get(id);
  };
}
