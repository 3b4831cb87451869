import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';

const ROOT = new URL('../..', import.meta.url).pathname;

const IMPURE = [
  'Date.now()',
  'Math.random()',
  'setTimeout(String, 1)',
  'process.pid',
  'performance.now()',
  'new Intl.Collator()',
];
const PURE_FOLDERS = [
  'src/core',
  'src/backups',
  'src/health',
  'src/review/diff',
  'src/explain',
  'src/schedules/cron-job',
  'src/render',
  'src/kubernetes/api',
];

interface Planted {
  readonly file: string;
  readonly source: string;
}

/** Lints a tree with only the given files, and returns the `file:line` of every violation. */
function lint(planted: readonly Planted[]): ReadonlySet<string> {
  const tree = mkdtempSync(join(tmpdir(), 'boundaries-'));
  const config = JSON.parse(readFileSync(join(ROOT, 'biome.json'), 'utf8'));
  writeFileSync(
    join(tree, 'biome.json'),
    JSON.stringify({ ...config, $schema: undefined, vcs: { enabled: false } }),
  );
  mkdirSync(join(tree, 'test/support'), { recursive: true });
  copyFileSync(join(ROOT, 'test/support/no-random.grit'), join(tree, 'test/support/no-random.grit'));
  for (const { file, source } of planted) {
    mkdirSync(dirname(join(tree, file)), { recursive: true });
    writeFileSync(join(tree, file), source);
  }
  const args = ['lint', '--reporter=github', '--max-diagnostics=none', 'src'];
  const { stdout } = spawnSync(join(ROOT, 'node_modules/.bin/biome'), args, { cwd: tree, encoding: 'utf8' });
  rmSync(tree, { recursive: true });
  const refusal = /title=(?:lint\/style\/noRestrictedGlobals|plugin),file=[^,]*?(src\/[^,]+),line=(\d+)/g;
  return new Set([...stdout.matchAll(refusal)].map((match) => `${match[1]}:${match[2]}`));
}

describe('the linter rejects clocks, randomness, timers and the process in pure layers', () => {
  const planted = PURE_FOLDERS.map((folder) => ({
    file: `${folder}/impure.ts`,
    source: IMPURE.map((expression, index) => `export const x${index} = ${expression};\n`).join(''),
  }));
  const found = lint(planted);

  it.each(PURE_FOLDERS)('in %s', (folder) => {
    expect(IMPURE.filter((_, index) => !found.has(`${folder}/impure.ts:${index + 1}`))).toEqual([]);
  });
});
