import { CLAIM, type ResourceType } from '#core/object/resource.ts';
import { type Definition, readDefinitions } from '#test/cluster/world/definitions.ts';
import type { Manifest, Site, Stored } from './site.ts';
import { OPERATOR_TYPES } from './types.ts';

/** Velero and Argo Workflows write their status to the main resource. */
const hasStatusSubresource = ({ group }: ResourceType) => !['velero.io', 'argoproj.io'].includes(group);

export function schemaless(type: ResourceType): Definition {
  const { group, version, kind, plural } = type;
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  const subresources = hasStatusSubresource(type) ? { status: {} } : {};
  const versions = [{ name: version, served: true, storage: true, schema, subresources }];
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    // A group under k8s.io needs this annotation.
    metadata: { name: `${plural}.${group}`, annotations: { 'api-approved.kubernetes.io': 'unapproved' } },
    spec: { group, scope: 'Namespaced', names: { kind, plural }, versions },
  } as Definition;
}

/** The CRDs in the directory `MINUTEHAND_TEST_CRDS`, and schemaless ones for the groups that it lacks. */
export async function operatorDefinitions(): Promise<readonly Definition[]> {
  const directory = process.env['MINUTEHAND_TEST_CRDS'];
  const real = directory ? await readDefinitions(directory) : [];
  if (directory && real.length === 0) throw new Error(`${directory} has no CRDs`);
  return Object.values(OPERATOR_TYPES).map((type) => {
    const name = `${type.plural}.${type.group}`;
    if (!real.some(({ spec }) => spec.group === type.group)) return schemaless(type);
    const found = real.find(({ metadata }) => metadata.name === name);
    if (found === undefined) throw new Error(`${directory} lacks the CRD ${name}`);
    return found;
  });
}

/** Writes a status as the kind's operator would have at that time. */
export function writeOperatorStatus(
  site: Site,
  at: number,
  type: ResourceType,
  name: string,
  status: object,
) {
  const subresource = hasStatusSubresource(type) ? 'status' : undefined;
  return site.patchAt(at, type, name, { status }, 'operator', subresource);
}

/** Creates an object at one time, and writes its status at the same time or a later one. */
export async function createWithStatus(
  site: Site,
  type: ResourceType,
  { status, ...manifest }: Manifest & { readonly status: object },
  created: number,
  updated = created,
): Promise<Stored> {
  const object = await site.createAt(created, type, manifest);
  await writeOperatorStatus(site, updated, type, object.metadata.name, status);
  return object;
}

export function condition(time: string, type: string, status: string, reason: string, message = '') {
  return { type, status, reason, message, lastTransitionTime: time };
}

/** Creates a claim for a backup to name. */
export function createClaim(site: Site, name: string) {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  return site.create(CLAIM, { metadata: { name }, spec });
}
