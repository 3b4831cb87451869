import type { DatabaseKind } from '#core/kind/backup-rules.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import { type Observed, objectsOf } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { Json, KubeObject, ObjectKey, Place, SourcedObject } from '#core/object/object.ts';
import { CLAIM, groupOf, STATEFUL_SET } from '#core/object/resource.ts';
import { podNamesOf } from '#core/object/stateful-set.ts';
import { itemsAt, memberAt, textMember, textMembers, valueAt } from '#core/object/value-at.ts';

/** A claim, a claim template or a database. */
export interface DataStore {
  readonly key: ObjectKey;
  readonly volume?: string | undefined;
  readonly place?: Place | undefined;
  /** The object whose annotations apply to all claims. */
  readonly owner?: KubeObject | undefined;
  readonly isDatabase?: boolean;
  /** Never empty. It includes the claims that a controller has yet to create. */
  readonly claims: readonly KubeObject[];
  /** The claims of a StatefulSet or database that have a manifest of their own. */
  readonly declaredClaims?: readonly SourcedObject[];
  /** Set if the object is not in the input: the IDs of the unrendered inputs that mention it. */
  readonly mentionedBy?: readonly string[] | undefined;
}

/** Builds an object from a claim template or a pod template. */
export function fromTemplate(
  { kind, namespace, name }: Omit<ObjectKey, 'group'>,
  template?: Json,
  moreLabels?: Json,
): KubeObject {
  const metadata = memberAt(template, 'metadata');
  const labels = { ...textMembers(memberAt(metadata, 'labels')), ...textMembers(moreLabels) };
  const annotations = textMembers(memberAt(metadata, 'annotations'));
  const spec = memberAt(template, 'spec') ?? {};
  return { apiVersion: 'v1', kind, metadata: { namespace, name, labels, annotations }, spec };
}

export function claimTemplatesOf({ spec }: KubeObject): readonly { volume: string; template: Json }[] {
  return itemsAt(spec, 'volumeClaimTemplates').map((template) => ({
    volume: textMember(memberAt(template, 'metadata'), 'name') ?? '',
    template,
  }));
}

function templateData(
  { object, placeOf }: SourcedObject,
  claims: ReadonlyMap<string, KubeObject>,
): DataStore[] {
  const key = keyOf(object);
  const labels = valueAt(object.spec ?? null, ['selector', 'matchLabels']);
  return claimTemplatesOf(object).map(({ volume, template }, index) => ({
    key,
    volume,
    place: placeOf?.(['spec', 'volumeClaimTemplates', index]),
    owner: object,
    claims: podNamesOf(object).map((pod) => {
      const claim = fromTemplate({ ...key, kind: CLAIM.kind, name: `${volume}-${pod}` }, template, labels);
      return claims.get(keyId(keyOf(claim))) ?? claim;
    }),
  }));
}

function databaseData(
  { object, placeOf }: SourcedObject,
  kind: DatabaseKind,
  all: readonly KubeObject[],
): DataStore {
  const key = keyOf(object);
  const claims = all.filter((claim) => kind.owns(key, claim));
  return {
    key,
    place: placeOf?.([]),
    owner: object,
    isDatabase: true,
    claims: claims.length > 0 ? claims : [kind.firstClaim(object)],
  };
}

/**
 * Lists the claims, claim templates and databases. Claims of a StatefulSet or database are grouped under their
 * owner.
 */
export function declaredDataStores(observed: Observed, kinds: readonly DatabaseKind[]): readonly DataStore[] {
  const sources = objectsOf(observed, CLAIM);
  const claims = new Map(sources.map(({ object }) => [keyId(keyOf(object)), object]));
  const byNamespace = Map.groupBy(claims.values(), ({ metadata }) => metadata.namespace);
  const databases = kinds.flatMap((kind) =>
    objectsOf(observed, kind.resource).map((source) =>
      databaseData(source, kind, byNamespace.get(source.object.metadata.namespace) ?? []),
    ),
  );
  // Some operators run a database as a StatefulSet.
  const inDatabase = new Set(databases.flatMap((one) => one.claims));
  const templates = objectsOf(observed, STATEFUL_SET).flatMap((source) => templateData(source, claims));
  const groups = [
    ...templates.filter((one) => !one.claims.some((claim) => inDatabase.has(claim))),
    ...databases,
  ];
  const grouped = new Set(groups.flatMap((one) => one.claims));
  const single = sources
    .filter(({ object }) => !grouped.has(object))
    .map(
      ({ object, placeOf }): DataStore => ({ key: keyOf(object), place: placeOf?.([]), claims: [object] }),
    );
  const sourceOf = new Map(sources.map((source) => [source.object, source]));
  const withDeclared = groups.map((one) => ({
    ...one,
    declaredClaims: one.claims.flatMap((claim) => sourceOf.get(claim) ?? []),
  }));
  return [...single, ...withDeclared];
}

/** Whether a backup operator created the claim as a cache, a temporary copy or a pod's work volume. */
export function isScratchClaim({ metadata }: KubeObject, kinds: readonly BaseKind[]): boolean {
  const owners = metadata.ownerReferences ?? [];
  if (owners.some(({ kind, name }) => kind === 'Pod' && metadata.name === `${name}-work`)) return true;
  return owners.some((owner) =>
    kinds.some(
      ({ resource, backups }) =>
        resource.group === groupOf(owner.apiVersion) &&
        backups?.scratchOwners?.some(
          ({ kind, suffix = '' }) => kind === owner.kind && metadata.name.endsWith(suffix),
        ),
    ),
  );
}
