/** The rules of `delete`, on a store and a directory in memory. The tests in cluster/backups use rclone. */

import { expect, test } from 'vitest';
import { deleteBackups, runDeletion } from '#app/backups/files/delete.ts';
import { parseSelection } from '#app/backups/files/delete-selection.ts';
import { isMarkedDeleting } from '#backups/api/backup-status.ts';
import { BACKUP, BACKUP_JOB, PLAN, RESTORE_JOB } from '#backups/api/resources.ts';
import { artifactFile } from '#backups/storage/artifact-uri.ts';
import { keyOf } from '#core/object/key.ts';
import { AT, FAILED, LOST, Series, TERMINATING } from '#test/backups/support/series.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { runOnStore } from '#test/support/run-on-store.ts';
import { SETTINGS } from '#test/system/properties/support/tick.ts';

const FILES = ['a.dump', 'a.dump.roles', 'a.dump.sha256', 'a.dump.json'];
const UNREADABLE = { state: 'unreadable', reason: '403' };

/** A Plan with the Backups a, b and c, of which c is the newest. */
class Site {
  series = new Series();
  layout = { directory: 's3://vault/shop/', extension: '.dump' };
  files = new Set([...FILES, 'a.dump.old', 'b.dump', 'c.dump']);
  removed = [];
  isStopped = false;
  /** Can throw, or return `ignored` for a storage that reports success and keeps the file. */
  beforeRemove = (_file) => undefined;

  constructor() {
    for (const name of ['a', 'b', 'c']) this.series.manual({ file: `shop/${name}` }, name);
    this.store = memoryStore({ objects: this.series.objects });
  }

  find(name) {
    return this.store.objects().find(({ metadata }) => metadata.name === name);
  }

  /** Stores a changed copy. With another name or namespace, the original stays too. */
  patch(name, part, fields) {
    const object = this.find(name);
    this.store.put({ ...object, [part]: { ...object[part], ...fields } });
  }

  annotate(name, values) {
    const entries = Object.entries(values).map(([key, value]) => [`minutehand.dev/${key}`, value]);
    this.patch(name, 'metadata', { annotations: Object.fromEntries(entries) });
  }

  setArtifact(path, checksum = undefined) {
    this.patch('a', 'status', { artifact: { uri: `s3://${path}`, checksum } });
  }

  restore(index, phase) {
    this.store.put(this.series.restore(index, phase).restores.at(-1));
  }

  remove(name) {
    this.store.remove(keyOf(this.find(name)));
  }

  failWrites(kind, ...numbers) {
    for (const nth of numbers) this.store.failWrite(nth, { kind, message: kind });
  }

  lock(locked) {
    this.beforeRemove = (file) => {
      if (file === locked) throw new Error('access denied');
    };
  }

  stopAt(last) {
    this.beforeRemove = (file) => {
      this.isStopped = file === last;
    };
  }

  async list() {
    return {
      sizes: new Map(Array.from(this.files, (file) => [file, 1])),
      readText: async (file) => (this.files.has(file) ? 'abc\n' : undefined),
      remove: async (file) => {
        if (this.beforeRemove(file) === 'ignored') return;
        this.files.delete(file);
        this.removed.push(file);
      },
      listAgain: () => this.list(),
    };
  }

  /** The remaining Backups, with an asterisk if they are marked for deletion. */
  get left() {
    const backups = this.store.objects().filter(({ kind }) => kind === 'Backup');
    return backups.map((one) => one.metadata.name + (isMarkedDeleting(one) ? '*' : '')).join(' ');
  }

  /** `meanwhile` runs between the preview and the answer. */
  async delete(subjects = ['backup/a'], { answer = true, meanwhile = undefined, ...options } = {}) {
    const session = {
      store: this.store,
      ref: { kind: 'cluster' },
      ports: { isStopped: () => this.isStopped },
      notices: [],
      settings: SETTINGS,
      now: this.series.now,
    };
    const listing = this.list();
    const locate = ({ uri }) => ({ uri, file: artifactFile(uri), layout: this.layout, open: () => listing });
    const approve = async () => {
      meanwhile?.(this);
      return answer;
    };
    const task = { session, selection: parseSelection(subjects), namespace: 'shop', locate };
    const { status, document } = await runDeletion(task, options, { show: () => undefined, approve });
    return { status, rows: document().backups, notices: session.notices };
  }
}

function siteWith(change) {
  const site = new Site();
  change(site);
  return site;
}

test('delete marks a Backup, removes its files with the dump first, and then removes the object', async () => {
  const site = new Site();
  const seen = new Set();
  site.beforeRemove = () => seen.add(site.left);
  expect(await site.delete()).toMatchObject({
    status: 'complete',
    rows: [{ state: 'deleted', files: FILES }],
    notices: [],
  });
  expect([[...seen], site.removed, site.left]).toEqual([['a* b c'], FILES, 'b c']);
});

test.each([
  [{ dryRun: 'client' }, 'complete'],
  [{ dryRun: 'server' }, 'complete'],
  [{ answer: false }, 'failed'],
])('with %j, delete changes nothing, and its status is %s', async (options, status) => {
  const site = new Site();
  expect(await site.delete(['backup/a'], options)).toMatchObject({ status, rows: [{ state: 'planned' }] });
  expect([site.removed, site.store.writes()]).toEqual([[], []]);
});

const PROTECTIONS = [
  ['a pin', 'it is pinned', (s) => s.annotate('a', { pinned: 'true' })],
  ['an import', 'it is imported', (s) => s.annotate('a', { imported: AT, writer: 'old' })],
  ['a restore test', 'a restore test uses it', (s) => s.annotate('a', { 'verify-request': AT })],
  ['a pending restore', 'an unfinished RestoreJob', (s) => s.restore(0, 'Pending')],
  ['a running restore', 'an unfinished RestoreJob', (s) => s.restore(0, 'Running')],
  ['unreadable RestoreJobs', 'may be in use', (s) => s.store.setListing(RESTORE_JOB, UNREADABLE)],
  ['unreadable BackupJobs', 'may be in use', (s) => s.store.setListing(BACKUP_JOB, UNREADABLE)],
  ['a copy of the object', 'shares its files', (s) => s.patch('a', 'metadata', { name: 'copy' })],
  ['a copy in another namespace', 'shares its files', (s) => s.patch('a', 'metadata', { namespace: 'test' })],
  [
    'a copy with a doubled slash',
    'shares its files',
    (s) => s.patch('b', 'status', { artifact: { uri: 's3://vault//shop/a.dump' } }),
  ],
];

test.each([
  ...PROTECTIONS,
  ['no artifact', 'records no artifact', (s) => s.patch('a', 'status', { artifact: {} })],
  ['a file of another name', 'not named after', (s) => s.setArtifact('vault/shop/x.dump')],
  ['a file of a longer name', 'not named after', (s) => s.setArtifact('vault/shop/a2.dump')],
  ['a file of another namespace', 'not named after', (s) => s.setArtifact('vault/test/a.dump')],
  [
    'a strategy without a directory for each namespace',
    'not named after',
    (s) => {
      s.layout.directory = 's3://vault/';
      s.setArtifact('vault/a.dump');
    },
  ],
  [
    'another checksum in the storage',
    'has overwritten',
    (s) => s.setArtifact('vault/shop/a.dump', 'sha256:def'),
  ],
])('with %s, delete rejects the Backup and says: %s', async (_title, message, change) => {
  const site = siteWith(change);
  expect(await site.delete()).toMatchObject({
    status: 'failed',
    rows: [{ state: 'refused', message: expect.stringContaining(message) }],
  });
  expect([site.removed, site.store.writes()]).toEqual([[], []]);
});

test.each([
  ...PROTECTIONS,
  ['a new uid', 'it was replaced', (s) => s.patch('a', 'metadata', { uid: 'new' })],
  ['a new artifact', 'it was replaced', (s) => s.setArtifact('vault/shop/a.0123abcd.dump')],
  ['the removal of the object', 'left alone', (s) => s.remove('a')],
  [
    'the loss of the other Backups',
    'the last good Backup',
    (s) => {
      s.annotate('b', LOST);
      s.annotate('c', LOST);
    },
  ],
  [
    'a pin just before the mark',
    'it is pinned',
    (s) => s.store.beforeWrite(1, () => s.annotate('a', { pinned: 'true' })),
  ],
  ['a forbidden mark', 'forbidden', (s) => s.failWrites('forbidden', 1)],
  ['three conflicts', 'conflict', (s) => s.failWrites('conflict', 1, 2, 3)],
])('with %s after the preview, delete keeps the files and says: %s', async (_title, message, meanwhile) => {
  const site = new Site();
  expect(await site.delete(['backup/a'], { meanwhile })).toMatchObject({
    status: 'partial',
    rows: [{ state: 'failed', message: expect.stringContaining(message) }],
  });
  expect(site.removed).toEqual([]);
  expect(site.left).not.toContain('*');
});

test.each([
  ['pinned: false', (s) => s.annotate('a', { pinned: 'false' })],
  ['a finished restore', (s) => s.restore(0, 'Succeeded')],
  ['a restore of another Backup', (s) => s.restore(1, 'Running')],
  ['a uid in the file name', (s) => s.setArtifact('vault/shop/a.0123abcd.dump')],
  ['the same checksum in the storage', (s) => s.setArtifact('vault/shop/a.dump', 'sha256:abc')],
  [
    'another checksum and no dump',
    (s) => {
      s.setArtifact('vault/shop/a.dump', 'sha256:def');
      s.files.delete('a.dump');
    },
  ],
  [
    'another checksum for a file with a uid',
    (s) => {
      s.setArtifact('vault/shop/a.0123abcd.dump', 'sha256:def');
      s.files = new Set(['a.0123abcd.dump', 'a.0123abcd.dump.sha256']);
    },
  ],
  ['an object that disappears at its removal', (s) => s.store.beforeWrite(2, () => s.remove('a'))],
  ['no files', (s) => s.files.clear()],
  [
    'a test request during an earlier deletion',
    (s) => s.annotate('a', { deleting: AT, 'verify-request': AT }),
  ],
  ['two conflicts on the mark', (s) => s.failWrites('conflict', 1, 2)],
  ['two conflicts on the removal', (s) => s.failWrites('conflict', 2, 3)],
])('with %s, delete removes the Backup', async (_title, change) => {
  const site = siteWith(change);
  const { status } = await site.delete();
  expect([status, site.left]).toEqual(['complete', 'b c']);
});

test.each([
  ['a locked dump', 'a b c', (s) => s.lock('a.dump')],
  ['a locked record', 'a* b c', (s) => s.lock('a.dump.json')],
  [
    'a locked dump of a marked Backup',
    'a* b c',
    (s) => {
      s.annotate('a', { deleting: AT });
      s.lock('a.dump');
    },
  ],
  [
    'a locked file and no dump',
    'a* b c',
    (s) => {
      s.files.delete('a.dump');
      s.lock('a.dump.roles');
    },
  ],
  [
    'a storage that silently keeps the dump',
    'a* b c',
    (s) => {
      s.beforeRemove = (file) => file === 'a.dump' && 'ignored';
    },
  ],
  [
    'an interruption after the mark',
    'a* b c',
    (s) => s.store.beforeWrite(1, () => Object.assign(s, { isStopped: true })),
  ],
  ['an interruption after the dump', 'a* b c', (s) => s.stopAt('a.dump')],
  ['a forbidden removal of the object', 'a* b c', (s) => s.failWrites('forbidden', 2)],
  ['three conflicts on the removal', 'a* b c', (s) => s.failWrites('conflict', 2, 3, 4)],
])('with %s, delete fails and leaves %s', async (_title, left, change) => {
  const site = siteWith(change);
  const { rows } = await site.delete();
  expect([rows[0].state, site.left]).toEqual(['failed', left]);
});

test('an object that is re-created while the files are removed stays', async () => {
  const site = new Site();
  site.beforeRemove = () => site.patch('a', 'metadata', { uid: 'new', annotations: {} });
  await site.delete();
  expect(site.left).toBe('a b c');
});

test.each([
  ['three good Backups', 'b c', [], () => undefined],
  ['three good Backups', 'a b c', ['c'], () => undefined],
  ['a failed test of c', 'a b', ['b'], (s) => s.annotate('c', FAILED)],
  ['a terminating c', 'a b', ['b'], (s) => s.patch('c', 'metadata', TERMINATING)],
  [
    'another kind for c',
    'a b',
    ['b'],
    (s) => s.patch('c', 'spec', { applicationRef: { apiGroup: 'apps', kind: 'Deployment', name: 'db' } }),
  ],
  [
    'another group for c',
    'a b',
    ['b'],
    (s) =>
      s.patch('c', 'spec', { applicationRef: { apiGroup: 'example.org', kind: 'StatefulSet', name: 'db' } }),
  ],
  ['missing files of c', 'a b', ['b'], (s) => s.annotate('c', LOST)],
  ['a pin on a', 'a b c', [], (s) => s.annotate('a', { pinned: 'true' })],
  ['another Plan for a', 'a', ['a'], (s) => s.patch('a', 'spec', { planRef: { name: 'weekly' } })],
  ['a halving at c', 'a b', ['b'], (s) => s.patch('c', 'status', { artifact: { sizeBytes: 100_000 } })],
  [
    'an accepted halving at c',
    'a b',
    [],
    (s) => {
      s.patch('c', 'status', { artifact: { sizeBytes: 100_000 } });
      s.annotate('db', { 'accept-size': AT });
    },
  ],
])('with %s, deleting %s reports %j as the last good Backup', async (_title, names, expected, change) => {
  const { rows } = await siteWith(change).delete(names.split(' ').map((name) => `backup/${name}`));
  expect(rows.filter(({ lastGood }) => lastGood).map(({ name }) => name)).toEqual(expected);
});

test.each([
  ['no obstacle', '', 'complete', () => undefined],
  ['a pin on b', 'b', 'partial', (s) => s.annotate('b', { pinned: 'true' })],
  ['another Plan for b', 'b', 'complete', (s) => s.patch('b', 'spec', { planRef: { name: 'weekly' } })],
  [
    'a namesake Plan in another namespace',
    'x',
    'complete',
    (s) => s.store.put(new Series({}, { namespace: 'test' }).manual({}, 'x').backups[0]),
  ],
  ['an interruption after the first Backup', 'b c', 'partial', (s) => s.stopAt('a.dump.json')],
])(
  'with %s, deleting the Backups of a removed Plan leaves "%s" and is %s',
  async (_title, left, expected, change) => {
    const site = siteWith(change);
    site.remove('db');
    const { status } = await site.delete({ plan: 'db' });
    expect([site.left, status]).toEqual([left, expected]);
  },
);

test('a Plan that is re-created after the preview keeps its Backups', async () => {
  const site = siteWith((s) => s.remove('db'));
  await site.delete({ plan: 'db' }, { meanwhile: (s) => s.store.put(s.series.plan) });
  expect(site.left).toBe('a b c');
});

test('a Backup that the preview rejected stays, even if it is unpinned before the answer', async () => {
  const site = siteWith((s) => s.annotate('a', { pinned: 'true' }));
  await site.delete(['backup/a', 'backup/b'], { meanwhile: (s) => s.annotate('a', {}) });
  expect(site.left).toBe('a c');
});

test.each([
  [{ plan: 'db' }, 'Plan shop/db exists'],
  [{ plan: 'db' }, 'exists: delete it first', (s) => s.patch('db', 'metadata', TERMINATING)],
  [[], 'no Backup is named'],
  [['plan/a'], 'names no Backup'],
  [['backup/x'], 'has no Backup named x'],
  [['backup/a'], 'plans could not be read', (s) => s.store.setListing(PLAN, UNREADABLE)],
  [['backup/a'], 'backups could not be read', (s) => s.store.setListing(BACKUP, UNREADABLE)],
  [['backup/a', 'backup/b'], 'stands for one storage', (s) => s.setArtifact('other/shop/a.dump')],
])('deleting %j from a given source fails with: %s', async (subjects, message, change = () => undefined) => {
  await expect(siteWith(change).delete(subjects, { source: '/mnt' })).rejects.toThrow(message);
});

test.each([
  ['directory', {}, 'only be deleted in a cluster'],
  ['cluster', { allNamespaces: true }, 'cannot select Backups'],
  ['cluster', { selector: 'team=a' }, 'cannot select Backups'],
])('delete in a %s with the options %j fails with: %s', async (kind, options, message) => {
  await expect(deleteBackups({ ref: { kind }, options }, ['backup/a'])).rejects.toThrow(message);
});

test('a namesake in another namespace stays', async () => {
  const site = siteWith((s) =>
    s.store.put(new Series({}, { namespace: 'books' }).manual({}, 'a').backups[0]),
  );
  const { status } = await site.delete();
  expect([status, site.left, site.find('a').metadata.namespace]).toEqual(['complete', 'a b c', 'books']);
});

test.each([
  ['', 'default'],
  [' -n books', 'books'],
])('delete backup/a%s looks only in the namespace %s', async (flags, namespace) => {
  const { stderr } = await runOnStore(`delete backup/a${flags} --yes`, new Site().store, AT);
  expect(stderr).toContain(`the namespace ${namespace} has no Backup named a`);
});

test('with a source and a name that is already gone, delete warns and removes the other Backup', async () => {
  const site = new Site();
  const { notices } = await site.delete(['backup/a', 'backup/x'], { source: '/mnt' });
  expect(JSON.stringify(notices)).toContain('has no Backup named x');
  expect(site.left).toBe('b c');
});

test("a warning about another Plan's last good Backup does not cover one that becomes the last after the preview", async () => {
  const site = siteWith((s) => s.patch('b', 'spec', { planRef: { name: 'weekly' } }));
  await site.delete(['backup/a', 'backup/b'], { meanwhile: (s) => s.annotate('c', LOST) });
  expect(site.left).toBe('a c');
});
