import type { DirectoryEntry, StateFiles } from '#store/directory/files/state-files.ts';

/** Simulates a power cut during an operation. Every later operation fails too. */
export class PowerCut extends Error {}

/**
 * What survives a restart. `killed`: every completed operation. `cut`: only synced contents and synced names.
 * `torn`: every name, but only synced contents.
 */
export type DataLoss = 'killed' | 'cut' | 'torn';

export interface FileOperation {
  /** Counted from 1. */
  readonly nth: number;
  readonly verb: keyof StateFiles;
  readonly path: string;
}

/** An injected fault: a system error code, or a power cut before, within or after the operation. */
export type FileFault = { readonly code: string } | 'before' | 'within' | 'after' | undefined;

interface MemoryFile {
  text: string;
  synced: string | undefined;
}

type MemoryNode = MemoryFile | 'folder';
type Names = Map<string, MemoryNode>;

export interface MemoryFiles {
  readonly files: StateFiles;
  readonly operations: () => readonly FileOperation[];
  /** Every file with its text, by path. */
  readonly texts: () => ReadonlyMap<string, string>;
  /** The same disk after a restart, with only the given fault. */
  readonly restart: (loss: DataLoss, fault?: (operation: FileOperation) => FileFault) => MemoryFiles;
}

function systemError(code: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${path}`), { code, path });
}

function directoryOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/')) || '/';
}

interface Disk {
  /** Paths as a running system sees them. */
  readonly live: Names;
  /** Paths that survive a power cut. */
  readonly durable: Names;
}

function requireFile(disk: Disk, path: string): MemoryFile {
  requireDirectory(disk, directoryOf(path), path);
  const node = disk.live.get(path);
  if (node === undefined) throw systemError('ENOENT', path);
  if (node === 'folder') throw systemError('EISDIR', path);
  return node;
}

/** @param asked the path to name in an error */
function requireDirectory(disk: Disk, path: string, asked = path): void {
  if (path === '/') return;
  requireDirectory(disk, directoryOf(path), asked);
  const node = disk.live.get(path);
  if (node === undefined) throw systemError('ENOENT', asked);
  if (node !== 'folder') throw systemError('ENOTDIR', asked);
}

function childrenOf(names: Names, directory: string): string[] {
  return [...names.keys()].filter((path) => directoryOf(path) === directory);
}

function requireFree(disk: Disk, path: string): void {
  requireDirectory(disk, directoryOf(path), path);
  if (disk.live.has(path)) throw systemError('EEXIST', path);
}

function syncDirectory(disk: Disk, directory: string): void {
  requireDirectory(disk, directory);
  for (const path of childrenOf(disk.durable, directory)) if (!disk.live.has(path)) disk.durable.delete(path);
  for (const path of childrenOf(disk.live, directory))
    disk.durable.set(path, disk.live.get(path) ?? 'folder');
}

function isReachable(names: Names, path: string): boolean {
  const directory = directoryOf(path);
  return directory === '/' || (names.get(directory) === 'folder' && isReachable(names, directory));
}

function afterLoss(disk: Disk, loss: DataLoss): Names {
  const names = loss === 'cut' ? disk.durable : disk.live;
  const left: Names = new Map();
  for (const [path, node] of names) {
    if (!isReachable(names, path)) continue;
    if (node === 'folder') left.set(path, node);
    else left.set(path, copyOf(loss === 'killed' ? node.text : (node.synced ?? '')));
  }
  return left;
}

function copyOf(text: string): MemoryFile {
  return { text, synced: text };
}

function listDirectory(disk: Disk, directory: string): DirectoryEntry[] {
  requireDirectory(disk, directory);
  const prefix = directory === '/' ? 1 : directory.length + 1;
  return childrenOf(disk.live, directory).map((path) => ({
    name: path.slice(prefix),
    isDirectory: disk.live.get(path) === 'folder',
  }));
}

type Gate = <T>(verb: keyof StateFiles, path: string, run: () => T, within?: () => void) => Promise<T>;

function filesOn(disk: Disk, gate: Gate): StateFiles {
  return {
    read: (path) => gate('read', path, () => requireFile(disk, path).text),
    realPath: (path) =>
      gate('realPath', path, () => {
        requireDirectory(disk, directoryOf(path), path);
        if (path !== '/' && !disk.live.has(path)) throw systemError('ENOENT', path);
        return path;
      }),
    list: (path) => gate('list', path, () => listDirectory(disk, path)),
    writeNew: (path, text, durable) => {
      const write = (part: string, synced: string | undefined): void => {
        requireFree(disk, path);
        disk.live.set(path, { text: part, synced });
      };
      const half = text.slice(0, Math.floor(text.length / 2));
      return gate(
        'writeNew',
        path,
        () => write(text, durable ? text : undefined),
        () => write(half, undefined),
      );
    },
    rename: (from, to) =>
      gate('rename', to, () => {
        const file = requireFile(disk, from);
        requireDirectory(disk, directoryOf(to));
        if (disk.live.get(to) === 'folder') throw systemError('EISDIR', to);
        disk.live.delete(from);
        disk.live.set(to, file);
      }),
    link: (from, to) =>
      gate('link', to, () => {
        const file = requireFile(disk, from);
        requireFree(disk, to);
        disk.live.set(to, file);
      }),
    remove: (path) =>
      gate('remove', path, () => {
        requireFile(disk, path);
        disk.live.delete(path);
      }),
    createDirectory: (path) =>
      gate('createDirectory', path, () => {
        requireFree(disk, path);
        disk.live.set(path, 'folder');
      }),
    syncDirectory: (path) => gate('syncDirectory', path, () => syncDirectory(disk, path)),
  };
}

function memoryDisk(names: Names, fault: (operation: FileOperation) => FileFault): MemoryFiles {
  const disk: Disk = { live: new Map(names), durable: new Map(names) };
  const operations: FileOperation[] = [];
  let dead = false;
  const gate: Gate = async (verb, path, run, within) => {
    if (dead) throw new PowerCut(`${verb} after the end`);
    const operation = { nth: operations.length + 1, verb, path };
    operations.push(operation);
    const what = fault(operation);
    if (typeof what === 'object') {
      // A full disk often accepts part of a file before it fails.
      within?.();
      throw systemError(what.code, path);
    }
    if (what === undefined) return run();
    dead = true;
    if (what === 'within') within?.();
    if (what === 'after') run();
    throw new PowerCut(`${what} ${verb} ${path}`);
  };
  return {
    files: filesOn(disk, gate),
    operations: () => [...operations],
    texts: () =>
      new Map(
        [...disk.live].flatMap(([path, node]) => (node === 'folder' ? [] : [[path, node.text] as const])),
      ),
    restart: (loss, next = () => undefined) => memoryDisk(afterLoss(disk, loss), next),
  };
}

/** An empty in-memory disk that distinguishes written data from synced data. */
export function memoryFiles(fault: (operation: FileOperation) => FileFault = () => undefined): MemoryFiles {
  return memoryDisk(new Map(), fault);
}
