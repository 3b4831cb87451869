import type { Session, StoreRef } from '#app/load/session.ts';
import type { Optional, WriteOptions } from '#app/options.ts';
import { invalidOptions, MinutehandError } from '#app/result.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { progressReporter } from './progress.ts';

export type WaitOptions = Optional<{
  /** Waits this long for the result. The status is then `partial` unless the result is a success. */
  waitSeconds: number;
}>;

const POLL_MS = 1000;

export function assertCanWait(ref: StoreRef, { waitSeconds, dryRun }: WaitOptions & WriteOptions): void {
  if (waitSeconds !== undefined && (dryRun !== undefined || ref.kind !== 'cluster'))
    throw invalidOptions('waiting for the result needs a cluster and cannot be used with `dryRun`');
}

/** Shows the notices now, so that a wait does not hold them back until it is too late to act. */
export function announceNotices({ ports, notices }: Session): void {
  if (ports.announce) notices.splice(0).forEach(ports.announce);
}

/** Returns the objects once none is open, or as they are when the time is up. A failed read is tried again. */
export async function awaitObjects(
  session: Session,
  type: ResourceType,
  objects: readonly KubeObject[],
  seconds: number,
  isOpen: (object: KubeObject) => boolean,
): Promise<readonly KubeObject[]> {
  const { store, ports } = session;
  const isShown = (session.options as WaitOptions).waitSeconds !== undefined;
  if (isShown) announceNotices(session);
  const report = progressReporter(session);
  const reread = async (object: KubeObject): Promise<KubeObject> => {
    const read = await store.get(type, keyOf(object));
    if (read.state === 'missing')
      throw new MinutehandError(
        'NotFound',
        `${type.kind} ${object.metadata.name} was deleted before its result was read`,
      );
    return read.state === 'found' ? read.object : object;
  };
  let latest = objects;
  const end = performance.now() + seconds * 1000;
  while (performance.now() < end && latest.some(isOpen) && !ports.isStopped()) {
    if (isShown) await Promise.all(latest.filter(isOpen).map(report));
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    latest = await Promise.all(latest.map((object) => (isOpen(object) ? reread(object) : object)));
  }
  return latest;
}
