import { existsSync, readFileSync } from 'node:fs';
import { afterAll } from 'vitest';

const TICKS_PER_SECOND = 100;

/** The CPU time of a process, of the programs that it has seen exit, and of those that still run, such as a reused server. */
function cpuSeconds(pid: string): number {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const afterName = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const ownAndEnded = afterName.slice(11, 15).map((ticks) => Number(ticks) / TICKS_PER_SECOND);
    const running = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? [];
    return [...ownAndEnded, ...running.map(cpuSeconds)].reduce((sum, seconds) => sum + seconds);
  } catch {
    // The process has just ended.
    return 0;
  }
}

// Files run concurrently, so their wall-clock time says little about their cost. Only Linux has these files.
if (existsSync('/proc/thread-self/children')) {
  const before = cpuSeconds(`${process.pid}`);
  // biome-ignore lint/correctness/noEmptyPattern: Vitest requires the pattern.
  afterAll(({}, file) => {
    Object.assign(file.meta, { cpuSeconds: cpuSeconds(`${process.pid}`) - before });
  });
}
