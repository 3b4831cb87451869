import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { findProgram } from '#test/support/find-program.ts';
import type { HostState } from './mock-host.ts';
import { GIT_ENV } from './repository.ts';

export const TOKEN = 'token-of-the-tests';
const PORT = '8080';
export const GITHUB_API_URL = `http://127.0.0.1:${PORT}/api/v3`;
export const CI_API_V4_URL = `http://127.0.0.1:${PORT}/api/v4`;

export type Variables = Readonly<Record<string, string>>;

/** A network namespace needs root. */
export function canRun(...programs: readonly string[]): boolean {
  const all = ['git', 'curl', 'jq', 'ip', 'unshare', ...programs];
  return process.getuid?.() === 0 && all.every((name) => findProgram(name));
}

/** A CI machine whose network has only loopback, with the mock host on it. */
export function openRunner(folder: string) {
  const [home, state] = [join(folder, 'home'), join(folder, 'board.json')];
  const setBoard = (board: Partial<HostState>) =>
    writeFileSync(state, JSON.stringify({ comments: [], pulls: [], calls: [], ...board }));
  mkdirSync(home);
  setBoard({});

  function run(words: readonly string[], cwd: string, variables: Variables = {}) {
    const isolated = ['--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh'];
    const host = [process.execPath, join(import.meta.dirname, 'mock-host.ts'), state];
    const env = {
      ...GIT_ENV,
      PATH: process.env['PATH'],
      HOME: home,
      // The output must not depend on the runner's time zone.
      TZ: 'Pacific/Apia',
      // `npm ci` has filled this cache.
      npm_config_cache: process.env['npm_config_cache'] ?? join(homedir(), '.npm'),
      npm_config_offline: 'true',
      NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'],
      MOCK_TOKEN: TOKEN,
      MOCK_PORT: PORT,
      ...variables,
    };
    const { status, stdout, stderr } = spawnSync('unshare', [...isolated, ...host, ...words], {
      cwd,
      env,
      encoding: 'utf8',
    });
    return { code: status, stdout, stderr };
  }
  return { home, run, setBoard, board: (): HostState => JSON.parse(readFileSync(state, 'utf8')) };
}

export type Runner = ReturnType<typeof openRunner>;
