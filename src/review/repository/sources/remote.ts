import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { UnresolvedReason } from '#core/model/unresolved.ts';
import { buildFailed, RepositoryError, Unresolvable } from '#review/repository/errors.ts';
import { type Checkout, openCheckout } from '#review/repository/files/checkout.ts';
import { pullChart } from '#review/repository/flux/oci-chart.ts';
import { digest, type Tool, type Workspace } from '#review/repository/workspace.ts';
import { defaultLimits } from '#source/limits.ts';

export const HELM: Tool = {
  name: 'helm',
  commands: [['helm']],
  version: [['helm', 'version', '--short']],
  install: 'install Helm 3.16 or later: https://helm.sh/docs/intro/install/',
};
const GIT: Tool = {
  name: 'git',
  commands: [['git']],
  install: 'install Git: https://git-scm.com/downloads',
};
const CURL: Tool = {
  name: 'curl',
  commands: [['curl']],
  install: 'install curl: https://curl.se/download.html',
};

export interface RemoteChart {
  /** An HTTP chart repository, or an `oci://` path without the chart's name. */
  readonly repository: string;
  readonly name: string;
  /** A version, a range or a digest; empty for the latest. */
  readonly version: string;
}

interface Download {
  readonly reason: UnresolvedReason;
  readonly label: string;
  readonly chart?: string;
  readonly segments: readonly string[];
  /** The version or revision cannot move, so a cached copy stays valid. */
  readonly isPinned: boolean;
  /** Downloads into an empty directory and returns the path to keep. */
  readonly into: (directory: string) => Promise<string>;
}

/** Reduces the HTTPS, SSH and OCI spellings of an address to `host/path`. */
export function normalizeUrl(url: string): string {
  return url
    .toLowerCase()
    .replace(/^[\w+]+:\/\//, '')
    .replace(/^[^@/]*@/, '')
    .replace(/:(?!\d+(?:\/|$))|:22\//, '/')
    .replace(/(?:\.git)?\/*$/, '');
}

export function isRemote(reference: string): boolean {
  return /^(?:git::)?(?:[\w+]+:\/\/|[\w.-]+@[\w.-]+[:/]|github\.com[:/])/i.test(reference);
}

function cached(
  { reason, label, chart, segments, isPinned, into }: Download,
  workspace: Workspace,
): Promise<string> {
  const names = segments.map((one) => encodeURIComponent(one).replace(/^\./, '%2E').replaceAll('*', '%2A'));
  const path = join(workspace.cacheDir, ...names);
  return workspace.once(`download ${path} ${label}`, async () => {
    if (existsSync(path) && (isPinned || !workspace.fetch)) return path;
    if (!workspace.fetch)
      throw new Unresolvable(reason, `${label} is not in the cache; --fetch downloads it`, chart);
    try {
      return await workspace.once(`fetch ${path}`, () => replace(path, into));
    } catch (error) {
      if (error instanceof RepositoryError) throw error;
      throw new Unresolvable(reason, `${label} could not be fetched: ${(error as Error).message}`, chart);
    }
  });
}

async function replace(path: string, into: Download['into']): Promise<string> {
  mkdirSync(dirname(path), { recursive: true });
  const temporary = mkdtempSync(join(dirname(path), '.download-'));
  try {
    const downloaded = await into(temporary);
    rmSync(path, { recursive: true, force: true });
    renameSync(downloaded, path);
    return path;
  } finally {
    rmSync(temporary, { recursive: true, force: true });
  }
}

function curl(url: string, args: readonly string[], workspace: Workspace): Promise<string> {
  const limits = ['--proto', '=https,http', '--max-filesize', String(defaultLimits.fileBytes)];
  return workspace.run(CURL, () => ['-sSfgL', ...limits, ...args, '--url', url]);
}

/** The path of a chart's archive in the cache. */
export function fetchChartArchive(
  { repository, name, version }: RemoteChart,
  workspace: Workspace,
): Promise<string> {
  const isDigest = version.startsWith('sha256:');
  const into = async (directory: string): Promise<string> => {
    if (!/^(?:https?|oci):\/\//.test(repository) || !/^\w[\w./-]*$/.test(name))
      throw buildFailed('only charts in HTTP and OCI repositories are supported');
    const source = repository.startsWith('oci:')
      ? [`${repository.replace(/\/$/, '')}/${name}${isDigest ? `@${version}` : ''}`]
      : [name, `--repo=${repository}`];
    // An OCI tag cannot hold the plus sign of a version, so Helm stores it as an underscore.
    const args = [
      'pull',
      ...source,
      `--version=${isDigest ? '' : version.replace('_', '+')}`,
      `--destination=${directory}`,
    ];
    const env = { HELM_PLUGINS: join(workspace.directory, 'no-plugins') };
    await workspace
      .run(HELM, () => args, { env })
      .catch((error: unknown) => {
        const isReference = isDigest || /^(?!v?\d+\.|[xX]$)\w[\w.-]*$/.test(version);
        if (!(error instanceof Unresolvable && repository.startsWith('oci:') && isReference)) throw error;
        const address = `${normalizeUrl(repository)}/${name}`;
        return pullChart(address, version, join(directory, 'chart.tgz'), (url, ...more) =>
          curl(url, more, workspace),
        );
      });
    return join(directory, readdirSync(directory)[0] ?? 'chart.tgz');
  };
  return cached(
    {
      reason: 'remote-chart',
      chart: basename(name),
      label: `chart ${normalizeUrl(repository)}/${name} ${version}`.trim(),
      segments: ['charts', ...normalizeUrl(repository).split('/'), `${name}-${version}.tgz`],
      isPinned: isDigest || /^v?\d+\.\d+\.\d+\S*$/.test(version),
      into,
    },
    workspace,
  );
}

export function isRemoteFile(url: string): boolean {
  return /^https?:\/\/[^?]+\.(?:ya?ml|json)(?:\?|$)/.test(url);
}

function baseLabel(url: string): string {
  return `remote base ${url.replace(/(?<=:\/\/)[^/@]*@/, '')}`;
}

export async function remoteFile(url: string, workspace: Workspace): Promise<Buffer> {
  const into = async (directory: string): Promise<string> => {
    await curl(url, ['--output', join(directory, 'file')], workspace);
    return join(directory, 'file');
  };
  const segments = ['files', digest(url)];
  return readFileSync(
    await cached(
      { reason: 'remote-base', label: baseLabel(url), segments, isPinned: false, into },
      workspace,
    ),
  );
}

/** Splits kustomize's URL format: the repository ends at `//`, at `.git`, or after two path segments. */
export function parseBaseUrl(url: string): {
  readonly repository: string;
  readonly path: string;
  readonly ref: string;
} {
  const [address = '', query] = url
    .replace(/^git::/, '')
    .replace(/^github\.com[:/]/, 'https://github.com/')
    .split('?');
  const parameters = new URLSearchParams(query);
  const [, repository = address, path = ''] =
    /^(.*?[^:/])\/\/(.*)$/.exec(address) ??
    /^(.*?(?:\.git|\/_git\/[^/]+))(?:\/(.*))?$/.exec(address) ??
    /^((?:\w+:\/\/[^/]+\/|[^:/]+[:/])[^/]+\/[^/]+)\/(.*)$/.exec(address) ??
    [];
  return { repository, path, ref: parameters.get('ref') ?? parameters.get('version') ?? 'HEAD' };
}

function clone(
  repository: string,
  ref: string,
  names: Pick<Download, 'reason' | 'label'>,
  workspace: Workspace,
): Promise<Checkout> {
  const into = async (cwd: string): Promise<string> => {
    const env = {
      GIT_ALLOW_PROTOCOL: 'https:http:ssh',
      GIT_TERMINAL_PROMPT: '0',
      GIT_LFS_SKIP_SMUDGE: '1',
      GIT_DIR: join(cwd, '.git'),
      GIT_WORK_TREE: cwd,
      GIT_INDEX_FILE: join(cwd, '.git', 'index'),
    };
    for (const args of [
      ['init', '-q'],
      ['fetch', '-q', '--depth=1', '--', repository, ref],
      ['checkout', '-q', 'FETCH_HEAD'],
    ])
      await workspace.run(GIT, () => args, { cwd, env });
    rmSync(env.GIT_DIR, { recursive: true });
    return cwd;
  };
  const segments = ['bases', ...normalizeUrl(repository).split('/'), ref];
  const isPinned = /^(?:[\da-f]{40}|v?\d+\.\d+\.\d+)$/.test(ref);
  return cached({ ...names, segments, isPinned, into }, workspace).then((directory) =>
    workspace.once(`checkout ${directory}`, () => openCheckout(directory)),
  );
}

export async function fetchRemoteBase(
  url: string,
  workspace: Workspace,
): Promise<{ readonly checkout: Checkout; readonly path: string }> {
  const { repository, path, ref } = parseBaseUrl(url);
  const names = { reason: 'remote-base', label: baseLabel(url) } as const;
  return { checkout: await clone(repository, ref, names, workspace), path };
}

export function fetchRemoteRepository(url: string, ref: string, workspace: Workspace): Promise<Checkout> {
  const label = `${normalizeUrl(url)} is another repository and has no --checkout: revision ${ref}`;
  return clone(url, ref, { reason: 'other-repository', label }, workspace);
}
