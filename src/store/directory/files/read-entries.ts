import type { ObjectKey, SourcedObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { ObjectSources, Tombstone } from '#store/directory/resolve.ts';
import type { Session } from '#store/directory/session.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { StateFileContent } from './state-object.ts';
import { directoryOf, kindDirectory, objectPath, TOMBSTONES, tombstonePath } from './state-path.ts';
import type { NamespaceDirectory } from './state-reader.ts';
import { StoreFailure } from './store-failure.ts';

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

type Damaged = Extract<StateFileContent, { state: 'damaged' }>;

interface Tombstones {
  readonly read: ReadonlyMap<string, Tombstone>;
  /** Unreadable tombstones, by object path. */
  readonly damaged: ReadonlyMap<string, Damaged>;
  readonly directories: readonly NamespaceDirectory[];
}

async function readTombstones(session: Session, directory: string): Promise<Tombstones> {
  const directories = await session.reader.namespacesOfKind(`${TOMBSTONES}/${directory}`);
  const paths = directories.flatMap((one) => one.paths).map((path) => path.slice(TOMBSTONES.length + 1));
  const read = new Map<string, Tombstone>();
  const damaged = new Map<string, Damaged>();
  await mapLimited(paths, 16, async (path) => {
    try {
      read.set(path, (await session.reader.tombstone(path)) ?? { uid: undefined });
    } catch (error) {
      if (!(error instanceof StoreFailure)) throw error;
      const reason = error.reason;
      damaged.set(path, { state: 'damaged', reason, file: tombstonePath(path) });
    }
  });
  return { read, damaged, directories };
}

function declaredOf(
  session: Session,
  type: ResourceType,
): ReadonlyMap<string, { readonly key: ObjectKey; readonly source: SourcedObject }> {
  const declared = new Map<string, { readonly key: ObjectKey; readonly source: SourcedObject }>();
  for (const item of session.manifests.ofType(type)) {
    const path = objectPath(item.key);
    if (!declared.has(path)) declared.set(path, item);
  }
  return declared;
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
  const declared = declaredOf(session, type);
  const all = new Set([
    ...declared.keys(),
    ...stored.keys(),
    ...tombstones.read.keys(),
    ...tombstones.damaged.keys(),
  ]);
  const storedAt = (path: string): StateFileContent => {
    const reason = reasons.get(directoryOf(path));
    if (reason !== undefined) return { state: 'damaged', reason };
    return tombstones.damaged.get(path) ?? stored.get(path) ?? { state: 'missing' };
  };
  const entries = [...all].map((path): ObjectEntry => {
    const item = declared.get(path);
    const known: ObjectSources = {
      declared: item === undefined ? undefined : { key: item.key, manifest: item.source.object },
      stored: storedAt(path),
      tombstone: tombstones.read.get(path),
    };
    return { path, source: item?.source, known };
  });
  return { entries, unread };
}
