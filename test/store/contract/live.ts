import { describe, expect, test } from 'vitest';
import type { LabelledReference, LiveReference } from '#core/kind/driver.ts';
import type { Store } from '#store/port.ts';
import type { Suite } from '#test/store/contract/suite.ts';
import {
  accepted,
  CONFIG_MAP,
  CRON_JOB,
  configMap,
  JOB,
  job,
  listed,
  preconditionOf,
} from '#test/store/fixtures.ts';

export function describeFind(suite: Suite): void {
  const { eventually, inWorld, keyIn, namespace, nightly, read } = suite;
  const run: LiveReference = { group: 'batch', kind: 'Job', namespace, name: 'run' };

  describe(`${suite.name}: find`, () => {
    test('returns the same object as get, for created and pre-existing objects', () =>
      inWorld([nightly], async ({ store }) => {
        const object = accepted(await store.create(JOB, job(namespace, 'run')));
        expect(await store.find(run)).toEqual({ state: 'found', object });
        const schedule = await read(store, CRON_JOB, 'nightly');
        const reference = { ...run, kind: 'CronJob', name: 'nightly' };
        expect(await store.find(reference)).toEqual({ state: 'found', object: schedule });
      }));

    test('works before any list', () =>
      inWorld([nightly], async ({ store }) => {
        const found = await store.find({ ...run, kind: 'CronJob', name: 'nightly' });
        expect(found).toMatchObject({
          state: 'found',
          object: { kind: 'CronJob', apiVersion: 'batch/v1', metadata: { name: 'nightly', namespace } },
        });
      }));

    test('finds an object in the core group', () =>
      inWorld([], async ({ store }) => {
        const object = accepted(await store.create(CONFIG_MAP, configMap(namespace, 'settings')));
        const reference = { group: '', kind: 'ConfigMap', namespace, name: 'settings' };
        expect(await store.find(reference)).toEqual({ state: 'found', object });
      }));

    test('reports missing if the kind, namespace or name differs', () =>
      inWorld([nightly], async ({ store }) => {
        accepted(await store.create(JOB, job(namespace, 'run')));
        for (const other of [{ name: 'other' }, { namespace: 'elsewhere' }, { kind: 'CronJob' }]) {
          expect(await store.find({ ...run, ...other })).toEqual({ state: 'missing' });
        }
      }));

    test.each(['', '.', '..', 'run/status', '../jobs/run', 'run%2Fstatus', 'run?a=b', 'constructor'])(
      'reports missing for the invalid or unused name %j',
      (name) =>
        inWorld([], async ({ store }) => {
          accepted(await store.create(JOB, job(namespace, 'run')));
          expect(await store.find({ ...run, name })).toEqual({ state: 'missing' });
        }),
    );

    test.each([
      ['an unknown group', { group: 'absent.minutehand.dev' }],
      ['an invalid group', { group: '../batch' }],
      ['an unknown kind', { kind: 'Task' }],
      ['a kind in the wrong case', { kind: 'job' }],
      ['a plural kind', { kind: 'jobs' }],
    ])('reports %s as unserved, or as missing in a store without discovery', (_what, other) =>
      inWorld([], async ({ store }) => {
        accepted(await store.create(JOB, job(namespace, 'run')));
        expect(await store.find({ ...run, ...other })).toEqual({
          state: suite.knowsKinds ? 'unserved' : 'missing',
        });
      }),
    );

    test('sees the latest write, and reports missing after a delete', () =>
      inWorld([], async ({ store }) => {
        const object = accepted(await store.create(JOB, job(namespace, 'run')));
        await store.find(run);
        const key = keyIn(JOB, 'run');
        const marks = { 'example.com/mark': 'a' };
        const marked = accepted(await store.annotate(JOB, key, preconditionOf(object), marks));
        expect(await store.find(run)).toEqual({ state: 'found', object: marked });
        accepted(await store.delete(JOB, key, preconditionOf(marked)));
        await eventually(async () => {
          expect(await store.find(run)).toEqual({ state: 'missing' });
        });
      }));

    test('returns the right object for each of several concurrent lookups', () =>
      inWorld([nightly], async ({ store }) => {
        const names = ['a', 'b', 'c', 'd', 'e', 'f'];
        for (const name of names) accepted(await store.create(JOB, job(namespace, name)));
        const found = await Promise.all([...names, 'g'].map((name) => store.find({ ...run, name })));
        const seen = found.map((one) => (one.state === 'found' ? one.object.metadata.name : one.state));
        expect(seen).toEqual([...names, 'missing']);
      }));
  });

  describeLabelled(suite);
}

const TIER = 'example.com/tier';

function describeLabelled({ name: suiteName, inWorld, namespace, read }: Suite): void {
  async function createAll(
    store: Store,
    all: Readonly<Record<string, Readonly<Record<string, string>>>>,
  ): Promise<void> {
    for (const [name, labels] of Object.entries(all)) {
      const body = configMap(namespace, name);
      accepted(await store.create(CONFIG_MAP, { ...body, metadata: { ...body.metadata, labels } }));
    }
  }

  async function namesOf(store: Store, labels: LabelledReference['labels']): Promise<readonly string[]> {
    const listing = await store.listLabelled({ type: CONFIG_MAP, namespace, labels });
    if (listing.state !== 'read') throw new Error(`the list is ${listing.state}`);
    return listing.objects.map(({ object }) => object.metadata.name);
  }

  describe(`${suiteName}: listLabelled`, () => {
    test('returns the objects that have all the labels, sorted by name', () =>
      inWorld([], async ({ store }) => {
        await createAll(store, {
          c: { app: 'tool', [TIER]: 'one' },
          a: { app: 'tool', [TIER]: 'one', more: 'yes' },
          'of-another-tier': { app: 'tool', [TIER]: 'two' },
          'of-another-tool': { app: 'tools', [TIER]: 'one' },
          'with-one-alone': { app: 'tool' },
          'without-any': {},
        });
        expect(await namesOf(store, { app: 'tool', [TIER]: 'one' })).toEqual(['a', 'c']);
        expect(await namesOf(store, { [TIER]: 'two' })).toEqual(['of-another-tier']);
        expect(await namesOf(store, { app: 'nothing' })).toEqual([]);
      }));

    test('distinguishes an empty label value from an absent label', () =>
      inWorld([], async ({ store }) => {
        await createAll(store, { empty: { [TIER]: '' }, full: { [TIER]: 'one' }, none: {} });
        expect(await namesOf(store, { [TIER]: '' })).toEqual(['empty']);
      }));

    test('accepts a label named constructor', () =>
      inWorld([], async ({ store }) => {
        await createAll(store, { a: { constructor: 'x' }, b: {} });
        expect(await namesOf(store, { constructor: 'x' })).toEqual(['a']);
      }));

    test('returns only objects of the given kind and namespace', () =>
      inWorld([], async ({ store }) => {
        await createAll(store, { here: { app: 'tool' } });
        accepted(await store.create(JOB, job(namespace, 'a-job')));
        const body = configMap('default', 'contract-elsewhere');
        const labelled = { ...body, metadata: { ...body.metadata, labels: { app: 'tool' } } };
        const elsewhere = accepted(await store.create(CONFIG_MAP, labelled));
        try {
          expect(await namesOf(store, { app: 'tool' })).toEqual(['here']);
          // An empty namespace means every namespace that the store reads, which may be only one.
          const listing = await store.listLabelled({
            type: CONFIG_MAP,
            namespace: '',
            labels: { app: 'tool' },
          });
          const found = listing.state === 'read' ? listing.objects.map(({ object }) => object) : [];
          const all = await listed(store, CONFIG_MAP);
          expect(found).toEqual(all.filter(({ metadata }) => metadata.labels?.['app'] === 'tool'));
          expect(found.map(({ metadata }) => metadata.name)).toContain('here');
        } finally {
          const key = { group: '', kind: 'ConfigMap', namespace: 'default', name: 'contract-elsewhere' };
          accepted(await store.delete(CONFIG_MAP, key, preconditionOf(elsewhere)));
        }
      }));

    test('returns the same objects as get', () =>
      inWorld([], async ({ store }) => {
        accepted(await store.create(JOB, job(namespace, 'run')));
        const listing = await store.listLabelled({ type: JOB, namespace, labels: { app: 'tool' } });
        const objects = listing.state === 'read' ? listing.objects.map(({ object }) => object) : [];
        expect(objects).toEqual([await read(store, JOB, 'run')]);
      }));
  });
}
