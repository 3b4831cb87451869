import { dirname, resolve } from 'node:path';
import { type ErrorCode, LineCounter, parseDocument, type YAMLParseError } from 'yaml';
import { ConnectionError } from '#store/cluster/http/connection.ts';
import { type KubeconfigRequest, readText } from './kubeconfig-files.ts';
import { type Cluster, describeKubeconfigIssue, Kubeconfig, type User } from './kubeconfig-schema.ts';

/** The parser's own messages show parts of the file, which may be secrets. Other codes are shown as words. */
const REASONS: Partial<Record<ErrorCode, string>> = {
  BAD_DQ_ESCAPE: 'an escape in double quotes is not known',
  BAD_INDENT: 'the indentation is wrong, or a bracket or brace is not closed',
  BAD_SCALAR_START: 'a value begins with a character that needs quotes',
  BLOCK_AS_IMPLICIT_KEY: 'the indentation is wrong, or a value with a colon needs quotes',
  BLOCK_IN_FLOW: 'a block is inside brackets or braces',
  MISSING_CHAR: 'a colon, comma or space is missing',
  MULTILINE_IMPLICIT_KEY: 'a line has no colon, or its indentation is wrong',
  MULTIPLE_DOCS: 'a second document begins',
  RESOURCE_EXHAUSTION: 'it is nested too deeply',
  TAB_AS_INDENT: 'a tab is used for indentation',
};

/** Distinguishes MISSING_CHAR errors by the fixed parts of the parser's messages. */
const MISSING: readonly (readonly [RegExp, string])[] = [
  [/^Missing closing /, 'a quote is not closed'],
  [/ must end with a /, 'a bracket or brace is not closed'],
  [/^Sequence item without /, 'the indentation is wrong, or an entry of a list has no dash'],
];

function reasonOf({ code, message }: YAMLParseError): string {
  const missing = code === 'MISSING_CHAR' ? MISSING.find(([words]) => words.test(message)) : undefined;
  return missing?.[1] ?? REASONS[code] ?? code.toLowerCase().replaceAll('_', ' ');
}

/** As in kubectl, a key may be repeated, and its last value wins. */
export const YAML_OPTIONS = { uniqueKeys: false, prettyErrors: false, logLevel: 'silent' } as const;

/** Parses a YAML or JSON kubeconfig. Errors never quote its content. */
function parseKubeconfig(text: string, what: string): unknown {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { ...YAML_OPTIONS, lineCounter, merge: true });
  const [error] = document.errors;
  if (error !== undefined) {
    const { line, col } = lineCounter.linePos(error.pos[0]);
    throw new ConnectionError(`${what}:${line}:${col} cannot be read: ${reasonOf(error)}`);
  }
  try {
    return document.toJS();
  } catch {
    throw new ConnectionError(`${what} cannot be read: its aliases are undefined or expand too far`);
  }
}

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
): {
  cluster: KubeconfigEntry<Cluster>;
  user: KubeconfigEntry<User>;
  namespace: string | undefined;
  contextName: string | undefined;
} {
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
    contextName: current && cluster.name === context?.cluster ? current : undefined,
  };
}
