import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { apiVersionOf, type ResourceType } from '#core/object/resource.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { call } from '#test/cluster/support/etcd.ts';
import { until } from '#test/cluster/support/until.ts';
import { listAll, MERGE, mustRequest } from '#test/cluster/world/api.ts';

const PATIENCE_MS = 180_000;
const POLL_MS = 250;

export interface Stored<Status = Record<string, unknown>> {
  apiVersion: string;
  kind: string;
  metadata: {
    name: string;
    uid: string;
    creationTimestamp: string;
    deletionTimestamp?: string;
    resourceVersion?: string;
    ownerReferences?: { uid: string }[];
    managedFields?: { manager: string; time: string }[];
  };
  spec: Record<string, unknown>;
  status: Status;
}

export interface Manifest {
  readonly metadata?: object;
  readonly [field: string]: unknown;
}

/** The name of a schedule, unless its site has another. */
export const NAME = 'main';

export const secondsOf = (time: string): number => Date.parse(time) / 1000;
const base64 = (text: string): string => Buffer.from(text).toString('base64');

export function ownedBy({ apiVersion, kind, metadata: { name, uid } }: Stored<unknown>, controller = true) {
  return { ownerReferences: [{ apiVersion, kind, name, uid, controller }] };
}

/** Sets the times that the API server chose: that of the creation, and that of every write so far. */
export function stamp({ metadata }: Stored<unknown>, time: string): void {
  metadata.creationTimestamp = time;
  for (const entry of metadata.managedFields ?? []) entry.time = time;
}

/** The namespace and the clock of one situation. Offsets are seconds from the slot. */
export class Site {
  readonly server: ApiServer;
  readonly namespace: string;
  readonly slot: number;
  readonly name: string;
  /** The offset at which the slot's run really began. Measuring from here cancels the machine's delays. */
  began = 0;

  constructor(server: ApiServer, namespace: string, slot: number, name = NAME) {
    this.name = name;
    this.server = server;
    this.namespace = namespace;
    this.slot = slot;
  }

  time(offset: number): string {
    return formatInstant(instant(this.slot + offset));
  }

  hourly(offset = 0): string {
    return `${new Date(this.time(offset)).getUTCMinutes()} * * * *`;
  }

  daily(offset = 0): string {
    return this.hourly(offset).replace('*', String(new Date(this.time(offset)).getUTCHours()));
  }

  /** At the slot's time of day, on the weekdays of these offsets. */
  weekly(...offsets: readonly number[]): string {
    return this.daily().replace(/\*$/, offsets.map((one) => new Date(this.time(one)).getUTCDay()).join(','));
  }

  private path(type: ResourceType, target: object, query: Record<string, string> = {}): string {
    return resourcePath(type, { namespace: type.namespaced ? this.namespace : '', ...target }, query);
  }

  private async send<T>(...request: [method: string, path: string, body?: unknown, type?: string]) {
    return (await mustRequest(this.server, ...request)) as unknown as T;
  }

  create(type: ResourceType, manifest: Manifest, query: Record<string, string> = {}): Promise<Stored> {
    const path = this.path(type, {}, { fieldManager: 'gitops', fieldValidation: 'Strict', ...query });
    const metadata = { name: this.name, ...manifest.metadata };
    return this.send('POST', path, {
      apiVersion: apiVersionOf(type),
      kind: type.kind,
      ...manifest,
      metadata,
    });
  }

  /** Creates an object and backdates it to `offset`. */
  async createAt(offset: number, type: ResourceType, manifest: Manifest): Promise<Stored> {
    const created = await this.create(type, manifest);
    await this.rewrite(type, created.metadata.name, (object) => stamp(object, this.time(offset)));
    return created;
  }

  patch(type: ResourceType, name: string, patch: object, fieldManager = 'gitops', subresource?: 'status') {
    const path = this.path(type, { name, subresource }, { fieldManager, fieldValidation: 'Strict' });
    return this.send<Stored>('PATCH', path, patch, MERGE);
  }

  /** Patches an object and backdates the write to `offset`. */
  async patchAt(offset: number, ...[type, name, patch, manager = 'gitops', part]: Parameters<Site['patch']>) {
    await this.patch(type, name, patch, manager, part);
    await this.rewrite(type, name, ({ metadata }) => {
      for (const entry of metadata.managedFields ?? [])
        if (entry.manager === manager) entry.time = this.time(offset);
    });
  }

  get<T = Stored>(type: ResourceType, name = this.name): Promise<T> {
    return this.send('GET', this.path(type, { name }));
  }

  async list<T = Stored>(type: ResourceType): Promise<readonly T[]> {
    return (await listAll(this.server, type, this.namespace)) as unknown as T[];
  }

  remove(type: ResourceType, name: string): Promise<unknown> {
    const options = { gracePeriodSeconds: 0, propagationPolicy: 'Background' };
    return this.send('DELETE', this.path(type, { name }), options);
  }

  /** Polls slowly, because many sites share the server. */
  until<T>(what: string, ask: () => Promise<T | false | undefined>): Promise<T> {
    return until(what, async () => (await ask()) || sleep(POLL_MS, undefined), PATIENCE_MS);
  }

  /**
   * Writes to the test server's etcd, because the API does not accept a creation time.
   * @returns false if the stored object is not at the given resource version (0 for a new one)
   */
  async store(type: ResourceType, object: Stored<unknown>): Promise<boolean> {
    const { resourceVersion = '0', ...metadata } = object.metadata;
    const group = ['', 'batch'].includes(type.group) ? '' : `${type.group}/`;
    const key = base64(`/registry/${group}${type.plural}/${this.namespace}/${metadata.name}`);
    const { status, body } = await call(join(this.server.folder, 'etcd.sock'), 'POST', '/v3/kv/txn', {
      compare: [{ key, target: 'MOD', result: 'EQUAL', modRevision: resourceVersion }],
      success: [{ requestPut: { key, value: base64(JSON.stringify({ ...object, metadata })) } }],
    });
    if (status !== 200) throw new Error(`etcd rejected a write: ${JSON.stringify(body)}`);
    return 'succeeded' in body;
  }

  async rewrite<T extends Stored<unknown> = Stored>(
    type: ResourceType,
    name: string,
    edit: (object: T) => void,
  ) {
    return this.until(`${type.kind} ${name} is rewritten`, async () => {
      const object = await this.get<T>(type, name);
      edit(object);
      return (await this.store(type, object)) && object;
    });
  }
}
