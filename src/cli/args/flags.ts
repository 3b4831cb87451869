import {
  readCount,
  readDuration,
  readNamespace,
  readSelector,
  readShard,
  readText,
} from '#app/session/config/parsers.ts';
import type { FlagValues } from '#cli/define-command.ts';
import { DEFAULT_WAIT } from './argv.ts';
import { readAnyTime } from './times.ts';

export type OutputFormat = 'text' | 'json' | 'yaml';

export function optionalFlag<T>(parse: (text: string) => T, placeholder: string, brief: string) {
  return { kind: 'parsed', parse, optional: true, placeholder, brief } as const;
}

export function choiceFlag<const T extends readonly string[]>(values: T, brief: string) {
  return { kind: 'enum', values, optional: true, brief } as const;
}

/** A flag that takes several choices, separated by commas. */
export function choicesFlag<const T extends readonly string[]>(values: T, brief: string) {
  return { ...choiceFlag(values, brief), variadic: ',' } as const;
}

/** A choice whose first value is the default. */
export function defaultChoiceFlag<const T extends readonly string[]>(values: T, brief: string) {
  return { kind: 'enum', values, default: values[0], brief } as const;
}

export function defaultFlag<T>(parse: (text: string) => T, placeholder: string, text: string, brief: string) {
  return { kind: 'parsed', parse, default: text, placeholder, brief } as const;
}

export const inputFlags = {
  filename: repeatedFlag('PATH', 'Manifest file or directory, or - for standard input; may be repeated'),
  recursive: switchFlag('Read directories recursively'),
  kustomize: optionalFlag(readText, 'DIR', 'Build this kustomization instead of reading -f'),
  exclude: repeatedFlag('GLOB', 'Leave out matching files and directories; may be repeated'),
  verbose: switchFlag('List everything that was skipped, and name the configuration'),
} as const;

export const repositoryFlags = {
  repo: optionalFlag(readText, 'DIR', 'Render this GitOps repository as Flux and Argo CD would deploy it'),
  entry: repeatedFlag('PATH', 'Entry point in the repository; may be repeated (default: discovered)'),
  target: optionalFlag(readText, 'NAME', 'Only this cluster or overlay of the repository'),
  renderer: repeatedFlag(
    'COMMAND',
    'Read the output of this shell command instead; repeat it for each environment',
  ),
  checkout: repeatedFlag('URL=DIR', 'Read another Git repository from a local directory; may be repeated'),
  fetch: switchFlag('Download remote charts, bases and Git repositories into the cache'),
  'cache-dir': optionalFlag(readText, 'DIR', 'Cache of downloads and builds (default: ~/.cache/minutehand)'),
} as const;

const captureFlags = {
  from: optionalFlag(
    readText,
    'FILE',
    'Read a capture file instead of manifests or a cluster (- for standard input)',
  ),
} as const;

export const clusterFlags = {
  kubeconfig: optionalFlag(
    readText,
    'FILE',
    'Path to the kubeconfig (default: KUBECONFIG, ~/.kube/config or in-cluster credentials)',
  ),
  context: optionalFlag(readText, 'NAME', 'Kubeconfig context to use'),
  cluster: optionalFlag(readText, 'NAME', 'Kubeconfig cluster to use'),
  user: optionalFlag(readText, 'NAME', 'Kubeconfig user to use'),
  as: optionalFlag(readText, 'NAME', 'User to impersonate, such as system:serviceaccount:NAMESPACE:NAME'),
} as const;

export const selectionFlags = {
  namespace: optionalFlag(
    readNamespace,
    'NAME',
    'Select schedules in this namespace; manifests without one are put in it',
  ),
  'all-namespaces': switchFlag(
    'Select schedules in all namespaces (default); this does not widen what the installation covers',
  ),
  selector: optionalFlag(
    checkedSelector,
    'LABELS',
    'Label selector for schedules, such as app=web,tier in (a,b)',
  ),
} as const;

export const decisionFlags = {
  state: optionalFlag(readText, 'DIR', 'Directory that stores status, runs and events in place of a cluster'),
  now: optionalFlag(readAnyTime, 'TIME', 'Use this time instead of the current time'),
  grace: optionalFlag(
    readDuration,
    'DURATION',
    'Allowance for a late tick (default: 90s); 0s applies deadlines exactly',
  ),
  dst: choiceFlag(['safe'], 'Use the safe rule for clock changes also for CronJobs that are not handed over'),
  config: optionalFlag(
    readText,
    'FILE',
    "YAML configuration file (default: the installation's, which -A, -n and -l only narrow)",
  ),
} as const;

/** For the commands that decide no slot. */
export const sessionFlags = {
  state: decisionFlags.state,
  now: decisionFlags.now,
  config: decisionFlags.config,
};

export const fullReadAndEventFlags = {
  full: switchFlag('Read all runs in the cluster, including those that cannot affect this tick'),
  events: choiceFlag(['on', 'off'], 'Emit Kubernetes Events on state changes (default: on)'),
} as const;

export const budgetFlags = {
  'max-creates': optionalFlag(readCount, 'N', 'Maximum runs to create per tick; the oldest slots go first'),
  'max-creates-per-lane': optionalFlag(
    readCount,
    'N',
    'Maximum runs to create per tick for one repository, cluster or BackupClass',
  ),
  'max-deletes': optionalFlag(readCount, 'N', 'Maximum runs to delete per tick'),
} as const;

export const failOnFlags = {
  'fail-on': choicesFlag(
    ['invalid', 'failed'],
    'Exit 3 if an object is invalid, or if a BackupJob, RestoreJob or managed Job fails in this tick',
  ),
} as const;

export const shardFlags = {
  shard: optionalFlag(
    readShard,
    'I/N',
    'Process shard I of N, counting from 0 (default: JOB_COMPLETION_INDEX/MINUTEHAND_SHARDS, if set)',
  ),
} as const;

export const outputFlags = {
  output: defaultChoiceFlag(['text', 'json', 'yaml'], 'Output format'),
  'no-color': switchFlag('Disable colored output'),
} as const;

const WIDE_BRIEF = 'Output format; wide shows all columns on a terminal';

/** The output flags of a command that prints a table. */
export const tableFlags = {
  ...outputFlags,
  output: defaultChoiceFlag(['text', 'json', 'yaml', 'wide'], WIDE_BRIEF),
} as const;

/** The output flags of a command that lists objects. */
export const listFlags = {
  ...outputFlags,
  output: defaultChoiceFlag(['text', 'json', 'yaml', 'name', 'wide'], WIDE_BRIEF),
  'no-headers': switchFlag('Print one line for each row of the table, and nothing else'),
} as const;

export const dryRunFlag = choiceFlag(
  ['client', 'server'],
  'Preview the change (client), or have the API server validate it without storing it (server)',
);

export const waitFlag = optionalFlag(
  readDuration,
  'DURATION',
  `Show the progress for up to this long (without a value: ${DEFAULT_WAIT}), and exit with 3 unless it succeeds`,
);

export const tickFlags = { ...clusterFlags, ...selectionFlags, ...decisionFlags } as const;

export const inspectionFlags = { ...inputFlags, ...repositoryFlags, ...captureFlags, ...tickFlags } as const;

export const validateFlag = choiceFlag(
  ['strict', 'warn'],
  'Unknown fields are errors or warnings (default: strict, but warn for CRDs)',
);

export function switchFlag(brief: string) {
  return { kind: 'boolean', default: false, withNegated: false, brief } as const;
}

export function repeatedFlag(placeholder: string, brief: string) {
  return { ...optionalFlag(readText, placeholder, brief), variadic: true } as const;
}

export function readAssignment(text: string): readonly [name: string, value: string] {
  const [, name, value] = /^([^=\s]+)=(.*)$/s.exec(text) ?? [];
  if (name === undefined || value === undefined)
    throw new Error('must be NAME=VALUE, such as database=orders');
  return [name, value];
}

export const parameterFlag = {
  ...optionalFlag(
    readAssignment,
    'NAME=VALUE',
    'Override a parameter that the Backup has recorded; may be repeated',
  ),
  variadic: true,
} as const;

function checkedSelector(text: string): string {
  readSelector(text);
  return text;
}

/** The flags of the commands that write to one named schedule. */
export const writeFlags = {
  'dry-run': dryRunFlag,
  ...inputFlags,
  ...clusterFlags,
  namespace: { ...selectionFlags.namespace, brief: 'Namespace of the schedule' },
  ...decisionFlags,
  ...outputFlags,
} as const;

/** The values of the flags that are shared between commands. */
export type CommonFlags = Partial<
  FlagValues<typeof inspectionFlags & typeof budgetFlags & typeof fullReadAndEventFlags & typeof shardFlags>
> & { readonly 'dry-run'?: 'client' | 'server'; readonly 'no-color': boolean };
