import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { GITHUB_API_URL, type Runner, TOKEN, type Variables } from './runner.ts';
import { ACTION, ACTION_NAME, onlyJob, parseWorkflow } from './workflow.ts';

/** The scripts of mocks for GitHub's own actions, which need its services. They get the inputs `path` and `key`. */
const MOCKS: Variables = {
  'actions/cache/restore': '[ ! -d "$CACHE/$key" ] || { mkdir -p "$path"; cp -al "$CACHE/$key/." "$path"; }',
  'actions/cache/save': 'cp -al "$path" "$CACHE/$key"',
  'actions/checkout': 'mkdir -p "$path"; cp -r "$SOURCES/examples" "$path"',
  'actions/upload-artifact': 'cp -a "$path" "$HOME"',
  'actions/download-artifact': 'cp -a "$HOME/$path" .',
  'github/codeql-action/upload-sarif': 'echo SARIF uploaded',
};

const OFFLINE = [
  '--platform=ubuntu-24.04=-self-hosted --action-offline-mode --pull=false --container-daemon-socket=-',
  '--no-cache-server --artifact-server-addr=127.0.0.1 --cache-server-addr=127.0.0.1',
].flatMap((line) => line.split(' '));

/** Writes the mock of an action, and returns act's flag for it. */
function mockAction(home: string, uses: string): string {
  const [name = '', version] = uses.split('@');
  const repository = name.split('/').slice(0, 2).join('/');
  const env = Object.fromEntries(['path', 'key'].map((input) => [input, `\${{ inputs.${input} }}`]));
  const runs = { using: 'composite', steps: [{ shell: 'bash', env, run: MOCKS[name] }] };
  mkdirSync(join(home, name), { recursive: true });
  writeFileSync(join(home, name, 'action.yml'), stringify({ name, inputs: { path: {}, key: {} }, runs }));
  return `--local-repository=${repository}@${version}=${join(home, repository)}`;
}

export interface WorkflowRun {
  readonly runner: Runner;
  /** act copies this work tree in place of `actions/checkout`. */
  readonly cwd: string;
  /** The directories with the Action and with the entries of `actions/cache`. */
  readonly sources: string;
  readonly cache: string;
  /** The payload. Its only key is the event's name. */
  readonly event: object;
  readonly env?: Variables;
  readonly secrets?: Variables;
}

/** Runs a workflow under act, on a runner with an empty disk. Artifacts go to the runner's home. */
export function runWorkflow(text: string, { runner, cwd, sources, cache, event, env, secrets }: WorkflowRun) {
  const { home } = runner;
  rmSync(join(home, '.cache/act'), { recursive: true, force: true });
  writeFileSync(join(home, 'workflow.yaml'), text);
  writeFileSync(join(home, 'event.json'), JSON.stringify(event));
  const used = [...onlyJob(parseWorkflow(text)).steps, ...ACTION.runs.steps].flatMap(
    ({ uses }) => uses ?? [],
  );
  const flags = (name: string, values: Variables) =>
    Object.entries(values).map(([key, value]) => `--${name}=${key}=${value}`);
  const { code, stdout, stderr } = runner.run(
    [
      ...['act', ...Object.keys(event), '--json', ...OFFLINE],
      ...[`--workflows=${home}/workflow.yaml`, `--eventpath=${home}/event.json`],
      ...used.map((uses) =>
        uses === ACTION_NAME ? `--local-repository=${uses}=${sources}` : mockAction(home, uses),
      ),
      ...flags('env', { GITHUB_REPOSITORY: 'team/gitops', GITHUB_API_URL, ...env }),
      ...flags('secret', { GITHUB_TOKEN: TOKEN, ...secrets }),
    ],
    cwd,
    {
      ACT_DISABLE_VERSION_CHECK: '1',
      DOCKER_HOST: `unix://${home}/none.sock`,
      CACHE: cache,
      SOURCES: sources,
    },
  );
  const lines = (stdout.match(/^\{.*/gm) ?? []).map((line) => JSON.parse(line));
  const log = lines.map(({ msg }) => `${msg.trimEnd()}\n`).join('') + stderr;
  return {
    /** The exit code of the first failed step, or 0. */
    code: code && Number(/exit status (\d+)/.exec(log)?.[1]),
    log,
    summary: lines.find(({ command }) => command === 'summary')?.content,
  };
}
