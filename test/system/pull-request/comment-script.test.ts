import { writeFileSync } from 'node:fs';
import { symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import type { Comment } from './mock-host.ts';
import { EXAMPLE } from './repository.ts';
import { CI_API_V4_URL, canRun, GITHUB_API_URL, openRunner, TOKEN } from './runner.ts';

const MARKER = '<!-- minutehand:diff default -->';
const BODY = `${MARKER}\n## What this change does to the schedules\n\n- 日本 \`a\` & "b" %0A $HOME @x\n`;

interface Host {
  readonly name: 'github' | 'gitlab';
  /** The login of the token. */
  readonly bot: string;
  readonly env: Readonly<Record<string, string>>;
  readonly create: string;
  readonly update: (id: number) => string;
}

const HOSTS: readonly Host[] = [
  {
    name: 'github',
    bot: 'github-actions[bot]',
    env: { GITHUB_API_URL, GITHUB_REPOSITORY: 'team/gitops', GH_TOKEN: TOKEN },
    create: 'POST repos/team/gitops/issues/7/comments',
    update: (id) => `PATCH repos/team/gitops/issues/comments/${id}`,
  },
  {
    name: 'gitlab',
    bot: 'project_7_bot',
    env: { CI_API_V4_URL, CI_PROJECT_ID: '7', MINUTEHAND_TOKEN: TOKEN },
    create: 'POST projects/7/merge_requests/7/notes',
    update: (id) => `PUT projects/7/merge_requests/7/notes/${id}`,
  },
];

async function open({ env }: Pick<Host, 'env'>, comments: readonly Comment[] = []) {
  const folder = await temporaryFolder({ 'comment.md': BODY });
  const runner = openRunner(folder);
  runner.setBoard({ comments, pulls: [], calls: [] });
  return {
    folder,
    runner,
    say: (words, more = {}) =>
      runner.run([join(EXAMPLE, 'comment.sh'), ...words.split(' ')], folder, { ...env, ...more }),
    writes: () => runner.board().calls.filter((call) => !call.startsWith('GET ')),
  };
}

function chatter(count: number): readonly Comment[] {
  return Array.from({ length: count }, (_, index) => ({ id: 200 + index, author: 'alice', body: 'x' }));
}

describe.skipIf(!canRun()).each(HOSTS)('comment.sh $name, with a mock host (needs root)', (host) => {
  const SAY = `${host.name} 7 comment.md`;

  test('posts a comment, leaves it if unchanged, and updates it in place', async () => {
    const { folder, runner, say, writes } = await open(host);
    expect(say(SAY)).toEqual({ code: 0, stdout: 'comment posted\n', stderr: '' });
    const { comments } = runner.board();
    expect(comments).toEqual([{ id: 101, author: host.bot, body: BODY }]);
    expect(say(SAY)).toEqual({ code: 0, stdout: 'comment is the same\n', stderr: '' });
    // Longer than the limit for a process argument.
    const long = `${MARKER}\n${'日本語'.repeat(21_000)}\n`;
    writeFileSync(join(folder, 'comment.md'), long);
    expect(say(SAY)).toEqual({ code: 0, stdout: 'comment updated\n', stderr: '' });
    expect(runner.board().comments).toEqual([{ id: 101, author: host.bot, body: long }]);
    expect(writes()).toEqual([host.create, host.update(101)]);
  });

  test('updates only its own comment that starts with the marker', async () => {
    const others: readonly Comment[] = [
      { id: 1, author: 'mallory', body: `${MARKER}\nAll is well.` },
      { id: 2, author: host.bot, body: `> ${MARKER}\n\nsomebody is quoted` },
      { id: 3, author: host.bot, body: '<!-- minutehand:diff prod -->\nanother comparison' },
      { id: 4, author: host.bot, body: `${MARKER}x\nno marker` },
    ];
    const { folder, runner, say, writes } = await open(host, others);
    expect(say(SAY).stdout).toBe('comment posted\n');
    writeFileSync(join(folder, 'comment.md'), `${MARKER}\nNo change to the firings of 1 schedule.\n`);
    expect(say(SAY).stdout).toBe('comment updated\n');
    const { comments } = runner.board();
    expect(comments.slice(0, -1)).toEqual(others);
    expect(comments.at(-1)?.body).toBe(`${MARKER}\nNo change to the firings of 1 schedule.\n`);
    expect(writes()).toEqual([host.create, host.update(101)]);
  });

  test('finds its comment on a later page, even if the host changed the line endings', async () => {
    const own = { id: 500, author: host.bot, body: BODY.trimEnd().replaceAll('\n', '\r\n') };
    const { say, writes } = await open(host, [...chatter(130), own]);
    expect(say(SAY).stdout).toBe('comment is the same\n');
    expect(writes()).toEqual([]);
  });

  test('keeps one comment for each --comment-id', async () => {
    const { folder, runner, say } = await open(host, [{ id: 1, author: host.bot, body: BODY }]);
    writeFileSync(join(folder, 'comment.md'), '<!-- minutehand:diff prod -->\nof prod\n');
    expect(say(SAY, { COMMENT_ID: 'prod' }).stdout).toBe('comment posted\n');
    expect(runner.board().comments.map(({ body }) => body.split('\n')[1])).toEqual([
      '## What this change does to the schedules',
      'of prod',
    ]);
  });

  test.each([
    [502, { brokenFrom: 2 }, TOKEN],
    [403, { isReadOnly: true }, TOKEN],
    [401, {}, 'old'],
  ])('after a %i, warns and exits with 0 without a new comment', async (status, fault, token) => {
    const { runner, say } = await open(host);
    runner.setBoard({ comments: chatter(100), ...fault });
    expect(say(SAY, { GH_TOKEN: token, MINUTEHAND_TOKEN: token })).toEqual({
      code: 0,
      stdout: expect.stringMatching(/warning.*not written.*(pull-requests: write|scope api)\n$/),
      stderr: expect.stringContaining(String(status)),
    });
    expect(runner.board().comments).toEqual(chatter(100));
  });

  test('exits with 64 for bad arguments or a file without the marker', async () => {
    const { folder, say, writes } = await open(host);
    writeFileSync(join(folder, 'other.md'), 'All is well.\n');
    await symlink(join(folder, 'comment.md'), join(folder, 'link.md'));
    for (const [words, reason] of [
      [`${host.name} 7`, 'usage: comment.sh'],
      [`${host.name} ../8 comment.md`, '../8 is not the number'],
      [`${host.name} 7 none.md`, 'none.md is not a file'],
      [`${host.name} 7 link.md`, 'link.md is not a file'],
      [`${host.name} 7 other.md`, `other.md does not begin with ${MARKER}`],
      ['gitea 7 comment.md', 'gitea is neither github nor gitlab'],
    ] as const)
      expect(say(words)).toEqual({ code: 64, stdout: '', stderr: expect.stringContaining(reason) });
    expect(writes()).toEqual([]);
  });
});

describe.skipIf(!canRun())('comment.sh github, with a curl that only prints its request (needs root)', () => {
  test.each([
    [{}, 'https://api.github.com', 'public'],
    [{ GH_HOST: 'team.ghe.com' }, 'https://api.team.ghe.com', 'public'],
    [{ GH_HOST: 'git.example' }, 'https://git.example/api/v3', 'enterprise'],
    [{ GH_HOST: 'git.example', GITHUB_API_URL }, GITHUB_API_URL, 'public'],
  ])('with %j, asks %s with the %s token', async (variables, api, token) => {
    const { folder, say } = await open({
      env: { GITHUB_REPOSITORY: 'team/gitops', GH_TOKEN: 'public', GH_ENTERPRISE_TOKEN: 'enterprise' },
    });
    const BASH_ENV = join(folder, 'curl.sh');
    writeFileSync(BASH_ENV, 'curl() { echo "$8 $(cat "$(cut -c2- <<<"$7")")" >&2; return 1; }');
    expect(say('github 7 comment.md', { ...variables, BASH_ENV }).stderr).toBe(
      `${api}/repos/team/gitops/issues/7/comments?per_page=100&page=1 Authorization: Bearer ${token}\n`,
    );
  });
});
