import { expect, test } from 'vitest';
import { scriptsNamedIn } from '#backups/driver/job/pod-settings.ts';
import { withProgramScripts } from '#backups/driver/job/program-scripts.ts';
import { allScripts } from '#tools/gen/scripts.ts';
import { shippedStrategies } from '#tools/gen/strategies.ts';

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

const entriesOf = (engine: string) =>
  ['dump', 'restore', 'test'].map((step) => `/scripts/${engine}/${step}.sh`);
const STORAGE_ENTRIES = ['upload', 'download', 'check', 'delete'].map(
  (step) => `/scripts/storage/${step}.sh`,
);
const ENTRIES = [...ENGINES.flatMap(entriesOf), ...STORAGE_ENTRIES];

test('a pod can use every script', () => {
  expect(Object.keys(scriptsNamedIn(ENTRIES.join(' '), SCRIPTS))).toEqual(PATHS);
});

test('the strategies name every directory, and each names all that its scripts use', () => {
  const provided = shippedStrategies().map(({ spec }) =>
    Object.keys(withProgramScripts(spec.scripts, SCRIPTS)),
  );
  expect(new Set(provided.flat())).toEqual(new Set(PATHS));
  for (const paths of provided) {
    const entries = ENTRIES.filter((entry) => paths.includes(entry.slice('/scripts/'.length)));
    expect(paths).toEqual(expect.arrayContaining(Object.keys(scriptsNamedIn(entries.join(' '), SCRIPTS))));
  }
});

test('only shared/fail.sh defines fail', () => {
  expect(PATHS.filter((path) => /^\s*fail\(\)/m.test(SCRIPTS[path]))).toEqual(['shared/fail.sh']);
});

// kubectl and Argo CD store it as Go's JSON, which has six characters for each of <, > and &.
test('each strategy takes less than half of the annotation of a client-side apply', () => {
  for (const strategy of shippedStrategies()) {
    const bytes = Buffer.byteLength(JSON.stringify(strategy).replace(/[<>&]/g, '\\u003c'));
    expect(bytes, strategy.metadata.name).toBeLessThan(128 * 1024);
  }
});

// The limit is 256 KiB, and users add their own annotations.
test.each(ENGINES.flatMap(entriesOf))("the scripts of %s fit into a pod's annotations", (entry) => {
  const others = [...entriesOf('command'), ...STORAGE_ENTRIES];
  const scripts = scriptsNamedIn([entry, ...others].join(' '), SCRIPTS);
  expect(Buffer.byteLength(JSON.stringify(scripts))).toBeLessThan(224 * 1024);
});
