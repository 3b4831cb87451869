import { spawnSync } from 'node:child_process';
import { delimiter, dirname, join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { policy } from '#test/support/given-tick.ts';
import { preload } from '#test/support/preload.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
// biome-ignore lint/style/noRestrictedImports: files directly in src have no subpath import
import { nodeProblem } from '../../src/node-version.ts';

const ROOT = resolve(import.meta.dirname, '..', '..');
const CASES: readonly (readonly string[])[] = [
  ['--help'],
  ['plan', '-f', 'examples/etcd-defrag', '--now', '2026-11-29T03:00:20Z'],
  ['plan', '-f', 'examples/etcd-defrag', '-o', 'json', '--now', '2026-11-29T03:00:20Z'],
  ['explain', 'cj/pg-backup', '-f', 'examples/cron-job-dump', '--now', '2026-10-29T00:30:20Z'],
  ['next', '-f', 'examples/cron-job-dump', '--now', '2026-10-29T00:30:20Z'],
  ['timeline', '-f', 'examples/cron-job-dump', '-o', 'html', '--now', '2026-10-29T00:30:20Z'],
  ['validate', '-f', 'examples/demo/manifests'],
  ['plan', '--now', 'z\u001b[31m\u202e\r'],
  ['plan', '--bogus'],
  ['plan', '-o', 'xml'],
  ['reconcile', '--dry-run'],
  ['explain', 'a', 'b', 'c'],
  ['paln'],
];

const OLD = '20.20.2';
/** Makes the current Node report an unsupported version. */
const PRETEND = `Object.defineProperty(process, 'versions', { value: { ...process.versions, node: '${OLD}' } })`;

/** Finds an unsupported Node on the PATH. Unlike `PRETEND`, it also lacks newer built-in exports. */
function oldNode(): { readonly path: string; readonly version: string } | undefined {
  for (const directory of (process.env['PATH'] ?? '').split(delimiter)) {
    const path = join(directory, 'node');
    const { status, stdout } = spawnSync(path, ['--version'], { encoding: 'utf8' });
    const version = status === 0 ? stdout.trim().slice(1) : '';
    if (version !== '' && nodeProblem(version) !== undefined) return { path, version };
  }
  return undefined;
}

const old = oldNode();

describe('the bundle', () => {
  // The minified bundle must print the same output as the sources.
  const bundle = sharedBundle();
  const directory = dirname(bundle);

  test('the library names the required version on an old Node, without printing its source', () => {
    const script = `${old ? '' : PRETEND}; require(process.argv[1]).createMinutehand()`;
    const { stderr } = spawnSync(old?.path ?? process.execPath, ['-e', script, join(directory, 'index.cjs')]);
    expect(String(stderr)).toContain(nodeProblem(old?.version ?? OLD));
    expect(stderr.length).toBeLessThan(2000);
  });

  test('the library ignores the zod configuration of its host program', async () => {
    const cwd = await temporaryFolder({ 'a.json': JSON.stringify(policy('a', { suspend: 'yes' })) });
    const script = `require('zod').config({ customError: () => 'a message of the host' });
      const { createMinutehand, files } = require(process.argv[1]);
      createMinutehand().validate(files(process.argv[2])).then(({ data }) => console.log(JSON.stringify(data)));`;
    const { stdout } = spawnSync(process.execPath, ['-e', script, join(directory, 'index.cjs'), cwd]);
    expect(String(stdout)).toContain('use true or false');
  });

  test.each(CASES.map((argv) => ({ line: JSON.stringify(argv.join(' ')), argv })))(
    'gives the same output as the sources for $line',
    async ({ argv }) => {
      const { status, stdout, stderr } = spawnSync(process.execPath, [bundle, ...argv], {
        cwd: ROOT,
        encoding: 'utf8',
      });
      const source = await runMinutehand(argv);
      expect({ code: status, stdout, stderr }).toEqual(source);
    },
  );

  test.each([['version'], ['plan'], []])(
    'exits 64 and names the required version on an unsupported Node: %s',
    (...argv) => {
      const { status, stdout, stderr } = spawnSync(process.execPath, [...preload(PRETEND), bundle, ...argv], {
        encoding: 'utf8',
      });
      expect({ status, stdout, stderr }).toEqual({
        status: 64,
        stdout: '',
        stderr: `error: ${nodeProblem(OLD)}\n`,
      });
    },
  );

  test.skipIf(old === undefined)('exits 64 on a real unsupported Node from the PATH', () => {
    const { path = '', version = '' } = old ?? {};
    const { status, stdout, stderr } = spawnSync(path, [bundle, 'version'], { encoding: 'utf8' });
    expect({ status, stdout, stderr }).toEqual({
      status: 64,
      stdout: '',
      stderr: `error: ${nodeProblem(version)}\n`,
    });
  });
});
