import type { Diagnostic } from '#core/model/diagnostic.ts';
import { guessIntendedType } from '#core/object/intended-type.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import { apiVersionOf, groupOf, type ResourceType } from '#core/object/resource.ts';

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
