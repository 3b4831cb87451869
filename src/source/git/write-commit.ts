import { mkdirSync, writeFileSync } from 'node:fs';
import { mkdir, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { shell } from '#core/text/shell-quote.ts';
import type { Tree } from '#source/files/tree.ts';
import { defaultLimits } from '#source/limits.ts';
import type { Fault } from '#source/text/problem.ts';
import { type Blobs, openBlobs } from './blobs.ts';
import { walkCommitFiles } from './commit-node.ts';
import { commitTree } from './commit-tree.ts';
import { type OpenedCommit, type RevisionOptions, unreadObjects } from './open-commit.ts';

const MAX_FILES = 50_000;
const MAX_BYTES = 512 * 1024 * 1024;
const MAX_BYTES_IN_MEMORY = 64 * 1024 * 1024;

/** Prevents a crafted repository from writing outside the target directory. */
function isSafe(path: string): boolean {
  return path
    .slice(1)
    .split('/')
    .every((step) => step !== '' && step !== '.' && step !== '..' && step.toLowerCase() !== '.git');
}

function tooMuch({ revision }: RevisionOptions): Fault {
  const what = `${revision} contains more than ${MAX_FILES} files or ${MAX_BYTES} bytes`;
  const why = 'a build can need any file, so the whole revision must be extracted';
  const command = shell`git worktree add DIR ${revision}`;
  const fix = `check it out with \`${command}\`, and specify that directory`;
  return { code: 'LimitExceeded', what, why, fix };
}

interface Contents {
  readonly files: readonly { readonly path: string; readonly id: string; readonly isExecutable?: true }[];
  readonly bytes: number;
  readonly blobs: Blobs;
}

async function openContents(
  { root }: OpenedCommit,
  types: readonly string[],
  place: RevisionOptions,
): Promise<Contents | Fault> {
  const files = [...walkCommitFiles(root)].flatMap(([path, node]) =>
    'id' in node && types.includes(node.type) && isSafe(path) ? [{ ...node, path }] : [],
  );
  const ids = files.map(({ id }) => id);
  const opened = await openBlobs(ids, defaultLimits.fileBytes, place);
  if (!('blobs' in opened)) return unreadObjects(place, opened.message);
  const { blobs } = opened;
  const bytes = files.reduce((sum, { id }) => sum + Math.min(blobs.sizeOf(id) ?? 0, MAX_BYTES + 1), 0);
  return files.length > MAX_FILES || bytes > MAX_BYTES ? tooMuch(place) : { files, bytes, blobs };
}

/** Reads a commit into memory, which is much faster than extracting it. Undefined if it is too large or unreadable. */
export async function loadCommit(opened: OpenedCommit, place: RevisionOptions): Promise<Tree | undefined> {
  const contents = await openContents(opened, ['file', 'link'], place);
  if (!('blobs' in contents) || contents.bytes > MAX_BYTES_IN_MEMORY) return undefined;
  const loaded = new Map<string, Uint8Array>();
  for (const { id } of contents.files) {
    const bytes = loaded.get(id) ?? (await contents.blobs.read(id).catch(() => undefined));
    if (bytes === undefined) return undefined;
    loaded.set(id, bytes);
  }
  return commitTree(opened.root, loaded, place.revision);
}

/**
 * Extracts a commit into an empty directory without Git filters, line ending conversion or export rules.
 * Skips submodules, oversized files and links that leave the repository.
 * @returns the error, if any
 */
export async function extractCommit(
  opened: OpenedCommit,
  directory: string,
  place: RevisionOptions,
): Promise<Fault | undefined> {
  const contents = await openContents(opened, ['file'], place);
  if (!('blobs' in contents)) return contents;
  const { files, blobs } = contents;
  try {
    for (const { path, id, isExecutable } of files) {
      const content = await blobs.read(id);
      if (content === undefined) continue;
      mkdirSync(dirname(join(directory, path)), { recursive: true });
      writeFileSync(join(directory, path), content, { flag: 'wx', mode: isExecutable ? 0o777 : 0o666 });
    }
  } catch (error) {
    return unreadObjects(place, error instanceof Error ? error.message : String(error));
  }
  // Create links last, so that no file is written through one.
  for (const [path, node] of walkCommitFiles(opened.root)) {
    if (node.type === 'link' && isSafe(path)) await writeLink(path, opened.tree, directory);
  }
  return undefined;
}

/** Dangling links are skipped. */
async function writeLink(path: string, tree: OpenedCommit['tree'], directory: string): Promise<void> {
  try {
    if (tree.resolve(path) === undefined) return;
  } catch {
    return;
  }
  await mkdir(dirname(join(directory, path)), { recursive: true });
  await symlink(tree.linkTarget(path), join(directory, path));
}
