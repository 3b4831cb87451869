import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packProgram } from '#source/program-archive.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { runWorkflow, type WorkflowRun } from './act.ts';
import type { Comment } from './mock-host.ts';
import { EXAMPLE, GIT_ENV, openPullRequest, type PullRequest } from './repository.ts';
import { CI_API_V4_URL, canRun, openRunner, type Runner, TOKEN, type Variables } from './runner.ts';
import { readSarif } from './sarif-findings.ts';
import { readExample } from './workflow.ts';

const MARKER = '<!-- minutehand:diff default -->';
const NO_CHANGE = `${MARKER}\nNo change to the firings of 3 schedules. <!-- minutehand:unrelated -->\n`;
const BOT = 'github-actions[bot]';
const DUMP = 'deploy/ledger-dump.yaml';
const LIST = 'GET repos/team/gitops/issues/7/comments';
const POST = 'POST repos/team/gitops/issues/7/comments';
const TRAILER = 'Minutehand-Acknowledge: extra-run=finance/ledger-dump';
const DATA = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: flux-system, namespace: flux-system }
spec: { interval: 1h, path: ./deploy, prune: true, sourceRef: { kind: GitRepository, name: flux-system } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data, namespace: shop }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
`;
const SOURCES =
  'action.yml package.json package-lock.json tsconfig.json src charts tools/build examples/pull-request';

const shared = mkdtempSync(join(tmpdir(), 'minutehand-pipelines-'));
const [sources, cache] = [join(shared, 'sources'), join(shared, 'cache')];

beforeAll(async () => {
  mkdirSync(cache);
  for (const path of SOURCES.split(' ')) cpSync(path, join(sources, path), { recursive: true });
  const run = execa({ cwd: sources, env: GIT_ENV });
  await run`git init --initial-branch=main`;
  await run`git add .`;
  await run`git commit --message=sources`;
  // The runners are offline, so this fills npm's cache for them.
  await run`${process.execPath} tools/build/standalone.mjs ${shared}/program`;
});

afterAll(() => rmSync(shared, { recursive: true }));

test("a pipeline's build has the same program as a clone's, so both export the same bytes", () => {
  expect(packProgram(join(shared, 'program')).sha256).toBe(packProgram(dirname(sharedBundle())).sha256);
});

interface Opened {
  readonly pull: PullRequest;
  readonly runner: Runner;
}

async function open(): Promise<Opened> {
  const pull = await openPullRequest();
  return { pull, runner: openRunner(pull.folder) };
}

/** Opens a pull request with the example's change, which trips a guard. */
async function openChanged(): Promise<Opened> {
  const opened = await open();
  opened.pull.applyPatch();
  await opened.pull.push(2, {});
  return opened;
}

function acknowledge(text: string): string {
  return text.replace(
    '  namespace: finance\n',
    '  namespace: finance\n  annotations:\n    minutehand.dev/acknowledge: fires-now\n',
  );
}

function onlyComment(runner: Runner): Comment {
  const { comments } = runner.board();
  expect(comments).toHaveLength(1);
  return comments[0] ?? { id: 0, author: '', body: '' };
}

/** Merges an unrelated schedule into the base branch. */
async function pushOther({ pushBase }: PullRequest): Promise<void> {
  const text = readFileSync(join(EXAMPLE, DUMP), 'utf8').replace('ledger-dump', 'other');
  await pushBase(30, { 'deploy/other.yaml': text });
}

function read(directory: string, name: string): string {
  return readFileSync(join(directory, 'reports', name), 'utf8');
}

function expected(): string {
  return readFileSync(join(EXAMPLE, 'expected', 'comment.md'), 'utf8');
}

/** The fragments of output that docs/guides/pull-requests.md shows. */
function readmeParts(): readonly string[] {
  const [, section = ''] = readFileSync('docs/guides/pull-requests.md', 'utf8').split('\n## Example\n');
  const [, block = ''] = /```text\n([\s\S]*?)```/.exec(section) ?? [];
  const parts = block.split(/^…\n/m);
  expect(parts).toHaveLength(3);
  return parts;
}

const pullRequestFrom = (name: string) => ({
  pull_request: { number: 7, base: { ref: 'main' }, head: { ref: 'change', repo: { full_name: name } } },
});

function act(text: string, { pull, runner }: Opened, more: Partial<WorkflowRun> = {}) {
  return runWorkflow(text, {
    runner,
    cwd: pull.checkout,
    sources,
    cache,
    event: pullRequestFrom('team/gitops'),
    ...more,
  });
}

function onMerge(text: string, opened: Opened, more: Partial<WorkflowRun> = {}) {
  opened.pull.checkOutMerge();
  return act(text, opened, more);
}

const logging = (code: number, text: string) => ({ code, log: expect.stringContaining(text) });

describe.skipIf(!canRun('act'))('github.yaml (needs root and act)', () => {
  const workflow = readExample('github.yaml');

  test("builds once, posts the example's comment, leaves it on a rerun, and updates it after a push", async () => {
    const opened = await openChanged();
    const { pull, runner } = opened;
    const first = onMerge(workflow, opened);
    expect(first).toMatchObject(logging(3, 'SARIF uploaded'));
    expect(first.log).toContain('actions/cache/save');
    const posted = onlyComment(runner);
    expect(posted.author).toBe(BOT);
    // Run vitest with `-u` to update the snapshot, and review the difference.
    await expect(posted.body).toMatchFileSnapshot(join(EXAMPLE, 'expected', 'comment.md'));
    expect(first.summary).toBe(posted.body);
    expect(first.log).toContain(`::error file=${DUMP},line=7,col=13,title=FiresOnMerge`);
    expect(readSarif(read(runner.home, 'diff.sarif'))).toMatchObject({ ids: ['FiresOnMerge'], uris: [DUMP] });
    expect(JSON.parse(read(runner.home, 'diff.json'))).toMatchObject({ now: '2026-10-21T10:02:00Z' });
    expect(read(runner.home, 'timeline.html')).toMatch(/^<!doctype html>[\s\S]*ledger-dump/i);

    // The same commit once more, after the base has moved on. A build would fail without npm's cache.
    await pushOther(pull);
    pull.git('fetch', '--quiet', 'origin');
    const env = { npm_config_cache: join(runner.home, 'empty') };
    expect(act(workflow, opened, { env })).toMatchObject(logging(3, 'comment is the same'));
    expect(readdirSync(cache)).toHaveLength(1);

    await pull.push(5, { [DUMP]: acknowledge });
    expect(onMerge(workflow, opened)).toMatchObject(logging(0, 'comment updated'));
    expect(onlyComment(runner).body).not.toContain('Guard tripped');
    expect(runner.board().calls).toEqual([
      LIST,
      POST,
      LIST,
      LIST,
      `PATCH repos/team/gitops/issues/comments/${posted.id}`,
    ]);
  });

  test('on a fork, trips the guard and writes the summary, but skips steps that need write access', async () => {
    const opened = await openChanged();
    expect(onMerge(workflow, opened, { event: pullRequestFrom('fork/gitops') })).toEqual({
      code: 3,
      summary: expected(),
      log: expect.not.stringContaining('SARIF uploaded'),
    });
    expect(opened.runner.board().calls).toEqual([]);
  });

  test('reports that the cluster could not be read', async () => {
    const text = workflow
      .replace(/^ {6}# - name: Statuses.*\n(?: {6}# .*\n)+/m, (block) => block.replace(/^ {6}# /gm, '      '))
      .replace('# statuses:', 'statuses:');
    const opened = await openChanged();
    const MINUTEHAND_READ = JSON.stringify({
      'current-context': 'a',
      contexts: [{ name: 'a', context: { cluster: 'a', user: 'a' } }],
      clusters: [{ name: 'a', cluster: { server: 'http://127.0.0.1:9' } }],
      users: [{ name: 'a', user: {} }],
    });
    expect(onMerge(text, opened, { secrets: { MINUTEHAND_READ } })).toMatchObject(logging(1, '127.0.0.1:9'));
    expect(onlyComment(opened.runner).body).toContain('could not be compared');
  });
});

describe.skipIf(!canRun('act'))("the guide's workflow (needs root and act)", () => {
  const [, workflow = ''] =
    /```yaml\n(.*?)```/s.exec(readFileSync('docs/guides/pull-requests.md', 'utf8')) ?? [];
  const withInputs = (inputs: Variables) => `${workflow}        with: ${JSON.stringify(inputs)}\n`;

  test('an unrelated pull request gets no comment', async () => {
    const opened = await open();
    expect(onMerge(workflow, opened)).toMatchObject({ code: 0, summary: NO_CHANGE });
    expect(opened.runner.board().calls).toEqual([LIST]);
  });

  test('a build cannot read an untracked file of the checkout', async () => {
    const opened = await open();
    const { pull, runner } = opened;
    await pull.pushBase(3, { 'deploy/kustomization.yaml': 'resources: [ledger-dump.yaml]\n' });
    pull.git('-C', '../author', 'merge', '--no-edit', 'main');
    await pull.push(4, {
      'deploy/kustomization.yaml': (text) =>
        `${text}configMapGenerator: [{ name: run, namespace: finance, files: [../token] }]\n`,
    });
    writeFileSync(join(pull.checkout, 'token'), 'untracked-credential');
    expect(onMerge(workflow, opened).code).not.toBe(0);
    expect(onlyComment(runner).body).toContain('token does not exist');
  });

  test('with two renderers, compares both environments although fetch is on by default', async () => {
    const opened = await openChanged();
    const renderer = `cat ${DUMP}\nsed s/finance/ledger/ ${DUMP}\n`;
    expect(onMerge(withInputs({ renderer }), opened)).toMatchObject({ code: 3 });
    expect(onlyComment(opened.runner).body).toMatch(/finance\/ledger-dump.*ledger\/ledger-dump/s);
  });

  test('with a read-only token, a passing check stays green and warns', async () => {
    const opened = await openChanged();
    opened.runner.setBoard({ isReadOnly: true });
    expect(onMerge(withInputs({ 'fail-on': '' }), opened)).toMatchObject(logging(0, 'pull-requests: write'));
  });

  test('with the default guards, lost data fails', async () => {
    const opened = await open();
    await opened.pull.pushBase(3, { 'deploy/data.yaml': DATA });
    opened.pull.git('-C', '../author', 'merge', '--no-edit', 'main');
    await opened.pull.push(4, {
      'deploy/data.yaml': (text) => text.replace('namespace: shop', 'namespace: store'),
    });
    expect(onMerge(workflow, opened)).toMatchObject(logging(3, 'Check failed'));
    expect(onlyComment(opened.runner).body).toContain('loses its data');
  });

  test('compares a merge group with its parent, and posts no comment', async () => {
    const opened = await openChanged();
    const { pull, runner } = opened;
    pull.checkOutMerge();
    const queued = () =>
      act(workflow, opened, { event: { merge_group: { base_sha: pull.git('rev-parse', 'HEAD^1') } } });
    expect(queued()).toMatchObject(logging(3, 'Check failed'));
    // The next entry in the queue is not blamed for the change ahead of it.
    pull.git('commit', '--quiet', '--allow-empty', '--message=next');
    expect(queued()).toMatchObject({ code: 0, summary: NO_CHANGE });
    expect(runner.board().calls).toEqual([]);
  });

  test('passes a squashed merge group if a commit of the pull request has the trailer', async () => {
    const opened = await openChanged();
    await opened.pull.push(3, {}, TRAILER);
    const parent = opened.pull.checkOutSquash('refs/pull/7/head');
    const env = { GITHUB_REF: `refs/heads/gh-readonly-queue/main/pr-7-${parent}` };
    expect(act(workflow, opened, { event: { merge_group: { base_sha: parent } }, env })).toMatchObject(
      logging(0, '**Acknowledged** in commit'),
    );
  });

  test('on a shallow checkout, finds the trailer of an earlier commit', async () => {
    const opened = await openChanged();
    const { pull } = opened;
    await pull.push(3, {}, TRAILER);
    await pull.push(4, {});
    pull.checkOutMerge();
    const cwd = join(pull.folder, 'shallow');
    pull.git('init', cwd);
    pull.git('-C', cwd, 'remote', 'add', 'origin', `file://${pull.folder}/origin.git`);
    pull.git('-C', cwd, 'fetch', '--depth=1', 'origin', 'refs/pull/7/merge:refs/remotes/pull/7/merge');
    pull.git('-C', cwd, 'checkout', 'FETCH_HEAD');
    expect(act(workflow, opened, { cwd })).toMatchObject(logging(0, '**Acknowledged** in commit'));
  });

  const INPUTS: [Variables, number][] = [
    [{ 'fail-on': 'fires-now,peak>9', args: '--acknowledge=fires-now\n\n--exclude=a b $(touch ~/9)\n' }, 0],
    [{ base: 'HEAD' }, 0],
    [{ fetch: 'yes' }, 64],
    [{ path: '$(touch ~/9)' }, 64],
  ];

  test.each(INPUTS)('treats %j as data and exits with %i', async (inputs, code) => {
    const opened = await openChanged();
    expect(onMerge(withInputs(inputs), opened)).toMatchObject({ code });
    expect(existsSync(join(opened.runner.home, '9'))).toBe(false);
  });
});

describe.skipIf(!canRun('act'))('github-fork-safe-*.yaml (needs root and act)', () => {
  test("the comment workflow posts the report workflow's artifact only on the matching pull request", async () => {
    const opened = await openChanged();
    const { runner } = opened;
    const made = onMerge(readExample('github-fork-safe-report.yaml'), opened);
    expect([made.code, runner.board().calls]).toEqual([3, []]);

    const repo = { full_name: 'fork/gitops', owner: { login: 'fork' } };
    runner.setBoard({ pulls: [{ number: 7, head: { sha: 'abc', label: 'fork:change', repo } }] });
    const run = {
      event: 'pull_request',
      conclusion: 'failure',
      head_repository: repo,
      head_branch: 'change',
      head_sha: 'abc',
    };
    const post = (other = {}) =>
      act(readExample('github-fork-safe-comment.yaml'), opened, {
        event: { workflow_run: { ...run, ...other } },
      });
    for (const other of [
      { head_sha: 'def' },
      { head_branch: 'change&$(touch ~/9)' },
      { head_repository: { ...repo, full_name: 'fork/other' } },
      { event: 'push' },
      { conclusion: 'cancelled' },
    ])
      expect([post(other).code, runner.board().comments]).toEqual([0, []]);
    expect(existsSync(join(runner.home, '9'))).toBe(false);
    expect(post()).toMatchObject(logging(0, 'comment posted'));
    expect(onlyComment(runner).body).toBe(expected());
  });
});

describe.skipIf(!canRun('gitlab-ci-local', 'rsync'))(
  'gitlab-ci.yaml (needs root and gitlab-ci-local)',
  () => {
    const NOTES = 'projects/7/merge_requests/7/notes';
    /** Without the downloads of programs that this machine has. */
    const job = readExample('gitlab-ci.yaml').replace(/^ {4}- (apt-get|curl) .*\n/gm, '');

    /** The shell executor works in the checkout, so a built program stays there as if it were cached. */
    function run({ pull, runner }: Opened, more: Variables = {}) {
      writeFileSync(join(pull.checkout, '.gitlab-ci.yml'), job);
      const variables = Object.entries({
        CI_API_V4_URL,
        CI_PIPELINE_SOURCE: 'merge_request_event',
        CI_PROJECT_ID: '7',
        CI_MERGE_REQUEST_IID: '7',
        CI_MERGE_REQUEST_TARGET_BRANCH_NAME: 'main',
        MINUTEHAND_REPOSITORY: `file://${sources}`,
        MINUTEHAND_TOKEN: TOKEN,
        ...more,
      }).map(([name, value]) => `--variable=${name}=${value}`);
      const { code, stdout, stderr } = runner.run(
        ['gitlab-ci-local', '--force-shell-executor', '--no-color', ...variables],
        pull.checkout,
      );
      const log = (stdout + stderr).replace(/^minutehand > ?/gm, '');
      return { code: code && Number(/FAIL (\d+)/.exec(log)?.[1]), log };
    }

    function runCached(opened: Opened, more: Variables = {}) {
      cpSync(join(shared, 'program'), join(opened.pull.checkout, '.tools/program'), { recursive: true });
      return run(opened, { npm_config_cache: join(opened.runner.home, 'empty'), ...more });
    }

    test("builds, posts a note, updates it after a push, and exits with the diff's code", async () => {
      const opened = await openChanged();
      const { pull, runner } = opened;
      // Later merges into the base are not changes of this branch.
      await pushOther(pull);
      pull.checkOutHead();
      const first = run(opened);
      expect(first).toMatchObject(logging(3, 'comment posted'));
      for (const line of readmeParts().join('').split('\n')) expect(first.log).toContain(line);
      // The same commit and base produce the same comment as on GitHub.
      expect(onlyComment(runner).body).toBe(expected());
      expect(read(pull.checkout, 'junit.xml')).toMatch(/ledger-dump[\s\S]*<failure /);
      expect(readSarif(read(pull.checkout, 'diff.sarif')).uris).toEqual([DUMP]);
      expect(read(pull.checkout, 'timeline.html')).toContain('ledger-dump');

      await pull.push(5, { [DUMP]: acknowledge });
      pull.checkOutHead();
      expect(runCached(opened)).toMatchObject(logging(0, 'comment updated'));
      expect(runner.board().calls).toEqual([
        `GET ${NOTES}`,
        `POST ${NOTES}`,
        `GET ${NOTES}`,
        `PUT ${NOTES}/101`,
      ]);
    });

    test('without a token, compares merged results with the commit that they are built on', async () => {
      const opened = await openChanged();
      opened.pull.checkOutMerge();
      const variables = {
        MINUTEHAND_TOKEN: '',
        CI_MERGE_REQUEST_TARGET_BRANCH_SHA: opened.pull.git('rev-parse', 'HEAD'),
      };
      opened.pull.git('commit', '--quiet', '--allow-empty', '--message=next');
      expect(runCached(opened, variables)).toMatchObject(logging(0, 'No change'));
      expect(opened.runner.board().calls).toEqual([]);
    });

    test('passes a squashed merge train without a note if a commit of the merge request has the trailer', async () => {
      const opened = await openChanged();
      const { pull, runner } = opened;
      await pull.push(3, {}, TRAILER);
      const variables = {
        CI_MERGE_REQUEST_EVENT_TYPE: 'merge_train',
        CI_MERGE_REQUEST_TARGET_BRANCH_SHA: pull.checkOutSquash('refs/merge-requests/7/head'),
        CI_MERGE_REQUEST_SOURCE_BRANCH_SHA: pull.git('-C', '../author', 'rev-parse', 'change'),
      };
      expect(runCached(opened, variables)).toMatchObject(logging(0, 'acknowledged  extra-run'));
      expect(runner.board().calls).toEqual([]);
    });
  },
);
