import { describe, expect, test } from 'vitest';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { DirectoryOptions, DirectoryStore } from '#store/directory/open-directory-store.ts';
import type { MemoryFiles } from '#test/fakes/memory-files.ts';
import { memoryFiles } from '#test/fakes/memory-files.ts';
import { inTick, nightly, objectPaths, openOn, withMetadata } from '#test/store/directory/support.ts';
import { accepted, CRON_JOB, cronJob, JOB, job, listed } from '#test/store/fixtures.ts';

const WEEKLY = cronJob('harbor', 'weekly');
const PRUNE = { isDry: false, isUnfinished: ({ metadata }: KubeObject) => metadata.name.endsWith('-run') };
const DRY = { ...PRUNE, isDry: true };

/** A state with two manifest schedules that each have a run, and one run without an owner. */
async function used(more: Partial<KubeObject['metadata']> = {}): Promise<MemoryFiles> {
  const disk = memoryFiles();
  await inTick(disk, [withMetadata(nightly(), more), WEEKLY], async (store) => {
    for (const schedule of await listed(store, CRON_JOB)) {
      const run = accepted(await store.create(JOB, job('harbor', `${schedule.metadata.name}-run`, schedule)));
      accepted(await store.create(JOB, job('harbor', `${schedule.metadata.name}-child`, run)));
    }
    accepted(await store.create(JOB, job('harbor', 'of-nobody')));
  });
  return disk;
}

async function prune(
  disk: MemoryFiles,
  manifests: readonly KubeObject[],
  more: Partial<DirectoryOptions> = {},
): Promise<readonly string[]> {
  await inTick(disk, manifests, (store) => listed(store, CRON_JOB), { prune: PRUNE, ...more });
  return objectPaths(disk).map((path) =>
    path.replace('batch/', '').replace('/harbor', '').replace('.json', ''),
  );
}

async function reported(store: DirectoryStore): Promise<readonly Diagnostic[]> {
  await listed(store, CRON_JOB);
  return store.diagnostics();
}

const ALL = [
  'cronjob/nightly',
  'cronjob/weekly',
  'job/nightly-child',
  'job/nightly-run',
  'job/of-nobody',
  'job/weekly-child',
  'job/weekly-run',
];

describe('pruning the state directory', () => {
  test('removes only objects without a manifest and their dependents', async () => {
    expect(await prune(await used(), [WEEKLY])).toEqual([
      'cronjob/weekly',
      'job/of-nobody',
      'job/weekly-child',
      'job/weekly-run',
    ]);
  });

  test('keeps everything if all manifests exist', async () => {
    expect(await prune(await used(), [nightly(), WEEKLY])).toEqual(ALL);
  });

  test('keeps everything if some manifest is unreadable', async () => {
    expect(await prune(await used(), [WEEKLY], { complete: false })).toEqual(ALL);
  });

  test('keeps everything and adds a note if no manifests were read', async () => {
    const disk = await used();
    expect(await prune(disk, [])).toEqual(ALL);
    const notes = await inTick(disk, [], reported, { prune: PRUNE });
    expect(notes).toMatchObject([
      {
        code: 'ManifestGone',
        severity: 'note',
        fix: 'nothing was pruned, because no manifests were read',
      },
    ]);
  });

  test('reports each removed object with its dependents, or why nothing was pruned', async () => {
    expect(await inTick(await used(), [WEEKLY], reported, { prune: PRUNE })).toEqual([
      {
        code: 'Pruned',
        severity: 'note',
        object: { group: 'batch', kind: 'CronJob', namespace: 'harbor', name: 'nightly' },
        what: 'CronJob harbor/nightly was removed from the state, with 2 objects that it controlled: Job harbor/nightly-child, Job harbor/nightly-run (unfinished)',
        why: 'its manifest was removed, and --prune is set',
      },
    ]);
    expect(await inTick(await used(), [WEEKLY], reported, { prune: PRUNE, complete: false })).toMatchObject([
      { code: 'ManifestGone', fix: 'nothing was pruned, because a manifest could not be read' },
    ]);
  });

  test('reports objects sorted by name, regardless of file order', async () => {
    const disk = memoryFiles();
    const manifests = ['c', 'a', 'b'].map((name) => cronJob('harbor', name));
    await inTick(disk, manifests, (store) => listed(store, CRON_JOB));
    const reversed = async (path: string): ReturnType<typeof disk.files.list> =>
      [...(await disk.files.list(path))].reverse();
    const notes = await inTick(disk, [WEEKLY], reported, {
      prune: PRUNE,
      files: { ...disk.files, list: reversed },
    });
    expect(notes.map(({ what }) => what)).toEqual(
      ['a', 'b', 'c'].map((name) => `CronJob harbor/${name} was removed from the state`),
    );
  });

  test('reports a dependent once even if it had its own manifest', async () => {
    const disk = memoryFiles();
    const owner = withMetadata(nightly(), { uid: 'uid-1' });
    await inTick(disk, [owner, job('harbor', 'run', owner), WEEKLY], (store) => listed(store, JOB));
    await inTick(disk, [owner, job('harbor', 'run', owner), WEEKLY], (store) => listed(store, CRON_JOB));
    const notes = await inTick(disk, [WEEKLY], reported, { prune: PRUNE });
    expect(notes.map(({ what }) => what)).toEqual([
      'CronJob harbor/nightly was removed from the state, with one object that it controlled: Job harbor/run',
    ]);
  });

  test('names all 13 dependents of a removed schedule', async () => {
    const disk = memoryFiles();
    await inTick(disk, [nightly(), WEEKLY], async (store) => {
      const owner = (await listed(store, CRON_JOB))[0];
      for (let run = 10; run < 23; run += 1)
        accepted(await store.create(JOB, job('harbor', `r${run}`, owner)));
    });
    const [note] = await inTick(disk, [WEEKLY], reported, { prune: PRUNE });
    const names = Array.from({ length: 13 }, (_, run) => `Job harbor/r${run + 10}`);
    expect(note?.what).toMatch(new RegExp(`13 objects that it controlled: ${names.join(', ')}$`));
  });

  test('reports what was already removed if a disk error interrupts it', async () => {
    const disk = await used();
    const store = await openOn(disk, [WEEKLY], {
      prune: PRUNE,
      files: {
        ...disk.files,
        remove: async (path) => {
          if (path.endsWith('/nightly.json')) throw Object.assign(new Error('no'), { code: 'EIO' });
          await disk.files.remove(path);
        },
      },
    });
    expect(await store.prepare()).toMatchObject({ ok: false, diagnostic: { code: 'StateUnusable' } });
    expect(store.diagnostics()).toMatchObject([
      {
        code: 'Pruned',
        what: 'the removal of CronJob harbor/nightly was interrupted, with 2 objects that it controlled: Job harbor/nightly-child, Job harbor/nightly-run (unfinished)',
      },
    ]);
  });

  test('in a dry run reports the same objects and hides them from lists, but changes no file', async () => {
    const disk = await used();
    const before = disk.texts();
    const store = await openOn(disk, [WEEKLY], { prune: DRY });
    expect((await listed(store, CRON_JOB)).map(({ metadata }) => metadata.name)).toEqual(['weekly']);
    expect((await listed(store, JOB)).map(({ metadata }) => metadata.name)).toEqual([
      'of-nobody',
      'weekly-child',
      'weekly-run',
    ]);
    expect(store.diagnostics()).toEqual([
      {
        code: 'Prunable',
        severity: 'note',
        object: { group: 'batch', kind: 'CronJob', namespace: 'harbor', name: 'nightly' },
        what: 'CronJob harbor/nightly would be removed from the state, with 2 objects that it controls: Job harbor/nightly-child, Job harbor/nightly-run (unfinished)',
        why: 'its manifest was removed, and --prune is set',
      },
    ]);
    await store.close();
    expect(disk.texts()).toEqual(before);
  });

  test.each([
    ['no manifests were read', [], true],
    ['a manifest could not be read', [WEEKLY], false],
  ])('in a dry run explains that nothing would be pruned because %s', async (why, manifests, complete) => {
    const store = await openOn(await used(), manifests, { prune: DRY, complete });
    await listed(store, CRON_JOB);
    expect(store.diagnostics()).toMatchObject([
      { code: 'ManifestGone', fix: `nothing would be pruned, because ${why}` },
    ]);
  });

  test('in a dry run names the finalizers that would keep an object', async () => {
    const disk = await used({ finalizers: ['example.com/hold'] });
    const before = disk.texts();
    const store = await openOn(disk, [WEEKLY], { prune: DRY });
    expect(store.diagnostics().map(({ what }) => what)).toEqual([
      'CronJob harbor/nightly would be marked as deleted and stay in the state until its finalizers are gone: example.com/hold',
    ]);
    expect(disk.texts()).toEqual(before);
  });

  test('is off by default', async () => {
    expect(await prune(await used(), [WEEKLY], { prune: undefined })).toEqual(ALL);
  });

  test('keeps an object whose manifest has no namespace', async () => {
    const disk = memoryFiles();
    const { namespace: _namespace, ...metadata } = nightly().metadata;
    await inTick(disk, [{ ...nightly(), metadata }], (store) => listed(store, CRON_JOB));
    const notes = await inTick(disk, [{ ...nightly(), metadata }], reported, { prune: PRUNE });
    expect(notes).toEqual([]);
    expect(objectPaths(disk)).toEqual(['batch/cronjob/default/nightly.json']);
  });

  test('marks an object with finalizers as deleted once, and keeps its dependents', async () => {
    const disk = await used({ finalizers: ['example.com/hold'] });
    expect(await prune(disk, [WEEKLY])).toEqual(ALL);
    const before = disk.texts();
    expect([...before.values()].filter((text) => text.includes('deletionTimestamp'))).toHaveLength(1);
    expect(await inTick(disk, [WEEKLY], reported, { prune: PRUNE })).toMatchObject([
      {
        code: 'Pruned',
        what: 'CronJob harbor/nightly is marked as deleted and stays in the state until its finalizers are gone: example.com/hold',
      },
    ]);
    expect(disk.texts()).toEqual(before);
  });
});
