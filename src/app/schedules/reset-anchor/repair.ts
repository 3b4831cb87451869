/** Makes the writes of `adopt --reset-anchor`. */

import type { OpenedStore } from '#app/session/ports.ts';
import { type Precondition, preconditionOf } from '#core/model/change.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { WriteResult } from '#store/port.ts';

export type RepairWrite = (key: ObjectKey, version: Precondition, fresh: KubeObject) => Promise<WriteResult>;

/** One correction of an object. */
export interface Repair {
  readonly text: string;
  readonly type: ResourceType;
  readonly object: KubeObject;
  readonly writes: readonly RepairWrite[];
}

const ATTEMPTS = 3;

/** Reads the object first, because ticks keep running. */
async function writeFresh(
  store: OpenedStore,
  { type, object }: Repair,
  write: RepairWrite,
): Promise<string | undefined> {
  const key = keyOf(object);
  for (let attempt = 1; ; attempt++) {
    const read = await store.get(type, key);
    if (read.state === 'failed') return read.message;
    if (read.state === 'missing' || read.object.metadata.uid !== object.metadata.uid) return undefined;
    const result = await write(key, preconditionOf(read.object), read.object);
    if (result.ok) return undefined;
    if (result.failure.kind !== 'conflict' || attempt === ATTEMPTS) return result.failure.message;
  }
}

/** Stops at the first write that fails, and returns its error. */
export async function applyRepair(store: OpenedStore, repair: Repair): Promise<string | undefined> {
  for (const write of repair.writes) {
    const problem = await writeFresh(store, repair, write);
    if (problem !== undefined) return `cannot ${repair.text}: ${problem}`;
  }
  return undefined;
}
