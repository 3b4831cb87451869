export interface TreeEntry {
  readonly name: string;
  /** Special files count as `file` and are rejected when they are read. */
  readonly type: 'file' | 'folder' | 'link';
}

/** A file tree on disk or in a Git commit. Methods throw errors with system codes such as `ENOENT`. */
export interface Tree {
  /** The path separator. */
  readonly separator: string;
  readonly entries: (path: string) => readonly TreeEntry[];
  /** Resolves links. Returns undefined if the target is outside the tree. */
  readonly resolve: (path: string) => string | undefined;
  /** Links are followed. */
  readonly isFolder: (path: string) => boolean;
  readonly linkTarget: (path: string) => string;
  /** Returns undefined unless the path is a file of at most `limit` bytes. */
  readonly readSmall: (path: string, limit: number) => Uint8Array | undefined;
  /** Builds the display name of a directory entry. */
  readonly shownBelow: (shown: string, name: string) => string;
}

export function joinPath({ separator }: Tree, directory: string, name: string): string {
  return directory.endsWith(separator) ? directory + name : directory + separator + name;
}

/** Both paths must be resolved. */
export function isInsideRoot({ separator }: Tree, root: string, path: string): boolean {
  return path === root || path.startsWith(root.endsWith(separator) ? root : root + separator);
}
