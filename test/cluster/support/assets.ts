import { readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { isExecutable } from '#test/support/find-program.ts';

export const BINARIES = [
  'etcd',
  'kube-apiserver',
  'kubectl',
  'kube-controller-manager',
  'kube-state-metrics',
] as const;
export type Binary = (typeof BINARIES)[number];

/** A standard KUBEBUILDER_ASSETS directory has these three. The other binaries are optional. */
export const REQUIRED: readonly Binary[] = ['etcd', 'kube-apiserver', 'kubectl'];

export const KUBERNETES_BINARIES: readonly Binary[] = [
  'kube-apiserver',
  'kubectl',
  'kube-controller-manager',
];

type Environment = Readonly<Record<string, string | undefined>>;

export interface AssetDirectory {
  readonly folder: string;
  /** True if the user chose the directory. It is then never written to, and its version is not checked. */
  readonly given: boolean;
}

export interface Assets extends AssetDirectory {
  /** The release from conda-forge that MINUTEHAND_TEST_KUBERNETES selects. */
  readonly version: string | undefined;
  readonly has: ReadonlySet<Binary>;
  path(binary: Binary): string;
}

/** The Kubernetes version that the set-up script builds, read from its go.mod, such as `1.36.3`. */
export function kubernetesVersion(): string {
  const file = new URL('../../../tools/cluster/setup/kubernetes/go.mod', import.meta.url);
  const version = /^\s*k8s\.io\/kubernetes v(\S+)/m.exec(readFileSync(file, 'utf8'))?.[1];
  if (version === undefined)
    throw new Error('tools/cluster/setup/kubernetes/go.mod requires no k8s.io/kubernetes');
  return version;
}

/** Empty counts as unset, as in a shell's `${NAME:-default}`. */
function first(...values: readonly (string | undefined)[]): string | undefined {
  return values.find((value) => value !== undefined && value !== '');
}

function assetFolder(environment: Environment = process.env): AssetDirectory {
  const given = first(environment['KUBEBUILDER_ASSETS']);
  if (given !== undefined) return { folder: given, given: true };
  const caches = first(environment['XDG_CACHE_HOME'], join(homedir(), '.cache')) ?? '';
  const cache = first(environment['MINUTEHAND_CACHE'], join(caches, 'minutehand')) ?? '';
  return { folder: join(cache, 'cluster', 'bin'), given: false };
}

export function readAssets(environment: Environment = process.env): Assets {
  const folder = assetFolder(environment);
  const version = folder.given ? undefined : first(environment['MINUTEHAND_TEST_KUBERNETES']);
  const path = (binary: Binary) =>
    version === undefined || !KUBERNETES_BINARIES.includes(binary)
      ? join(folder.folder, binary)
      : join(folder.folder, '..', `conda-${version}`, 'bin', binary);
  return { ...folder, version, has: new Set(BINARIES.filter((binary) => isExecutable(path(binary)))), path };
}

/** Explains why no server can be started. Returns undefined if all needed binaries exist. */
export function missingReason(assets: Assets, needed: readonly Binary[] = REQUIRED): string | undefined {
  const missing = needed.filter((binary) => !assets.has.has(binary));
  if (missing.length === 0) return undefined;
  const where = assets.given ? 'KUBEBUILDER_ASSETS' : 'the cache';
  const release = assets.version === undefined ? '' : ` for Kubernetes ${assets.version}`;
  return `no ${missing.join(', ')}${release} in ${where}, ${assets.folder}`;
}
