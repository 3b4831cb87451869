import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import process from 'node:process';
import { expect, onTestFinished, test } from 'vitest';

test.each([
  { command: 'exec', built: true, skips: true },
  { command: 'exec', built: false, skips: false },
  { command: 'pack', built: true, skips: false },
])('npm $command (built: $built) skips the build: $skips', ({ command, built, skips }) => {
  const cwd = mkdtempSync(join(tmpdir(), 'minutehand-prepare-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, 'dist'));
  if (built) writeFileSync(join(cwd, 'dist/minutehand.mjs'), '');
  const script = resolve('tools/build/skip-prepare.ts');
  const { status } = spawnSync(process.execPath, [script], { cwd, env: { npm_command: command } });
  expect(status).toBe(skips ? 0 : 1);
});
