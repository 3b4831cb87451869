import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { allNamesBut } from '#test/long-selection.ts';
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
  expect(stdout).toMatch(
    /^FAILED \S+ > wrong: expected 1 to be 2.*\nSKIPPED \(expected failure\) known bug\n2 passed, 2 failed, 1 skipped\n$/,
  );
});

test('a test that a pattern of names leaves out is not reported as skipped', async () => {
  const cwd = await temporaryFolder({
    'vitest.config.mjs': `import { ClosingLine } from '${import.meta.dirname}/closing-line.ts';
      export default { test: { globals: true, reporters: [new ClosingLine()] } };`,
    'a.test.js': `describe('a (b)', () => { test('new', () => {}); test('old', () => {}); test.skip('old one'); });`,
  });
  const words = [resolve('node_modules/vitest/vitest.mjs'), 'run', '-t', allNamesBut(['a (b) > old']).source];
  const { stdout } = spawnSync(process.execPath, words, { cwd, env: {}, encoding: 'utf8' });
  expect(stdout).toBe('SKIPPED a (b) > old one\n1 passed, 0 failed, 1 skipped\n');
});

test.each([
  ['a missing program', 'needs helm', {}, 0],
  ['a missing program', 'needs helm', { CI: 'true' }, 1],
  ['an older server', 'needs Kubernetes 1.36', { CI: 'true' }, 0],
])('a skip for %s (%s) with the variables %j exits with %i', async (_, reason, env, status) => {
  const cwd = await temporaryFolder({
    'vitest.config.mjs': `import { ClosingLine } from '${import.meta.dirname}/closing-line.ts';
      export default { test: { globals: true, reporters: [new ClosingLine()] } };`,
    'a.test.js': `test('chart', ({ skip }) => skip('${reason}'));`,
  });
  const vitest = resolve('node_modules/vitest/vitest.mjs');
  const result = spawnSync(process.execPath, [vitest, 'run'], { cwd, env, encoding: 'utf8' });
  expect(result).toMatchObject({ status, stdout: expect.stringContaining(`(${reason}) chart`) });
});
