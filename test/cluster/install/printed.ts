/** Runs the commands that `install` prints, as a user would paste them. */
import { rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { readAssets } from '#test/cluster/support/assets.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import type { Site } from './site.ts';

/** Stands for a user who confirms, and does not wait for a tick. */
function minutehandScript(): string {
  const program = `'${process.execPath}' '${sharedBundle()}'`;
  return `#!/bin/sh
case "$*" in
  install*--wait*) exec ${program} "$@" --yes ;;
  install*) exec ${program} "$@" --yes --wait 0s ;;
  *) exec ${program} "$@" ;;
esac
`;
}

/** Puts a program on the site's PATH, in place of any other of that name. */
export async function provide(site: Site, name: string, program: string) {
  await rm(join(site.env.PATH, name), { force: true });
  await symlink(program, join(site.env.PATH, name));
}

/** Runs the command of the line that has these words, and expects it to succeed. */
export async function runPrinted(site: Site, output: string, words: string) {
  const line = output.split('\n').find((one) => one.includes(words)) ?? '';
  const [, command] = /\brun ((?:helm|kubectl|minutehand) .*)/.exec(line) ?? [];
  expect(command, output).toBeDefined();
  await provide(site, 'kubectl', readAssets().path('kubectl'));
  await writeFile(join(site.env.PATH, 'minutehand'), minutehandScript(), { mode: 0o700 });
  const options = { env: site.env, extendEnv: false, all: true, reject: false } as const;
  const { exitCode, all } = await execa('/bin/sh', ['-c', command], options);
  expect(exitCode, `${command}\n${all}`).toBe(0);
  return all;
}

/** Runs `install`, and expects this exit code. */
export async function failingInstall(site: Site, flags: string, code: number) {
  const result = await site.minutehand(`install --yes ${flags}`.trim());
  expect(result.code, result.output).toBe(code);
  return result.output;
}

export async function expectNoRelease(site: Site) {
  expect((await site.helm('history minutehand')).output).toContain('release: not found');
  expect(await site.items('cronjobs')).toEqual([]);
}
