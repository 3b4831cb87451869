import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, describe, test } from 'vitest';
import { locate } from '#test/cluster/backups/services.ts';
import { guardProcesses } from '#test/cluster/support/process-guard.ts';
import { type StartedProcess, startProcess } from '#test/cluster/support/started-process.ts';

export function describeWith(programs: string[], name: string, define: () => void | Promise<void>): void {
  const missing = programs.filter((program) => !locate(program));
  if (missing.length > 0) test.skip(`${name}: needs ${missing.join(', ')}`);
  else describe(name, define);
}

/** Directories that pods can write to, and servers. Both end with the suite. */
export const suiteResources = () => openResources(afterAll);

/** @param defer registers the function that stops the servers and removes the directories */
export async function openResources(defer: (close: () => Promise<void>) => void) {
  const root = await mkdtemp(join(tmpdir(), 'minutehand-strategies-'));
  await chmod(root, 0o755);
  const guard = guardProcesses(root);
  const processes: StartedProcess[] = [];
  defer(async () => {
    await Promise.all(processes.map((one) => one.stop('SIGKILL')));
    await rm(root, { recursive: true, force: true });
    guard.release();
  });
  const directory = async () => {
    const path = await mkdtemp(join(root, 'd'));
    await chmod(path, 0o777);
    return path;
  };
  const start = async (program: string, args: string[]) => {
    const started = await startProcess(
      guard,
      await directory(),
      basename(program),
      locate(program) ?? program,
      args,
    );
    processes.push(started);
    return started;
  };
  return { directory, start };
}
