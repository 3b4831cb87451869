import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';

/** Creates a directory with these files, and removes it when the test ends. Synchronous calls use less CPU time. */
export async function temporaryFolder(files: Readonly<Record<string, string>> = {}): Promise<string> {
  const directory = mkdtempSync(join(tmpdir(), 'minutehand-test-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  return directory;
}
