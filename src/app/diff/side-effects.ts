/** Finds what a change does to the parts of a repository that it does not edit. */
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { UnresolvedInput } from '#core/model/unresolved.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyId, keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';
import { lineage } from '#source/repository/delivery.ts';
import { dependenciesOf, whyKept } from '#source/repository/deployment.ts';
import { mentionsCron } from '#source/repository/documents.ts';
import type { Collected, Target } from '#source/repository/targets.ts';

export type Pair = readonly [base: Target, head: Target];

/** Pruning a Namespace deletes everything in it, whatever Git still declares. */
export function prunedNamespaces([base, head]: Pair): readonly Diagnostic[] {
  const isNamespace = ({ key }: Collected): boolean => key.kind === 'Namespace';
  const staying = [...head.objects.map(({ delivered }) => delivered), ...head.collected()];
  const declared = new Set(
    head
      .collected()
      .filter(isNamespace)
      .map(({ key }) => key.name),
  );
  return base
    .collected()
    .filter((one) => isNamespace(one) && !declared.has(one.key.name) && one.isManaged && one.isPruned)
    .flatMap(({ key: { name }, placeOf }): Diagnostic[] => {
      const inside = staying.filter(({ key }) => key.namespace === name).map(({ key }) => keyText(key));
      const what = `the Namespace ${name} is pruned, which deletes ${listed([...new Set(inside)], 3)}`;
      const fix = 'keep the Namespace in Git, or remove its objects too';
      return inside.length === 0
        ? []
        : [{ code: 'BuildFailed', severity: 'error', place: placeOf([]), what, fix }];
    });
}

/** Flux stops applying an object whose `dependsOn` names one that does not exist. */
export function missingDependencies([base, head]: Pair): readonly Diagnostic[] {
  const open = new Set(head.unresolved.map(({ id }) => id));
  const present = new Set([...head.deliverers.values()].map(({ key }) => keyId(key)));
  const old = new Map([...base.deliverers.values()].map((one) => [keyId(one.key), one]));
  const wasNamed = new Set([...old.values()].flatMap(dependenciesOf).map(keyId));
  const isMissing = (key: ObjectKey): boolean => {
    const id = keyId(key);
    const former = old.get(id);
    if (present.has(id) || open.has(id)) return false;
    // A name that the base used without declaring it is created outside of the repository.
    if (former === undefined) return !wasNamed.has(id);
    return !lineage(former).some((one) => open.has(one)) && !whyKept(former, head.deliverers);
  };
  return [...head.deliverers.values()].flatMap((waiting) =>
    dependenciesOf(waiting)
      .filter(isMissing)
      .map((key): Diagnostic => {
        const what = `Flux stops applying ${keyText(waiting.key)}, which depends on ${keyText(key)},`;
        const fix = 'correct its spec.dependsOn';
        return old.has(keyId(key))
          ? { code: 'BuildFailed', severity: 'error', what: `${what} because that is removed`, fix }
          : {
              code: 'Unresolved',
              severity: 'warning',
              what: `${what} unless that exists outside of this repository`,
              fix,
            };
      }),
  );
}

function mayReferTo({ object, content }: UnresolvedInput, { group, name }: ObjectKey): boolean {
  const text = JSON.stringify(content);
  // The values of a chart have no API group.
  return (
    object?.group === group || text.includes(group) || (text.includes(`"${name}"`) && mentionsCron(text))
  );
}

/**
 * A schedule inherits settings from the objects that it refers to. Returns, for each side, those that change while an
 * unresolved input may hold such a schedule.
 */
export function changedReferents(
  sides: readonly [base: Target['objects'], head: Target['objects']],
  holes: readonly UnresolvedInput[],
): readonly (readonly UnresolvedInput[])[] {
  const specs = sides.map((side) => new Map(side.map((one) => [one.lineage[0], one.object.spec])));
  return sides.map((side, index) =>
    side.flatMap(({ object: { spec }, delivered: { key }, placeOf }) => {
      const id = keyId(key);
      if (!key.group.includes('.') || sameValue(spec, specs[1 - index]?.get(id))) return [];
      const user = holes.find((hole) => hole.id !== id && mayReferTo(hole, key));
      if (user === undefined) return [];
      const message = `a schedule that refers to it may be in ${user.object ? keyText(user.object) : user.file}, which could not be evaluated`;
      const { file = user.file, line = user.line } = placeOf?.([]) ?? {};
      return {
        id,
        reason: 'not-rendered',
        message,
        file,
        line,
        object: key,
        content: { spec: spec ?? null },
        ...(placeOf && { placeOf }),
      };
    }),
  );
}
