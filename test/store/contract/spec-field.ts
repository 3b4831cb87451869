import { describe, expect, test } from 'vitest';
import { isObject } from '#core/object/canonical.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import type { Store, WriteResult } from '#store/port.ts';
import type { Suite } from '#test/store/contract/suite.ts';
import { accepted, CRON_JOB, cronJob, FIRST, outcome, preconditionOf } from '#test/store/fixtures.ts';

const SUSPEND = ['suspend'];
/** A field of the CronJob's Job template, three levels below the spec. */
const NESTED = ['jobTemplate', 'spec', 'suspend'];

function specOf({ spec }: KubeObject): Readonly<Record<string, Json>> {
  return isObject(spec) ? spec : {};
}

function jobSpecOf(object: KubeObject): Readonly<Record<string, Json>> {
  const { jobTemplate } = specOf(object);
  return isObject(jobTemplate) && isObject(jobTemplate.spec) ? jobTemplate.spec : {};
}

/** The object without `spec.suspend` and the metadata that every spec change updates. */
function content({ metadata, spec, ...rest }: KubeObject): unknown {
  const { resourceVersion: _version, managedFields: _fields, generation: _generation, ...kept } = metadata;
  const { suspend: _suspend, ...others } = isObject(spec) ? spec : {};
  return { ...rest, metadata: kept, spec: others };
}

export function describeSpecField(suite: Suite): void {
  const { inWorld, keyIn, namespace, read } = suite;
  const key = keyIn(CRON_JOB, 'hourly');

  /** Creates the CronJob through the store, because the spec of a manifest cannot be changed. */
  async function make(store: Store): Promise<KubeObject> {
    return accepted(await store.create(CRON_JOB, cronJob(namespace, 'hourly')));
  }

  async function set(
    store: Store,
    object: KubeObject,
    path: readonly string[],
    value: Json,
  ): Promise<WriteResult> {
    return store.setSpecField(CRON_JOB, key, preconditionOf(object), path, value);
  }

  describe(`${suite.name}: setSpecField`, () => {
    test('sets and replaces a field, and the next read sees it', () =>
      inWorld([], async ({ store }) => {
        const before = await make(store);
        const suspended = accepted(await set(store, before, SUSPEND, true));
        expect(specOf(suspended).suspend).toBe(true);
        expect(await read(store, CRON_JOB, 'hourly')).toEqual(suspended);
        const resumed = accepted(await set(store, suspended, SUSPEND, false));
        expect(specOf(resumed).suspend).toBe(false);
        expect(await read(store, CRON_JOB, 'hourly')).toEqual(resumed);
      }));

    test('changes the resourceVersion and generation, and no other field', () =>
      inWorld([], async ({ store }) => {
        const made = await make(store);
        const status = { lastScheduleTime: FIRST };
        const before = accepted(await store.applyStatus(CRON_JOB, key, preconditionOf(made), status));
        const after = accepted(await set(store, before, SUSPEND, true));
        expect(after.metadata.resourceVersion).not.toBe(before.metadata.resourceVersion);
        expect(after.metadata.generation).toBe((before.metadata.generation ?? 0) + 1);
        expect(content(after)).toEqual(content(before));
      }));

    test('sets a nested field and keeps its siblings', () =>
      inWorld([], async ({ store }) => {
        const before = await make(store);
        const after = accepted(await set(store, before, NESTED, true));
        expect(jobSpecOf(after)).toEqual({ ...jobSpecOf(before), suspend: true });
        expect({ ...specOf(after), jobTemplate: null }).toEqual({ ...specOf(before), jobTemplate: null });
      }));

    test('writes nothing if the field already has the value', () =>
      inWorld([], async ({ store }) => {
        const suspended = accepted(await set(store, await make(store), SUSPEND, true));
        expect(accepted(await set(store, suspended, SUSPEND, true))).toEqual(suspended);
        expect(await read(store, CRON_JOB, 'hourly')).toEqual(suspended);
      }));

    test('rejects a path whose parent object is missing', () =>
      inWorld([], async ({ store }) => {
        const before = await make(store);
        const result = await set(store, before, ['schedules', 'suspend'], true);
        expect(result).toMatchObject({ ok: false, failure: { kind: 'invalid' } });
        expect(result.ok ? '' : result.failure.message).toContain('.spec.schedules');
        expect(outcome(await set(store, before, ['schedule', 'suspend'], true))).toBe('invalid');
        expect(await read(store, CRON_JOB, 'hourly')).toEqual(before);
      }));

    test('is a conflict if the object changed after it was read', () =>
      inWorld([], async ({ store, touch }) => {
        const before = await make(store);
        await touch(CRON_JOB, key);
        const touched = await read(store, CRON_JOB, 'hourly');
        expect(outcome(await set(store, before, SUSPEND, true))).toBe('conflict');
        expect(await read(store, CRON_JOB, 'hourly')).toEqual(touched);
      }));

    test('is a conflict if the object was recreated with another UID', () =>
      inWorld([], async ({ store, replace }) => {
        const before = await make(store);
        await replace(CRON_JOB, key);
        const namesake = await read(store, CRON_JOB, 'hourly');
        const { resourceVersion = '' } = namesake.metadata;
        for (const precondition of [preconditionOf(before), { ...preconditionOf(before), resourceVersion }])
          expect(outcome(await store.setSpecField(CRON_JOB, key, precondition, SUSPEND, true))).toBe(
            'conflict',
          );
        expect(await read(store, CRON_JOB, 'hourly')).toEqual(namesake);
      }));

    test('fails as gone for a missing object, and does not create it', () =>
      inWorld([], async ({ store }) => {
        const before = await make(store);
        const missing = keyIn(CRON_JOB, 'missing');
        const result = await store.setSpecField(CRON_JOB, missing, preconditionOf(before), SUSPEND, true);
        expect(outcome(result)).toBe('gone');
        expect(await store.get(CRON_JOB, missing)).toEqual({ state: 'missing' });
      }));

    test('sets the value when two concurrent writes use the same version', () =>
      inWorld([], async ({ store }) => {
        const before = accepted(await set(store, await make(store), SUSPEND, true));
        const results = await Promise.all([false, false].map(() => set(store, before, SUSPEND, false)));
        expect(results.map(outcome)).toContain('ok');
        expect(specOf(await read(store, CRON_JOB, 'hourly')).suspend).toBe(false);
      }));

    test('persists across ticks, and returns a resourceVersion that the next write accepts', () =>
      inWorld([], async ({ store, nextTick }) => {
        const before = await make(store);
        const suspended = accepted(await set(store, before, SUSPEND, true));
        expect(outcome(await store.annotate(CRON_JOB, key, preconditionOf(before), { a: 'b' }))).toBe(
          'conflict',
        );
        const next = await nextTick();
        expect(await read(next, CRON_JOB, 'hourly')).toEqual(suspended);
        expect(outcome(await next.annotate(CRON_JOB, key, preconditionOf(suspended), { a: 'b' }))).toBe('ok');
      }));
  });
}
