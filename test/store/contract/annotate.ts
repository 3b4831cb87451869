import { describe, expect, test } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import type { Store, WriteResult } from '#store/port.ts';
import type { Seed } from '#test/store/contract/harness.ts';
import type { Suite } from '#test/store/contract/suite.ts';
import {
  accepted,
  CRON_JOB,
  cronJob,
  FIRST,
  JOB,
  job,
  outcome,
  preconditionOf,
} from '#test/store/fixtures.ts';

type Changes = Readonly<Record<string, string | null>>;

const MARK = 'example.com/mark';
const NOTE = 'example.com/note';

/** The object without its annotations and the metadata that every write changes. */
function content({ metadata, ...rest }: KubeObject): unknown {
  const { resourceVersion: _version, managedFields: _fields, annotations: _annotations, ...kept } = metadata;
  return { ...rest, metadata: kept };
}

export function describeAnnotate(suite: Suite): void {
  const { inWorld, keyIn, namespace, nightly, read } = suite;
  const annotated: Seed = {
    object: cronJob(namespace, 'nightly', {
      metadata: { name: 'nightly', namespace, labels: { tier: 'a' }, annotations: { [NOTE]: 'given' } },
    }),
  };

  async function annotate(store: Store, object: KubeObject, changes: Changes): Promise<WriteResult> {
    return store.annotate(CRON_JOB, keyIn(CRON_JOB, 'nightly'), preconditionOf(object), changes);
  }

  describe(`${suite.name}: annotate`, () => {
    test('sets, replaces and removes annotations, and the next read sees them', () =>
      inWorld([annotated], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const set = accepted(await annotate(store, before, { [MARK]: 'a', [NOTE]: 'changed' }));
        expect(set.metadata.annotations).toEqual({ [MARK]: 'a', [NOTE]: 'changed' });
        expect(await read(store, CRON_JOB, 'nightly')).toEqual(set);
        const removed = accepted(await annotate(store, set, { [MARK]: 'b', [NOTE]: null }));
        expect(removed.metadata.annotations).toEqual({ [MARK]: 'b' });
        expect(await read(store, CRON_JOB, 'nightly')).toEqual(removed);
      }));

    test('changes the resourceVersion and no other field', () =>
      inWorld([annotated], async ({ store }) => {
        const seeded = await read(store, CRON_JOB, 'nightly');
        const key = keyIn(CRON_JOB, 'nightly');
        const status = { lastScheduleTime: FIRST };
        const before = accepted(await store.applyStatus(CRON_JOB, key, preconditionOf(seeded), status));
        const after = accepted(await annotate(store, before, { [MARK]: 'a' }));
        expect(after.metadata.resourceVersion).not.toBe(before.metadata.resourceVersion);
        expect(content(after)).toEqual(content(before));
      }));

    test('adds metadata.annotations with the first key and removes it with the last', () =>
      inWorld([nightly], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const set = accepted(await annotate(store, before, { [MARK]: 'a' }));
        expect(set.metadata.annotations).toEqual({ [MARK]: 'a' });
        const removed = accepted(await annotate(store, set, { [MARK]: null }));
        expect(removed.metadata).not.toHaveProperty('annotations');
        expect((await read(store, CRON_JOB, 'nightly')).metadata).not.toHaveProperty('annotations');
      }));

    test("removes metadata.annotations with the last of the object's original keys", () =>
      inWorld([annotated], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        accepted(await annotate(store, before, { [NOTE]: null }));
        expect((await read(store, CRON_JOB, 'nightly')).metadata).not.toHaveProperty('annotations');
      }));

    test.each<readonly [string, Changes]>([
      ['setting the current value', { [NOTE]: 'given' }],
      ['removing an absent key', { [MARK]: null }],
      ['removing inherited keys such as constructor', { constructor: null, toString: null }],
      ['an empty change', {}],
    ])('%s leaves the object and its resourceVersion unchanged', (_case, changes) =>
      inWorld([annotated], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        expect(accepted(await annotate(store, before, changes))).toEqual(before);
        expect(await read(store, CRON_JOB, 'nightly')).toEqual(before);
      }),
    );

    test('stores an empty string as a value', () =>
      inWorld([nightly], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const after = accepted(await annotate(store, before, { [MARK]: '' }));
        expect(after.metadata.annotations).toEqual({ [MARK]: '' });
      }));

    test('accepts keys such as constructor and keys with a slash', () =>
      inWorld([nightly], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const changes = { constructor: 'a', toString: 'b', 'example.com/a.b_c-d': 'c' };
        const after = accepted(await annotate(store, before, changes));
        expect(after.metadata.annotations).toEqual(changes);
        expect(await read(store, CRON_JOB, 'nightly')).toEqual(after);
        const removed = accepted(await annotate(store, after, { constructor: null }));
        expect(Object.keys(removed.metadata.annotations ?? {}).sort()).toEqual([
          'example.com/a.b_c-d',
          'toString',
        ]);
      }));

    test('is a conflict if the object changed after it was read', () =>
      inWorld([nightly], async ({ store, touch }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        await touch(CRON_JOB, keyIn(CRON_JOB, 'nightly'));
        const touched = await read(store, CRON_JOB, 'nightly');
        expect(outcome(await annotate(store, before, { [MARK]: 'a' }))).toBe('conflict');
        expect(outcome(await annotate(store, before, { [MARK]: null }))).toBe('conflict');
        expect(await read(store, CRON_JOB, 'nightly')).toEqual(touched);
      }));

    test('is a conflict if the object was recreated with another UID', () =>
      inWorld([], async ({ store, replace }) => {
        const run = accepted(await store.create(JOB, job(namespace, 'run')));
        await replace(JOB, keyIn(JOB, 'run'));
        const namesake = await read(store, JOB, 'run');
        const { resourceVersion = '' } = namesake.metadata;
        for (const precondition of [preconditionOf(run), { ...preconditionOf(run), resourceVersion }]) {
          const result = await store.annotate(JOB, keyIn(JOB, 'run'), precondition, { [MARK]: 'a' });
          expect(outcome(result)).toBe('conflict');
        }
        expect(await read(store, JOB, 'run')).toEqual(namesake);
      }));

    test('fails as gone for a missing object, and does not create it', () =>
      inWorld([], async ({ store }) => {
        const run = accepted(await store.create(JOB, job(namespace, 'run')));
        const missing = keyIn(JOB, 'missing');
        expect(outcome(await store.annotate(JOB, missing, preconditionOf(run), { [MARK]: 'a' }))).toBe(
          'gone',
        );
        expect(await store.get(JOB, missing)).toEqual({ state: 'missing' });
      }));

    test('lets only one of two concurrent writes to the same version succeed', () =>
      inWorld([nightly], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const results = await Promise.all(
          ['a', 'b'].map((value) => annotate(store, before, { [MARK]: value })),
        );
        expect(results.map(outcome).sort()).toEqual(['conflict', 'ok']);
      }));

    test('works on an object that is being deleted', () =>
      inWorld([], async ({ store }) => {
        const { metadata, ...rest } = job(namespace, 'run');
        const held = { ...rest, metadata: { ...metadata, finalizers: ['example.com/hold'] } };
        const run = accepted(await store.create(JOB, held));
        accepted(await store.delete(JOB, keyIn(JOB, 'run'), preconditionOf(run)));
        const leaving = await read(store, JOB, 'run');
        const changes = { [MARK]: 'a', [NOTE]: null };
        const after = accepted(
          await store.annotate(JOB, keyIn(JOB, 'run'), preconditionOf(leaving), changes),
        );
        expect(after.metadata.annotations).toEqual({ [MARK]: 'a' });
        expect(content(after)).toEqual(content(leaving));
      }));

    test('returns a resourceVersion that a delete accepts', () =>
      inWorld([], async ({ store }) => {
        const run = accepted(await store.create(JOB, job(namespace, 'run')));
        const key = keyIn(JOB, 'run');
        const marked = accepted(await store.annotate(JOB, key, preconditionOf(run), { [MARK]: 'a' }));
        expect(outcome(await store.delete(JOB, key, preconditionOf(run)))).toBe('conflict');
        expect(outcome(await store.delete(JOB, key, preconditionOf(marked)))).toBe('ok');
      }));

    test('persists across ticks and a status write', () =>
      inWorld([annotated], async ({ store, nextTick }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const marked = accepted(await annotate(store, before, { [MARK]: 'a', [NOTE]: null }));
        const next = await nextTick();
        expect(await read(next, CRON_JOB, 'nightly')).toEqual(marked);
        const key = keyIn(CRON_JOB, 'nightly');
        const fields = { lastScheduleTime: FIRST };
        accepted(await next.applyStatus(CRON_JOB, key, preconditionOf(marked), fields));
        const last = await read(await nextTick(), CRON_JOB, 'nightly');
        expect(last.metadata.annotations).toEqual({ [MARK]: 'a' });
      }));
  });
}
