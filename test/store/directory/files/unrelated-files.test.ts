import { describe, expect, test } from 'vitest';
import type { MemoryFiles } from '#test/fakes/memory-files.ts';
import { memoryFiles } from '#test/fakes/memory-files.ts';
import { inTick, nightly, openOn, STATE } from '#test/store/directory/support.ts';
import { accepted, CRON_JOB, JOB, job, listed } from '#test/store/fixtures.ts';

async function makeDirectory(disk: MemoryFiles, path: string): Promise<void> {
  if (path === '') return;
  await makeDirectory(disk, path.slice(0, path.lastIndexOf('/')));
  await disk.files.createDirectory(path).catch(() => undefined);
}

/** A disk whose state directory has these files. Names that end in a slash are directories. */
async function diskWith(...names: readonly string[]): Promise<MemoryFiles> {
  const disk = memoryFiles();
  for (const name of names) {
    const path = `${STATE}/${name}`;
    await makeDirectory(disk, path.slice(0, path.lastIndexOf('/')));
    if (!name.endsWith('/')) await disk.files.writeNew(path, '{}', true);
  }
  return disk;
}

describe('a state directory without meta.json', () => {
  test.each([
    ['a README', ['README.md'], 'README.md'],
    ['a manifest', ['a.yaml'], 'a.yaml'],
    ['a hidden file', ['.gitignore'], '.gitignore'],
    ['a Git repository', ['.git/', 'src/'], '.git'],
    ['an empty subdirectory', ['src/'], 'src'],
    ['a source directory', ['src/main.ts'], 'src/main.ts'],
    ['a tree that is too deep', ['a/b/c/d/e.json'], 'a/b/c/d'],
    ['unrelated JSON at the depth of state files', ['apps/web/prod/deploy.json'], 'apps'],
    ['YAML at the depth of state files', ['apps/web/prod/deploy.yaml'], 'apps/web/prod/deploy.yaml'],
    ['a name that only resembles a temporary file', ['.0123-7.tmp'], '.0123-7.tmp'],
    ['a lock and an unrelated file', ['lock', 'notes.txt'], 'notes.txt'],
    ['five unrelated files', ['a.md', 'b.md', 'c.md', 'd.md', 'e.md'], 'a.md, b.md, c.md and 2 more'],
  ])('is rejected and left unchanged if it contains %s', async (_case, names, shown) => {
    const disk = await diskWith(...names);
    const before = disk.texts();
    const writes = disk.operations().length;
    const store = await openOn(disk, [nightly()]);
    const diagnostic = {
      code: 'StateUnusable',
      severity: 'error',
      what: `The state directory ${STATE} cannot be used: it has no meta.json and contains unrelated files: ${shown}.`,
      why: 'a tick writes and removes files there, which could damage unrelated files',
      fix: 'Pass a new or empty directory to --state. If this state directory has lost its meta.json, restore that file.',
    };
    expect(await store.prepare()).toEqual({ ok: false, diagnostic });
    expect(await store.list(CRON_JOB)).toEqual({ state: 'unreadable', reason: diagnostic.what });
    await store.close();
    expect(disk.texts()).toEqual(before);
    const verbs = disk
      .operations()
      .slice(writes)
      .map(({ verb }) => verb);
    expect(verbs.filter((verb) => verb !== 'read' && verb !== 'list')).toEqual([]);
  });

  test.each([
    ['nothing', []],
    ['only lost+found', ['lost+found/']],
    ['temporary files from a killed first tick', ['.lock-0123456789abcdef.tmp', '.0123456789ab-1.tmp']],
    ['an interrupted lock takeover', [`lock.${'0'.repeat(32)}`]],
    ['a damaged lock', ['lock']],
  ])('is treated as new if it contains %s', async (_case, names) => {
    const disk = await diskWith(...names);
    await inTick(disk, [nightly()], (store) => listed(store, CRON_JOB));
    expect([...disk.texts().keys()].sort()).toEqual([
      `${STATE}/batch/cronjob/harbor/nightly.json`,
      `${STATE}/meta.json`,
    ]);
  });

  test('is accepted if it contains state files, even if one is damaged', async () => {
    const disk = memoryFiles();
    await inTick(disk, [nightly()], async (store) => {
      const [schedule] = await listed(store, CRON_JOB);
      accepted(await store.create(JOB, job('harbor', 'run', schedule)));
    });
    await disk.files.remove(`${STATE}/meta.json`);
    await disk.files.remove(`${STATE}/batch/cronjob/harbor/nightly.json`);
    await disk.files.writeNew(`${STATE}/batch/cronjob/harbor/nightly.json`, '{', true);
    await inTick(disk, [nightly()], async (store) => expect(await listed(store, JOB)).toHaveLength(1));
  });

  test('is accepted if another process initialises it between two reads', async () => {
    const disk = memoryFiles();
    await inTick(disk, [nightly()], (store) => listed(store, CRON_JOB));
    let looks = 0;
    const store = await openOn(disk, [nightly()], {
      files: {
        ...disk.files,
        read: async (path) => {
          looks += path.endsWith('/meta.json') ? 1 : 0;
          if (looks === 1) throw Object.assign(new Error('not yet'), { code: 'ENOENT' });
          return disk.files.read(path);
        },
      },
    });
    expect(await listed(store, CRON_JOB)).toHaveLength(1);
    expect(store.diagnostics()).toEqual([]);
  });
});
