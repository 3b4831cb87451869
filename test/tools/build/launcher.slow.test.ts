import { cp, readFile, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

/** A clone with a space in its path. */
async function freshClone() {
  const home = await temporaryFolder();
  const clone = join(home, 'my clone');
  await cp('bin', join(clone, 'bin'), { recursive: true });
  const [line] = /^export PATH=.*/m.exec(await readFile('README.md', 'utf8'));
  const env = { HOME: home, PATH: `${dirname(process.execPath)}:/usr/bin:/bin` };
  const runAtHome = (command: string) =>
    execa('sh', ['-c', `${line}\ncd\n${command}`], { cwd: clone, env, extendEnv: false, reject: false });
  return { clone, runAtHome };
}

test.each(['minutehand', 'ln -s "$(command -v minutehand)" link && ./link'])(
  "after the README's line, %s runs outside the clone",
  async (command) => {
    const { clone, runAtHome } = await freshClone();
    await symlink(dirname(sharedBundle()), join(clone, 'dist'));
    const { exitCode, stdout } = await runAtHome(`${command} version`);
    expect([exitCode, stdout]).toEqual([0, expect.stringMatching(/^minutehand \d/)]);
  },
);

test('in a clone without a build, the command advises npm ci', async () => {
  const { runAtHome } = await freshClone();
  const { exitCode, stderr } = await runAtHome('minutehand version');
  expect([exitCode, stderr]).toEqual([64, expect.stringMatching(/run npm ci in .*my clone$/)]);
});
