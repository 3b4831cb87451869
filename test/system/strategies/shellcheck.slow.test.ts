import { globSync } from 'node:fs';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { SCRIPTS } from '#tools/gen/strategies.ts';
import { describeWith } from './pods.ts';

describeWith(['shellcheck'], 'the scripts of the strategies', () => {
  test('pass shellcheck', async () => {
    const files = globSync(['*.sh', '../../../examples/strategies/*.sh'], { cwd: SCRIPTS });
    const { all, exitCode } = await execa('shellcheck', ['--external-sources', '--format=gcc', ...files], {
      cwd: SCRIPTS,
      all: true,
      reject: false,
    });
    expect([all, exitCode]).toEqual(['', 0]);
  });
});
