import { resolve } from 'node:path';
import type { Fault } from '#source/text/problem.ts';
import { findCommit } from './find-commit.ts';
import { runGit } from './git.ts';

export interface CommitRange {
  readonly commits: readonly { readonly commit: string; readonly message: string }[];
  /** The clone is too shallow to tell which commits are in the range, so only the last one is listed. */
  readonly isCut: boolean;
}

/** Lists the messages of the commits that `tip` has and `base` does not, newest first. */
export async function readCommitRange(
  base: string,
  tip: string,
  { cwd, dir }: { readonly cwd: string; readonly dir: string },
): Promise<CommitRange | { readonly fault: Fault }> {
  const place = { cwd: resolve(cwd, dir) };
  const [from, to] = await Promise.all([findCommit(base, place), findCommit(tip, place)]);
  if ('fault' in from) return from;
  if ('fault' in to) return to;
  const range = `${from.commit.id}..${to.commit.id}`;
  const format = ['-z', '--no-show-signature', '--encoding=UTF-8', '--topo-order', '--format=%h %p%n%B'];
  const log = await runGit(['log', ...format, range, '--'], place);
  if (!log.ok)
    return { fault: { code: 'RevisionUnreadable', what: `git cannot list the commits ${base}..${tip}` } };
  const records = new TextDecoder().decode(log.stdout).split('\0').filter(Boolean);
  const commits = records.map((record) => {
    const [ids = '', ...lines] = record.split('\n');
    const [commit = '', parent] = ids.split(' ');
    return { commit, message: lines.join('\n'), isFirst: !parent };
  });
  const isCut = to.commit.isShallow && commits.some(({ isFirst }) => isFirst);
  return { commits: isCut ? commits.slice(0, 1) : commits, isCut };
}
