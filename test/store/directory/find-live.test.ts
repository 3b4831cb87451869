import { describe, expect, test } from 'vitest';
import type { LiveObject, LiveReference } from '#core/kind/driver.ts';
import type { KubeObject, UnusableObject } from '#core/object/object.ts';
import type { DirectoryOptions } from '#store/directory/open-directory-store.ts';
import { memoryFiles } from '#test/fakes/memory-files.ts';
import { inTick, NOW, objectPaths, openOn, STATE, withMetadata } from '#test/store/directory/support.ts';
import { accepted, JOB, job, outcome, preconditionOf } from '#test/store/fixtures.ts';

/** An object of a group that no kind or driver uses. */
const REDIS: KubeObject = {
  apiVersion: 'apps.example.dev/v1alpha1',
  kind: 'Redis',
  metadata: { name: 'cache', namespace: 'harbor' },
  spec: { replicas: 3 },
};
const CACHE: LiveReference = { group: 'apps.example.dev', kind: 'Redis', namespace: 'harbor', name: 'cache' };

async function found(
  manifests: readonly KubeObject[],
  reference: LiveReference,
  options: Partial<DirectoryOptions> = {},
): Promise<LiveObject> {
  const store = await openOn(memoryFiles(), manifests, options);
  return store.find(reference);
}

describe('find in the directory store', () => {
  test('finds a manifest of any group without recording it', async () => {
    const disk = memoryFiles();
    await inTick(disk, [REDIS], async (store) => {
      expect(await store.find(CACHE)).toMatchObject({ state: 'found', object: { spec: { replicas: 3 } } });
    });
    expect(objectPaths(disk)).toEqual([]);
  });

  test('works without a state directory, and uses default for a manifest without a namespace', async () => {
    const { namespace: _namespace, ...metadata } = REDIS.metadata;
    const store = await openOn(memoryFiles(), [{ ...REDIS, metadata }]);
    expect(await store.find({ ...CACHE, namespace: 'default' })).toMatchObject({ state: 'found' });
    expect(await store.find(CACHE)).toEqual({ state: 'missing' });
  });

  test('reports missing without a manifest, but fails if some manifests were unreadable', async () => {
    expect(await found([], CACHE)).toEqual({ state: 'missing' });
    const reason = 'some manifests could not be read, and it may be among them';
    expect(await found([], CACHE, { complete: false })).toEqual({ state: 'failed', reason });
  });
});

function unusable(key: Partial<UnusableObject['key']>, hasNamespace = true): Partial<DirectoryOptions> {
  return { unusable: [{ key: { ...CACHE, ...key }, hasNamespace }] };
}

describe('find with an unusable manifest', () => {
  test.each<readonly [string, Partial<DirectoryOptions>]>([
    ['with the same key', unusable({})],
    ['without a name', unusable({ name: '' })],
    ['without a group', unusable({ group: '' })],
    ['with an unknown namespace', unusable({ namespace: 'orchard' }, false)],
  ])('fails if it could be the requested object: one %s', async (_how, options) => {
    const reason = expect.stringContaining('cannot be used');
    expect(await found([], CACHE, options)).toEqual({ state: 'failed', reason });
  });

  test.each<readonly [string, Partial<DirectoryOptions>]>([
    ['has another name', unusable({ name: 'other' })],
    ['is in another namespace', unusable({ namespace: 'orchard' })],
    ['is in the default namespace', unusable({ namespace: '' })],
    ['has another kind', unusable({ kind: 'Kafka' })],
  ])('reports missing if the unusable manifest %s', async (_how, options) => {
    expect(await found([], CACHE, options)).toEqual({ state: 'missing' });
  });
});

test("find fails and names the file if the object's state file is damaged", async () => {
  const disk = memoryFiles();
  await inTick(disk, [], async (store) => accepted(await store.create(JOB, job('harbor', 'run'))));
  const path = `${STATE}/batch/job/harbor/run.json`;
  await disk.files.remove(path);
  await disk.files.writeNew(path, 'nothing', true);
  const store = await openOn(disk, []);
  const run = { group: 'batch', kind: 'Job', namespace: 'harbor', name: 'run' };
  expect(await store.find(run)).toEqual({ state: 'failed', reason: expect.stringContaining(path) });
});

test('a manifest with a deletionTimestamp stays deleted once its last finalizer is removed', async () => {
  const deletionTimestamp = new Date(NOW * 1000).toISOString();
  const finalizers = ['example.com/ours', 'example.com/theirs'];
  const leaving = withMetadata(job('harbor', 'run'), { deletionTimestamp, finalizers });
  const key = { group: 'batch', kind: 'Job', namespace: 'harbor', name: 'run' };
  const disk = memoryFiles();
  await inTick(disk, [leaving], async (store) => {
    await store.list(JOB);
    const read = await store.get(JOB, key);
    if (read.state !== 'found') throw new Error(read.state);
    const freed = accepted(
      await store.removeFinalizers(JOB, key, preconditionOf(read.object), ['example.com/ours']),
    );
    expect(freed.metadata).toMatchObject({ deletionTimestamp, finalizers: ['example.com/theirs'] });
    const last = await store.removeFinalizers(JOB, key, preconditionOf(freed), ['example.com/theirs']);
    expect(outcome(last)).toBe('ok');
    expect(await store.get(JOB, key)).toEqual({ state: 'missing' });
  });
  await inTick(disk, [leaving], async (store) => {
    await store.list(JOB);
    expect(await store.find(key)).toEqual({ state: 'missing' });
  });
});
