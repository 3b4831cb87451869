import { spawnSync } from 'node:child_process';
import { cpSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const entry = sharedBundle();

/** Runs a plan, checks its output and returns stderr. */
function plan(env: Record<string, string>) {
  const args = [entry, 'plan', '-f', 'examples/etcd-defrag', '--now', '2026-11-29T03:00:20Z'];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { env, encoding: 'utf8' });
  expect([status, stdout]).toEqual([0, readFileSync('examples/etcd-defrag/expected/plan.txt', 'utf8')]);
  return stderr;
}

test.each(['HOME', 'XDG_CACHE_HOME', 'NODE_COMPILE_CACHE'])(
  'the second run uses the cache in %s',
  async (name) => {
    const env = { [name]: await temporaryFolder(), NODE_DEBUG_NATIVE: 'COMPILE_CACHE' };
    expect(plan(env)).not.toMatch(/program\.cjs was accepted/);
    expect(plan(env)).toMatch(/program\.cjs was accepted/);
  },
);

test('a damaged cache is ignored', async () => {
  const env = { NODE_COMPILE_CACHE: await temporaryFolder() };
  const first = plan(env);
  const files = globSync(`${env.NODE_COMPILE_CACHE}/*/*`);
  expect(files).not.toEqual([]);
  for (const file of files) writeFileSync(file, readFileSync(file).fill(1, 100, 200));
  expect(plan(env)).toBe(first);
});

test('an unwritable cache is not an error, and the shared temporary directory is never used', async () => {
  const TMPDIR = await temporaryFolder();
  expect(plan({ HOME: '/dev/null', TMPDIR })).toBe(plan({ TMPDIR }));
  expect(globSync(`${TMPDIR}/*`)).toEqual([]);
});

test('a new build of the same length at the same path does not run the cached code', async () => {
  const copy = await temporaryFolder();
  cpSync(dirname(entry), copy, { recursive: true });
  const env = { NODE_COMPILE_CACHE: await temporaryFolder() };
  const args = [join(copy, basename(entry)), '--help'];
  const help = () => spawnSync(process.execPath, args, { env, encoding: 'utf8' }).stdout;
  expect(help()).toContain('Find a failure');
  const program = join(copy, 'program.cjs');
  writeFileSync(program, readFileSync(program, 'utf8').replace('Find a failure', 'Find a mistake'));
  expect(help()).toContain('Find a mistake');
});
