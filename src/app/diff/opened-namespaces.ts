/**
 * Warns about a change that empties `workloadNamespaces`. An empty list permits every namespace, although the edit
 * looks as if it took a permission away.
 */

import { foundIn } from '#app/load/releases.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import { listed } from '#core/text/plural.ts';
import type { ReferentDiff } from '#review/diff/diff.ts';
import type { ConfiguredSide } from './side-settings.ts';

interface TargetInputs {
  readonly target?: string | undefined;
  readonly inputs: readonly [ConfiguredSide, ConfiguredSide];
}

function warningFor({ key }: ReferentDiff, inputs: TargetInputs['inputs']): string | undefined {
  const [before, after] = inputs.map(({ installation }) =>
    foundIn(installation).find(({ configMap }) => keyId(keyOf(configMap.object)) === keyId(key)),
  );
  const earlier = before?.permissions?.workloadNamespaces ?? [];
  const isEmptyNow = after?.permissions?.workloadNamespaces.length === 0;
  if (earlier.length === 0 || !isEmptyNow) return undefined;
  const watched = after.config.namespaces;
  const scope = watched
    ? `all watched namespaces (${listed(watched)})`
    : 'ALL namespaces, including kube-system';
  return `workloadNamespaces is now empty, which permits Minutehand's Jobs in ${scope}; before, it permitted only ${listed(earlier)}`;
}

/** Adds a warning to the ConfigMap of each installation whose `workloadNamespaces` the change empties. */
export function withOpenedNamespaces(
  referents: readonly ReferentDiff[],
  targets: readonly TargetInputs[],
): readonly ReferentDiff[] {
  return referents.map((one) => {
    const inputs = targets.find(({ target }) => target === one.target)?.inputs;
    const warning = inputs && warningFor(one, inputs);
    return warning === undefined ? one : { ...one, warning };
  });
}
