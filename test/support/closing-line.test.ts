import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from './temporary-folder.ts';

test('the summary line does not count an expected failure or a failed hook as a pass', async () => {
  const cwd = await temporaryFolder({
    'vitest.config.mjs': `import { ClosingLine } from '${import.meta.dirname}/closing-line.ts';
      export default { test: { globals: true, reporters: [new ClosingLine()] } };`,
    'a.test.js': `test('right', () => {});
      test('wrong', () => expect(1).toBe(2));
      test('known bug', { fails: true }, () => expect(1).toBe(2));
      describe('clean-up', () => { afterAll(() => expect(1).toBe(2)); test('right', () => {}); });`,
  });
  const vitest = resolve('node_modules/vitest/vitest.mjs');
  const { stdout } = spawnSync(process.execPath, [vitest, 'run'], { cwd, env: {}, encoding: 'utf8' });
  expect(stdout).toBe('SKIPPED (expected failure) known bug\n2 passed, 2 failed, 1 skipped\n');
});
