/** Notices the namespaces whose writes are slow, and limits how long a tick waits for them. */

import { typeId } from '#core/model/observed.ts';
import { LEASE, type ResourceType } from '#core/object/resource.ts';
import type { Store, WriteResult } from '#store/port.ts';
import { createNamespaceQueue, type NamespaceQueue } from './namespace-queue.ts';

/** A write that takes this long makes its namespace slow. */
const SLOW_MS = 2000;
/** A write that fails after this long has hung. The retries of an immediate error take less. */
const HANG_MS = 5000;
/** One write that hangs may be due to its object. After this many in a row, similar writes are not sent. */
const MAX_HANGS = 2;
/** How long after the deadline a slow namespace may still record why its write was abandoned. */
const RECORDING_MS = 1000;

const ABANDONED: WriteResult = {
  ok: false,
  failure: { kind: 'transient', message: 'no response before the tick ran out of time', isAbandoned: true },
};

/** Shared by all writes of one tick. */
export interface Isolation {
  readonly queue: NamespaceQueue;
  /** Whether the namespace is slow, and the tick has no more time for it. */
  readonly isPutOff: (namespace: string) => boolean;
}

/** Returns an isolation that waits for every namespace. */
export function withoutIsolation({ writesAtOnce }: Store): Isolation {
  return { queue: createNamespaceQueue(writesAtOnce), isPutOff: () => false };
}

function transientFailure(message: string): WriteResult {
  return { ok: false, failure: { kind: 'transient', message } };
}

/**
 * @param deadlineMs the elapsed time at which the tick stops waiting for slow writes
 * @returns the store to write to, and the isolation that it keeps up to date
 */
export function isolateNamespaces<S extends Store>(
  store: S,
  elapsedMs: () => number,
  deadlineMs: number,
): { store: S; isolation: Isolation } {
  if (store.writesAtOnce === 1) return { store, isolation: withoutIsolation(store) };
  const queue = createNamespaceQueue(store.writesAtOnce);
  const leftMs = (): number => deadlineMs - elapsedMs();
  /** The errors of consecutive hangs, by namespace, type and verb. */
  const hangs = new Map<string, readonly string[]>();

  /** The server may still apply an abandoned write. Run names and preconditions make that safe. */
  function awaitWrite(namespace: string, write: Promise<WriteResult>): Promise<WriteResult> {
    const abandoned = Promise.withResolvers<WriteResult>();
    const abandon = (): void => abandoned.resolve(ABANDONED);
    let timer = setTimeout(() => {
      queue.markSlow(namespace);
      if (Number.isFinite(leftMs())) timer = setTimeout(abandon, Math.max(0, leftMs()));
    }, SLOW_MS);
    return Promise.race([write, abandoned.promise]).finally(() => clearTimeout(timer));
  }

  async function watch(
    verb: string,
    type: ResourceType,
    { namespace = '' }: { readonly namespace?: string | undefined },
    send: () => Promise<WriteResult>,
  ): Promise<WriteResult> {
    // Leases hold the alerts and the run history, for which the time is being saved.
    if (type === LEASE) return send();
    const id = `${namespace} ${typeId(type)} ${verb}`;
    const earlier = hangs.get(id) ?? [];
    if (earlier.length >= MAX_HANGS)
      return transientFailure(`${earlier[0]} (for similar writes in ${namespace}, so this one was not sent)`);
    const started = elapsedMs();
    const result = await awaitWrite(namespace, send());
    const hasHung = !result.ok && result.failure.kind === 'transient' && elapsedMs() - started >= HANG_MS;
    if (hasHung) hangs.set(id, [...(hangs.get(id) ?? []), result.failure.message]);
    else hangs.delete(id);
    return result;
  }

  const writes: Partial<Store> = {
    create: (type, object) => watch('create', type, object.metadata, () => store.create(type, object)),
    applyStatus: (type, key, ...rest) =>
      watch('status', type, key, () => store.applyStatus(type, key, ...rest)),
    annotate: (type, key, ...rest) => watch('patch', type, key, () => store.annotate(type, key, ...rest)),
    removeFinalizers: (type, key, ...rest) =>
      watch('patch', type, key, () => store.removeFinalizers(type, key, ...rest)),
    delete: (type, key, ...rest) => watch('delete', type, key, () => store.delete(type, key, ...rest)),
  };
  const { mergePatch, annotateThroughStatus } = store;
  if (annotateThroughStatus !== undefined)
    writes.annotateThroughStatus = (type, key, ...rest) =>
      watch('status', type, key, () => annotateThroughStatus(type, key, ...rest));
  if (mergePatch !== undefined)
    writes.mergePatch = (type, key, ...rest) =>
      watch('patch', type, key, () => mergePatch(type, key, ...rest));
  const isPutOff = (namespace: string): boolean => queue.isSlow(namespace) && leftMs() <= -RECORDING_MS;
  return { store: { ...store, ...writes }, isolation: { queue, isPutOff } };
}
