import { shell } from '#core/text/shell-quote.ts';
import type { Fault } from '#source/text/problem.ts';
import { type GitOptions, runGit } from './git.ts';

export interface Commit {
  readonly id: string;
  /** The working directory relative to the repository root: `''` or `deploy/`. */
  readonly prefix: string;
  /** The repository root relative to the working directory: `''` or `../`. */
  readonly up: string;
  /** The clone lacks older history. */
  readonly isShallow: boolean;
}

function revisionError(what: string, fix: string, why?: string): { readonly fault: Fault } {
  return { fault: { code: 'RevisionUnreadable', what, fix, ...(why === undefined ? {} : { why }) } };
}

function outsideRepository(message: string): { readonly fault: Fault } {
  const owner = /detected dubious ownership in repository at '([^']+)'/.exec(message)?.[1];
  if (owner !== undefined) {
    return revisionError(
      `git does not read the repository at ${owner}: it belongs to another user`,
      shell`git config --global --add safe.directory ${owner}`,
      'the Git configuration of another user could run arbitrary programs',
    );
  }
  if (message.includes('not a git repository')) {
    const fix = 'run this inside a clone, or specify a directory to compare with';
    return revisionError('the working directory is not in a Git repository', fix);
  }
  const what = `git cannot read the repository: ${firstLine(message)}`;
  return revisionError(what, 'check the repository with `git status`');
}

export function firstLine(message: string): string {
  return message.replace(/^fatal: /, '').split('\n', 1)[0] ?? '';
}

/** git would read a colon as a path (`main:apps`) and a leading dash as an option. */
function isRevision(revision: string): boolean {
  return /^[^-:\s\p{Cc}][^:\p{Cc}]*$/u.test(revision);
}

function fetchHint(revision: string, isShallow: boolean): string {
  const [, remote, branch] = /^([\w.-]+)\/([^~^@]+)/.exec(revision) ?? [];
  // A fetch does not create this reference. Only a clone has it from the start.
  const setHead = shell`git remote set-head ${remote} --auto`;
  if (branch === 'HEAD' && !isShallow)
    return `run \`${setHead}\` first, or name the branch, such as git:${remote}/main`;
  const fetch = remote === undefined ? 'git fetch --all --tags' : shell`git fetch ${remote} ${branch}`;
  return isShallow
    ? `fetch the whole history (\`fetch-depth: 0\` for actions/checkout, \`GIT_DEPTH: "0"\` for GitLab, or \`git fetch --unshallow\`), or run \`${fetch}\``
    : `run \`${fetch}\` first, or check the spelling`;
}

export async function findCommit(
  revision: string,
  place: GitOptions,
): Promise<{ readonly commit: Commit } | { readonly fault: Fault }> {
  if (!isRevision(revision)) {
    return revisionError(
      `${JSON.stringify(revision)} is not a Git revision`,
      'use a branch, tag or commit, for example git:origin/main or git:HEAD~1; specify paths with -f',
    );
  }
  const info = await runGit(['rev-parse', '--is-shallow-repository', '--show-prefix', '--show-cdup'], place);
  if (!info.ok) {
    if (!info.missing) return outsideRepository(info.message);
    const what = 'git is needed to read a revision, and cannot be started';
    return revisionError(what, 'install git, or put it on the PATH');
  }
  const [shallow, prefix = '', up = ''] = new TextDecoder().decode(info.stdout).split('\n');
  // `A...B` is the commit at which B branched off from A, as in `git diff`.
  const [, from, to] = /^(.+?)\.{3}(.*)$/.exec(revision) ?? [];
  const found = await runGit(
    from === undefined
      ? ['rev-parse', '--verify', '--quiet', '--end-of-options', `${revision}^{commit}`]
      : ['merge-base', '--end-of-options', from, to || 'HEAD'],
    place,
  );
  const id = found.ok ? new TextDecoder().decode(found.stdout).trim() : '';
  const isShallow = shallow === 'true';
  if (/^[0-9a-f]{40,64}$/.test(id)) return { commit: { id, prefix, up, isShallow } };
  return revisionError(
    `the ${from === undefined ? 'revision' : 'merge base'} ${revision} is not in this ${isShallow ? 'shallow clone' : 'clone'}`,
    fetchHint(from ?? revision, isShallow),
    'revisions are read from the local clone without fetching',
  );
}
