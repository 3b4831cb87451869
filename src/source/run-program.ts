// execa is imported on first use. Loading it fails on an old Node, before the library could name the cause.
import type { Options, Result } from 'execa';

export interface ProgramOptions {
  readonly cwd?: string | undefined;
  /** Added to the environment of the process. */
  readonly env?: Readonly<Record<string, string | undefined>> | undefined;
  /** If false, the program gets only `env`. */
  readonly extendEnv?: boolean;
  /** If false, a signal is left to the caller. Otherwise it ends the program and this process. */
  readonly cleanup?: boolean;
  /** Standard input. It is closed if this is omitted. */
  readonly input?: string | undefined;
  readonly timeoutMs: number;
  /** The program is killed if its output exceeds this. */
  readonly mostBytes: number;
}

type Failure = 'absent' | 'too-much' | 'too-long' | 'failed';

export type ProgramResult =
  | { readonly ok: true; readonly stdout: Uint8Array }
  | {
      readonly ok: false;
      readonly reason: Failure;
      readonly stderr: Uint8Array;
      /** The process error, for use if `stderr` is empty. */
      readonly message: string | undefined;
    };

/** Runs a program without a shell. Never throws. */
export async function runProgram(
  program: string,
  args: readonly string[],
  { cwd, env, extendEnv = true, cleanup = true, input, timeoutMs, mostBytes }: ProgramOptions,
): Promise<ProgramResult> {
  const { execa } = await import('execa');
  const result = await execa(program, args, {
    ...(cwd === undefined ? {} : { cwd }),
    ...(env === undefined ? {} : { env }),
    ...(input === undefined ? { stdin: 'ignore' } : { input }),
    extendEnv,
    cleanup,
    encoding: 'buffer',
    stripFinalNewline: false,
    reject: false,
    timeout: timeoutMs,
    maxBuffer: mostBytes,
  });
  if (!result.failed) return { ok: true, stdout: result.stdout };
  return { ok: false, reason: reasonOf(result), stderr: result.stderr, message: result.shortMessage };
}

/** Yields a program's output, without a limit on its size or time. */
export async function* streamProgram(
  program: string,
  args: readonly string[],
  options: Pick<Options, 'cwd' | 'env' | 'extendEnv' | 'cleanup' | 'cancelSignal'>,
): AsyncGenerator<Uint8Array, { readonly ok: true } | Extract<ProgramResult, { ok: false }>> {
  const { execa } = await import('execa');
  const child = execa(program, args, {
    ...options,
    stdin: 'ignore',
    encoding: 'buffer',
    buffer: { stdout: false },
    reject: false,
  });
  try {
    yield* child.stdout;
    const result = await child;
    if (!result.failed) return { ok: true };
    return { ok: false, reason: reasonOf(result), stderr: result.stderr, message: result.shortMessage };
  } finally {
    child.kill();
  }
}

function reasonOf(result: Pick<Result, 'code' | 'isMaxBuffer' | 'timedOut'>): Failure {
  if (result.code === 'ENOENT') return 'absent';
  if (result.isMaxBuffer) return 'too-much';
  return result.timedOut ? 'too-long' : 'failed';
}
