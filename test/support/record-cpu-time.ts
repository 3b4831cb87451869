import { existsSync, readFileSync } from 'node:fs';
import { afterAll } from 'vitest';

const STAT = '/proc/self/stat';
const TICKS_PER_SECOND = 100;

/** The CPU time of this worker, and of the programs that it has started and seen exit. */
function cpuSeconds(): number {
  const stat = readFileSync(STAT, 'utf8');
  const afterName = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const [user, system, childUser, childSystem] = afterName.slice(11, 15).map(Number);
  return (user + system + childUser + childSystem) / TICKS_PER_SECOND;
}

// Files run concurrently, so their wall-clock time says little about their cost. Only Linux has the file.
if (existsSync(STAT)) {
  const before = cpuSeconds();
  // biome-ignore lint/correctness/noEmptyPattern: Vitest requires the pattern.
  afterAll(({}, file) => {
    Object.assign(file.meta, { cpuSeconds: cpuSeconds() - before });
  });
}
