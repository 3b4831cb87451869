import { typesOf } from '#core/kind/types-of.ts';
import { FIELD_MANAGER } from '#core/kind/writer.ts';
import { EVENT, type ResourceType } from '#core/object/resource.ts';
import { KINDS } from '#kinds.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { MERGE, mustRequest, pathOf } from '#test/cluster/world/api.ts';
import { mustKubectl } from './must-kubectl.ts';

/** An object as kubectl prints it. */
export interface StoredObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly uid: string;
    readonly resourceVersion: string;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly finalizers?: readonly string[];
  };
  readonly status?: unknown;
  /** Set only on events. */
  readonly reportingController?: string;
}

/** The resource types that a tick reads. */
const TYPES: readonly ResourceType[] = [...new Set([...typesOf(KINDS), EVENT])];

function typeName({ plural, group }: ResourceType): string {
  return group === '' ? plural : `${plural}.${group}`;
}

/** Dumps a tick's input for one namespace, including cluster-scoped objects. */
export function dump(server: ApiServer, namespace: string, format: 'yaml' | 'json'): Promise<string> {
  return mustKubectl(server, ['get', '-n', namespace, TYPES.map(typeName).join(','), '-o', format]);
}

/** Returns `kind name`. No kind occurs in two API groups here. */
export function nameOf({ kind, name }: { readonly kind: string; readonly name: string }): string {
  return `${kind} ${name}`;
}

/** Returns a tick's input by name. Skips events from other controllers, which the API server may emit at any time. */
export async function storedObjects(
  server: ApiServer,
  namespace: string,
): Promise<ReadonlyMap<string, StoredObject>> {
  const { items } = JSON.parse(await dump(server, namespace, 'json')) as {
    readonly items: readonly StoredObject[];
  };
  const ours = items.filter((item) => item.kind !== EVENT.kind || item.reportingController === FIELD_MANAGER);
  return new Map(ours.map((item) => [nameOf({ kind: item.kind, name: item.metadata.name }), item]));
}

/** Deletes a tick's input. Removes finalizers too, because their controllers do not run here. */
export async function clear(server: ApiServer, namespace: string): Promise<void> {
  for (const { kind, metadata } of (await storedObjects(server, namespace)).values()) {
    const type = TYPES.find((one) => one.kind === kind);
    if (type === undefined) throw new Error(`no resource for ${kind}`);
    const path = pathOf({ type, namespace: metadata.namespace ?? '', name: metadata.name });
    if (metadata.finalizers !== undefined) {
      await mustRequest(server, 'PATCH', path, { metadata: { finalizers: null } }, MERGE);
    }
    await mustRequest(server, 'DELETE', path, { propagationPolicy: 'Background' });
  }
}
