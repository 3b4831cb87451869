/** The command lines that the section `commands` times. */

import type { SizeName } from './objects.ts';

export interface Row {
  /** The arguments, without those that name the store and the time. `library:` calls the method instead. */
  readonly line: string;
  /** Default: `small`, `usual` and `large`. */
  readonly sizes?: readonly SizeName[];
  /** The most CPU time at the large size, as a share of the baseline's. Both must print the same. */
  readonly share?: number;
}

const FILES = '-R -f deploy';
const STATE = `${FILES} --state state`;
const JOB = 'cj/job-0 -n team-0';
const PLAN = 'plan/db-0 -n team-0';
const ALL_SIZES: readonly SizeName[] = ['small', 'alone', 'usual', 'large'];

/** It only reads the input, so it shows how much of `SIMULATE_ONE` is reading. */
export const READ_ONE = `next ${JOB} ${FILES}`;
export const SIMULATE_ONE = `simulate ${JOB} ${FILES}`;

export const DIFF_ONE = 'diff -f deploy/team-0/job-0.yaml --base cluster';
/** The cluster has no volumes, so this only lists the schedules. */
export const LIST_SCHEDULES = 'coverage';
export const IN_NAMESPACE = ' -n team-0';
const HALVED = [LIST_SCHEDULES, 'next', 'timeline', 'status cronjob'];

/** `reconcile` comes before the rows that read its state. */
export const FILE_ROWS: readonly Row[] = [
  ...[
    `validate ${FILES}`,
    `plan ${FILES}`,
    `reconcile ${STATE}`,
    `status ${STATE}`,
    `explain ${JOB} ${STATE}`,
    `logs ${JOB} ${STATE}`,
    `coverage ${FILES}`,
    'coverage --repo .',
    'diff --repo . --base git:HEAD --fail-on recommended -o markdown',
    `next ${FILES}`,
    `timeline ${FILES}`,
    `timeline -o html ${FILES}`,
    `run ${JOB} --dry-run=client ${STATE}`,
    `get backups ${STATE}`,
    `get handovers ${FILES}`,
    `suspend --all --dry-run=client ${STATE}`,
    `backfill ${JOB} --from 24h --dry-run=client ${STATE}`,
    `capture ${FILES}`,
    'library: plan',
    'library: status',
    'library: validate',
    `diff ${FILES} --base git:HEAD`,
    `simulate --for 1d ${FILES}`,
  ].map((line) => ({ line })),
  ...[READ_ONE, SIMULATE_ONE].map((line) => ({ line, sizes: ALL_SIZES })),
  ...[
    'version',
    '--help',
    'completion bash',
    'notify test --config sink.yaml',
    'install --export export',
  ].map((line): Row => ({ line, sizes: ['small'] })),
];

/** `CONFIG` is the chart's configuration, and `STORAGE` a directory with the artifacts. Only the last rows write. */
export const CLUSTER_ROWS: readonly Row[] = [
  'status',
  'plan',
  ...HALVED,
  DIFF_ONE,
  `diff ${FILES} --base cluster`,
  'get backups -A',
  'get handovers -A',
  'restore --lost -A --dry-run=client',
  'adopt --all -A --dry-run=client',
  'capture',
  'notify summary --dry-run --config CONFIG',
  'library: plan',
  'library: status',
  'status -n team-0',
  LIST_SCHEDULES + IN_NAMESPACE,
  'plan -n team-0',
  'next -n team-0',
  'timeline -n team-0',
  'simulate --for 1h -n team-0',
  DIFF_ONE + IN_NAMESPACE,
  'get backups -n team-0',
  'get handovers -n team-0',
  'adopt --all --dry-run=client -n team-0',
  'capture -n team-0',
  `explain ${JOB}`,
  `explain ${PLAN}`,
  `logs ${JOB}`,
  `run ${JOB} --dry-run=server`,
  `run ${PLAN} --dry-run=server`,
  `verify ${PLAN} --dry-run=server`,
  `restore ${PLAN} --dry-run=server`,
  `suspend ${JOB} --dry-run=server`,
  `resume ${JOB} --dry-run=server`,
  `mute ${JOB} --for 1h --dry-run=server`,
  `backfill ${PLAN} --from 72h --dry-run=client`,
  'delete backup/BACKUP -n team-0 --source STORAGE --dry-run=client',
  `download ${PLAN} --source STORAGE --to dump`,
  'import backups -n team-0 --source STORAGE --dry-run=client',
  'reconcile -n team-0 --dry-run=server',
  'reconcile --config CONFIG',
].map((line) =>
  isForOneNamespace(line)
    ? { line, sizes: ALL_SIZES }
    : { line, ...(HALVED.includes(line) && { share: 0.5 }) },
);

export function isForOneNamespace(line: string): boolean {
  return line.includes(' -n ');
}

/** The name in the tables. */
export function titleOf(line: string): string {
  return line.replace(/ (-R -f deploy|--(state|config|source|to) \S+|--dry-run\S*)/g, '');
}
