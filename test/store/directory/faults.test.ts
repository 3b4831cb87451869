import { describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { StateFiles } from '#store/directory/files/state-files.ts';
import type { FileFault, FileOperation, MemoryFiles } from '#test/fakes/memory-files.ts';
import { memoryFiles } from '#test/fakes/memory-files.ts';
import { inTick, nightly, only, openOn, openPrepared, STATE } from '#test/store/directory/support.ts';
import { CRON_JOB, cronJob, JOB, job, listed, outcome, preconditionOf } from '#test/store/fixtures.ts';

const MANIFESTS = [nightly(), cronJob('harbor', 'weekly')];

async function used(): Promise<MemoryFiles> {
  const disk = memoryFiles();
  await inTick(disk, MANIFESTS, async (store) => {
    await listed(store, CRON_JOB);
    await store.create(JOB, job('harbor', 'old'));
  });
  return disk;
}

/** Runs every store call of a tick and returns each result as text. No call may throw. */
async function answers(disk: MemoryFiles): Promise<readonly string[]> {
  const store = await openOn(disk, MANIFESTS);
  const said: string[] = [];
  const prepared = await store.prepare();
  said.push(prepared.ok ? 'ok' : `${prepared.diagnostic.what} ${prepared.diagnostic.fix}`);
  const schedules = await store.list(CRON_JOB);
  said.push(schedules.state === 'unreadable' ? schedules.reason : 'ok');
  const runs = await store.list(JOB);
  said.push(runs.state === 'unreadable' ? runs.reason : 'ok');
  const writes = [store.create(JOB, job('harbor', 'new'))];
  const [schedule, other] = schedules.state === 'read' ? schedules.objects : [];
  const [old] = runs.state === 'read' ? runs.objects : [];
  if (schedule !== undefined)
    writes.push(
      store.applyStatus(CRON_JOB, keyOf(schedule.object), preconditionOf(schedule.object), { active: [] }),
    );
  const marks = { 'example.com/mark': 'set' };
  if (other !== undefined)
    writes.push(store.annotate(CRON_JOB, keyOf(other.object), preconditionOf(other.object), marks));
  if (old !== undefined) writes.push(store.delete(JOB, keyOf(old.object), preconditionOf(old.object)));
  for (const result of await Promise.all(writes))
    said.push(result.ok ? 'ok' : `${result.failure.kind}: ${result.failure.message}`);
  await store.close();
  return said;
}

describe('a file system error at any operation', () => {
  const codes = [
    ['ENOSPC', 'the volume is full'],
    ['EDQUOT', 'the disk quota is used up'],
    ['EROFS', 'the file system is read-only'],
    ['EACCES', 'permission denied'],
    ['EMFILE', 'this process has too many open files'],
    ['EIO', 'the disk reports an error'],
    ['ESTALE', 'system error ESTALE'],
  ] as const;

  test.each(codes)(
    '%s is reported as "%s" with the path, and the next tick recovers',
    async (code, cause) => {
      const base = await used();
      const rehearsal = base.restart('killed');
      expect((await answers(rehearsal)).every((answer) => answer === 'ok')).toBe(true);
      const said: string[] = [];
      for (const { nth } of rehearsal.operations()) {
        const disk = base.restart('killed', (operation) => (operation.nth === nth ? { code } : undefined));
        said.push(...(await answers(disk)).filter((answer) => answer !== 'ok'));
        const next = disk.restart('killed');
        const names = await inTick(
          next,
          MANIFESTS,
          async (store) => [...(await listed(store, CRON_JOB)), ...(await listed(store, JOB))],
          { isDead: () => true },
        );
        expect(names.filter((object) => object.kind === 'CronJob')).toHaveLength(2);
        for (const path of next.texts().keys()) expect(path).not.toContain('.tmp');
      }
      const relevant = said.filter((answer) => !answer.includes('prepare the store first'));
      expect(relevant.length).toBeGreaterThan(20);
      for (const answer of relevant) {
        expect(answer).toContain(cause);
        expect(answer).toContain(STATE);
      }
    },
  );
});

describe('a full disk', () => {
  function fullFor(path: RegExp): (operation: FileOperation) => FileFault {
    return (operation) =>
      operation.verb === 'writeNew' && path.test(operation.path) ? { code: 'ENOSPC' } : undefined;
  }

  test('fails a create with the path, cause and fix, and leaves no partial file', async () => {
    const base = await used();
    const disk = base.restart('killed', fullFor(/\/job\//));
    await inTick(disk, MANIFESTS, async (store) => {
      const result = await store.create(JOB, job('harbor', 'new'));
      expect(result.ok ? undefined : result.failure).toEqual({
        kind: 'transient',
        message: `Cannot write ${STATE}/batch/job/harbor/new.json: the volume is full. Free space on the volume, or choose another directory with --state.`,
      });
      expect((await listed(store, JOB)).map((object) => object.metadata.name)).toEqual(['old']);
    });
    expect([...disk.texts().keys()].filter((path) => path.includes('new') || path.endsWith('.tmp'))).toEqual(
      [],
    );
  });

  test('fails an annotate and leaves the object unchanged', async () => {
    const base = await used();
    const disk = base.restart('killed', fullFor(/\/job\//));
    const before = disk.texts().get(`${STATE}/batch/job/harbor/old.json`);
    await inTick(disk, MANIFESTS, async (store) => {
      const old = await only(store, JOB);
      const marks = { 'example.com/mark': 'set' };
      const result = await store.annotate(JOB, keyOf(old), preconditionOf(old), marks);
      expect(result.ok ? undefined : result.failure).toEqual({
        kind: 'transient',
        message: `Cannot write ${STATE}/batch/job/harbor/old.json: the volume is full. Free space on the volume, or choose another directory with --state.`,
      });
      expect(await only(store, JOB)).toEqual(old);
    });
    expect(disk.texts().get(`${STATE}/batch/job/harbor/old.json`)).toBe(before);
    expect([...disk.texts().keys()].filter((path) => path.endsWith('.tmp'))).toEqual([]);
  });

  test('makes a list unreadable if its objects cannot be recorded, and leaves no partial files', async () => {
    const disk = memoryFiles(fullFor(/\/cronjob\//));
    await inTick(disk, MANIFESTS, async (store) => {
      const listing = await store.list(CRON_JOB);
      expect(listing).toMatchObject({
        state: 'unreadable',
        reason: expect.stringContaining('the volume is full'),
      });
    });
    expect([...disk.texts().keys()].filter((path) => path.includes('cronjob'))).toEqual([]);
  });

  test('does not block a delete', async () => {
    const base = await used();
    const disk = base.restart('killed', fullFor(/\/(job|cronjob)\//));
    await inTick(disk, MANIFESTS, async (store) => {
      const [old] = await listed(store, JOB);
      const object: KubeObject = old ?? nightly();
      expect(outcome(await store.delete(JOB, keyOf(object), preconditionOf(object)))).toBe('ok');
      expect(await listed(store, JOB)).toEqual([]);
    });
  });
});

describe('a state directory', () => {
  function failing(verb: keyof StateFiles, code: string): MemoryFiles {
    return memoryFiles((operation) => (operation.verb === verb ? { code } : undefined));
  }

  test.each([
    [
      'on a read-only file system',
      failing('createDirectory', 'EROFS'),
      `the file system is read-only (/var/state)`,
      'mount it writable, or choose another directory with --state',
    ],
    [
      'that cannot be created for lack of permission',
      failing('createDirectory', 'EACCES'),
      `permission denied (/var/state)`,
      'give this user read and write access to the whole state directory',
    ],
    [
      'without read permission',
      failing('read', 'EACCES'),
      `permission denied (/var/state/meta.json)`,
      'give this user read and write access to the whole state directory',
    ],
    [
      'on a file system without hard links',
      failing('link', 'ENOTSUP'),
      `the file system does not support it (/var/state/lock)`,
      'the state directory needs a file system with hard links',
    ],
  ])('%s is unusable, with the cause and a fix', async (_case, disk, cause, fix) => {
    const store = await openOn(disk, MANIFESTS);
    expect(await store.prepare()).toMatchObject({
      ok: false,
      diagnostic: {
        code: 'StateUnusable',
        what: `The state directory ${STATE} cannot be used: ${cause}.`,
        why: 'ticks record status and runs there, so that no slot runs twice',
        fix,
      },
    });
    await store.close();
  });

  test('whose path is a file can be neither read nor prepared', async () => {
    const disk = memoryFiles();
    await disk.files.createDirectory('/var');
    await disk.files.writeNew(STATE, 'mine', true);
    const store = await openOn(disk, MANIFESTS);
    expect(await store.list(CRON_JOB)).toMatchObject({
      state: 'unreadable',
      reason: expect.stringContaining('expected a directory but found a file'),
    });
    expect(await store.prepare()).toMatchObject({ ok: false, diagnostic: { code: 'StateUnusable' } });
    expect(disk.texts().get(STATE)).toBe('mine');
  });

  test('that is not configured still allows lists of manifests, but not prepare', async () => {
    const store = await openOn(memoryFiles(), MANIFESTS, { state: undefined });
    expect((await listed(store, CRON_JOB)).map((object) => object.metadata.name)).toEqual([
      'nightly',
      'weekly',
    ]);
    expect(await store.prepare()).toEqual({
      ok: false,
      diagnostic: {
        code: 'StateUnusable',
        severity: 'error',
        what: 'There is no state directory to write to.',
        why: 'ticks record status and runs there, so that no slot runs twice',
        fix: 'name one with --state',
      },
    });
    expect(outcome(await store.create(JOB, job('harbor', 'run')))).toBe('lost');
    await store.close();
  });

  test('with an unreadable lost+found is usable', async () => {
    const disk = memoryFiles(({ verb, path }) =>
      verb === 'list' && path.endsWith('lost+found') ? { code: 'EACCES' } : undefined,
    );
    for (const directory of ['/var', STATE, `${STATE}/lost+found`])
      await disk.files.createDirectory(directory);
    await inTick(
      disk,
      MANIFESTS,
      async (store) => {
        const [schedule] = await listed(store, CRON_JOB);
        const object: KubeObject = schedule ?? nightly();
        expect(outcome(await store.delete(CRON_JOB, keyOf(object), preconditionOf(object)))).toBe('ok');
      },
      { prune: { isDry: false, isUnfinished: () => false } },
    );
  });

  test('is created with all its parent directories', async () => {
    const disk = memoryFiles();
    const store = await openPrepared(disk, MANIFESTS, { state: '/a/b/c' });
    await store.list(CRON_JOB);
    await store.close();
    expect([...disk.texts().keys()].every((path) => path.startsWith('/a/b/c/'))).toBe(true);
    expect([...disk.restart('cut').texts().keys()]).toContain('/a/b/c/batch/cronjob/harbor/nightly.json');
  });
});
