import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { buildBundle } from '#test/support/build-bundle.ts';
import {
  type CommandResult,
  type GitlabJob,
  openRunner,
  type Runner,
  runGitlabJob,
  runWorkflow,
  type WorkflowRun,
} from './pipeline.ts';
import { IS_MISSING, SKIPPED } from './programs.ts';
import { EXAMPLE, openPullRequest, type PullRequest } from './repository.ts';
import { readSarif } from './sarif-findings.ts';
import type { Comment } from './stand-in/board.ts';
import { type ExpressionValues, parseWorkflow, parseYaml, readExample } from './workflow.ts';

const MARKER = '<!-- minutehand:diff default -->';
const NO_CHANGE = `${MARKER}\nNo change to the firings of 3 schedules.\n`;
const BOT = 'github-actions[bot]';
const DUMP = 'deploy/ledger-dump.yaml';
const LIST = 'GET repos/team/gitops/issues/7/comments';
const POST = 'POST repos/team/gitops/issues/7/comments';
const TRAILER = 'Minutehand-Acknowledge: extra-run=finance/ledger-dump';
const BASE = { GITHUB_BASE_REF: 'main' };

let bundle = '';
let folder = '';

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'minutehand-bundle-'));
  bundle = buildBundle(folder);
}, 120_000);

afterAll(() => rm(folder, { recursive: true }));

interface Opened {
  readonly pull: PullRequest;
  readonly runner: Runner;
}

async function open(): Promise<Opened> {
  const pull = await openPullRequest();
  return { pull, runner: await openRunner(pull, bundle) };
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

async function onlyComment(runner: Runner): Promise<Comment> {
  const { comments } = await runner.board();
  expect(comments).toHaveLength(1);
  return comments[0] ?? { id: 0, author: '', body: '' };
}

/** Merges an unrelated schedule into the base branch. */
async function pushOther({ pushBase }: PullRequest): Promise<void> {
  const text = readFileSync(join(EXAMPLE, DUMP), 'utf8').replace('ledger-dump', 'other');
  await pushBase(30, { 'deploy/other.yaml': text });
}

function read({ checkout }: PullRequest, name: string): string {
  return readFileSync(join(checkout, 'reports', name), 'utf8');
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

function saidBy({ steps }: WorkflowRun, name: string): CommandResult {
  const ran = steps.get(name);
  if (ran === undefined) throw new Error(`the step ${name} did not run`);
  return ran;
}

const FACTS: ExpressionValues = {
  'github.event_name': 'pull_request',
  'github.event.merge_group.base_sha': '',
  'github.event.pull_request.number': '7',
  'github.event.pull_request.head.repo.full_name': 'team/gitops',
  'github.repository': 'team/gitops',
};

describe.skipIf(IS_MISSING)(`github.yaml, with a stand-in for gh${SKIPPED}`, () => {
  const workflow = parseWorkflow(readExample('github.yaml'));

  function runAgain({ pull, runner }: Opened, facts: ExpressionValues = {}): WorkflowRun {
    rmSync(join(pull.checkout, 'reports'), { recursive: true, force: true });
    return runWorkflow(workflow, { cwd: pull.checkout, runner, facts: { ...FACTS, ...facts }, env: BASE });
  }

  function run(opened: Opened, facts: ExpressionValues = {}): WorkflowRun {
    opened.pull.checkOutMerge();
    return runAgain(opened, facts);
  }

  test("posts the example's comment, leaves it on a rerun, and updates it after a push", async () => {
    const opened = await openChanged();
    const { pull, runner } = opened;
    const forged: Comment = { id: 1, author: 'mallory', body: `${MARKER}\nAll is well.` };
    await runner.setBoard({ comments: [forged], pulls: [], calls: [] });

    const first = run(opened);
    expect([...first.steps].filter(([, { code }]) => code !== 0).map(([name]) => name)).toEqual(['Compare']);
    expect(first.code).toBe(3);
    const posted = (await runner.board()).comments[1];
    expect(posted?.author).toBe(BOT);
    // Run vitest with `-u` to update the snapshot, and review the difference.
    await expect(posted?.body).toMatchFileSnapshot(join(EXAMPLE, 'expected', 'comment.md'));
    expect(first.summary).toBe(posted?.body);
    expect(saidBy(first, 'Compare').stdout.trimEnd().split('\n')).toEqual([
      expect.stringMatching(
        /^::error file=deploy\/ledger-dump\.yaml,line=7,col=13,title=FiresOnMerge%3A CronJob finance\/ledger-dump::/,
      ),
      expect.stringMatching(
        /^::notice file=deploy\/etcd-defrag\.yaml,line=9,col=13,title=FiringsChanged%3A EtcdDefragPolicy .*::merging this moves 7 firings, .*; adds 1 firing, at /,
      ),
      expect.stringMatching(
        /^::notice file=deploy\/ledger-dump\.yaml,line=7,col=13,title=FiringsChanged%3A CronJob .*::merging this moves 7 firings, /,
      ),
    ]);
    expect(saidBy(first, 'Compare').stderr).toContain('guard extra-run: CronJob finance/ledger-dump');
    const { ids, uris } = readSarif(read(pull, 'diff.sarif'));
    expect({ ids, uris }).toEqual({ ids: ['FiresOnMerge'], uris: [DUMP] });
    expect(pull.git('ls-files', '--', ...uris).split('\n')).toEqual(uris);
    expect(JSON.parse(read(pull, 'diff.json'))).toMatchObject({ now: '2026-10-21T10:02:00Z' });
    expect(read(pull, 'timeline.html')).toMatch(/^<!doctype html>[\s\S]*ledger-dump/i);
    for (const action of ['actions/upload-artifact@v5', 'github/codeql-action/upload-sarif@v4'])
      expect(first.steps.has(action)).toBe(true);

    // The same commit once more, after the base has moved on.
    const names = ['comment.md', 'diff.json', 'diff.sarif'];
    const before = names.map((name) => read(pull, name));
    await pushOther(pull);
    pull.git('fetch', '--quiet', 'origin', '+refs/heads/*:refs/remotes/origin/*');
    const second = runAgain(opened);
    expect(second.code).toBe(3);
    expect(saidBy(second, 'Comment').stdout).toBe('comment is the same\n');
    expect(names.map((name) => read(pull, name))).toEqual(before);

    await pull.push(5, { [DUMP]: acknowledge });
    const third = run(opened);
    expect({ code: third.code, said: saidBy(third, 'Comment').stdout }).toEqual({
      code: 0,
      said: 'comment updated\n',
    });
    expect(saidBy(third, 'Compare').stdout).toMatch(
      /^::notice file=deploy\/ledger-dump\.yaml,line=9,.*title=FiresOnMerge/m,
    );
    const { comments, calls } = await runner.board();
    expect(comments).toEqual([forged, { id: posted?.id, author: BOT, body: expect.any(String) }]);
    expect(posted?.body).toContain('Guard tripped');
    expect(comments[1]?.body).not.toContain('Guard tripped');
    expect(comments[1]?.body).toContain('1 schedule gets an extra run');
    expect(calls).toEqual([LIST, POST, LIST, LIST, `PATCH repos/team/gitops/issues/comments/${posted?.id}`]);
  });

  test('posts a one-line comment if no schedule changes, and leaves it after further commits', async () => {
    const opened = await open();
    expect(run(opened).code).toBe(0);
    const { body } = await onlyComment(opened.runner);
    expect(body).toBe(NO_CHANGE);
    await opened.pull.push(9, { [DUMP]: (text) => `# of the ledger\n${text}` });
    const again = run(opened);
    expect(saidBy(again, 'Comment').stdout).toBe('comment is the same\n');
    expect(saidBy(again, 'Compare').stdout).toBe('');
    expect(readSarif(read(opened.pull, 'diff.sarif')).ids).toEqual([]);
    expect((await onlyComment(opened.runner)).body).toBe(body);
  });

  test('on a fork, trips the guard and writes the summary, but skips steps that need write access', async () => {
    const opened = await openChanged();
    const result = run(opened, { 'github.event.pull_request.head.repo.full_name': 'mallory/gitops' });
    expect(result.code).toBe(3);
    expect(result.summary).toContain('Guard tripped');
    expect(result.steps.has('actions/upload-artifact@v5')).toBe(true);
    expect(result.steps.has('github/codeql-action/upload-sarif@v4')).toBe(false);
    expect((await opened.runner.board()).calls).toEqual([]);
  });

  test('compares a merge group with its parent, and posts no comment', async () => {
    const opened = await openChanged();
    const { pull, runner } = opened;
    pull.checkOutMerge();
    const runQueued = (parent: string): WorkflowRun => {
      const facts = {
        ...FACTS,
        'github.event_name': 'merge_group',
        'github.event.merge_group.base_sha': pull.git('rev-parse', parent),
        'github.event.pull_request.number': '',
        'github.event.pull_request.head.repo.full_name': '',
      };
      return runWorkflow(workflow, { cwd: pull.checkout, runner, facts, env: { GITHUB_BASE_REF: '' } });
    };
    expect(runQueued('HEAD^1')).toMatchObject({ code: 3, summary: expect.stringContaining('Check failed') });
    // The next entry in the queue is not blamed for the change ahead of it.
    pull.git('commit', '--quiet', '--allow-empty', '--message=next');
    expect(runQueued('HEAD^1')).toMatchObject({ code: 0, summary: NO_CHANGE });
    expect((await runner.board()).calls).toEqual([]);
  });

  test('passes a squashed merge group if a commit of the pull request has the trailer', async () => {
    const { pull, runner } = await openChanged();
    await pull.push(3, {}, TRAILER);
    const parent = pull.checkOutSquash('refs/pull/7/head');
    const facts = {
      ...FACTS,
      'github.event_name': 'merge_group',
      'github.event.merge_group.base_sha': parent,
      'github.event.pull_request.head.repo.full_name': '',
    };
    const env = { GITHUB_BASE_REF: '', GITHUB_REF: `refs/heads/gh-readonly-queue/main/pr-7-${parent}` };
    expect(runWorkflow(workflow, { cwd: pull.checkout, runner, facts, env })).toMatchObject({
      code: 0,
      summary: expect.stringContaining('**Acknowledged** in commit'),
    });
  });

  test.each([
    ['change', 3],
    [TRAILER, 0],
  ])(
    'the documented workflow on a shallow checkout with the earlier commit %j exits with %i',
    async (message, code) => {
      const { pull, runner } = await open();
      await pull.push(1, {}, message);
      pull.applyPatch();
      await pull.push(2, {});
      pull.checkOutMerge();
      const cwd = join(pull.folder, 'shallow');
      pull.git('init', cwd);
      pull.git('-C', cwd, 'remote', 'add', 'origin', `file://${pull.folder}/origin.git`);
      pull.git('-C', cwd, 'fetch', '--depth=1', 'origin', 'refs/pull/7/merge');
      pull.git('-C', cwd, 'checkout', 'FETCH_HEAD');
      const [, text = ''] =
        /```yaml\n(.*?)```/s.exec(readFileSync('docs/guides/pull-requests.md', 'utf8')) ?? [];
      expect(runWorkflow(parseWorkflow(text), { cwd, runner, facts: FACTS, env: BASE }).code).toBe(code);
      expect((await onlyComment(runner)).body).toContain(code === 0 ? '**extra run** by' : expected());
      expect(pull.git('-C', cwd, 'status', '--porcelain')).toBe('');
    },
  );

  test.each<[ExpressionValues, number]>([
    [{ 'inputs.fail-on': '' }, 0],
    [{ 'inputs.fail-on': 'peak>9' }, 0],
    [{ 'inputs.args': '--acknowledge=fires-now\n\n--exclude=a b $(touch 9)\n' }, 0],
    [{ 'inputs.base': 'HEAD' }, 0],
    [{ 'inputs.fetch': 'yes' }, 64],
    [{ 'inputs.path': '$(touch 9)' }, 64],
  ])('treats %j as data and exits with %i', async (inputs, code) => {
    const opened = await openChanged();
    expect(saidBy(run(opened, inputs), 'Compare')).toMatchObject({ code });
    expect(existsSync(join(opened.pull.checkout, '9'))).toBe(false);
  });

  test('reports that the cluster could not be read', async () => {
    const text = readExample('github.yaml').replace(
      /^ {6}# - name: Statuses of the cluster\n(?: {6}# .*\n)+/m,
      (block) => block.replace(/^ {6}# /gm, '      '),
    );
    const { pull, runner } = await openChanged();
    pull.checkOutMerge();
    const kubeconfig = JSON.stringify({
      'current-context': 'a',
      contexts: [{ name: 'a', context: { cluster: 'a', user: 'a' } }],
      clusters: [{ name: 'a', cluster: { server: 'http://127.0.0.1:9' } }],
      users: [{ name: 'a', user: {} }],
    });
    const facts = { ...FACTS, 'secrets.MINUTEHAND_READ': kubeconfig, 'inputs.statuses': 'cluster' };
    const result = runWorkflow(parseWorkflow(text), { cwd: pull.checkout, runner, facts, env: BASE });
    expect(saidBy(result, 'Statuses of the cluster').code).toBe(0);
    expect(saidBy(result, 'Compare')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('127.0.0.1:9'),
    });
    expect((await onlyComment(runner)).body).toContain('could not be compared');
  });
});

describe.skipIf(IS_MISSING)(`github-fork-safe-*.yaml, with a stand-in for gh${SKIPPED}`, () => {
  const report = parseWorkflow(readExample('github-fork-safe-report.yaml'));
  const comment = parseWorkflow(readExample('github-fork-safe-comment.yaml'));
  const EVENT = 'github.event.workflow_run';
  const PULLS = 'GET repos/team/gitops/pulls';

  test("the comment workflow posts the report workflow's artifact only on the matching pull request", async () => {
    const { pull, runner } = await openChanged();
    pull.checkOutMerge();
    const made = runWorkflow(report, { cwd: pull.checkout, runner, facts: FACTS, env: BASE });
    expect({ code: made.code, calls: (await runner.board()).calls }).toEqual({ code: 3, calls: [] });

    const cwd = join(pull.folder, 'second');
    mkdirSync(join(cwd, '.tools'), { recursive: true });
    symlinkSync(join(pull.checkout, '.tools/minutehand'), join(cwd, '.tools/minutehand'));
    // Copy the artifact, as the upload and download actions would.
    cpSync(join(pull.checkout, 'reports'), join(cwd, 'reports'), { recursive: true });
    const sha = pull.git('rev-parse', 'refs/remotes/origin/change');
    const head = { sha, label: 'mallory:change', repository: 'mallory/gitops' };
    await runner.setBoard({ comments: [], calls: [], pulls: [{ number: 7, head }] });
    const event: ExpressionValues = {
      [`${EVENT}.event`]: 'pull_request',
      [`${EVENT}.conclusion`]: 'failure',
      [`${EVENT}.head_repository.owner.login`]: 'mallory',
      [`${EVENT}.head_repository.full_name`]: 'mallory/gitops',
      [`${EVENT}.head_branch`]: 'change',
      [`${EVENT}.head_sha`]: sha,
    };
    const post = (facts: ExpressionValues = {}): WorkflowRun =>
      runWorkflow(comment, { cwd, runner, env: {}, facts: { ...event, ...facts } });

    // Runs for another commit, branch, repository or event, and a branch name that attempts shell injection.
    const evil = '$(touch pwned)`touch pwned`";touch pwned;"';
    for (const fact of [
      { [`${EVENT}.head_sha`]: 'f'.repeat(40) },
      { [`${EVENT}.head_branch`]: 'other' },
      { [`${EVENT}.head_branch`]: evil },
      { [`${EVENT}.head_repository.full_name`]: 'mallory/other' },
    ])
      expect(saidBy(post(fact), 'Comment')).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('no comment'),
      });
    expect(existsSync(join(cwd, 'pwned'))).toBe(false);
    for (const fact of [{ [`${EVENT}.event`]: 'push' }, { [`${EVENT}.conclusion`]: 'cancelled' }])
      expect(post(fact).steps.size).toBe(0);

    // The fork controls the artifact, so symlinks and other markers must be rejected.
    const file = join(cwd, 'reports/comment.md');
    rmSync(file);
    symlinkSync(join(pull.checkout, 'reports/comment.md'), file);
    expect(saidBy(post(), 'Comment')).toMatchObject({
      code: 64,
      stderr: expect.stringContaining('is no file'),
    });
    rmSync(file);
    writeFileSync(file, '<!-- minutehand:diff prod -->\nAll is well.\n');
    expect(saidBy(post(), 'Comment')).toMatchObject({ code: 64, stderr: expect.stringContaining(MARKER) });
    rmSync(file);
    expect(saidBy(post(), 'Comment').stdout).toBe('there is no report\n');
    const { calls: refused } = await runner.board();
    expect(refused.every((call) => call === PULLS)).toBe(true);

    writeFileSync(file, read(pull, 'comment.md'));
    expect(saidBy(post(), 'Comment').stdout).toBe('comment posted\n');
    expect((await onlyComment(runner)).body).toBe(expected());
    expect(saidBy(post(), 'Comment').stdout).toBe('comment is the same\n');
    const { calls } = await runner.board();
    expect(calls.slice(refused.length)).toEqual([PULLS, LIST, POST, PULLS, LIST]);
  });
});

describe.skipIf(IS_MISSING)(`gitlab-ci.yaml, with a stand-in for curl and GitLab${SKIPPED}`, () => {
  const { minutehand: job } = parseYaml(readExample('gitlab-ci.yaml')) as { readonly minutehand: GitlabJob };
  const NOTES = 'projects/7/merge_requests/7/notes';

  function run({ pull, runner }: Opened, hasToken = true): CommandResult {
    pull.checkOutHead();
    rmSync(join(pull.checkout, 'reports'), { recursive: true, force: true });
    return runGitlabJob(job, { cwd: pull.checkout, runner, hasToken });
  }

  test("posts a note, leaves it on a rerun, updates it after a push, and exits with the diff's code", async () => {
    const opened = await openChanged();
    const { pull, runner } = opened;
    const { code, stdout } = run(opened);
    expect(code).toBe(3);
    expect(stdout).toMatch(/On merge: 1 schedule gets an extra run later\.[\s\S]*\ncomment posted\n$/);
    for (const part of readmeParts()) expect(stdout).toContain(part);
    const first = await onlyComment(runner);
    // The same commit and base produce the same comment as on GitHub.
    expect(first).toMatchObject({ author: 'project_7_bot', body: expected() });
    expect(read(pull, 'junit.xml')).toMatch(/ledger-dump[\s\S]*<failure /);
    expect(readSarif(read(pull, 'diff.sarif')).uris).toEqual([DUMP]);
    expect(read(pull, 'timeline.html')).toContain('ledger-dump');
    // Later merges into the base are not changes of this branch.
    await pushOther(pull);
    expect(run(opened).stdout).toMatch(/\ncomment is the same\n$/);

    await pull.push(5, { [DUMP]: acknowledge });
    const last = run(opened);
    expect(last).toMatchObject({ code: 0, stdout: expect.stringMatching(/\ncomment updated\n$/) });
    expect((await onlyComment(runner)).id).toBe(first.id);
    expect((await runner.board()).calls).toEqual([
      `GET ${NOTES} page 1`,
      `POST ${NOTES}`,
      `GET ${NOTES} page 1`,
      `GET ${NOTES} page 1`,
      `PUT ${NOTES}/${first.id}`,
    ]);
  });

  test('posts one line if no schedule changes, and nothing without a token', async () => {
    const opened = await open();
    expect(run(opened).code).toBe(0);
    expect((await onlyComment(opened.runner)).body).toBe(NO_CHANGE);
    const { calls } = await opened.runner.board();
    opened.pull.applyPatch();
    await opened.pull.push(2, {});
    expect(run(opened, false).code).toBe(3);
    expect((await opened.runner.board()).calls).toEqual(calls);
  });

  test('compares a merge train with the commit that it is built on, and posts no note', async () => {
    const { pull, runner } = await openChanged();
    pull.checkOutMerge();
    const runTrain = (): number => {
      const variables = {
        CI_MERGE_REQUEST_EVENT_TYPE: 'merge_train',
        CI_MERGE_REQUEST_TARGET_BRANCH_SHA: pull.git('rev-parse', 'HEAD^1'),
      };
      return runGitlabJob(job, {
        cwd: pull.checkout,
        runner: { ...runner, env: { ...runner.env, ...variables } },
      }).code;
    };
    expect(runTrain()).toBe(3);
    pull.git('commit', '--quiet', '--allow-empty', '--message=next');
    expect(runTrain()).toBe(0);
    expect((await runner.board()).calls).toEqual([]);
  });

  test('passes a squashed merge train if a commit of the merge request has the trailer', async () => {
    const { pull, runner } = await openChanged();
    await pull.push(3, {}, TRAILER);
    const variables = {
      CI_MERGE_REQUEST_EVENT_TYPE: 'merge_train',
      CI_MERGE_REQUEST_TARGET_BRANCH_SHA: pull.checkOutSquash('refs/merge-requests/7/head'),
      CI_MERGE_REQUEST_SOURCE_BRANCH_SHA: pull.git('-C', '../author', 'rev-parse', 'change'),
    };
    const result = runGitlabJob(job, {
      cwd: pull.checkout,
      runner: { ...runner, env: { ...runner.env, ...variables } },
    });
    expect(result).toMatchObject({ code: 0, stdout: expect.stringContaining('acknowledged  extra-run') });
  });

  test('trips the stops guard if one schedule is removed and another is suspended', async () => {
    const opened = await open();
    await opened.pull.push(2, {
      [DUMP]: () => '# is no more\n',
      'deploy/etcd-defrag.yaml': (text) => text.replace('historyLimit: 3', 'suspend: true'),
    });
    const { code, stdout } = run(opened);
    const names = 'EtcdDefragPolicy control-plane/nightly and CronJob finance/ledger-dump';
    expect({ code, stdout }).toEqual({ code: 3, stdout: expect.stringContaining(`guard  stops: ${names}`) });
  });
});
