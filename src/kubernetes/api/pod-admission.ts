/** Finds the rules of a namespace that reject a Job's pod, even if nothing else runs there. */

import type { Live } from '#core/kind/driver.ts';
import { lastWrittenAt } from '#core/kind/edited-at.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { itemsAt, memberAt, textAt, textMembers, valueAt } from '#core/object/value-at.ts';
import type { StartProblem } from '#core/run/start-problem.ts';
import { nodeProblems } from './node-selection.ts';
import { containersOf, securityViolation } from './pod-security.ts';
import { exceedsQuantity, parseQuantity } from './quantity.ts';

const QUOTA = resourceType('', 'v1', 'ResourceQuota', 'resourcequotas');
const LIMIT_RANGE = resourceType('', 'v1', 'LimitRange', 'limitranges');
const ENFORCE_LABEL = 'pod-security.kubernetes.io/enforce';
const COUNTS = ['pods', 'count/pods', 'count/jobs.batch'];
/** A quota on one of these rejects a container that does not state it. */
const MUST_BE_STATED = /^(?:(?:requests|limits)\.)?(?:cpu|memory)$/;

/** An item of a LimitRange. */
interface Range {
  readonly object: KubeObject;
  readonly item: Json;
}

/** Splits a quota's name, such as `limits.cpu` or `memory`. */
function fieldOf(name: string): readonly [side: string, resource: string] {
  const [, side = 'requests', resource = name] = /^(requests|limits)\.(.+)$/.exec(name) ?? [];
  return [side, resource];
}

/** What a container asks for, after the defaults of the API server and of the LimitRanges. */
function demandOf(container: Json, name: string, ranges: readonly Range[]): Json | undefined {
  const [side, resource] = fieldOf(name);
  const stated = valueAt(container, ['resources', side, resource]);
  const limit = valueAt(container, ['resources', 'limits', resource]);
  const field = side === 'limits' ? 'default' : 'defaultRequest';
  const defaults = ranges.flatMap(({ item }) => valueAt(item, [field, resource]) ?? []);
  return stated ?? limit ?? defaults[0];
}

function numberOf(value: Json | undefined): number {
  const quantity = parseQuantity(value);
  return quantity?.digits ? Number(`${quantity.digits}e${quantity.exponent}`) : 0;
}

/** Returns the demand that exceeds the maximum: that of one container, or the sum of those that run together. */
function excessOf(pod: Json | undefined, name: string, maximum: string, ranges: readonly Range[]): string {
  if (COUNTS.includes(name)) return exceedsQuantity(1, maximum) ? '1' : '';
  const demandsOf = (containers: readonly Json[]): readonly Json[] =>
    containers.flatMap((one) => demandOf(one, name, ranges) ?? []);
  const single = demandsOf(containersOf(pod)).find((one) => exceedsQuantity(one, maximum));
  if (single !== undefined) return String(single);
  const together = demandsOf(itemsAt(pod, 'containers'));
  const sum = together.reduce<number>((total, one) => total + numberOf(one), 0);
  // The margin absorbs rounding, as in 0.1 + 0.2.
  return sum > numberOf(maximum) * (1 + 1e-9) ? together.join('+') : '';
}

function nameOf({ kind, metadata }: KubeObject): string {
  return `${kind} ${metadata.name}`;
}

/** A quota with scopes may not apply to the pod. */
function hardLimitsOf({ spec }: KubeObject): readonly (readonly [string, string])[] {
  if (memberAt(spec, 'scopes') || memberAt(spec, 'scopeSelector')) return [];
  return Object.entries(textMembers(memberAt(spec, 'hard')));
}

function exceededQuota(pod: Json | undefined, quota: KubeObject, ranges: readonly Range[]): string | [] {
  for (const [name, maximum] of hardLimitsOf(quota)) {
    const excess = excessOf(pod, name, maximum, ranges);
    if (excess) return `its Job needs ${name}=${excess}, but ${nameOf(quota)} allows ${maximum}`;
  }
  return [];
}

/** Returns a predicate such as `allows 1Gi`, if the range rejects an amount that a container states. */
function rangeRule(item: Json, container: Json, resource: string, value: string): string | undefined {
  const [max, min, fallback] = ['max', 'min', 'default'].map((one) => valueAt(item, [one, resource]));
  if (exceedsQuantity(value, max)) return `allows ${max}`;
  if (textAt(item, 'type') !== 'Container') return undefined;
  if (exceedsQuantity(min, value)) return `requires at least ${min}`;
  const hasLimit = valueAt(container, ['resources', 'limits', resource]) !== undefined;
  return !hasLimit && exceedsQuantity(value, fallback) ? `sets the limit to ${fallback}` : undefined;
}

function violatedRange(pod: Json | undefined, { object, item }: Range): string | [] {
  for (const container of containersOf(pod))
    for (const side of ['limits', 'requests'])
      for (const [resource, value] of Object.entries(textMembers(valueAt(container, ['resources', side])))) {
        const rule = rangeRule(item, container, resource, value);
        if (rule) return `its Job needs ${side}.${resource}=${value}, but ${nameOf(object)} ${rule}`;
      }
  return [];
}

/** A webhook may add the missing amounts, so this is only a doubt. */
function unstatedAmount(
  pod: Json | undefined,
  quota: KubeObject,
  ranges: readonly Range[],
): StartProblem | [] {
  if (memberAt(pod, 'resources')) return [];
  const isUnstated = (name: string): boolean =>
    MUST_BE_STATED.test(name) && containersOf(pod).some((one) => demandOf(one, name, ranges) === undefined);
  const names = hardLimitsOf(quota)
    .map(([name]) => name)
    .filter(isUnstated);
  if (names.length === 0) return [];
  return {
    effect: 'doubt',
    isLikely: true,
    what: `${nameOf(quota)} rejects its pod, which does not set ${names.join(', ')}`,
    fix: 'set the resources of each container, or add a LimitRange with defaults',
    since: lastWrittenAt(quota),
  };
}

/** The cluster may exempt the pod, or a webhook may correct it, so this is only a doubt. */
function securityDoubts(pod: Json | undefined, name: string, live: Live): readonly StartProblem[] {
  // Most pods break `restricted`. One that does not needs no request.
  if (securityViolation(pod, 'restricted') === undefined) return [];
  const found = live.object({ group: '', kind: 'Namespace', namespace: '', name });
  if (found.state !== 'found') return [];
  const level = found.object.metadata.labels?.[ENFORCE_LABEL] ?? '';
  const violation = securityViolation(pod, level);
  if (violation === undefined) return [];
  const what = `the namespace enforces the Pod Security level ${level}, which ${violation}`;
  return [{ effect: 'doubt', isLikely: true, what, since: lastWrittenAt(found.object, ENFORCE_LABEL) }];
}

export function admissionProblems(
  pod: Json | undefined,
  namespace: string,
  live: Live,
): readonly StartProblem[] {
  const quotas = objectsIfRead(live.labelled({ type: QUOTA, namespace, labels: {} }));
  const limitRanges = live.labelled({ type: LIMIT_RANGE, namespace, labels: {} });
  const ranges = objectsIfRead(limitRanges).flatMap((object) =>
    itemsAt(object.spec, 'limits').map((item) => ({ object, item })),
  );
  const defaults = ranges.filter(({ item }) => textAt(item, 'type') === 'Container');
  const [rejection] = [
    ...quotas.flatMap((quota) => exceededQuota(pod, quota, defaults)),
    ...ranges.flatMap((range) => violatedRange(pod, range)),
  ];
  if (rejection !== undefined) return [{ effect: 'fails', what: rejection }];
  // An unread LimitRange may supply the amounts.
  const checked = limitRanges.state === 'read' ? quotas : [];
  return [
    ...checked.flatMap((quota) => unstatedAmount(pod, quota, defaults)),
    ...securityDoubts(pod, namespace, live),
    ...nodeProblems(pod, live),
  ];
}
