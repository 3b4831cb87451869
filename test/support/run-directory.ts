import { chmodSync, globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The next run reuses the compiled sources. */
const COMPILED = join(import.meta.dirname, '../../node_modules/.cache/compiled');

/** Vitest's global set-up: a directory for what the workers and their child processes can share during one run. */
export function setup(): () => void {
  const directory = mkdtempSync(join(tmpdir(), 'minutehand-run-'));
  // Containers run as another user, and their storage programs are in here.
  chmodSync(directory, 0o711);
  process.env['MINUTEHAND_TEST_RUN'] = directory;
  process.env['NODE_COMPILE_CACHE'] ??= COMPILED;
  return () => {
    rmSync(directory, { recursive: true, force: true });
    // Each run's bundles have new paths, so their code would only pile up.
    for (const file of globSync('*/minutehand-*', { cwd: COMPILED }))
      rmSync(join(COMPILED, file), { force: true });
  };
}
