/*
 * Usage: mock-host.ts STATE_FILE PROGRAM ARGUMENT...
 * Serves the comment APIs of GitHub and GitLab while the program runs. It has a network namespace of its own.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import { json } from 'node:stream/consumers';

export interface Comment {
  readonly id: number;
  readonly author: string;
  body: string;
}

export interface HostState {
  readonly comments: Comment[];
  readonly pulls: readonly {
    number: number;
    head: { sha: string; label: string; repo: { full_name: string } };
  }[];
  /** Every request in order, such as `POST repos/team/gitops/issues/7/comments`. */
  readonly calls: string[];
  /** List requests fail from this page on. */
  readonly brokenFrom?: number;
  readonly isReadOnly?: boolean;
}

type Answer = readonly [status: number, body?: object];

const [file = '', program = '', ...args] = process.argv.slice(2);
const state: HostState = JSON.parse(readFileSync(file, 'utf8'));
const { MOCK_TOKEN, MOCK_PORT } = process.env;
const GITLAB_BOT = 'project_7_bot';

function list(query: URLSearchParams, isGitlab: boolean): Answer {
  const [page, size] = [Number(query.get('page') ?? 1), Number(query.get('per_page') ?? 20)];
  if (page === state.brokenFrom) return [502];
  const shown = ({ author, ...rest }: Comment) =>
    isGitlab ? { ...rest, author: { username: author } } : { ...rest, user: { login: author } };
  return [200, state.comments.slice((page - 1) * size, page * size).map(shown)];
}

async function write(request: IncomingMessage, author: string): Promise<Answer> {
  const { body } = (await json(request)) as Comment;
  if (state.isReadOnly) return [403];
  if (request.headers['content-type'] !== 'application/json') return [400];
  const edited = state.comments.find(({ id }) => request.url?.endsWith(`/${id}`));
  if (edited) edited.body = body;
  else state.comments.push({ id: Math.max(100, ...state.comments.map(({ id }) => id)) + 1, author, body });
  return [200];
}

async function answer(request: IncomingMessage): Promise<Answer> {
  const { method, headers, url = '' } = request;
  const { pathname, searchParams } = new URL(url, 'http://localhost');
  const [isGitlab, path] = [pathname.startsWith('/api/v4/'), pathname.slice('/api/v4/'.length)];
  if (isGitlab ? headers['private-token'] !== MOCK_TOKEN : headers.authorization !== `Bearer ${MOCK_TOKEN}`)
    return [401];
  if (path === 'user') return [200, { username: GITLAB_BOT }];
  state.calls.push(`${method} ${path}`);
  if (path.endsWith('/pulls'))
    return [200, state.pulls.filter(({ head }) => head.label === searchParams.get('head'))];
  return method === 'GET'
    ? list(searchParams, isGitlab)
    : write(request, isGitlab ? GITLAB_BOT : 'github-actions[bot]');
}

const server = createServer(async (request, response) => {
  const [status, body = {}] = await answer(request);
  response.writeHead(status).end(JSON.stringify(body));
});
await once(server.listen(Number(MOCK_PORT), '127.0.0.1'), 'listening');
const [code] = await once(spawn(program, args, { stdio: 'inherit' }), 'exit');
writeFileSync(file, JSON.stringify(state));
process.exit(code ?? 1);
