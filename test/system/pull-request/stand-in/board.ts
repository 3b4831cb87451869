import { readFileSync, writeFileSync } from 'node:fs';

/** A comment as both mocks store it. Each mock converts it to its host's format. */
export interface Comment {
  readonly id: number;
  readonly author: string;
  readonly body: string;
}

export interface Pull {
  readonly number: number;
  readonly head: { readonly sha: string; readonly label: string; readonly repository: string };
}

/** The mock host's state. It is kept in a file because each request is a new process. */
export interface HostState {
  readonly comments: readonly Comment[];
  readonly pulls: readonly Pull[];
  /** Every request in order, such as `POST repos/team/gitops/issues/7/comments`. */
  readonly calls: readonly string[];
  /** List requests fail from this page on. */
  readonly brokenFrom?: number;
}

export const EMPTY_HOST_STATE: HostState = { comments: [], pulls: [], calls: [] };

function boardPath(): string {
  const path = process.env['STAND_IN_BOARD'];
  if (path === undefined) throw new Error('STAND_IN_BOARD names no file');
  return path;
}

export function readHostState(): HostState {
  return JSON.parse(readFileSync(boardPath(), 'utf8'));
}

/** Saves the state and records the request. */
export function saveHostState(board: HostState, call: string): void {
  writeFileSync(boardPath(), JSON.stringify({ ...board, calls: [...board.calls, call] }));
}

export function withComment(board: HostState, author: string, body: string): HostState {
  const id = Math.max(100, ...board.comments.map((one) => one.id)) + 1;
  return { ...board, comments: [...board.comments, { id, author, body }] };
}

export function withBody(board: HostState, id: number, body: string): HostState | undefined {
  if (!board.comments.some((one) => one.id === id)) return undefined;
  return { ...board, comments: board.comments.map((one) => (one.id === id ? { ...one, body } : one)) };
}

/** One page, or undefined if the list fails there. */
export function pageOf<Item>(
  board: HostState,
  items: readonly Item[],
  query: URLSearchParams,
): readonly Item[] | undefined {
  const page = Number(query.get('page') ?? '1');
  const size = Number(query.get('per_page') ?? '30');
  if (page >= (board.brokenFrom ?? Number.POSITIVE_INFINITY)) return undefined;
  return items.slice((page - 1) * size, page * size);
}

export function fail(message: string, code: number): never {
  process.stderr.write(`${message}\n`);
  process.exit(code);
}
