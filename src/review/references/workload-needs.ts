/** Lists the objects that a rendered workload or HelmRelease needs. */

import type { Manifest } from '#core/model/manifest.ts';
import { type JsonLeaf, leavesOf, PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { valueAt } from '#core/object/value-at.ts';
import type { Need } from '#core/run/start-problem.ts';
import { looksLikeCron } from '#core/text/cron-pattern.ts';
import { podNeeds } from '#health/next-run/pod-needs.ts';
import { fieldOf } from '#review/merge/inventory.ts';

export const CLAIM = 'PersistentVolumeClaim';
const RELEASE = 'HelmRelease';
export const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', RELEASE];

/** The last fields of a path in a chart's values, and the kind that they name. */
const VALUE_FIELDS: readonly (readonly [kind: string, ...fields: string[]])[] = [
  [CLAIM, 'existingClaim'],
  [CLAIM, 'persistentVolumeClaim', 'claimName'],
  ['Secret', 'existingSecret'],
  ['Secret', 'secretRef', 'name'],
  ['Secret', 'secretKeyRef', 'name'],
  ['Secret', 'secret', 'secretName'],
];
const OBJECT_NAME = /^[a-z\d][a-z\d.-]*$/;

function isTurnedOff({ value }: Manifest, { path }: JsonLeaf): boolean {
  return path.some((_, length) => {
    const block = path.slice(0, length);
    return valueAt(value, [...block, 'enabled']) === false || valueAt(value, [...block, 'optional']) === true;
  });
}

function kindNamedBy({ path }: JsonLeaf): string | undefined {
  const found = VALUE_FIELDS.find(([, ...fields]) =>
    fields.every((field, index) => path.at(index - fields.length) === field),
  );
  return found?.[0];
}

function releaseNeeds(release: Manifest): readonly Need[] {
  const releaseName = String(fieldOf(release, 'spec.releaseName') ?? release.key.name);
  const namespace = String(fieldOf(release, 'spec.targetNamespace') ?? release.key.namespace);
  return leavesOf(release.value).flatMap((leaf) => {
    const kind = kindNamedBy(leaf);
    if (kind === undefined || typeof leaf.value !== 'string' || isTurnedOff(release, leaf)) return [];
    return { kind, namespace, names: [leaf.value.replace(/\{\{ *\.Release\.Name *\}\}/, releaseName)] };
  });
}

function holdsSchedule({ value }: Manifest): boolean {
  return leavesOf(value).some((leaf) => leaf.path.at(-1) === 'schedule' || looksLikeCron(leaf.value));
}

/** Secrets count only for scheduled work, where a pod that cannot start goes unnoticed. */
export function workloadNeeds(workload: Manifest): readonly Need[] {
  const needs =
    workload.key.kind === RELEASE
      ? releaseNeeds(workload)
      : podNeeds(fieldOf(workload, 'spec.template.spec'));
  const kinds = holdsSchedule(workload) ? [CLAIM, 'Secret'] : [CLAIM];
  return needs.filter(({ kind }) => kinds.includes(kind)).map(({ key: _key, ...need }) => need);
}

/** Whether the name, the namespace and the key are known, and not the result of a variable or a template. */
export function isLiteralNeed({ names, namespace = '', key = '' }: Need): boolean {
  const isUnknown = [...names, namespace, key].some(
    (text) => text.includes(PLACEHOLDER_PREFIX) || text.includes('$') || text.includes('{{'),
  );
  return !isUnknown && names.every((name) => OBJECT_NAME.test(name));
}
