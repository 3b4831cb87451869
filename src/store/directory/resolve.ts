import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { declaredUid, mergeManifestWithState } from './admit.ts';
import { findAnnotationOverrides } from './annotations.ts';
import type { DamagedFile, StateFileContent, StateRecord } from './files/state-object.ts';

/** Marks an object as deleted although its manifest exists. `uid` is undefined if the file is invalid. */
export interface Tombstone {
  readonly uid: string | undefined;
}

export interface ObjectSources {
  readonly declared: { readonly key: ObjectKey; readonly manifest: KubeObject } | undefined;
  readonly stored: StateFileContent;
  readonly tombstone: Tombstone | undefined;
}

export type ResolvedObject =
  | (StateRecord & {
      readonly state: 'present';
      readonly pending: boolean;
      /** The uid and status come from the state directory, not from the manifest. */
      readonly recorded: boolean;
    })
  /** Stored, but the manifest was removed. */
  | (StateRecord & { readonly state: 'hidden' })
  | { readonly state: 'missing' }
  | DamagedFile;

/** Whether the tombstone applies to the current manifest. */
export function hasTombstone(known: ObjectSources): boolean {
  const { declared, tombstone } = known;
  if (declared === undefined || tombstone === undefined) return false;
  const uid = declaredUid(declared.manifest, declared.key);
  return uid === undefined || tombstone.uid === undefined || uid === tombstone.uid;
}

/** Whether a crash left both the tombstone and the deleted object's file. */
export function isInterruptedDeletion(known: ObjectSources): boolean {
  const { stored, tombstone } = known;
  if (tombstone === undefined || stored.state !== 'stored') return false;
  return stored.record.object.metadata.uid === tombstone.uid;
}

/** When a manifest appears for a stored object, the object keeps the annotations that the manifest omits. */
function adopted(record: StateRecord): StateRecord {
  return { ...record, annotated: findAnnotationOverrides(undefined, record.object.metadata.annotations) };
}

export function resolveObject(known: ObjectSources, now: Instant): ResolvedObject {
  const { declared, stored } = known;
  if (stored.state === 'damaged') return stored;
  const record = stored.state === 'stored' && !isInterruptedDeletion(known) ? stored.record : undefined;
  if (declared !== undefined && !hasTombstone(known)) {
    const kept = record?.origin === 'store' ? adopted(record) : record;
    const admitted = mergeManifestWithState(declared.manifest, kept, declared.key, now);
    const pending = admitted.pending || record?.origin !== 'manifest';
    return { ...admitted, state: 'present', origin: 'manifest', pending };
  }
  if (record === undefined) return { state: 'missing' };
  if (record.origin === 'manifest') return { ...record, state: 'hidden' };
  return { ...record, state: 'present', pending: false, recorded: true };
}
