import { mkdir, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readManifests } from '#source/manifests.ts';
import { cronJob } from '#test/source/support.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const META = '{"formatVersion":1,"resourceVersion":"100"}';
const RECORD = JSON.stringify({ apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name: 'recorded' } });
const STATE = { 'state/meta.json': META, 'state/batch/cronjob/harbor/recorded.json': RECORD };

interface Read {
  readonly names: readonly string[];
  readonly found: readonly string[];
  readonly complete: boolean;
}

async function read(cwd: string, paths: readonly string[], more: object = {}): Promise<Read> {
  const { objects, diagnostics, complete } = await readManifests({ paths, recursive: true, cwd, ...more });
  return {
    names: objects.map(({ object }) => object.metadata.name).sort(),
    found: diagnostics.map(({ severity, code, what }) => `${severity} ${code}: ${what}`),
    complete,
  };
}

describe('a state directory inside a manifest directory', () => {
  test.each([
    ['in the current format', META],
    ['in a newer format', '{"resourceVersion":{"shards":3},"formatVersion":2}'],
    ['pretty-printed', '{\n  "resourceVersion": "1",\n  "formatVersion": 1\n}\n'],
  ])('is skipped if its meta.json is %s', async (_case, meta) => {
    const cwd = await temporaryFolder({ ...STATE, 'state/meta.json': meta, 'a.yaml': cronJob('a') });
    expect(await read(cwd, ['.'])).toEqual({ names: ['a'], found: [], complete: true });
  });

  test('is skipped at any depth and under any name', async () => {
    const cwd = await temporaryFolder({
      'm/a.yaml': cronJob('a'),
      'm/b/.minutehand/meta.json': META,
      'm/b/.minutehand/batch/cronjob/harbor/recorded.json': RECORD,
    });
    expect(await read(cwd, ['m'])).toEqual({ names: ['a'], found: [], complete: true });
  });

  test.each([
    ['has an extra field', '{"formatVersion":1,"resourceVersion":"1","name":"app"}'],
    ['lacks a field', '{"formatVersion":1}'],
    ['is a list', '["formatVersion","resourceVersion"]'],
    ['is not JSON', 'formatVersion'],
    ['is large', `{"formatVersion":1,"resourceVersion":"${'1'.repeat(5000)}"}`],
  ])('is read as an ordinary directory if its meta.json %s', async (_case, meta) => {
    const cwd = await temporaryFolder({ ...STATE, 'state/meta.json': meta });
    expect((await read(cwd, ['.'])).names).toEqual(['recorded']);
  });

  test('is skipped if --state names it, even if its meta.json is corrupt or missing', async () => {
    const { 'state/meta.json': _meta, ...rest } = STATE;
    for (const files of [rest, { ...STATE, 'state/meta.json': '{' }]) {
      const cwd = await temporaryFolder({ ...files, 'a.yaml': cronJob('a') });
      expect((await read(cwd, ['.'])).names).toEqual(['a', 'recorded']);
      for (const state of ['state', './state/', join(cwd, 'state')])
        expect(await read(cwd, ['.'], { state })).toEqual({ names: ['a'], found: [], complete: true });
    }
  });

  test('is recognized through symbolic links', async () => {
    const { 'state/meta.json': _meta, ...rest } = STATE;
    const cwd = await temporaryFolder({ ...rest, 'a.yaml': cronJob('a') });
    const links = await temporaryFolder();
    await symlink(cwd, join(links, 'm'));
    await symlink(join(cwd, 'state'), join(links, 's'));
    expect((await read(links, ['m/.'], { state: 's' })).names).toEqual(['a']);
  });

  test('does not hide a sibling directory with the same name prefix', async () => {
    const cwd = await temporaryFolder({ ...STATE, 'state-2/b.yaml': cronJob('b') });
    expect((await read(cwd, ['.'], { state: 'state' })).names).toEqual(['b']);
  });

  test('does not cause a hint to add -R', async () => {
    const cwd = await temporaryFolder(STATE);
    const { diagnostics } = await readManifests({ paths: ['.'], recursive: false, cwd });
    expect(diagnostics).toMatchObject([{ code: 'EmptyFolder', fix: 'specify a directory with manifests' }]);
    await mkdir(join(cwd, 'more'));
    const again = await readManifests({ paths: ['.'], recursive: false, cwd });
    expect(again.diagnostics).toMatchObject([
      { code: 'EmptyFolder', fix: 'add -R to read its subdirectories' },
    ]);
  });
});

describe('a state directory passed with -f', () => {
  test.each([true, false])('is an error that suggests --state (recursive: %s)', async (recursive) => {
    const cwd = await temporaryFolder({ ...STATE, 'm/a.yaml': cronJob('a') });
    const { objects, diagnostics, complete } = await readManifests({ paths: ['state', 'm'], recursive, cwd });
    expect(objects.map(({ object }) => object.metadata.name)).toEqual(['a']);
    expect(complete).toBe(false);
    expect(diagnostics).toEqual([
      {
        code: 'StateFolder',
        severity: 'error',
        what: 'state is a state directory, not a directory of manifests',
        why: 'its files would duplicate the objects in your manifests',
        fix: 'specify the directory of manifests, and pass the state directory with --state',
      },
    ]);
  });
});
