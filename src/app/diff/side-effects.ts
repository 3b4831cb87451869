/** This module finds the indirect effects of a change on objects that it does not edit. */
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { UnresolvedInput } from '#core/model/unresolved.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyId, keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { listed } from '#core/text/plural.ts';
import { dependenciesOf, whyNotPruned } from '#source/repository/deployment.ts';
import { mentionsCron } from '#source/repository/documents.ts';
import { ownerChainIds } from '#source/repository/rendered-object.ts';
import type { Collected, Target } from '#source/repository/targets.ts';

export type TargetPair = readonly [base: Target, head: Target];

/** An input that is unresolved for one of these reasons can hold Flux objects. */
const HIDING_REASONS = ['resource-set', 'other-repository', 'plugin', 'build-failed', 'unknown-variable'];

function sourcesIn({ collected }: Target): readonly Collected[] {
  return collected().filter(({ key }) => key.kind === 'GitRepository');
}

/** Pruning a Namespace deletes everything in it, whatever Git still declares. */
export function prunedNamespaceErrors([base, head]: TargetPair): readonly Diagnostic[] {
  const isNamespace = ({ key }: Collected): boolean => key.kind === 'Namespace';
  const staying = [...head.objects.map(({ rendered }) => rendered), ...head.collected()];
  const declared = new Set(
    head
      .collected()
      .filter(isNamespace)
      .map(({ key }) => key.name),
  );
  return base
    .collected()
    .filter(
      (one) => isNamespace(one) && !declared.has(one.key.name) && one.isManaged && one.isGarbageCollected,
    )
    .flatMap(({ key: { name }, placeOf }): Diagnostic[] => {
      const inside = staying.filter(({ key }) => key.namespace === name).map(({ key }) => keyText(key));
      const what = `the Namespace ${name} is pruned, which deletes ${listed([...new Set(inside)], 3)}`;
      const fix = 'keep the Namespace in Git, or remove its objects too';
      return inside.length === 0
        ? []
        : [{ code: 'BuildFailed', severity: 'error', place: placeOf([]), what, fix }];
    });
}

/** Flux stops applying an object whose source or `dependsOn` names one that does not exist. */
export function missingFluxDependencies([base, head]: TargetPair): readonly Diagnostic[] {
  const open = new Set(head.unresolved.map(({ id }) => id));
  const declared = [...head.owners.values(), ...sourcesIn(head)].map(({ key }) => key);
  const present = new Set(declared.map(keyId));
  const isLost = ({ key }: { readonly key: ObjectKey }): boolean => !present.has(keyId(key));
  const isGone = new Map([
    ...sourcesIn(base).map(({ key, isGarbageCollected }) => [keyId(key), isGarbageCollected] as const),
    ...[...base.owners.values()]
      .filter(isLost)
      .map(
        (one) =>
          [
            keyId(one.key),
            !ownerChainIds(one).some((id) => open.has(id)) && !whyNotPruned(one, head.owners),
          ] as const,
      ),
  ]);
  // A name that the base used without declaring it is created outside of the repository.
  const wasNamed = new Set([...base.owners.values()].flatMap(dependenciesOf).map(keyId));
  const isMissing = (id: string): boolean =>
    !present.has(id) && !open.has(id) && (isGone.get(id) ?? !wasNamed.has(id));
  const hiding = head.unresolved.filter(({ reason }) => HIDING_REASONS.includes(reason));
  return [...head.owners.values()].flatMap((waiting) =>
    dependenciesOf(waiting)
      .filter((key) => isMissing(keyId(key)))
      .map((key): Diagnostic => {
        const state = isGone.has(keyId(key)) ? 'is removed' : 'was not found in the repository';
        const what = `Flux does not apply ${keyText(waiting.key)} without ${keyText(key)}, which ${state}`;
        const target = nearestName(
          key.name,
          declared.filter(({ kind }) => kind === key.kind).map(({ name }) => name),
          5,
        );
        const fix =
          target && target !== key.name
            ? `did you mean ${target}?`
            : 'correct its name or namespace, or add that object';
        const isCertain =
          isGone.has(keyId(key)) ||
          target !== undefined ||
          hiding.every(({ id }) => id === keyId(waiting.key));
        return isCertain
          ? { code: 'BuildFailed', severity: 'error', what, fix }
          : { code: 'Unresolved', severity: 'warning', what, fix };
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
  unresolvedRenders: readonly UnresolvedInput[],
): readonly (readonly UnresolvedInput[])[] {
  const specs = sides.map((side) => new Map(side.map((one) => [one.lineage[0], one.object.spec])));
  return sides.map((side, index) =>
    side.flatMap(({ object: { spec }, rendered: { key }, placeOf }) => {
      const id = keyId(key);
      if (!key.group.includes('.') || sameValue(spec, specs[1 - index]?.get(id))) return [];
      const user = unresolvedRenders.find((item) => item.id !== id && mayReferTo(item, key));
      if (user === undefined) return [];
      const message = `a schedule that refers to it may be in ${user.object ? keyText(user.object) : user.file}, which could not be evaluated`;
      const { file = user.file, line = user.line } = placeOf?.([]) ?? {};
      return {
        id,
        reason: 'not-rendered',
        use: 'referent',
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
