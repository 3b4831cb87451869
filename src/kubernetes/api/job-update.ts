import { isObject, sameValue } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { asObject, itemsAt, memberAt } from '#core/object/value-at.ts';
import { equalsIgnoringDefaults, withoutApiDefaults } from './api-defaults.ts';
import { isList } from './field.ts';
import { type FieldProblem, type Issue, issueAt } from './issue.ts';

/** Immutable fields and their defaults. */
const FIXED: readonly (readonly [field: string, unset: Json])[] = [
  ['selector', null],
  ['completionMode', 'NonIndexed'],
  ['podFailurePolicy', null],
  ['backoffLimitPerIndex', null],
  ['managedBy', null],
  ['successPolicy', null],
];

/** Scheduling directives, which are mutable while a Job is suspended. */
const DIRECTIVES = ['nodeSelector', 'tolerations', 'schedulingGates'] as const;

/** Unlike the API server, this omits non-scalar values from the message. */
function rejected(field: FieldPath, value: Json, fault: Pick<FieldProblem, 'detail' | 'fix'>): Issue {
  const isShown = value === null || typeof value !== 'object';
  return issueAt(['spec', ...field], { kind: 'invalid', ...fault, ...(isShown ? { value } : {}) });
}

function immutable(field: FieldPath, value: Json, note = ''): Issue {
  const fix = `revert the change, or create a Job with a different name${note}`;
  return rejected(field, value, { detail: 'field is immutable', fix });
}

function fixedFields(old: JsonObject, fresh: JsonObject): readonly Issue[] {
  return FIXED.flatMap(([field, unset]) => {
    const [before, after] = [old[field] ?? unset, fresh[field] ?? unset];
    if (equalsIgnoringDefaults(field, before, after)) return [];
    // A stored Job has a selector, and may have lost managedBy when it was created.
    const mayBeDropped = field === 'managedBy' && before === null && old.selector !== undefined;
    const note = mayBeDropped ? '; Kubernetes before 1.32 drops this field, so remove it there' : '';
    return [immutable([field], after, note)];
  });
}

interface Counts {
  readonly completions: Json;
  readonly parallelism: Json;
}

/** If both counts are unset, both default to 1. */
function defaulted(completions: Json, parallelism: Json): Counts {
  if (completions === null && parallelism === null) return { completions: 1, parallelism: 1 };
  return { completions, parallelism: parallelism ?? 1 };
}

/** A field keeps its stored value if neither manifest sets it, and is reset if only the old one does. */
function countsOf(old: JsonObject, fresh: JsonObject): readonly [Counts, Counts] {
  const stored = defaulted(old.completions ?? null, old.parallelism ?? null);
  const kept = (field: keyof Counts): Json =>
    fresh[field] ?? ((old[field] ?? null) === null ? stored[field] : null);
  return [stored, defaulted(kept('completions'), kept('parallelism'))];
}

function completionIssues(old: JsonObject, fresh: JsonObject): readonly Issue[] {
  const [before, after] = countsOf(old, fresh);
  const { completions, parallelism } = after;
  if (sameValue(before.completions, completions)) return [];
  if (fresh.completionMode !== 'Indexed') return [immutable(['completions'], completions)];
  // `checkJobSpec` reports missing completions for an Indexed Job.
  if (completions === null || sameValue(completions, parallelism)) return [];
  const detail = 'can only be modified in tandem with spec.parallelism';
  return [rejected(['completions'], completions, { detail, fix: 'set both to the same value' })];
}

/** Whether the Job is suspended and has no pods, which makes parts of its template mutable. */
function isOpen({ spec, status }: KubeObject): boolean {
  if (memberAt(spec, 'suspend') !== true) return false;
  const isMarked = itemsAt(status, 'conditions').some(
    (one) => isObject(one) && one.type === 'Suspended' && one.status === 'True',
  );
  const hasBegun = (memberAt(status, 'startTime') ?? null) !== null;
  return (!hasBegun || isMarked) && (memberAt(status, 'active') ?? 0) === 0;
}

function withoutDirectives({ affinity, ...others }: Record<string, Json>): JsonObject {
  for (const name of DIRECTIVES) delete others[name];
  const { nodeAffinity: _free, ...bound } = asObject(affinity);
  return Object.keys(bound).length === 0 ? others : { ...others, affinity: bound };
}

/** Copies resources between containers with the same name and position. */
function withResourcesOf(containers: Json | undefined, source: Json | undefined): Json | undefined {
  if (containers === undefined || source === undefined || !isList(containers) || !isList(source))
    return containers;
  if (containers.length !== source.length) return containers;
  return containers.map((container, index) => {
    const other = source[index] ?? null;
    if (!isObject(container) || !isObject(other) || container.name !== other.name) return container;
    const { resources: _old, ...rest } = container;
    const { resources } = other;
    return resources === undefined ? rest : { ...rest, resources };
  });
}

/** A suspended Job may change only scheduling directives, labels, annotations and resources. */
function isKept(old: JsonObject, fresh: JsonObject): boolean {
  const [before, after] = [withoutDirectives(old), withoutDirectives(fresh)];
  const adjusted: Record<string, Json> = { ...before };
  for (const field of ['containers', 'initContainers']) {
    const containers = withResourcesOf(before[field], after[field]);
    if (containers !== undefined) adjusted[field] = containers;
  }
  return sameValue(adjusted, after);
}

function templateIssues(old: KubeObject, fresh: JsonObject): readonly Issue[] {
  const before = withoutApiDefaults(memberAt(old.spec, 'template'), 'template');
  const after = withoutApiDefaults(fresh.template, 'template');
  if (sameValue(before, after)) return [];
  if (!isOpen(old)) return [immutable(['template'], {})];
  return isKept(asObject(memberAt(before, 'spec')), asObject(memberAt(after, 'spec')))
    ? []
    : [immutable(['template', 'spec'], {})];
}

/** Applies the Job update rules of Kubernetes 1.36. The arguments are successive manifests or stored objects. */
export function checkJobUpdate(old: KubeObject, fresh: KubeObject): readonly Issue[] {
  const [before, after] = [asObject(old.spec), asObject(fresh.spec)];
  return [...completionIssues(before, after), ...templateIssues(old, after), ...fixedFields(before, after)];
}
