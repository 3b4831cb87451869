import { describe, expect, test } from 'vitest';
import type { Suite } from '#test/store/contract/suite.ts';
import {
  accepted,
  CONFIG_MAP,
  CRON_JOB,
  configMap,
  cronJob,
  JOB,
  job,
  listed,
  outcome,
  preconditionOf,
} from '#test/store/fixtures.ts';

export function describeCreate(suite: Suite): void {
  const { eventually, inWorld, keyIn, namespace, nightly, read } = suite;

  describe(`${suite.name}: create`, () => {
    test('returns the stored object with its UID and generation', () =>
      inWorld([], async ({ store }) => {
        const object = accepted(await store.create(JOB, job(namespace, 'run')));
        expect(object.metadata).toMatchObject({
          name: 'run',
          namespace,
          uid: expect.any(String),
          generation: 1,
        });
        expect(await read(store, JOB, 'run')).toEqual(object);
      }));

    test('keeps labels, annotations, owners and spec', () =>
      inWorld([nightly], async ({ store }) => {
        const owner = await read(store, CRON_JOB, 'nightly');
        const body = job(namespace, 'run', owner);
        const object = accepted(await store.create(JOB, body));
        expect(object.metadata.annotations).toMatchObject({ 'example.com/note': 'kept' });
        expect(object.metadata.labels).toMatchObject({ app: 'tool' });
        expect(object.metadata.ownerReferences).toEqual(body.metadata.ownerReferences);
        expect(object.spec).toMatchObject({ template: { spec: { restartPolicy: 'Never' } } });
      }));

    test('drops a status in the body', () =>
      inWorld([], async ({ store }) => {
        accepted(await store.create(JOB, { ...job(namespace, 'run'), status: { succeeded: 1 } }));
        expect((await read(store, JOB, 'run')).status ?? {}).not.toHaveProperty('succeeded');
      }));

    test('ignores a UID and creationTimestamp in the body', () =>
      inWorld([], async ({ store }) => {
        const { metadata, ...rest } = job(namespace, 'run');
        const claimed = {
          uid: '11111111-2222-4333-8444-555555555555',
          creationTimestamp: '1999-01-01T00:00:00Z',
        };
        const object = accepted(await store.create(JOB, { ...rest, metadata: { ...metadata, ...claimed } }));
        expect(object.metadata.uid).not.toBe(claimed.uid);
        expect(object.metadata.creationTimestamp).not.toBe(claimed.creationTimestamp);
      }));

    test('rejects an existing name and leaves that object unchanged', () =>
      inWorld([], async ({ store }) => {
        const first = accepted(await store.create(JOB, job(namespace, 'run')));
        const { metadata, ...rest } = job(namespace, 'run');
        const other = { ...rest, metadata: { ...metadata, labels: { app: 'other' } } };
        expect(outcome(await store.create(JOB, other))).toBe('exists');
        expect(await read(store, JOB, 'run')).toEqual(first);
      }));

    test('lets only one of eight concurrent creates of the same name succeed', () =>
      inWorld([], async ({ store }) => {
        const results = await Promise.all(
          Array.from({ length: 8 }, () => store.create(JOB, job(namespace, 'run'))),
        );
        expect(results.map(outcome).sort()).toEqual([...Array.from({ length: 7 }, () => 'exists'), 'ok']);
      }));

    test('allows the same name in two kinds', () =>
      inWorld([nightly], async ({ store }) => {
        expect(outcome(await store.create(JOB, job(namespace, 'nightly')))).toBe('ok');
      }));

    test('assigns a new UID when a name is reused', () =>
      inWorld([], async ({ store }) => {
        const first = accepted(await store.create(JOB, job(namespace, 'run')));
        accepted(await store.delete(JOB, keyIn(JOB, 'run'), preconditionOf(first)));
        await eventually(async () => {
          const second = accepted(await store.create(JOB, job(namespace, 'run')));
          expect(second.metadata.uid).not.toBe(first.metadata.uid);
        });
      }));

    test.each([
      ['an empty name', ''],
      ['a name with a slash', 'a/b'],
      ['the name ".."', '..'],
      ['a name with a newline', 'a\nb'],
      ['a name of 254 characters', 'a'.repeat(254)],
    ])('rejects %s', (_case, objectName) =>
      inWorld([], async ({ store }) => {
        expect(outcome(await store.create(JOB, job(namespace, objectName)))).toBe('invalid');
        expect(await listed(store, JOB)).toEqual([]);
      }),
    );

    test('accepts a name of 253 characters', () =>
      inWorld([], async ({ store }) => {
        // The dots keep each DNS label within 63 characters.
        const long = `${'a'.repeat(63)}.${'b'.repeat(63)}.${'c'.repeat(63)}.${'d'.repeat(61)}`;
        accepted(await store.create(CONFIG_MAP, configMap(namespace, long)));
        expect((await listed(store, CONFIG_MAP)).some((object) => object.metadata.name === long)).toBe(true);
      }));

    test('rejects an object whose kind does not match the type', () =>
      inWorld([], async ({ store }) => {
        expect(outcome(await store.create(JOB, cronJob(namespace, 'run')))).toBe('invalid');
      }));
  });
}
