import { type Checkout, joinPaths } from '#review/repository/files/checkout.ts';
import { withoutComments } from '#review/repository/files/text-search.ts';
import { type GitOutput, runGit } from '#source/git/git.ts';
import { normalizeUrl } from './remote.ts';

/** The URLs and revisions by which Flux and Argo CD objects refer to the repository that is being read. */
export interface Identity {
  readonly urls: readonly string[];
  readonly revisions: readonly string[];
  /** The source `flux-system` is a platform's repository, which deploys this one under another name. */
  readonly isTenant?: boolean;
}

export const DEFAULT_REVISIONS = ['', 'HEAD', 'main', 'master'];
const SOURCE_REF = /\bsourceRef:(?:\W+(?:apiVersion|kind|namespace|name): *["']?[\w./-]+){2,4}/g;
const BOOTSTRAP_NAME = /\bname: *["']?flux-system\b/;
const URL_FIELD = /\burl"?: *(?:&\S+ +)?["']?(\w[^\s"',}]+)/g;
const REPO_URL_FIELD = /\brepoURL"?: *(?:&\S+ +)?["']?(\w[^\s"',}]+)/g;

function linesOf(output: GitOutput): readonly string[] {
  return output.ok
    ? new TextDecoder()
        .decode(output.stdout)
        .split(/[\n\0]/)
        .filter(Boolean)
    : [];
}

export async function gitLines(args: readonly string[], cwd: string): Promise<readonly string[]> {
  return linesOf(await runGit(args, { cwd }));
}

/** A pipeline checks out the tip of a pull request, or its merge with the base, without a current branch. */
async function branchesAtHead(directory: string): Promise<readonly string[]> {
  const list = (commit: string): Promise<readonly string[]> =>
    gitLines(
      ['for-each-ref', '--format=%(refname:short)', `--points-at=${commit}`, 'refs/remotes/origin'],
      directory,
    );
  const own = await list('HEAD');
  return own.length > 0 ? own : list('HEAD^2');
}

/** The remotes, the default branch and the current branch of a clone. */
export async function identityOfClone(directory: string): Promise<Identity> {
  const current = await runGit(['symbolic-ref', '--short', 'HEAD'], { cwd: directory });
  if (!current.ok && current.message.includes('not a git repository')) return { urls: [], revisions: [] };
  const [remotes, ...branches] = await Promise.all([
    gitLines(['config', '--get-regexp', '^remote\\..*\\.url$'], directory),
    gitLines(['symbolic-ref', '--short', 'refs/remotes/origin/HEAD'], directory),
    current.ok ? linesOf(current) : branchesAtHead(directory),
  ]);
  return { urls: remotes.map((line) => line.replace(/^\S+ /, '')), revisions: branches.flat() };
}

/** Whether at least half of the GitRepository references name `flux-system`, which is then this repository. */
function usesBootstrapSource(texts: readonly string[]): boolean {
  const references = texts
    .flatMap((text) => text.match(SOURCE_REF) ?? [])
    .filter((one) => one.includes('GitRepository'));
  const own = references.filter((one) => BOOTSTRAP_NAME.test(one));
  return own.length > 0 && 2 * own.length >= references.length;
}

/** Whether some Kustomization has a path that exists here, but none that reads from `flux-system` does. */
function isTenant(texts: readonly string[], checkout: Checkout): boolean {
  const sources = texts
    .filter((text) => text.includes('sourceRef:'))
    .flatMap((text) => text.split(/^---/m))
    .flatMap((text) => {
      const path = joinPaths('.', /^ {2}path: *["']?([\w./-]+)/m.exec(text)?.[1] ?? '.');
      return (path !== '.' && checkout.isDirectory(path) && text.match(SOURCE_REF)) || [];
    });
  return sources.length > 0 && !sources.some((one) => BOOTSTRAP_NAME.test(one));
}

/**
 * Forks, mirrors and plain directories have no remote that the manifests mention. For those, the repository is the
 * one that the manifests most often name together with a path that exists here.
 */
export function inferRepositoryIdentity(
  { urls, revisions }: Identity,
  files: readonly string[],
  checkout: Checkout,
): Identity {
  const known = urls.map(normalizeUrl);
  const all = files
    .map(checkout.text)
    .filter((text) => /url"?:|sourceRef:/i.test(text))
    .map(withoutComments);
  const texts = all.filter((text) => /url"?:/i.test(text));
  const hasBootstrap = usesBootstrapSource(all);
  const bootstrapUrls = texts
    .flatMap((text) => text.split(/^---/m))
    .filter((text) => /(?<!\w)name: *["']?flux-system\b|\bsync:/.test(text))
    .flatMap((text) => [...text.matchAll(URL_FIELD)].map(([, url = '']) => normalizeUrl(url)));
  const mentions = texts.flatMap((text) => {
    const paths = [...text.matchAll(/\bpath"?: *["']?([\w./*-]+)/g)].map(([, path = '']) =>
      joinPaths('.', path),
    );
    const isLocal = paths.some((path) =>
      path.includes('*')
        ? checkout.files.some((one) => one.startsWith(path.replace(/\*.*/, '')))
        : path !== '.' && checkout.has(path),
    );
    const isFlux = /\bGitRepository\b/.test(text);
    return [...text.matchAll(isFlux ? URL_FIELD : REPO_URL_FIELD)]
      .map(([, url = '']) => normalizeUrl(url))
      .map((url) => ({ url, isLocal: isFlux && hasBootstrap ? bootstrapUrls.includes(url) : isLocal }));
  });
  const ranked = [
    ...Map.groupBy(
      mentions.filter(({ isLocal }) => isLocal),
      ({ url }) => url,
    ),
  ].sort((a, b) => b[1].length - a[1].length);
  const inferred = mentions.some(({ url }) => known.includes(url))
    ? []
    : ranked.slice(0, 1).map(([url]) => url);
  const own = [...known, ...inferred];
  const mirrors = ranked.map(([url]) => url).filter((url) => own.some((one) => isMirror(url, one)));
  return {
    urls: [...own, ...mirrors],
    revisions: [...DEFAULT_REVISIONS, ...revisions.map(branchName)],
    isTenant: isTenant(all, checkout),
  };
}

/** A mirror has the same repository name on another host. On the same host, that would be a fork. */
function isMirror(url: string, original: string): boolean {
  const [a, b] = [url.split('/'), original.split('/')];
  return a[0] !== b[0] && a.at(-1) === b.at(-1);
}

export function branchName(revision: string): string {
  return revision.replace(/^(?:refs\/heads|origin)\//, '');
}
