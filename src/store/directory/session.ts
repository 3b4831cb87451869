import { join } from 'node:path';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { KubeObject, ObjectKey, UnusableObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { Instant } from '#core/time/instant.ts';
import { StoreFailure } from './files/file-error.ts';
import type { LockContext } from './files/lock.ts';
import type { StateRecord } from './files/state-object.ts';
import { objectPath } from './files/state-path.ts';
import type { StateReader } from './files/state-reader.ts';
import type { StateWriter } from './files/state-writer.ts';
import type { ManifestIndex } from './manifest-index.ts';
import type { ObjectSources } from './resolve.ts';

export interface OrphanRemoval {
  /** Report without removing. */
  readonly isDry: boolean;
  /** Whether the object is an unfinished run. */
  readonly isUnfinished: (object: KubeObject) => boolean;
}

export interface Session {
  /** Undefined for a read-only store without a state directory. */
  readonly place: LockContext | undefined;
  /** The state directory as the user named it; empty when there is none. */
  readonly shown: string;
  /** Absolute paths that manifests are read from. */
  readonly sources: readonly string[];
  readonly now: Instant;
  readonly manifests: ManifestIndex;
  readonly complete: boolean;
  /** Invalid objects in the manifests. They make their namespace's lists incomplete. */
  readonly unusable: readonly UnusableObject[];
  /** Undefined without --prune. */
  readonly orphanRemoval: OrphanRemoval | undefined;
  /** Objects that a dry run of --prune hides from lists. */
  readonly orphans: Set<string>;
  readonly reader: StateReader;
  /** Ignores duplicate diagnostics. */
  readonly report: (diagnostic: Diagnostic) => void;
  readonly diagnostics: () => readonly Diagnostic[];
  /** Runs writes one after the other. */
  readonly inTurn: <T>(run: () => Promise<T>) => Promise<T>;
  /** Kinds that were listed, by their directory. */
  readonly listed: Map<string, ResourceType>;
  /** Listed objects whose manifest was removed, by kind directory. */
  readonly gone: Map<string, readonly ObjectKey[]>;
  /** Why the state directory must not be used. */
  openError: Diagnostic | undefined;
  /** Set between `prepare` and `close`. */
  writer: StateWriter | undefined;
  /** Keys of recorded objects by the uid of their controller, read before the first delete. */
  dependents: Map<string, ObjectKey[]> | undefined;
}

export function requireWriter(session: Session): StateWriter {
  if (session.writer !== undefined) return session.writer;
  throw new StoreFailure('lost', 'The state directory is not locked: prepare the store first.');
}

export async function readObjectSources(session: Session, key: ObjectKey): Promise<ObjectSources> {
  const path = objectPath(key);
  const source = session.manifests.at(key);
  const [stored, tombstone] = await Promise.all([
    session.reader.stored(path),
    source === undefined ? undefined : session.reader.tombstone(path),
  ]);
  return { declared: source === undefined ? undefined : { key, manifest: source.object }, stored, tombstone };
}

/** The path for messages, based on the directory as it was passed to --state. */
export function displayPath(session: Session, path: string): string {
  return `${session.shown.replace(/(?<=.)\/+$/, '')}/${path}`;
}

export function absolutePath({ place }: Session, path: string): string {
  return join(place?.root ?? '', path);
}

export async function writeRecord(session: Session, record: StateRecord): Promise<KubeObject> {
  const [written] = await requireWriter(session).put([record]);
  return written ?? record.object;
}
