import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Place } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';

/** Maps a position to a path relative to the repository root, or undefined if the file is outside the tree. */
export type PathOf = (place: Place) => string | undefined;

export interface RepositoryLocation {
  /** The working directory. */
  readonly root: string;
  /** The working directory relative to the repository root, such as `apps/prod`. */
  readonly prefix?: string;
  /** The manifests are build output, so their lines do not map to files. */
  readonly isBuilt?: boolean;
  /** The head revision, if read from Git. Its file names start with `<revision>:`. */
  readonly head?: string | undefined;
  /** The base revision. Its files are not annotated. */
  readonly base?: string | undefined;
}

function directoryOf(root: string): string {
  return root.endsWith('/') ? root : `${root}/`;
}

/** Returns undefined if the normalized path is empty or leaves the tree. */
export function normalizedPath(path: string): string | undefined {
  const steps: string[] = [];
  for (const step of path.split('/')) {
    if (step === '' || step === '.') continue;
    if (step !== '..') steps.push(step);
    else if (steps.pop() === undefined) return undefined;
  }
  return steps.length === 0 ? undefined : steps.join('/');
}

/** CI annotations cannot use absolute paths, paths outside the tree or standard input. */
export function repositoryPaths({ root, prefix = '', isBuilt, head, base }: RepositoryLocation): PathOf {
  const directory = directoryOf(root);
  const below = (path: string): string | undefined => normalizedPath(`${prefix}/${path}`);
  return ({ file }) => {
    if (file === '-' || isBuilt === true) return undefined;
    if (head !== undefined) {
      return file.startsWith(`${head}:`) ? normalizedPath(file.slice(head.length + 1)) : undefined;
    }
    if (base !== undefined && file.startsWith(`${base}:`)) return undefined;
    if (file.startsWith(directory)) return below(file.slice(directory.length));
    return file.startsWith('/') ? undefined : below(file);
  };
}

/** Makes the absolute paths in messages relative to `root`. */
export function withRelativePaths(diagnostics: readonly Diagnostic[], root: string): readonly Diagnostic[] {
  const directory = directoryOf(root);
  const shorter = (text: string): string => text.replaceAll(directory, '');
  return diagnostics.map(({ what, why, fix, ...rest }) => ({
    ...rest,
    what: shorter(what),
    ...omitUndefined({ why: why && shorter(why), fix: fix && shorter(fix) }),
  }));
}
