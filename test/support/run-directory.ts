import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Vitest's global set-up: a directory for what the workers and their child processes can share during one run. */
export function setup(): () => void {
  const directory = mkdtempSync(join(tmpdir(), 'minutehand-run-'));
  // Containers run as another user, and their storage programs are in here.
  chmodSync(directory, 0o711);
  process.env['MINUTEHAND_TEST_RUN'] = directory;
  process.env['NODE_COMPILE_CACHE'] ??= join(directory, 'compiled');
  return () => rmSync(directory, { recursive: true, force: true });
}
