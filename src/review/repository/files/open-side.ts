import { existsSync, mkdirSync, statSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import { RepositoryError } from '#review/repository/errors.ts';
import { gitLines } from '#review/repository/sources/identity.ts';
import { digest, type Workspace } from '#review/repository/workspace.ts';
import { walkCommitFiles } from '#source/git/commit-node.ts';
import { openCommit } from '#source/git/open-commit.ts';
import { extractCommit, loadCommit } from '#source/git/write-commit.ts';
import { type Checkout, openCheckout } from './checkout.ts';

export interface RepositoryVersion {
  readonly dir: string;
  /** Read the directory as of this Git revision. */
  readonly revision?: string | undefined;
}

export interface OpenedSide {
  /** Returns the directory on disk. A revision is extracted on the first call. */
  readonly directory: () => Promise<string>;
  readonly checkout: Checkout;
  /** The directory on disk, unless the side is a revision. */
  readonly workTree?: string;
  readonly shown: (file: string) => string;
}

export function requireDirectory(dir: string, cwd: string): void {
  if (statSync(resolve(cwd, dir), { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new RepositoryError({
      code: 'FileUnreadable',
      what: `${dir} is not a directory`,
      fix: 'name the root directory of the repository; a revision is written git:REVISION',
    });
}

/** Opens a working tree without the files that Git ignores, or a revision of it. */
export async function openSide(
  { dir, revision }: RepositoryVersion,
  workspace: Workspace,
  isNewSide = false,
): Promise<OpenedSide> {
  requireDirectory(dir, workspace.cwd);
  const path = resolve(workspace.cwd, dir);
  if (revision === undefined) {
    const ignored = new Set(
      existsSync(join(path, '.git'))
        ? await gitLines(
            ['ls-files', '-z', '--others', '--ignored', '--exclude-standard', '--directory'],
            path,
          )
        : [],
    );
    const cache = posix.relative(path, workspace.cacheDir);
    const isIgnored = (file: string): boolean =>
      ignored.has(file) || ignored.has(`${file}/`) || file === cache;
    return {
      directory: async () => path,
      workTree: path,
      checkout: openCheckout(path, isIgnored),
      shown: (file) => posix.join(dir, file),
    };
  }
  const place = { revision, cwd: path };
  const opened = await openCommit(place);
  if ('fault' in opened) throw new RepositoryError(opened.fault);
  const { id, prefix } = opened.commit;
  const directory = async (): Promise<string> => {
    const top = join(workspace.directory, digest(id));
    const fault = await workspace.once(`commit ${id}`, () => extractCommit(opened, top, place));
    if (fault !== undefined) throw new RepositoryError(fault);
    mkdirSync(join(top, prefix), { recursive: true });
    return join(top, prefix);
  };
  const isPresent = [...walkCommitFiles(opened.root)].some(([file]) => file.startsWith(`/${prefix}`));
  const tree = isPresent ? await loadCommit(opened, place) : undefined;
  const checkout = openCheckout(tree === undefined ? await directory() : `/${prefix}`, undefined, tree);
  // A pipeline reads its change from HEAD, and its report names the files as the checkout has them.
  const isCheckedOut = isNewSide && revision === 'HEAD';
  const shown = (file: string): string =>
    isCheckedOut ? posix.join(dir, file) : `${revision}:${prefix}${file}`;
  return { directory, checkout, shown };
}
