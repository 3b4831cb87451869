import type { SourcedObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { ObjectSources, Tombstone } from '#store/directory/resolve.ts';
import type { Session } from '#store/directory/session.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import { StoreFailure } from './file-error.ts';
import type { DamagedFile, StateFileContent } from './state-object.ts';
import { directoryOf, kindDirectory, objectPath, TOMBSTONES, tombstonePath } from './state-path.ts';

export interface ObjectEntry {
  readonly path: string;
  readonly source: SourcedObject | undefined;
  readonly known: ObjectSources;
}

export interface UnreadableDirectory {
  /** Relative to the state directory. */
  readonly directory: string;
  readonly reason: string;
}

export interface KindEntries {
  readonly entries: readonly ObjectEntry[];
  readonly unread: readonly UnreadableDirectory[];
}

async function readTombstones({ reader }: Session, directory: string) {
  const directories = await reader.namespacesOfKind(`${TOMBSTONES}/${directory}`);
  const paths = directories.flatMap((one) => one.paths).map((path) => path.slice(TOMBSTONES.length + 1));
  // Both maps are keyed by the object's path.
  const read = new Map<string, Tombstone>();
  const damaged = new Map<string, DamagedFile>();
  await mapLimited(paths, 16, async (path) => {
    try {
      read.set(path, (await reader.tombstone(path)) ?? { uid: undefined });
    } catch (error) {
      if (!(error instanceof StoreFailure)) throw error;
      damaged.set(path, { state: 'damaged', reason: error.reason, file: tombstonePath(path) });
    }
  });
  return { read, damaged, directories };
}

export async function readKindEntries(session: Session, type: ResourceType): Promise<KindEntries> {
  const directory = kindDirectory(type.group, type.kind);
  const [directories, tombstones] = await Promise.all([
    session.reader.namespacesOfKind(directory),
    readTombstones(session, directory),
  ]);
  const unread = [...directories, ...tombstones.directories].flatMap((one): readonly UnreadableDirectory[] =>
    one.fault === undefined ? [] : [{ directory: one.directory, reason: one.fault }],
  );
  const reasons = new Map(unread.map((one) => [one.directory.replace(`${TOMBSTONES}/`, ''), one.reason]));
  const stored = await session.reader.storedAt(directories.flatMap((one) => one.paths));
  const declared = Map.groupBy(session.manifests.ofType(type), ({ key }) => objectPath(key));
  const all = new Set(
    [declared, stored, tombstones.read, tombstones.damaged].flatMap((map) => [...map.keys()]),
  );
  const storedAt = (path: string): StateFileContent => {
    const reason = reasons.get(directoryOf(path));
    if (reason !== undefined) return { state: 'damaged', reason };
    return tombstones.damaged.get(path) ?? stored.get(path) ?? { state: 'missing' };
  };
  const entries = [...all].map((path): ObjectEntry => {
    const [item] = declared.get(path) ?? [];
    const known: ObjectSources = {
      declared: item && { key: item.key, manifest: item.source.object },
      stored: storedAt(path),
      tombstone: tombstones.read.get(path),
    };
    return { path, source: item?.source, known };
  });
  return { entries, unread };
}
