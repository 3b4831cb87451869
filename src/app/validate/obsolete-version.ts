import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyOf } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { apiVersionOf, groupOf, type ResourceType, versionOf } from '#core/object/resource.ts';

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
