import { describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { instant } from '#core/time/instant.ts';
import type { MemoryFiles } from '#test/fakes/memory-files.ts';
import { memoryFiles } from '#test/fakes/memory-files.ts';
import { inTick, NOW, nightly, only, openOn } from '#test/store/directory/support.ts';
import { accepted, CRON_JOB, cronJob, JOB, job, listed } from '#test/store/fixtures.ts';

const LATER = { now: instant(NOW + 3600) };

describe('removing a manifest', () => {
  test('hides its object, and restoring it brings back the recorded state', async () => {
    const disk = memoryFiles();
    const before = await inTick(disk, [nightly()], (store) => only(store));
    expect(await inTick(disk, [], (store) => listed(store, CRON_JOB))).toEqual([]);
    expect(await inTick(disk, [nightly()], (store) => only(store), LATER)).toEqual(before);
  });

  test('does not affect objects that the store created', async () => {
    const disk = memoryFiles();
    const created = await inTick(disk, [], async (store) =>
      accepted(await store.create(CRON_JOB, nightly())),
    );
    expect(await inTick(disk, [], (store) => only(store), LATER)).toEqual(created);
  });

  test('also hides an object that the store created before the manifest existed', async () => {
    const disk = memoryFiles();
    const created = await inTick(disk, [], async (store) =>
      accepted(await store.create(CRON_JOB, nightly())),
    );
    const adopted = await inTick(disk, [nightly()], (store) => only(store));
    expect(adopted.metadata.uid).toBe(created.metadata.uid);
    expect(await inTick(disk, [], (store) => listed(store, CRON_JOB))).toEqual([]);
  });

  test('makes get report missing, unless some manifest was unreadable', async () => {
    const disk = memoryFiles();
    const object = await inTick(disk, [nightly()], (store) => only(store));
    const complete = await openOn(disk, []);
    expect(await complete.get(CRON_JOB, keyOf(object))).toEqual({ state: 'missing' });
    const partial = await openOn(disk, [], { complete: false });
    expect(await partial.get(CRON_JOB, keyOf(object))).toEqual({ state: 'found', object });
  });

  test('frees its name, unless some manifest was unreadable', async () => {
    const disk = memoryFiles();
    const before = await inTick(disk, [job('harbor', 'run')], (store) => only(store, JOB));
    const rejected = await inTick(disk, [], (store) => store.create(JOB, job('harbor', 'run')), {
      complete: false,
    });
    expect(rejected.ok ? 'ok' : rejected.failure.kind).toBe('exists');
    const created = await inTick(disk, [], async (store) =>
      accepted(await store.create(JOB, job('harbor', 'run'))),
    );
    expect(created.metadata.uid).not.toBe(before.metadata.uid);
  });
});

describe('the ManifestGone note', () => {
  async function left(...names: readonly string[]): Promise<MemoryFiles> {
    const disk = memoryFiles();
    await inTick(
      disk,
      names.map((name) => cronJob('harbor', name)),
      (store) => listed(store, CRON_JOB),
    );
    return disk;
  }

  test('names the object, says that its state is kept and suggests --prune', async () => {
    const store = await openOn(await left('a', 'b'), [cronJob('harbor', 'a')]);
    expect(store.diagnostics()).toEqual([]);
    await listed(store, CRON_JOB);
    expect(store.diagnostics()).toEqual([
      {
        code: 'ManifestGone',
        severity: 'note',
        what: 'one stored object has no manifest any more: CronJob harbor/b',
        why: 'an object without a manifest is not reconciled, and its state is kept',
        fix: 'restore the manifests, or run `reconcile --prune` to remove these objects and their runs',
      },
    ]);
  });

  test('appears once for many objects, and names the first three', async () => {
    const store = await openOn(await left('e', 'd', 'c', 'b', 'a'), []);
    await listed(store, CRON_JOB);
    await listed(store, JOB);
    await listed(store, CRON_JOB);
    expect(store.diagnostics().map(({ what }) => what)).toEqual([
      '5 stored objects have no manifest any more: CronJob harbor/a, CronJob harbor/b, CronJob harbor/c and 2 more',
    ]);
  });

  test.each([
    ['every manifest exists', ['a'], {}],
    ['a manifest could not be read', [], { complete: false }],
  ])('is omitted if %s', async (_case, names, options) => {
    const store = await openOn(
      await left('a'),
      names.map((name) => cronJob('harbor', name)),
      options,
    );
    await listed(store, CRON_JOB);
    expect(store.diagnostics()).toEqual([]);
  });

  test('is omitted for objects that the store created', async () => {
    const disk = memoryFiles();
    await inTick(disk, [], async (store) => accepted(await store.create(JOB, job('harbor', 'run'))));
    const store = await openOn(disk, []);
    await listed(store, JOB);
    expect(store.diagnostics()).toEqual([]);
  });
});

describe('state files', () => {
  test('are identical for the same manifests in any order', async () => {
    const manifests = ['c', 'a', 'b'].map((name) => cronJob('harbor', name));
    const write = async (order: readonly KubeObject[]): Promise<ReadonlyMap<string, string>> => {
      const disk = memoryFiles();
      await inTick(disk, order, async (store) => {
        await listed(store, CRON_JOB);
        await store.create(JOB, job('harbor', 'run'));
      });
      return new Map([...disk.texts()].sort());
    };
    const one = await write(manifests);
    const reversed = [...manifests]
      .reverse()
      .map(({ apiVersion, kind, metadata, spec = {} }) => ({ spec, metadata, kind, apiVersion }));
    expect([...(await write(reversed))]).toEqual([...one]);
    expect(one.size).toBe(5);
  });
});
