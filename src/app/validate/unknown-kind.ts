import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import { apiVersionOf, groupOf, type ResourceType } from '#core/object/resource.ts';
import { nearestName } from '#core/text/nearest-name.ts';

/** Whether the kind is written as a resource name, such as `cronjob`, `CronJobs` or `cj`. */
function isFormOf(kind: string, { plural, singular, shortNames }: ResourceType): boolean {
  return [plural, singular, ...shortNames].includes(kind.toLowerCase());
}

function closestKind(kind: string, types: readonly ResourceType[]): ResourceType | undefined {
  const form = types.find((type) => isFormOf(kind, type));
  if (form !== undefined) return form;
  const nearest = nearestName(
    kind,
    types.map((type) => type.kind),
  );
  return types.find((type) => type.kind === nearest);
}

/** Whether `group` is probably a typo of `known`. A group without a dot cannot belong to a custom resource. */
function isTypoOf(group: string, known: string): boolean {
  if (!group.includes('.') || group === `${known}.k8s.io`) return true;
  return nearestName(group, [known]) !== undefined;
}

/** The known type that the kind and group were probably meant to be. */
export function guessIntendedType(
  kind: string,
  group: string,
  types: readonly ResourceType[],
): ResourceType | undefined {
  // The core group has many unrelated kinds with similar names.
  const inGroup = group === '' ? [] : types.filter((type) => type.group === group);
  if (inGroup.length > 0) return closestKind(kind, inGroup);
  return types.find((type) => isFormOf(kind, type) && isTypoOf(group, type.group));
}

/** An operator may serve versions of its kind that Minutehand does not know. */
function mayBeServed({ apiVersion, kind }: KubeObject, intended: ResourceType): boolean {
  return kind === intended.kind && groupOf(apiVersion) === intended.group && intended.group.includes('.');
}

/**
 * Reports a probable typo in a kind, group or version, which would otherwise hide a schedule. It is only a
 * warning if an operator may serve that version.
 */
export function misspelledKindDiagnostic(
  { object, placeOf }: SourcedObject,
  types: readonly ResourceType[],
): Diagnostic | undefined {
  const { apiVersion, kind } = object;
  const intended = guessIntendedType(kind, groupOf(apiVersion), types);
  if (intended === undefined) return undefined;
  const right = apiVersionOf(intended);
  const wrong = [
    ...(apiVersion === right ? [] : [{ path: 'apiVersion', write: `apiVersion: ${right}` }]),
    ...(kind === intended.kind ? [] : [{ path: 'kind', write: `kind: ${intended.kind}` }]),
  ];
  const path = wrong.slice(-1).map((one) => one.path);
  if (path.length === 0) return undefined;
  const place = placeOf?.(path);
  return {
    code: 'UnknownKind',
    severity: mayBeServed(object, intended) ? 'warning' : 'error',
    object: keyOf(object),
    path,
    what: `${kind} of ${apiVersion} is not a known type`,
    why: 'the object is ignored',
    fix: `use ${wrong.map(({ write }) => write).join(' and ')}`,
    ...(place === undefined ? {} : { place }),
  };
}
