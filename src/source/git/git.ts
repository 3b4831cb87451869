import { runProgram } from '#source/run-program.ts';

/** The working directory and extra environment variables for git. */
export interface GitOptions {
  readonly cwd?: string | undefined;
  readonly env?: Readonly<Record<string, string>> | undefined;
}

export type GitOutput =
  | { readonly ok: true; readonly stdout: Uint8Array }
  /** `message` is git's stderr or the process error. */
  | { readonly ok: false; readonly missing: boolean; readonly message: string };

const TIMEOUT_MS = 60_000;
const MAX_BYTES = 512 * 1024 * 1024;

/**
 * Disables fsmonitor, hooks, the pager and lazy fetching, so that a repository's configuration cannot run
 * programs or open connections.
 */
const SAFE_SETTINGS = [
  'core.fsmonitor=false',
  'core.hooksPath=/dev/null',
  'protocol.allow=never',
  'safe.bareRepository=explicit',
];
const SAFE = ['--no-pager', ...SAFE_SETTINGS.flatMap((setting) => ['-c', setting])];
const SAFE_ENV = {
  GIT_ALLOW_PROTOCOL: '',
  GIT_LITERAL_PATHSPECS: '1',
  GIT_NO_LAZY_FETCH: '1',
  GIT_NO_REPLACE_OBJECTS: '1',
  GIT_OPTIONAL_LOCKS: '0',
  GIT_TERMINAL_PROMPT: '0',
  // The code matches git's English messages.
  LC_ALL: 'C',
};

/** Never throws. */
export async function runGit(args: readonly string[], place: GitOptions, input?: string): Promise<GitOutput> {
  const end = await runProgram('git', [...SAFE, ...args], {
    cwd: place.cwd,
    env: { ...place.env, ...SAFE_ENV },
    input,
    timeoutMs: TIMEOUT_MS,
    mostBytes: MAX_BYTES,
  });
  if (end.ok) return end;
  if (end.reason === 'absent') return { ok: false, missing: true, message: 'git cannot be started' };
  const stderr = new TextDecoder().decode(end.stderr).trim();
  return { ok: false, missing: false, message: stderr === '' ? (end.message ?? 'git failed') : stderr };
}
