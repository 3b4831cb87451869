import { describe, expect, test } from 'vitest';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import type { Store, WriteResult } from '#store/port.ts';
import type { Suite } from '#test/store/contract/suite.ts';
import {
  accepted,
  CRON_JOB,
  FIRST,
  JOB,
  job,
  outcome,
  preconditionOf,
  SECOND,
} from '#test/store/fixtures.ts';

export function describeStatus(suite: Suite): void {
  const { foreign, inWorld, keyIn, namespace, nightly, read } = suite;

  describe(`${suite.name}: applyStatus`, () => {
    const key = keyIn(CRON_JOB, 'nightly');

    async function apply(store: Store, object: KubeObject, fields: JsonObject): Promise<WriteResult> {
      return store.applyStatus(CRON_JOB, key, preconditionOf(object), fields);
    }

    test('writes the fields and owns them in managedFields', () =>
      inWorld([nightly], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const after = accepted(await apply(store, before, { lastScheduleTime: FIRST }));
        expect(after.status).toMatchObject({ lastScheduleTime: FIRST });
        expect(after.metadata.managedFields).toContainEqual(
          expect.objectContaining({
            manager: 'minutehand',
            operation: 'Apply',
            subresource: 'status',
            fieldsV1: { 'f:status': { 'f:lastScheduleTime': {} } },
          }),
        );
        expect(await read(store, CRON_JOB, 'nightly')).toEqual(after);
      }));

    test('changes the resourceVersion but not the generation, spec or labels', () =>
      inWorld([nightly], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const after = accepted(await apply(store, before, { lastScheduleTime: FIRST }));
        expect(after.metadata.resourceVersion).not.toBe(before.metadata.resourceVersion);
        expect(after.metadata.uid).toBe(before.metadata.uid);
        expect(after.metadata.generation).toBe(before.metadata.generation);
        expect([after.spec, after.metadata.labels]).toEqual([before.spec, before.metadata.labels]);
      }));

    test('keeps the resourceVersion if nothing changes', () =>
      inWorld([nightly], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const first = accepted(await apply(store, before, { lastScheduleTime: FIRST }));
        const second = accepted(await apply(store, first, { lastScheduleTime: FIRST }));
        expect(second).toEqual(first);
      }));

    test('removes owned fields that are omitted', () =>
      inWorld([nightly], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const first = accepted(
          await apply(store, before, { lastScheduleTime: FIRST, lastSuccessfulTime: FIRST }),
        );
        const second = accepted(await apply(store, first, { lastScheduleTime: SECOND }));
        expect(second.status).toMatchObject({ lastScheduleTime: SECOND });
        expect(second.status).not.toHaveProperty('lastSuccessfulTime');
      }));

    test('keeps the fields of another manager', () =>
      inWorld([foreign], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const after = accepted(await apply(store, before, { lastScheduleTime: SECOND }));
        expect(after.status).toEqual({ lastScheduleTime: SECOND, lastSuccessfulTime: FIRST });
      }));

    test("rejects a change to another manager's field, and names the manager and field", () =>
      inWorld([foreign], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const result = await apply(store, before, { lastScheduleTime: SECOND, lastSuccessfulTime: SECOND });
        expect(outcome(result)).toBe('fieldConflict');
        expect(result.ok ? '' : result.failure.message).toContain('other-controller');
        expect(result.ok ? '' : result.failure.message).toContain('.status.lastSuccessfulTime');
        expect(await read(store, CRON_JOB, 'nightly')).toEqual(before);
      }));

    test('shares a field with another manager if the value is equal, and keeps it when omitted later', () =>
      inWorld([foreign], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const shared = accepted(
          await apply(store, before, { lastScheduleTime: FIRST, lastSuccessfulTime: FIRST }),
        );
        const left = accepted(await apply(store, shared, { lastScheduleTime: FIRST }));
        expect(left.status).toEqual({ lastScheduleTime: FIRST, lastSuccessfulTime: FIRST });
      }));

    test('is a conflict if the object changed after it was read', () =>
      inWorld([nightly], async ({ store, touch }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        await touch(CRON_JOB, key);
        expect(outcome(await apply(store, before, { lastScheduleTime: FIRST }))).toBe('conflict');
        expect((await read(store, CRON_JOB, 'nightly')).status ?? {}).not.toHaveProperty('lastScheduleTime');
      }));

    test("is a conflict if the version predates the store's own write", () =>
      inWorld([nightly], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        accepted(await apply(store, before, { lastScheduleTime: FIRST }));
        expect(outcome(await apply(store, before, { lastScheduleTime: SECOND }))).toBe('conflict');
      }));

    test('is a conflict if the object was recreated with another UID', () =>
      inWorld([nightly], async ({ store, replace }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        await replace(CRON_JOB, key);
        expect(outcome(await apply(store, before, { lastScheduleTime: FIRST }))).toBe('conflict');
      }));

    test('is a conflict for a wrong UID even with the current resourceVersion, as is delete', () =>
      inWorld([nightly], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const precondition = { ...preconditionOf(before), uid: '11111111-2222-4333-8444-555555555555' };
        const fields = { lastScheduleTime: FIRST };
        expect(outcome(await store.applyStatus(CRON_JOB, key, precondition, fields))).toBe('conflict');
        expect(outcome(await store.delete(CRON_JOB, key, precondition))).toBe('conflict');
        expect(await read(store, CRON_JOB, 'nightly')).toEqual(before);
      }));

    test('fails as gone for a missing object, and does not create it', () =>
      inWorld([nightly], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const other = keyIn(CRON_JOB, 'weekly');
        const result = await store.applyStatus(CRON_JOB, other, preconditionOf(before), {
          lastScheduleTime: FIRST,
        });
        expect(outcome(result)).toBe('gone');
        expect(await store.get(CRON_JOB, other)).toEqual({ state: 'missing' });
      }));

    test('lets only one of two concurrent writes to the same version succeed', () =>
      inWorld([nightly], async ({ store }) => {
        const before = await read(store, CRON_JOB, 'nightly');
        const times = [FIRST, SECOND];
        const results = await Promise.all(
          times.map((lastScheduleTime) => apply(store, before, { lastScheduleTime })),
        );
        expect(results.map(outcome).sort()).toEqual(['conflict', 'ok']);
      }));
  });

  describe(`${suite.name}: annotations applied with a status`, () => {
    const key = keyIn(JOB, 'run');
    const marks = { 'example.com/mark': 'a', 'example.com/other': 'b' };

    function apply(store: Store, object: KubeObject, active: number, annotations?: typeof marks | object) {
      const texts = annotations as Readonly<Record<string, string>> | undefined;
      return store.applyStatus(JOB, key, preconditionOf(object), { active }, texts);
    }

    test('are set in the same write, and existing annotations are kept', () =>
      inWorld([], async ({ store }) => {
        const before = accepted(await store.create(JOB, job(namespace, 'run')));
        const after = accepted(await apply(store, before, 1, marks));
        expect(after.metadata.annotations).toMatchObject({ 'example.com/note': 'kept', ...marks });
        expect(after.status).toMatchObject({ active: 1 });
        expect(after.spec).toEqual(before.spec);
        expect(await read(store, JOB, 'run')).toEqual(after);
      }));

    test('are removed when a later apply omits them, and other annotations are kept', () =>
      inWorld([], async ({ store }) => {
        const before = accepted(await store.create(JOB, job(namespace, 'run')));
        const both = accepted(await apply(store, before, 1, marks));
        const one = accepted(await apply(store, both, 1, { 'example.com/mark': 'c' }));
        expect(one.metadata.annotations).toMatchObject({
          'example.com/note': 'kept',
          'example.com/mark': 'c',
        });
        expect(one.metadata.annotations).not.toHaveProperty(['example.com/other']);
        const none = accepted(await apply(store, one, 2));
        expect(none.metadata.annotations).not.toHaveProperty(['example.com/mark']);
        expect(none.metadata.annotations).toMatchObject({ 'example.com/note': 'kept' });
      }));

    test('change nothing if they are already set', () =>
      inWorld([], async ({ store }) => {
        const before = accepted(await store.create(JOB, job(namespace, 'run')));
        const first = accepted(await apply(store, before, 1, marks));
        expect(accepted(await apply(store, first, 1, marks))).toEqual(first);
      }));

    test('persist across ticks for a pre-existing object', () =>
      inWorld([{ object: job(namespace, 'run') }], async ({ store, nextTick }) => {
        const before = await read(store, JOB, 'run');
        accepted(await apply(store, before, 1, marks));
        const next = await nextTick();
        expect((await read(next, JOB, 'run')).metadata.annotations).toMatchObject(marks);
      }));
  });
}
