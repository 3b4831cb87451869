import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { cheapSettings } from '#test/support/cheap-settings.ts';
import { HELM } from '#test/support/helm.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

export type Tree = Record<string, string>;

export const WITH_BACKUPS = '--jobs-in shop --bucket backups/production';

/** The files below a directory, including hidden ones. */
export function readTree(cwd: string): Tree {
  const entries = globSync(['**/*', '**/.*/*'], { cwd, withFileTypes: true });
  const paths = entries.filter((one) => one.isFile()).map(({ parentPath, name }) => join(parentPath, name));
  return Object.fromEntries(paths.map((path) => [path.slice(cwd.length + 1), readFileSync(path, 'utf8')]));
}

/** Runs the built command in a new directory with these files. It has Helm, and no cluster. */
export async function runExport(tree: Tree, flags = '', { helm = HELM, bundle = sharedBundle() } = {}) {
  const cwd = await temporaryFolder(tree);
  const env = { ...cheapSettings(), PATH: dirname(helm), HOME: await temporaryFolder() };
  const words = [bundle, ...`install --export minutehand ${flags}`.trim().split(' ')];
  const options = { cwd, env, extendEnv: false, reject: false };
  const { exitCode: code, stdout, stderr } = await execa(process.execPath, words, options);
  return { code, stdout, stderr: stderr.replace(/\s+/g, ' '), tree: readTree(cwd) };
}

export async function exported(...args: Parameters<typeof runExport>): Promise<Tree> {
  const { code, stderr, tree } = await runExport(...args);
  expect(code, stderr).toBe(0);
  return tree;
}
