import { describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { WriteResult } from '#store/port.ts';
import type { MemoryFiles } from '#test/fakes/memory-files.ts';
import { memoryFiles } from '#test/fakes/memory-files.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { inTick, nightly, only, openOn, STATE, withMetadata } from '#test/store/directory/support.ts';
import { accepted, CRON_JOB, JOB, job, outcome, preconditionOf } from '#test/store/fixtures.ts';

type Annotations = Readonly<Record<string, string>>;
type Changes = Readonly<Record<string, string | null>>;

const FILE = `${STATE}/batch/cronjob/harbor/nightly.json`;
const RUN: ObjectKey = { group: 'batch', kind: 'Job', namespace: 'harbor', name: 'run' };

function given(annotations: Annotations): KubeObject {
  return Object.keys(annotations).length === 0 ? nightly() : withMetadata(nightly(), { annotations });
}

/** Annotates the only schedule in a separate tick. */
function annotate(disk: MemoryFiles, manifest: KubeObject, changes: Changes): Promise<WriteResult> {
  return inTick(disk, [manifest], async (store) => {
    const object = await only(store);
    return store.annotate(CRON_JOB, keyOf(object), preconditionOf(object), changes);
  });
}

function readTick(disk: MemoryFiles, manifest: KubeObject): Promise<KubeObject> {
  return inTick(disk, [manifest], (store) => only(store));
}

describe('annotations on an object with a manifest', () => {
  interface Case {
    readonly name: string;
    /** The manifest's annotations before and after the write. */
    readonly git: readonly [Annotations, Annotations];
    readonly changes: Changes;
    readonly want: Annotations | undefined;
  }
  const cases: readonly Case[] = [
    { name: 'an added annotation persists', git: [{}, {}], changes: { a: '1' }, want: { a: '1' } },
    {
      name: "the manifest's annotations are kept with an added one",
      git: [{ b: 'git' }, { b: 'git' }],
      changes: { a: '1' },
      want: { a: '1', b: 'git' },
    },
    {
      name: 'the manifest can add and drop other annotations',
      git: [{ b: 'git' }, { c: 'git' }],
      changes: { a: '1' },
      want: { a: '1', c: 'git' },
    },
    {
      name: 'a replaced annotation stays replaced',
      git: [{ a: 'git' }, { a: 'git' }],
      changes: { a: '1' },
      want: { a: '1' },
    },
    {
      name: 'a removed annotation stays removed',
      git: [{ a: 'git' }, { a: 'git' }],
      changes: { a: null },
      want: undefined,
    },
    {
      name: 'a later manifest change overrides a replaced annotation',
      git: [{ a: 'git' }, { a: 'new' }],
      changes: { a: '1' },
      want: { a: 'new' },
    },
    {
      name: 'a later manifest change restores a removed annotation',
      git: [{ a: 'git' }, { a: 'new' }],
      changes: { a: null },
      want: { a: 'new' },
    },
    {
      name: 'the manifest overrides an added annotation by declaring it later',
      git: [{}, { a: 'git' }],
      changes: { a: '1' },
      want: { a: 'git' },
    },
    {
      name: 'a replaced annotation is removed when the manifest drops it',
      git: [{ a: 'git' }, {}],
      changes: { a: '1' },
      want: undefined,
    },
  ];

  test.each(cases)('$name', async ({ git: [before, after], changes, want }) => {
    const disk = memoryFiles();
    const written = accepted(await annotate(disk, given(before), changes));
    expect(await readTick(disk.restart('killed'), given(before))).toEqual(written);
    // An unprepared store reads the same annotations and records nothing.
    expect((await only(await openOn(disk, [given(after)]))).metadata.annotations).toEqual(want);
    const read = await readTick(disk, given(after));
    expect(read.metadata.annotations).toEqual(want);
    expect(read.metadata.generation).toBe(1);
    expect(await readTick(disk, given(after))).toEqual(read);
  });

  test('an added annotation is removed if the manifest declares it and then drops it', async () => {
    const disk = memoryFiles();
    await annotate(disk, nightly(), { a: '1' });
    // The value is unchanged, but the manifest now owns it.
    expect((await readTick(disk, given({ a: '1' }))).metadata.annotations).toEqual({ a: '1' });
    expect((await readTick(disk, nightly())).metadata).not.toHaveProperty('annotations');
  });

  test("an annotation reset to the manifest's value follows the manifest again", async () => {
    const disk = memoryFiles();
    await annotate(disk, given({ a: 'git' }), { a: null });
    await annotate(disk, given({ a: 'git' }), { a: 'git' });
    expect(disk.texts().get(FILE)).not.toContain('annotated-over');
    expect((await readTick(disk, nightly())).metadata).not.toHaveProperty('annotations');
  });

  test('cause no file changes in the next idle tick', async () => {
    const disk = memoryFiles();
    await annotate(disk, given({ b: 'git', c: 'git' }), { a: '1', b: null });
    const before = disk.texts();
    await readTick(disk, given({ b: 'git', c: 'git' }));
    expect(disk.texts()).toEqual(before);
  });

  test('can be set before the object is recorded', async () => {
    const disk = memoryFiles();
    await inTick(disk, [given({ b: 'git' })], async (store) => {
      const read = await store.get(CRON_JOB, keyOf(nightly()));
      if (read.state !== 'found') throw new Error(read.state);
      const precondition = preconditionOf(read.object);
      accepted(await store.annotate(CRON_JOB, keyOf(read.object), precondition, { a: '1', b: null }));
    });
    expect((await readTick(disk, given({ b: 'git' }))).metadata.annotations).toEqual({ a: '1' });
  });

  test('persist through a spec change, a status write and a pending deletion', async () => {
    const disk = memoryFiles();
    const held = withMetadata(given({ b: 'git' }), { finalizers: ['example.com/hold'] });
    accepted(await annotate(disk, held, { a: '1', b: null }));
    const changed = { ...held, spec: { schedule: '0 4 * * *' } };
    await inTick(disk, [changed], async (store) => {
      const object = await only(store);
      expect(object.metadata.generation).toBe(2);
      const key = keyOf(object);
      const after = accepted(await store.applyStatus(CRON_JOB, key, preconditionOf(object), { active: [] }));
      accepted(await store.delete(CRON_JOB, key, preconditionOf(after)));
    });
    const last = await readTick(disk, changed);
    expect(last.metadata.deletionTimestamp).toEqual(expect.any(String));
    expect(last.metadata.annotations).toEqual({ a: '1' });
  });

  test('persist while the manifest is temporarily absent', async () => {
    const disk = memoryFiles();
    accepted(await annotate(disk, given({ b: 'git' }), { a: '1', b: null }));
    await inTick(disk, [], (store) => store.list(CRON_JOB));
    expect((await readTick(disk, given({ b: 'git' }))).metadata.annotations).toEqual({ a: '1' });
  });

  test('do not carry over to a new object with the same name', async () => {
    const disk = memoryFiles();
    accepted(await annotate(disk, given({ b: 'git' }), { a: '1', b: null }));
    const other = await readTick(disk, withMetadata(given({ b: 'git' }), { uid: 'uid-2' }));
    expect(other.metadata.annotations).toEqual({ b: 'git' });
  });

  test('persist when a manifest appears for a run that the store created', async () => {
    const disk = memoryFiles();
    const created = await inTick(disk, [], async (store) => {
      const run = accepted(await store.create(JOB, job('harbor', 'run')));
      return accepted(await store.annotate(JOB, RUN, preconditionOf(run), { a: '1', b: '1' }));
    });
    const manifest = withMetadata(job('harbor', 'run'), { annotations: { b: 'git' } });
    const adopted = await inTick(disk, [manifest], (store) => only(store, JOB));
    expect(adopted.metadata.uid).toBe(created.metadata.uid);
    expect(adopted.metadata.annotations).toEqual({ a: '1', b: 'git', 'example.com/note': 'kept' });
    expect(await inTick(disk, [manifest], (store) => only(store, JOB))).toEqual(adopted);
  });
});

describe("the state file's internal annotations", () => {
  test('are hidden from readers', async () => {
    const disk = memoryFiles();
    const written = accepted(await annotate(disk, nightly(), { a: '1' }));
    expect(JSON.parse(disk.texts().get(FILE) ?? '').metadata.annotations).toEqual({
      a: '1',
      'minutehand.dev/annotated-over': '{"a":null}',
      'minutehand.dev/origin': 'manifest',
    });
    expect(written.metadata.annotations).toEqual({ a: '1' });
  });

  test.each(['minutehand.dev/annotated-over', 'minutehand.dev/origin'])(
    'cannot be set by annotate: %s',
    async (name) => {
      const disk = memoryFiles();
      expect(outcome(await annotate(disk, nightly(), { a: '1', [name]: '1' }))).toBe('invalid');
      expect((await readTick(disk, nightly())).metadata).not.toHaveProperty('annotations');
    },
  );

  test.each(['', '{', '[]', '"a"', '{"a":1}'])(
    'make the file damaged if annotated-over is %j',
    async (text) => {
      const disk = memoryFiles();
      accepted(await annotate(disk, nightly(), { a: '1' }));
      const value = JSON.parse(disk.texts().get(FILE) ?? '');
      value.metadata.annotations['minutehand.dev/annotated-over'] = text;
      await disk.files.remove(FILE);
      await disk.files.writeNew(FILE, JSON.stringify(value), true);
      const store = await openOn(disk, [nightly()]);
      expect(await store.list(CRON_JOB)).toMatchObject({ objects: [], unreadable: [{}] });
      expect(store.diagnostics()).toMatchObject([
        { code: 'StateDamaged', what: expect.stringContaining('minutehand.dev/annotated-over is invalid') },
      ]);
    },
  );
});

describe('an annotation named __proto__', () => {
  const changes: Changes = JSON.parse('{"__proto__":"a","toString":"b"}');
  const removal: Changes = JSON.parse('{"__proto__":null}');

  test.each<readonly [string, readonly KubeObject[]]>([
    ['with a manifest', [job('harbor', 'run')]],
    ['created by the store', []],
  ])('can be set and removed on an object %s', async (_case, manifests) => {
    const disk = memoryFiles();
    await inTick(disk, [...manifests], async (store) => {
      if (manifests.length === 0) accepted(await store.create(JOB, job('harbor', 'run')));
      const run = await only(store, JOB);
      expect(accepted(await store.annotate(JOB, RUN, preconditionOf(run), removal))).toEqual(run);
      accepted(await store.annotate(JOB, RUN, preconditionOf(run), changes));
    });
    await inTick(disk, [...manifests], async (store) => {
      const run = await only(store, JOB);
      expect(Object.entries(run.metadata.annotations ?? {}).sort()).toEqual([
        ['__proto__', 'a'],
        ['example.com/note', 'kept'],
        ['toString', 'b'],
      ]);
      accepted(await store.annotate(JOB, RUN, preconditionOf(run), removal));
    });
    const last = await inTick(disk, [...manifests], (store) => only(store, JOB));
    expect(Object.keys(last.metadata.annotations ?? {}).sort()).toEqual(['example.com/note', 'toString']);
  });

  test('can be set and removed in the memory store', async () => {
    const store = memoryStore({ objects: [job('harbor', 'run')] });
    const run = await only(store, JOB);
    const marked = accepted(await store.annotate(JOB, RUN, preconditionOf(run), changes));
    expect(Object.keys(marked.metadata.annotations ?? {}).sort()).toEqual([
      '__proto__',
      'example.com/note',
      'toString',
    ]);
    const removed = accepted(await store.annotate(JOB, RUN, preconditionOf(marked), removal));
    expect(Object.keys(removed.metadata.annotations ?? {}).sort()).toEqual(['example.com/note', 'toString']);
  });
});
