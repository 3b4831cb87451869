import { describe, expect, test } from 'vitest';
import { excludedFieldValue, incompleteReason } from '#core/model/observed.ts';
import { type FieldValue, hasFieldValue } from '#core/object/field-value.ts';
import type { Suite } from '#test/store/contract/suite.ts';
import { accepted, CRON_JOB, cronJob, JOB, job, listed } from '#test/store/fixtures.ts';

export function describeReading(suite: Suite): void {
  const { foreign, inWorld, keyIn, namespace, nightly, read } = suite;

  describe(`${suite.name}: reading`, () => {
    test('a kind without objects gives an empty list', () =>
      inWorld([nightly], async ({ store }) => {
        expect(await listed(store, JOB)).toEqual([]);
      }));

    test('a list has every object of its kind and no other, sorted by name', () =>
      inWorld(
        ['b', 'a', 'c'].map((id) => ({ object: cronJob(namespace, id) })),
        async ({ store }) => {
          await store.create(JOB, job(namespace, 'a-job'));
          expect((await listed(store, CRON_JOB)).map((object) => object.metadata.name)).toEqual([
            'a',
            'b',
            'c',
          ]);
        },
      ));

    test('every object has a unique UID, a resourceVersion, a generation and a creationTimestamp', () =>
      inWorld([nightly, { object: cronJob(namespace, 'weekly') }], async ({ store }) => {
        const objects = await listed(store, CRON_JOB);
        for (const { metadata } of objects) {
          expect(metadata).toMatchObject({ uid: expect.any(String), resourceVersion: expect.any(String) });
          expect(metadata).toMatchObject({
            generation: expect.any(Number),
            creationTimestamp: expect.any(String),
          });
        }
        expect(new Set(objects.map((object) => object.metadata.uid)).size).toBe(2);
      }));

    test('two consecutive lists are equal', () =>
      inWorld([foreign], async ({ store }) => {
        expect(await listed(store, CRON_JOB)).toEqual(await listed(store, CRON_JOB));
      }));

    test('get returns the listed object, or missing', () =>
      inWorld([nightly], async ({ store }) => {
        const [object] = await listed(store, CRON_JOB);
        expect(await store.get(CRON_JOB, keyIn(CRON_JOB, 'nightly'))).toEqual({ state: 'found', object });
        expect(await store.get(CRON_JOB, keyIn(CRON_JOB, 'weekly'))).toEqual({ state: 'missing' });
      }));

    test('a list of some namespaces has only their objects, and is incomplete for the others', () =>
      inWorld([nightly], async ({ store }) => {
        const whole = await listed(store, CRON_JOB);
        const both = await store.list(CRON_JOB, { namespaces: [namespace, 'elsewhere'] });
        expect(both).toMatchObject({ state: 'read', objects: whole.map((object) => ({ object })) });
        const other = await store.list(CRON_JOB, { namespaces: ['elsewhere'] });
        expect(other).toMatchObject({ state: 'read', objects: [] });
        expect(both.state === 'read' && incompleteReason(both, namespace)).toBeUndefined();
        expect(other.state === 'read' && incompleteReason(other, namespace)).toEqual(expect.any(String));
      }));

    test.each([
      ['a selectable field', 'metadata', 'name'],
      ['an unknown field', 'metadata', 'nickname'],
    ])('a list filtered by %s is either complete or marked as filtered', (_what, ...path) =>
      inWorld(
        ['a', 'b', 'c'].map((id) => ({ object: cronJob(namespace, id) })),
        async ({ store }) => {
          const whole = await listed(store, CRON_JOB);
          const without: FieldValue = { path, value: 'b' };
          const listing = await store.list(CRON_JOB, { without });
          if (listing.state !== 'read') throw new Error(listing.state);
          const isWhole = incompleteReason(listing, namespace) === undefined;
          const wanted = isWhole ? whole : whole.filter((object) => !hasFieldValue(object, without));
          expect(listing.objects.map(({ object }) => object)).toEqual(wanted);
          expect(excludedFieldValue(listing)).toEqual(isWhole ? undefined : without);
        },
      ),
    );

    test('a list of specific namespaces ignores the field filter', () =>
      inWorld([nightly], async ({ store }) => {
        const without: FieldValue = { path: ['metadata', 'name'], value: 'nightly' };
        const listing = await store.list(CRON_JOB, { namespaces: [namespace], without });
        expect(listing).toMatchObject({ state: 'read', objects: [{}] });
        expect(listing.state === 'read' && incompleteReason(listing, namespace)).toBeUndefined();
      }));

    test('an object can be named constructor', () =>
      inWorld([{ object: cronJob(namespace, 'constructor') }], async ({ store }) => {
        const created = accepted(await store.create(JOB, job(namespace, 'constructor')));
        expect((await read(store, JOB, 'constructor')).metadata.uid).toBe(created.metadata.uid);
        expect((await listed(store, CRON_JOB)).map((object) => object.metadata.name)).toEqual([
          'constructor',
        ]);
      }));
  });
}
