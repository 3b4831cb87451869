import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ProcessGuard } from './process-guard.ts';

export interface StartedProcess {
  readonly pid: number;
  isRunning(): boolean;
  /** The process's output so far. */
  log(): Promise<string>;
  /** Resolves when the process has exited. */
  stop(signal?: NodeJS.Signals): Promise<void>;
}

/** Starts a program. The provider of this function is responsible for stopping it. */
export type Start = (program: string, args: readonly string[]) => Promise<StartedProcess>;

/** Starts a server program in `folder`, and writes its output to a log file there. */
export async function startProcess(
  guard: ProcessGuard,
  folder: string,
  logName: string,
  program: string,
  args: readonly string[],
): Promise<StartedProcess> {
  const logFile = join(folder, `${logName}.log`);
  const output = openSync(logFile, 'a');
  // On one thread, an API server with many clients answers too late.
  const env = { ...process.env, GOMAXPROCS: undefined };
  const child = spawn(program, args, { cwd: folder, env, detached: true, stdio: ['ignore', output, output] });
  closeSync(output);
  guard.watch(child);
  await once(child, 'spawn');
  const { pid } = child;
  if (pid === undefined) throw new Error(`${program} has no process id`);
  const isRunning = () => child.exitCode === null && child.signalCode === null;
  return {
    pid,
    isRunning,
    log: () => readFile(logFile, 'utf8'),
    stop: async (signal = 'SIGTERM') => {
      if (!isRunning()) return;
      const ended = once(child, 'exit');
      child.kill(signal);
      await ended;
    },
  };
}
