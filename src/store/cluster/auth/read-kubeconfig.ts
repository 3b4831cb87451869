import { dirname, resolve } from 'node:path';
import { ConnectionError } from '#store/cluster/http/connection.ts';
import { type KubeconfigRequest, readText } from './kubeconfig-files.ts';
import { type Cluster, describeKubeconfigIssue, Kubeconfig, type User } from './kubeconfig-schema.ts';
import { parseKubeconfig } from './kubeconfig-yaml.ts';

export interface KubeconfigEntry<T> {
  readonly name: string;
  /** The kubeconfig that defines the entry. The entry's paths are relative to its directory. */
  readonly file: string;
  readonly value: T;
}

export function describeEntry(type: 'cluster' | 'user', { name }: { readonly name: string }): string {
  return `the kubeconfig's ${type} ${JSON.stringify(name)}`;
}

export function resolvePath({ file }: KubeconfigEntry<unknown>, path: string | null | undefined): string {
  return path ? resolve(dirname(file), path) : '';
}

function readKubeconfig(file: string): Kubeconfig {
  const what = `the kubeconfig ${file}`;
  const { data, error } = Kubeconfig.safeParse(parseKubeconfig(readText(file, what), what) ?? {});
  if (error)
    throw new ConnectionError(`${what} cannot be used: ${error.issues.map(describeKubeconfigIssue)[0]}`);
  return data;
}

function listNames(entries: readonly { name: string }[]): string {
  return `it has ${[...new Set(entries.map(({ name }) => name))].join(', ') || 'none'}`;
}

function find<T extends { name: string }>(entries: readonly T[], name: string, type: string): T {
  const entry = entries.find((one) => one.name === name);
  if (entry !== undefined) return entry;
  throw new ConnectionError(
    `the kubeconfig has no ${type} named ${JSON.stringify(name)}; ${listNames(entries)}`,
  );
}

/**
 * Selects the cluster and user from the flags and the current context. As in kubectl, the first entry with a
 * given name wins. Errors show no values except names.
 * @throws ConnectionError
 */
export function selectContext(
  files: readonly string[],
  request: KubeconfigRequest,
): { cluster: KubeconfigEntry<Cluster>; user: KubeconfigEntry<User>; namespace: string | undefined } {
  const configs = files.map((file) => ({ file, ...readKubeconfig(file) }));
  const merge = <T>(listIn: (config: Kubeconfig) => T[] | null | undefined) =>
    configs.flatMap((config) => listIn(config)?.map((entry) => ({ ...entry, file: config.file })) ?? []);
  const clusters = merge((config) => config.clusters);
  const users = merge((config) => config.users);
  const contexts = merge((config) => config.contexts);

  const current = request.context ?? configs.map((config) => config['current-context']).find(Boolean);
  if (!current && (request.cluster === undefined || request.user === undefined)) {
    const fix = 'choose one with --context, or `kubectl config use-context NAME`';
    throw new ConnectionError(`the kubeconfig has no current context (${listNames(contexts)}); ${fix}`);
  }
  const context = current ? find(contexts, current, 'context').context : undefined;
  const cluster = find(clusters, request.cluster ?? context?.cluster ?? '', 'cluster');
  const userName = request.user ?? context?.user;
  const user = userName ? find(users, userName, 'user') : { name: 'anonymous', file: '', user: {} };
  return {
    cluster: { ...cluster, value: cluster.cluster ?? {} },
    user: { ...user, value: user.user ?? {} },
    namespace: context?.namespace || undefined,
  };
}
