import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { guardProcesses } from './process-guard.ts';
import { type Start, type StartedProcess, startProcess } from './started-process.ts';

/** A temporary directory, and the programs that run in it. */
export interface ServerProcesses {
  readonly folder: string;
  readonly processes: readonly StartedProcess[];
  readonly start: Start;
  /** Kills the programs, and removes the directory. */
  stop(): Promise<void>;
}

export async function serverProcesses(): Promise<ServerProcesses> {
  const folder = await mkdtemp(join(tmpdir(), 'minutehand-cluster-'));
  const guard = guardProcesses(folder);
  const processes: StartedProcess[] = [];
  return {
    folder,
    processes,
    start: async (program, args) => {
      // Numbered, because the same program may be started again.
      const logName = `${processes.length + 1}-${basename(program)}`;
      const started = await startProcess(guard, folder, logName, program, args);
      processes.push(started);
      return started;
    },
    stop: async () => {
      // Stop in reverse order, so that no process loses a dependency. SIGKILL is fine because no data is kept.
      for (const started of processes.toReversed()) await started.stop('SIGKILL');
      await rm(folder, { recursive: true, force: true });
      guard.release();
    },
  };
}
