import type { Finding } from '#core/kind/kind.ts';
import type { Referents } from '#core/model/referents.ts';
import type { FieldPath } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { nearestName, nearestOfSameVersion } from '#core/text/nearest-name.ts';

export interface ReferentField {
  readonly type: Pick<ResourceType, 'group' | 'kind'>;
  /** Empty for a cluster-scoped object. */
  readonly namespace: string;
  readonly name: string;
  readonly path: FieldPath;
  /** The consequence of the object being missing. */
  readonly why: string;
  /** A number in the name is a version, so a name with another number is not suggested. */
  readonly isVersioned?: boolean;
}

/** Builds a `ResourceType` with dummy fields, because referent lookups use only the group and kind. */
export function typeForLookup({ group, kind }: ReferentField['type']): ResourceType {
  return { group, kind, version: '', plural: '', singular: '', shortNames: [], namespaced: true };
}

/**
 * Reports a reference to an object that is not in the input. It may exist elsewhere, so this is a warning
 * only if the input has other objects of that kind.
 */
export function absentReferent(pointer: ReferentField, referents: Referents): readonly Finding[] {
  const { namespace, name, path, why } = pointer;
  const type = typeForLookup(pointer.type);
  if (referents.find(type, namespace, name).state !== 'missing') return [];
  const others = referents.inNamespace(type, namespace);
  const names = others.state === 'read' ? others.objects.map(({ metadata }) => metadata.name) : [];
  const nearest = pointer.isVersioned ? nearestOfSameVersion(name, names) : nearestName(name, names);
  return [
    {
      code: 'ReferentUnusable',
      severity: names.length > 0 ? 'warning' : 'note',
      path,
      what: `${type.kind} ${JSON.stringify(name.slice(0, 60))} was not found in the manifests`,
      why,
      ...(nearest === undefined ? {} : { fix: `did you mean ${nearest}?` }),
    },
  ];
}
