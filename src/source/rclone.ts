/** Runs rclone on the user's machine. Each function throws an error that gives the cause. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isUnreachable } from './port-forward.ts';
import type { Settings } from './rclone-login.ts';
import { rcloneEnvironment, type StorageAccess } from './rclone-settings.ts';
import { runProgram, streamProgram } from './run-program.ts';

export interface Rclone {
  readonly cwd: string;
  readonly env: Settings;
}

const LIMITS = { timeoutMs: 600_000, mostBytes: 256 * 1024 * 1024 };
/** execa's own clean-up would end this process at the first signal, and leave a partial download. */
const PROCESS = { extendEnv: false, cleanup: false };
const FLAGS = ['--retries=1', '--low-level-retries=3', '--contimeout=10s', '--use-server-modtime', '--quiet'];

const DENIED = /StatusCode: 40[13]|AuthorizationFailure|unable to authenticate/;

class RcloneError extends Error {}

/** Azure's errors have several lines. */
function errorIn(output: Uint8Array): string | undefined {
  const stderr = new TextDecoder().decode(output);
  const code = /^ERROR CODE: (.*)/m.exec(stderr)?.[1];
  const last = stderr.trim().split('\n').at(-1);
  return code ?? last?.replace(/^[\d/: ]+(NOTICE: )?/, '');
}

export async function runRclone(rclone: Rclone, args: readonly string[], input?: string): Promise<Buffer> {
  const end = await runProgram('rclone', [...FLAGS, ...args], {
    ...LIMITS,
    ...rclone,
    input,
    ...PROCESS,
  });
  if (end.ok) return Buffer.from(end.stdout);
  if (end.reason === 'absent')
    throw new Error('rclone is not on the PATH; install it from https://rclone.org');
  throw new RcloneError(errorIn(end.stderr) || end.message);
}

/** Yields a file of any size. It has no time limit. */
export async function* streamFile(
  rclone: Rclone,
  path: string,
  cancelSignal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const end = yield* streamProgram('rclone', [...FLAGS, 'cat', '--', path], {
    ...rclone,
    ...PROCESS,
    cancelSignal,
  });
  if (!end.ok) throw new RcloneError(errorIn(end.stderr) || end.message);
}

/** Calls `use` with the storage's settings, and with a private directory that is removed afterwards. */
export async function withRclone<T>(
  access: StorageAccess,
  use: (rclone: Rclone, temporary: string) => Promise<T>,
): Promise<T> {
  const temporary = await mkdtemp(join(tmpdir(), 'minutehand-records-'));
  try {
    const { env, hints, portForward } = await rcloneEnvironment(access, temporary);
    return await use({ cwd: access.cwd, env }, temporary).catch((error: Error) => {
      if (!(error instanceof RcloneError)) throw error;
      const advice = [...hints];
      if (access.secret && DENIED.test(error.message))
        advice.unshift("check the login in the storage's Secret");
      if (portForward && isUnreachable(error.message)) advice.push(portForward);
      throw new Error([error.message, ...advice].join('; '));
    });
  } finally {
    await rm(temporary, { recursive: true, force: true });
  }
}
