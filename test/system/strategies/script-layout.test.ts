import { expect, test } from 'vitest';
import { scriptsNamedIn } from '#backups/driver/job/pod-settings.ts';
import { allScripts, shippedStrategies } from '#tools/gen/strategies.ts';

const SCRIPTS = allScripts();
const PATHS = Object.keys(SCRIPTS);
const ENGINES = [...new Set(PATHS.map((path) => path.split('/')[0]))].filter(
  (directory) => !['shared', 'storage'].includes(directory),
);

test.each(ENGINES)('the directory %s has dump.sh, restore.sh and test.sh', (engine) => {
  const entries = ['dump', 'restore', 'test'].map((step) => `${engine}/${step}.sh`);
  expect(PATHS).toEqual(expect.arrayContaining(entries));
});

// A pod gets a script only if another one names it with its directory.
test.each(PATHS)('each file that %s names is shipped with it', (path) => {
  const named = [...SCRIPTS[path].matchAll(/\$\{0%\/\*\}\/([^"]*)"/g)].map(([, file]) => file);
  const shipped = Object.keys(scriptsNamedIn(`/scripts/${path}`, SCRIPTS)).map((file) => `../${file}`);
  expect(shipped).toEqual(expect.arrayContaining(named));
});

test('every script is in a shipped strategy', () => {
  const shipped = shippedStrategies().flatMap(({ spec }) => Object.keys(spec.scripts));
  expect(PATHS.filter((path) => !shipped.includes(path))).toEqual([]);
});

test('only shared/fail.sh defines fail', () => {
  expect(PATHS.filter((path) => /^\s*fail\(\)/m.test(SCRIPTS[path]))).toEqual(['shared/fail.sh']);
});

// kubectl and Argo CD store it as Go's JSON, which has six characters for each of <, > and &.
test('each strategy fits into the annotation of a client-side apply', () => {
  for (const strategy of shippedStrategies()) {
    const bytes = Buffer.byteLength(JSON.stringify(strategy).replace(/[<>&]/g, '\\u003c'));
    expect(bytes, strategy.metadata.name).toBeLessThan(256 * 1024 - 1024);
  }
});
