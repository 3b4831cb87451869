/**
 * For `minutehand diff`: warns about a change that empties the chart's value `workloadNamespaces`, which says where
 * Minutehand may create Jobs. An empty list permits every watched namespace, although the edit looks as if it took a
 * permission away.
 */

import type { FoundInstallation } from '#app/load/installation.ts';
import { foundIn } from '#app/load/releases.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';
import type { ReferentDiff } from '#review/diff/diff.ts';
import type { ConfiguredSide } from './side-settings.ts';

interface TargetInputs {
  readonly target?: string | undefined;
  readonly inputs: readonly [base: ConfiguredSide, head: ConfiguredSide];
}

/** The installation whose ConfigMap has this key. One side can have several installations. */
function installationAt(key: ObjectKey, side: ConfiguredSide): FoundInstallation | undefined {
  return foundIn(side.installation).find(({ configMap }) => keyId(keyOf(configMap.object)) === keyId(key));
}

function warningFor({ key }: ReferentDiff, [base, head]: TargetInputs['inputs']): string | undefined {
  const before = installationAt(key, base);
  const after = installationAt(key, head);
  // `permissions` is undefined if the chart creates no roles.
  const earlier = before?.permissions?.workloadNamespaces ?? [];
  const isEmptyNow = after?.permissions?.workloadNamespaces.length === 0;
  if (earlier.length === 0 || !isEmptyNow) return undefined;
  const watched = after.config.namespaces;
  const scope = watched
    ? `all watched namespaces (${listed(watched)})`
    : 'ALL namespaces, including kube-system';
  return `workloadNamespaces is now empty, which permits Minutehand's Jobs in ${scope}; before, it permitted only ${listed(earlier)}`;
}

/**
 * Adds a warning to the ConfigMap of each installation whose `workloadNamespaces` the change empties.
 * @param referents the diff's entries for objects other than schedules, which include those ConfigMaps
 */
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
