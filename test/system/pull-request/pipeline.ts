import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { chmod, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { GIT_ENV, type PullRequest } from './repository.ts';
import { EMPTY_HOST_STATE, type HostState } from './stand-in/board.ts';
import {
  ACTION,
  ACTION_NAME,
  type ExpressionValues,
  fillIn,
  onlyJob,
  shouldRunStep,
  type Workflow,
} from './workflow.ts';

const ROOT = resolve(import.meta.dirname, '../../..');
export const TOKEN = 'token-of-the-tests';
/** The step that installs minutehand. It needs a registry, so the tests do that themselves. */
const NOT_RUN = 'Build';

/** A simulated CI runner: its environment and the state of the mock host. */
export interface Runner {
  readonly env: Readonly<Record<string, string>>;
  readonly board: () => Promise<HostState>;
  readonly setBoard: (board: HostState) => Promise<void>;
}

/** `minutehand` is the bundle, `gh` and `curl` are mocks, and all other programs are the local ones. */
export async function openRunner(
  { folder, checkout }: Pick<PullRequest, 'folder' | 'checkout'>,
  bundle: string,
): Promise<Runner> {
  const [bin, home, board] = [join(folder, 'bin'), join(folder, 'home'), join(folder, 'board.json')];
  await mkdir(bin);
  await mkdir(home);
  const programs = {
    minutehand: bundle,
    gh: join(import.meta.dirname, 'stand-in', 'gh.ts'),
    curl: join(import.meta.dirname, 'stand-in', 'curl.ts'),
  };
  for (const [name, script] of Object.entries(programs)) {
    await writeFile(join(bin, name), `#!/bin/sh\nexec '${process.execPath}' '${script}' "$@"\n`);
    await chmod(join(bin, name), 0o755);
  }
  await mkdir(join(checkout, '.tools'), { recursive: true });
  await symlink(ROOT, join(checkout, '.tools', 'minutehand'));
  const setBoard = (next: HostState): Promise<void> => writeFile(board, JSON.stringify(next));
  await setBoard(EMPTY_HOST_STATE);
  return {
    env: {
      ...GIT_ENV,
      PATH: `${bin}:${process.env['PATH']}`,
      HOME: home,
      NODE_COMPILE_CACHE: join(dirname(bundle), 'cache'),
      // The output must not depend on the runner's time zone.
      TZ: 'Pacific/Apia',
      STAND_IN_BOARD: board,
      STAND_IN_TOKEN: TOKEN,
    },
    board: async () => JSON.parse(await readFile(board, 'utf8')),
    setBoard,
  };
}

export interface CommandResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a script as both CI hosts do: it stops at the first failure, even inside a pipe. */
export function bash(script: string, cwd: string, env: Readonly<Record<string, string>>): CommandResult {
  const { status, stdout, stderr } = spawnSync(
    'bash',
    ['--noprofile', '--norc', '-eo', 'pipefail', '-c', script],
    {
      cwd,
      env,
      encoding: 'utf8',
    },
  );
  return { code: status ?? -1, stdout, stderr };
}

export interface WorkflowRun {
  /** The exit code of the first failed step, or 0. */
  readonly code: number;
  /** Keyed by step name or action. Skipped steps are absent. */
  readonly steps: ReadonlyMap<string, CommandResult>;
  readonly summary: string;
}

export interface WorkflowContext {
  readonly cwd: string;
  readonly runner: Runner;
  readonly facts: ExpressionValues;
  readonly env: Readonly<Record<string, string>>;
}

function readPairs(path: string, prefix = ''): Readonly<Record<string, string>> {
  const lines = readFileSync(path, 'utf8')
    .split('\n')
    .filter((line) => line !== '');
  return Object.fromEntries(
    lines.map((line) => [prefix + line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]),
  );
}

/** Runs a workflow's steps in order, honouring their conditions. Third-party actions are skipped. */
export function runWorkflow(workflow: Workflow, { cwd, runner, facts, env }: WorkflowContext): WorkflowRun {
  const { steps, if: condition } = onlyJob(workflow);
  const temp = runner.env['HOME'] ?? '';
  const files = {
    GITHUB_OUTPUT: join(temp, 'output'),
    GITHUB_ENV: join(temp, 'env'),
    GITHUB_STEP_SUMMARY: join(temp, 'summary'),
  };
  for (const path of Object.values(files)) writeFileSync(path, '');
  const known: Record<string, string> = { 'github.token': TOKEN, ...facts };
  const given = steps.find(({ uses }) => uses === ACTION_NAME)?.with ?? {};
  for (const [name, input] of Object.entries(ACTION.inputs))
    known[`inputs.${name}`] ??= fillIn(String(given[name] ?? input.default), known);
  const expanded = steps.flatMap((step) => (step.uses === ACTION_NAME ? ACTION.runs.steps : [step]));
  const ran = new Map<string, CommandResult>();
  let code = 0;
  const isFile = (path: string): boolean => existsSync(join(cwd, path));
  const due = shouldRunStep(condition, { facts: known, hasFailed: false, isFile });
  for (const step of due ? expanded : []) {
    if (!shouldRunStep(step.if, { facts: known, hasFailed: code !== 0, isFile })) continue;
    const name = step.name ?? step.uses ?? '';
    if (step.run === undefined || name === NOT_RUN) {
      ran.set(name, { code: 0, stdout: '', stderr: '' });
      continue;
    }
    const own = Object.entries(step.env ?? {}).map(([key, value]) => [key, fillIn(value, known)] as const);
    const result = bash(step.run, cwd, {
      ...runner.env,
      RUNNER_TEMP: temp,
      GITHUB_ACTION_PATH: ROOT,
      GITHUB_REPOSITORY: 'team/gitops',
      GITHUB_SERVER_URL: 'https://github.example',
      GITHUB_RUN_ID: '4711',
      ...env,
      ...files,
      ...readPairs(files.GITHUB_ENV),
      ...Object.fromEntries(own),
    });
    ran.set(name, result);
    Object.assign(known, readPairs(files.GITHUB_OUTPUT, `steps.${step.id}.outputs.`));
    if (code === 0) code = result.code;
  }
  return { code, steps: ran, summary: readFileSync(files.GITHUB_STEP_SUMMARY, 'utf8') };
}

export interface GitlabJob {
  readonly script: readonly string[];
  readonly before_script: readonly string[];
  readonly rules: readonly { readonly if: string }[];
  readonly variables: Readonly<Record<string, string | number>>;
  readonly artifacts: {
    readonly when: string;
    readonly paths: readonly string[];
    readonly reports: { readonly junit: string };
  };
}

/** Runs a job's script lines in one shell, as a runner does. Installation commands are not run. */
export function runGitlabJob(
  { script }: GitlabJob,
  {
    cwd,
    runner,
    hasToken = true,
  }: { readonly cwd: string; readonly runner: Runner; readonly hasToken?: boolean },
): CommandResult {
  return bash(script.join('\n'), cwd, {
    ...runner.env,
    CI_API_V4_URL: 'https://gitlab.example/api/v4',
    CI_PROJECT_ID: '7',
    CI_MERGE_REQUEST_IID: '7',
    CI_MERGE_REQUEST_TARGET_BRANCH_NAME: 'main',
    CI_JOB_URL: 'https://gitlab.example/team/gitops/-/jobs/4711',
    ...(hasToken ? { MINUTEHAND_TOKEN: TOKEN } : {}),
  });
}
