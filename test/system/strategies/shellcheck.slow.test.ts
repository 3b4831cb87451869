import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { SCRIPTS } from '#tools/gen/scripts.ts';
import { describeWith } from './pods.ts';

const FILES = globSync(['*/*.sh', '../../../examples/strategies/*.sh'], { cwd: SCRIPTS }).sort();
const textOf = (file: string) => readFileSync(join(SCRIPTS, file), 'utf8');
const isSourced = (file: string) => FILES.some((other) => textOf(other).includes(`. "\${0%/*}/../${file}"`));

describeWith(['shellcheck'], 'the scripts of the strategies', () => {
  // A sourced file is checked as a part of each entry, where ShellCheck sees who assigns its variables.
  test.each(FILES.filter((file) => !isSourced(file)))(
    '%s and the files that it sources pass ShellCheck',
    async (entry) => {
      const flags = ['--external-sources', '--check-sourced', '--source-path=SCRIPTDIR', '--format=gcc'];
      const { all, exitCode } = await execa('shellcheck', [...flags, entry], {
        cwd: SCRIPTS,
        all: true,
        reject: false,
      });
      expect([all, exitCode]).toEqual(['', 0]);
    },
  );

  test('no script turns off the check for unassigned variables', () => {
    expect(FILES.filter((file) => /disable=.*SC2154/.test(textOf(file)))).toEqual([]);
  });

  test('no line has more than 120 columns', () => {
    expect(FILES.filter((file) => /^.{121}/m.test(textOf(file)))).toEqual([]);
  });
});
