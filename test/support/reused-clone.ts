import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { type CliResult, runMinutehand } from './run-cli.ts';

type Tree = Readonly<Record<string, string>>;

/**
 * Runs the commands of a test file in one directory, whose files each command replaces. As in a user's clone, the
 * cache then saves rendering an unchanged chart again.
 */
export function reusedClone() {
  let root: string;
  beforeAll(() => {
    root = mkdtempSync(join(tmpdir(), 'minutehand-test-'));
  });
  afterAll(() => rmSync(root, { recursive: true, force: true }));

  function run(line: string, tree: Tree): Promise<CliResult> {
    const cwd = join(root, 'clone');
    rmSync(cwd, { recursive: true, force: true });
    for (const [name, text] of Object.entries(tree)) {
      mkdirSync(dirname(join(cwd, name)), { recursive: true });
      writeFileSync(join(cwd, name), text);
    }
    return runMinutehand(line.split(' '), { cwd, cacheDir: join(root, 'cache') });
  }
  return run;
}

/** Puts two trees into the directories `base` and `head`. */
export function bothSides(base: Tree, head: Tree): Tree {
  const under = (name: string, tree: Tree) =>
    Object.entries(tree).map(([file, text]) => [`${name}/${file}`, text]);
  return Object.fromEntries([...under('base', base), ...under('head', head)]);
}
