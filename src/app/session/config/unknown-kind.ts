/** Reports the loaded manifests whose kind or version seems to be a mistake. */

import type { Diagnostic } from '#core/model/diagnostic.ts';
import { guessIntendedType } from '#core/object/intended-type.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import { apiVersionOf, groupOf, type ResourceType, versionOf } from '#core/object/resource.ts';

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

const PRE_RELEASE = /^v\d+(alpha|beta)\d+$/;

/** Reports a known kind in a removed alpha or beta version. */
export function obsoleteVersionDiagnostic(
  { object, placeOf }: SourcedObject,
  types: readonly ResourceType[],
): Diagnostic | undefined {
  const type = types.find(({ group, kind }) => kind === object.kind && group === groupOf(object.apiVersion));
  if (type === undefined) return undefined;
  if (PRE_RELEASE.test(type.version) || !PRE_RELEASE.test(versionOf(object.apiVersion))) return undefined;
  const path = ['apiVersion'];
  const place = placeOf?.(path);
  return {
    code: 'ObsoleteVersion',
    severity: 'note',
    object: keyOf(object),
    path,
    what: `${object.apiVersion} is no longer served; use ${apiVersionOf(type)}`,
    why: 'the API server rejects this version, so the object is ignored',
    ...(place === undefined ? {} : { place }),
  };
}

/** A tick only notes a removed API version. For `validate` and `diff`, it is an error. */
export function withObsoleteAsErrors(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return diagnostics.map((one) => (one.code === 'ObsoleteVersion' ? { ...one, severity: 'error' } : one));
}
