/** Turns the ConfigMaps of Minutehand's installations into objects that a diff compares setting by setting. */

import type { Candidate } from '#app/session/load/installation.ts';
import { foundIn } from '#app/session/load/releases.ts';
import type { Json, SourcedObject } from '#core/object/object.ts';
import { asObject } from '#core/object/value-at.ts';
import { omit, pick } from '#review/repository/fields/copies.ts';
import type { SideInput } from './side.ts';
import type { ConfiguredSide } from './side-settings.ts';

function withSettingsAsFields({ configMap, data }: Pick<Candidate, 'configMap' | 'data'>): SourcedObject {
  const { apiVersion, kind, metadata } = configMap.object;
  const { namespace = 'default', name } = metadata;
  const permissions = pick(asObject(configMap.object['data'] as Json), 'handover', 'workloadNamespaces');
  // The URLs in `telemetry` may contain tokens, which must not appear in a comment.
  const config = omit(data, 'telemetry');
  const object = { apiVersion, kind, metadata: { namespace, name }, ...permissions, config };
  return { ...configMap, object };
}

/** An installation that the head does not declare is managed elsewhere. Comparing it would report it as removed. */
function clusterConfigurations({ installation }: ConfiguredSide, head: SideInput): readonly SourcedObject[] {
  const namesInHead = head.input.installations.map(({ name }) => name);
  if (namesInHead.length === 0) return [];
  const isOnlyInstallation = installation.state !== 'several';
  return foundIn(installation)
    .filter(({ name }) => isOnlyInstallation || namesInHead.includes(name))
    .map(({ configMap, config }) => withSettingsAsFields({ configMap, data: config.data }));
}

export function configurationsOf(side: ConfiguredSide, opposite: SideInput): readonly SourcedObject[] {
  // Only the base can be a cluster.
  if (side.source.kind === 'cluster') return clusterConfigurations(side, opposite);
  return side.input.installations.map(withSettingsAsFields);
}
