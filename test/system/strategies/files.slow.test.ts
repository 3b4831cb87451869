/** What the scripts of the class files do with busy, damaged and hostile input. */
import { once } from 'node:events';
import { readdirSync, readFileSync, statSync, utimesSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { HAS_MOUNTS } from '#test/cluster/backups/container.ts';
import { PATH, UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import { prepareFiles } from './contract/files.ts';
import { filesSteps, killAt, LIMITED_ROOT } from './files-steps.ts';
import { aclFor, addMountPoint, setAttribute, treeAt } from './files-tree.ts';
import { describeWith, suiteResources } from './pods.ts';

const IS_ROOT = UNPRIVILEGED.length > 0;
const RESTORED = { exitCode: 0, outcome: 'restored' };
const saying = (text: RegExp, exitCode = 1) => ({ exitCode, message: expect.stringMatching(text) });

const ROWS =
  'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2000) INSERT INTO pages SELECT hex(randomblob(200)) FROM n';
const DATABASE = `sqlite3 app.db 'PRAGMA journal_mode = wal' 'CREATE TABLE pages (body)' '${ROWS}'`;
const CRASH = `sqlite3 app.db '.dbconfig no_ckpt_on_close on' '${ROWS}'`;

/** Each transaction keeps the sum of the balances at 0. */
const WRITER = `
  const database = new (require('node:sqlite').DatabaseSync)('app.db', { timeout: 60000 });
  database.exec(process.argv[1] + '; PRAGMA synchronous = off; CREATE TABLE accounts (balance, filler); INSERT INTO accounts VALUES (0, zeroblob(4e6)), (0, 0)');
  // Without a shared lock or a log that only grows, a copy needs a pause.
  const pause = /exclusive.*delete/.test(process.argv[1]) ? 1000 : 50;
  console.log('ready');
  setInterval(() => database.exec('BEGIN IMMEDIATE; UPDATE accounts SET balance = balance - 1 WHERE rowid = 2; INSERT INTO accounts VALUES (1, randomblob(3000)); COMMIT'), pause);`;

describeWith(['sqlite3', 'zstd', 'python3'], 'the scripts of the class files', async () => {
  const { directory } = await suiteResources();
  const steps = await filesSteps(directory);
  const claimWith = async (script: string) => prepareFiles(await directory(), script);

  async function backedUp(script: string, options = {}) {
    const files = await claimWith(script);
    const backup = await steps.backUp(files.claim, options);
    expect(backup.exitCode, backup.message).toBe(0);
    return { ...files, ...backup, original: treeAt(files.claim) };
  }

  async function restoredElsewhere(dump: string) {
    const files = await claimWith(':');
    expect(await steps.restore(dump, files.claim)).toMatchObject(RESTORED);
    return files;
  }

  async function mountSmall(path: string, size: string) {
    await execa('mount', ['-t', 'tmpfs', '-o', `size=${size},mode=777`, 'small', path]);
    onTestFinished(async () => void (await execa('umount', ['--lazy', path])));
    return path;
  }

  test.each([
    'PRAGMA journal_mode = wal',
    'PRAGMA journal_mode = delete',
    'PRAGMA locking_mode = exclusive; PRAGMA journal_mode = wal',
    'PRAGMA locking_mode = exclusive; PRAGMA journal_mode = delete',
  ])('beside a writer with %s, the copy is consistent and has no log', async (pragmas) => {
    const { claim } = await claimWith(':');
    const writer = execa('env', [...UNPRIVILEGED, 'node', '-e', WRITER, pragmas], {
      cwd: claim,
      reject: false,
    });
    onTestFinished(() => void writer.kill());
    await once(writer.stdout, 'data');
    const { dump, exitCode, message, contents } = await steps.backUp(claim);
    expect(exitCode, message).toBe(0);
    expect(contents).not.toMatch(/unchecked|uncertain/);
    const copy = await restoredElsewhere(dump);
    expect(readdirSync(copy.claim)).toEqual(['app.db']);
    expect(await copy.sh("sqlite3 app.db 'PRAGMA integrity_check' 'SELECT sum(balance) FROM accounts'")).toBe(
      'ok\n0',
    );
  });

  test('the rows in the log of a crashed application are in the Backup, and are counted', async () => {
    const { dump, contents } = await backedUp(`${DATABASE}; ${CRASH}; rm app.db-shm`);
    expect(contents).toMatch(
      /^files {"count":1,"sqlite":1,"inUse":1,"days":\[\],\S+\nliveBytes \d+\ntallies SQLite=1000x1$/m,
    );
    expect(await (await restoredElsewhere(dump)).sh("sqlite3 app.db 'SELECT count(*) FROM pages'")).toBe(
      '4000',
    );
  });

  test.each(['dd if=/dev/zero of=app.db bs=4096 seek=9 count=3 conv=notrunc', 'truncate -s 10001 app.db'])(
    'after %s, a database is stored as it is, and is missing if it is in use',
    async (damage) => {
      const upload = await backedUp(`${DATABASE}; ${damage}; touch -d '9 days ago' app.db`);
      expect(upload.message).toMatch(/note: Damaged SQLite files .*"app.db"/);
      expect(upload.contents).not.toContain('missing');
      for (const script of [damage, `${CRASH}; ${damage}; touch -d '9 days ago' app.db*`]) {
        const { dump, contents, original } = await backedUp(`echo key >key; ${DATABASE}; ${script}`);
        expect(contents).toMatch(/^missing These SQLite databases are damaged.*"app.db"/m);
        expect(await steps.test(dump)).toMatchObject(
          saying(/warning: The Backup is incomplete.*"app.db"/, 0),
        );
        // Each reader writes to the shared memory.
        const shared = { 'app.db-shm': '' };
        expect({ ...treeAt((await restoredElsewhere(dump)).claim), ...shared }).toEqual({
          ...original,
          ...shared,
        });
      }
    },
  );

  const edit = (from: string, to: string) =>
    `sqlite3 app.db '.dbconfig no_ckpt_on_close on' '.dbconfig defensive off' "PRAGMA writable_schema = 1; UPDATE sqlite_master SET sql = replace(sql, '${from}', '${to}')"`;
  const INDEXED = `sqlite3 app.db "PRAGMA journal_mode = wal; CREATE TABLE own (a, b); CREATE INDEX one ON own (a COLLATE rtrim); INSERT INTO own VALUES (1, 2)"`;

  test.each([
    ["the application's own collation", `${INDEXED}; ${edit('rtrim', 'mine')}`, true],
    ['an index with other entries than ours', `${INDEXED}; ${edit('(a COLLATE', '(b COLLATE')}`, false],
    [
      'a full-text index that lags behind its table',
      `sqlite3 app.db "CREATE TABLE notes (body); CREATE VIRTUAL TABLE search USING fts4(content='notes', body); INSERT INTO notes VALUES ('new')"`,
      false,
    ],
  ])('a database with %s is intact', async (_, script, isUnchecked) => {
    const { contents, dump } = await backedUp(script);
    expect(contents).toContain('"sqlite":1');
    expect(contents.includes('unchecked The integrity check skipped')).toBe(isUnchecked);
    expect(await steps.test(dump)).toMatchObject({ exitCode: 0 });
  });

  test('the Backup says that it is not of one moment only if two databases have changed meanwhile', async () => {
    const write = (name: string) =>
      `sqlite3 ${name} 'CREATE TABLE IF NOT EXISTS t (a); INSERT INTO t VALUES (1)'`;
    const after = async (action: string) =>
      (
        await backedUp(`${write('a.db')}; ${write('b.db')}`, {
          disturbance: { calls: 'rmSync', at: 1, action },
        })
      ).contents;
    expect(await after(write('a.db'))).not.toContain('unchecked');
    expect(await after(`${write('a.db')}; ${write('b.db')}`)).toMatch(
      /^unchecked .*one after another: "a.db", "b.db"/m,
    );
  });

  test.runIf(IS_ROOT).each([
    ['another user', UNPRIVILEGED],
    ['root', LIMITED_ROOT],
  ])('%s creates no log beside a database that is just being closed', async (_, user) => {
    const claim = await directory();
    await execa('sh', ['-ec', `${DATABASE}; touch app.db-wal; chown 1000 app.db*`], { cwd: claim });
    expect((await steps.backUp(claim, { user })).contents).toContain('"sqlite":1');
    expect(readdirSync(claim).sort()).toEqual(['app.db', 'app.db-wal']);
  });

  test.each([
    ['app.db', '', '6000'],
    ['', 'app.db', '6000'],
    ['*-wal, *-shm', '', '4000'],
    ['', '*-wal, *-shm', '4000'],
  ])(
    'with exclude %j, and %j today, a database and its logs stay or go together',
    async (EXCLUDE, today, rows) => {
      const { dump, claim, sh } = await backedUp(`touch key; ${DATABASE}; ${CRASH}`, { env: { EXCLUDE } });
      await sh(`sqlite3 app.db 'PRAGMA wal_checkpoint(TRUNCATE)'; ${CRASH}`);
      expect(await steps.restore(dump, claim, { env: { EXCLUDE: today } })).toMatchObject(RESTORED);
      expect(await sh("sqlite3 app.db 'PRAGMA integrity_check' 'SELECT count(*) FROM pages'")).toBe(
        `ok\n${rows}`,
      );
    },
  );

  // The link is read once in each attempt, while the files are streamed: after a, and before z.
  test.each([
    ['', 'echo more >>a', 1, 'two'],
    ['', 'mktemp -p .', 1, 'two'],
    ['', 'echo more >>z', 2, 'two\nmore'],
    ['', 'rm -f z', 2, ''],
    ['touch z', 'echo other >z', 1, 'two'],
    ['touch a', 'rm z', 1, 'two'],
  ])(
    'after "%s", "%s" during each attempt gives %d attempts, and z has %j',
    async (recent, action, attempts, text) => {
      const { claim } = await claimWith(
        `echo one >a; ln -s a link; echo two >z; touch -h -d yesterday *; ${recent}`,
      );
      utimesSync(claim, 0, 0);
      const { calls, contents, dump } = await steps.backUp(claim, {
        disturbance: { calls: 'readlinkSync', action },
      });
      const { stdout } = await execa('tar', ['--zstd', '-xOf', dump, 'z'], { reject: false });
      expect([calls, stdout, contents.includes('unchecked')]).toEqual([attempts, text, false]);
    },
  );

  test.each([
    ['readdirSync', 'mktemp -p .', /^unchecked The Backup does not hold one moment/, /^\{.*\}\n$/],
    [
      'readSync',
      '[ ! -e photo ] || date +%N >photo',
      /^uncertain .*"photo". Back up at a quieter time/,
      /warning: The Backup is uncertain.*"photo"/,
    ],
  ])(
    'if each %s is preceded by "%s", the directory never stands still',
    async (calls, action, verdict, tested) => {
      const { contents, dump } = await backedUp('date +%N >photo', {
        disturbance: { calls, action },
        env: { IS_HURRIED: 'true', EXCLUDE: 'diary' },
      });
      expect(contents).toMatch(verdict);
      expect(await steps.test(dump)).toMatchObject(saying(tested, 0));
      expect(readdirSync((await restoredElsewhere(dump)).claim)).toContain('photo');
      const unnamed = readFileSync(join(dump, '../contents.unnamed'), 'utf8');
      expect(unnamed.match(/^\w+/gm)).toEqual(expect.arrayContaining(contents.match(/^\w+/gm)));
      expect(unnamed).not.toMatch(/photo|diary/);
    },
  );

  test.each([
    [
      'mkdir -p db/global; touch db/PG_VERSION db/global/pg_control',
      /"db" is the directory of a database server.*class postgres/,
    ],
    ['mkdir mysql; touch ibdata1', /class mariadb or mysql/],
    ['touch WiredTiger.turtle _mdb_catalog.wt', /class mongodb/],
    ['touch key; chmod 0 key', /cannot read "key" \(owner \d+, mode 0\).*runAsUser/],
  ])('after "%s", the backup fails', async (script, message) => {
    expect(await steps.backUp((await claimWith(script)).claim)).toMatchObject(saying(message));
  });

  test.each([
    ['other', /no directory other/, 66],
    ['file', /no directory of the claim/, 1],
    ['out/x', /no directory of the claim/, 1],
  ])('the path %s fails the backup', async (PLAN_PATH, message, status) => {
    const { claim } = await claimWith('touch file; ln -s /tmp out');
    expect(await steps.backUp(claim, { env: { PLAN_PATH } })).toMatchObject(saying(message, status));
  });

  test('a path is restored alone, also onto an empty claim', async () => {
    const env = { PLAN_PATH: '/a/b/' };
    const { dump, claim, sh } = await backedUp(
      'mkdir -p a/b; chmod 750 a/b; echo one >a/b/own; touch a/other',
      { env },
    );
    await sh('touch a/b/newer a/newer');
    const empty = await directory();
    for (const one of [claim, empty]) expect(await steps.restore(dump, one, { env })).toMatchObject(RESTORED);
    expect(Object.keys(treeAt(claim))).toEqual(['a', 'a/b', 'a/b/own', 'a/newer', 'a/other']);
    expect(treeAt(empty)['a/b']).toBe(treeAt(claim)['a/b']);
  });

  test.each([
    ['cache', 'a a/b.log a/ü c.log'],
    ['# Only junk. Keep config, a\ncache/, c.log/', 'a a/b.log a/ü c.log'],
    ['{x,a,y}/*.tmp, cache', 'a a/b.log a/ü c.log'],
    ['/cache/, ./a/*.log', 'a a/cache a/cache/x a/ü c.log'],
    ['*.log\n a/?', 'a a/cache a/cache/x cache'],
    ['**/cache/**,[a-b].log', 'a a/cache a/ü c.log cache'],
  ])('exclude %j leaves %s', async (EXCLUDE, expected) => {
    const { dump } = await backedUp(
      'mkdir -p cache a/cache; touch a/cache/x a/b.log a/ü c.log; mkdir -m 0 lost+found',
      { env: { EXCLUDE } },
    );
    const { stdout } = await execa('tar', ['--zstd', '--quoting-style=literal', '-tf', dump]);
    expect(stdout.split('\n').sort().join(' ')).toBe(`. ${expected}`);
  });

  const CLAIM_MOUNTS = JSON.stringify([{ mountPath: '/config', subPath: '' }]);

  test.each([
    [{ EXCLUDE: '!keep' }, saying(/warning: "!keep" in the parameter exclude is an exception.*ignored/, 0)],
    [
      { EXCLUDE: '/config/cache' },
      saying(/warning: Nothing matches .* Write \/cache for \/config\/cache\./, 0),
    ],
    [{ EXCLUDE: 'other' }, saying(/^note: Nothing matches other/, 0)],
    [{ EXCLUDE: 'cache, key' }, saying(/exclude leaves no file/)],
    [{ PLAN_PATH: '/config/cache' }, saying(/no directory \/config\/cache.* set it to "cache"/, 66)],
  ])('a backup with %j says what is wrong', async (env, expected) => {
    const { claim } = await claimWith('mkdir cache; touch key');
    expect(await steps.backUp(claim, { env: { ...env, CLAIM_MOUNTS } })).toMatchObject(expected);
  });

  test("the patterns of 0.12.0's archive keep their meaning", async () => {
    const { claim, sh } = await claimWith(
      'mkdir uploads cache; echo new | tee uploads/photo logs cache/page',
    );
    const dump = join(await directory(), 'dump');
    const EXCLUDE = '# Keep config, uploads\nlogs/, "cache"';
    const manifest = JSON.stringify({
      minutehand: { exclude: ['# Keep config', 'uploads', 'logs/', '"cache"'], room: 0 },
    });
    const script = `import io, sys, tarfile
with tarfile.open(sys.argv[1], 'w:gz', pax_headers={'comment': sys.argv[2]}) as archive:
  entry = tarfile.TarInfo('cache/page'); entry.size = 4; archive.addfile(entry, io.BytesIO(b'old\\n'))`;
    await execa('python3', ['-c', script, dump, manifest]);
    expect(await steps.restore(dump, claim, { env: { EXCLUDE } })).toMatchObject(RESTORED);
    expect(await sh('cat uploads/photo logs cache/page')).toBe('new\nnew\nold');
  });

  test('without node:ffi, only the attributes are lost, with a warning, and no group gains access', async () => {
    const env = { NODE_OPTIONS: '--no-experimental-ffi' };
    const { claim } = await claimWith('echo key >secret');
    setAttribute(join(claim, 'secret'), 'system.posix_acl_access', aclFor(6));
    expect(await steps.backUp(claim, { env })).toMatchObject(
      saying(/warning: The Backup lacks extended attributes/, 0),
    );
    const { dump } = await steps.backUp(claim);
    expect(await steps.restore(dump, claim, { env })).toMatchObject(
      saying(/warning: .*"secret" lack their extended/, 0),
    );
    expect(statSync(join(claim, 'secret')).mode & 0o777).toBe(0o700);
  });

  test('a file system that refuses times gives a warning', async () => {
    const { dump, claim } = await backedUp('touch upload');
    const gate = await directory();
    const tar = `#!/bin/sh\nPATH=\${PATH#*:}\ntar "$@"\necho "tar: upload: Cannot utime: Operation not permitted" >&2\nexit 2\n`;
    await writeFile(join(gate, 'tar'), tar, { mode: 0o755 });
    expect(await steps.restore(dump, claim, { env: { PATH: `${gate}:${PATH}` } })).toMatchObject(
      saying(/warning: .* refused .* times/, 0),
    );
  });

  test.runIf(IS_ROOT)(
    'a mount point that covers data is backed up, and is restored over an empty one',
    async () => {
      const env = { MOUNT_POINTS: '["shared"]' };
      const { dump, original } = await backedUp('mkdir shared; echo text >shared/file', { env });
      const { claim } = await claimWith('mkdir shared');
      expect(await steps.restore(dump, claim, { env })).toMatchObject(RESTORED);
      expect(treeAt(claim)).toEqual(original);
    },
  );

  test.runIf(IS_ROOT)('a mount point that the template no longer has stays too', async () => {
    const { claim, sh } = await claimWith('mkdir app; echo old >app/data');
    addMountPoint(claim, 'app/conf/app.ini');
    const [{ dump }, original] = [await steps.backUp(claim), treeAt(claim)];
    await sh('echo new >app/data');
    const { outcome, message } = await steps.restore(dump, claim);
    expect([outcome, message.includes('warning'), treeAt(claim)]).toEqual(['restored', false, original]);
  });

  test.runIf(IS_ROOT)(
    "if the application cannot write the claim's root, the advice is the parameter path",
    async () => {
      const claim = await directory();
      await execa('sh', ['-ec', 'touch key; chown 0 .; chmod 755 .'], { cwd: claim });
      expect((await steps.backUp(claim)).message).toMatch(
        /cannot write "\." \(owner 0, mode 755\)\. Set the Plan's parameter path/,
      );
    },
  );

  test.runIf(HAS_MOUNTS).each([
    ['a user', UNPRIVILEGED],
    ['root', LIMITED_ROOT],
  ])(
    "for %s, the storage's snapshots are left alone, and the application's .snapshot is data",
    async (_, user) => {
      const { claim, sh } = await claimWith(
        'mkdir -p .snapshot own/.snapshot; echo old >own/.snapshot/file; chmod 555 own/.snapshot',
      );
      await mountSmall(join(claim, '.snapshot'), '1m');
      await execa('sh', ['-ec', 'echo snapshot >.snapshot/daily; mount -o remount,ro .snapshot'], {
        cwd: claim,
      });
      const [{ dump }, original] = [await steps.backUp(claim, { user }), treeAt(claim)];
      expect((await execa('tar', ['--zstd', '-tf', dump], { lines: true })).stdout).toEqual([
        '.',
        'own',
        'own/.snapshot',
        'own/.snapshot/file',
      ]);
      await sh('echo new >own/.snapshot/file');
      expect(await steps.restore(dump, claim, { user })).toMatchObject(RESTORED);
      expect(treeAt(claim)).toEqual(original);
    },
  );

  test.runIf(HAS_MOUNTS).each(['false', 'true'])(
    'two file systems within the claim are restored in place, with eraseFirst=%s',
    async (ERASE_FIRST) => {
      const { claim, sh } = await claimWith('mkdir -p a sub/b');
      for (const name of ['a', 'sub/b']) await mountSmall(join(claim, name), '1m');
      await sh('for one in a sub/b; do echo $one >$one/f; ln $one/f $one/g; done');
      const { dump } = await steps.backUp(claim);
      await sh('echo new | tee a/f a/newer sub/b/f');
      expect(await steps.restore(dump, claim, { env: { ERASE_FIRST } })).toMatchObject(RESTORED);
      expect(await sh("find . -type f -printf '%p %n ' -exec cat {} ';' | sort; find . -name '.m*'")).toBe(
        './a/f 2 a\n./a/g 2 a\n./sub/b/f 2 sub/b\n./sub/b/g 2 sub/b',
      );
    },
  );

  test.each(['chmodSync', 'fsyncSync'])('a swap in which %s keeps failing is taken back', async (calls) => {
    const { dump, claim, sh, state } = await backedUp('echo new >a; mkdir -m 555 b');
    await sh('echo old >a; chmod 755 b');
    const old = await state();
    const disturbance = { calls, action: '[ ! -e .minutehand-restore/journal ]' };
    expect(await steps.restore(dump, claim, { disturbance })).toMatchObject({ outcome: 'unchanged' });
    expect(await state()).toEqual(old);
  });

  test('after a killed swap, the undo Backup keeps what the application has written since', async () => {
    const { dump, claim, sh, state } = await backedUp(`mkdir pages uploads; touch z pages/one; ${DATABASE}`);
    await sh('echo old >uploads/photo');
    const old = await state();
    // The journal, and two renames each for app.db, pages and uploads, come first.
    await steps.restore(dump, claim, { disturbance: { ...killAt(8), calls: 'renameSync' } });
    await sh(`echo later >uploads/later; ${CRASH}`);
    const undo = await steps.backUp(claim, { env: { IS_UNDO_BACKUP: 'true' } });
    expect(undo).toMatchObject(saying(/warning: .* renamed to "newer-\w+\.app\.db"/, 0));
    expect(
      Object.fromEntries(
        Object.entries(await state()).filter(
          ([path]) => !path.startsWith('.minutehand') && !path.startsWith('newer-'),
        ),
      ),
    ).toEqual(old);
    const copy = await restoredElsewhere(undo.dump);
    expect(
      await copy.sh(
        "ls -d newer-* | cut -d . -f 2-; cat newer-*.uploads/later; sqlite3 newer-*.db 'SELECT count(*) FROM pages'",
      ),
    ).toBe('app.db\nuploads\nlater\n4000');
  });

  test.runIf(HAS_MOUNTS).each([
    ['bytes', '8m', 'cat /dev/zero >runaway.log'],
    ['inodes', '8m,nr_inodes=40', 'seq 100 | xargs touch'],
  ])('eraseFirst restores a claim without free %s, and holes need no room', async (_, size, fill) => {
    const { claim, sh, state } = await prepareFiles(
      await mountSmall(await directory(), size),
      'echo head >map; truncate -s 100M map',
    );
    const [{ dump }, original] = [await steps.backUp(claim), await state()];
    await sh(`${fill} || true`);
    expect(await steps.restore(dump, claim)).toMatchObject({
      ...saying(/missing.*eraseFirst=true/),
      outcome: 'unchanged',
    });
    expect(await steps.restore(dump, claim, { env: { ERASE_FIRST: 'true' } })).toMatchObject(RESTORED);
    expect(await state()).toEqual(original);
  });

  test.each([
    [1, 'unchanged', /was not changed/],
    [2, 'partly-changed', /Some of the old files may have been erased/],
  ])('if deletion number %d fails, eraseFirst reports %s', async (at, outcome, message) => {
    const { dump, claim } = await backedUp('touch a b');
    const options = {
      env: { ERASE_FIRST: 'true' },
      disturbance: { calls: 'unlinkSync', at, action: 'false' },
    };
    expect(await steps.restore(dump, claim, options)).toMatchObject({ ...saying(message), outcome });
  });

  test.runIf(HAS_MOUNTS)(
    'if the copies of busy files leave no room for the archive, the files are streamed',
    async () => {
      const { claim, state } = await claimWith(
        'head -c 3000000 /dev/urandom >a; touch -d yesterday a; head -c 1500000 /dev/urandom >b',
      );
      const { dump, exitCode } = await steps.backUp(claim, {
        work: await mountSmall(await directory(), '5m'),
      });
      expect([exitCode, await (await restoredElsewhere(dump)).state()]).toEqual([0, await state()]);
    },
  );

  test('an archive of plain tar is restored exactly over a newer log', async () => {
    const { claim, sh } = await claimWith(
      `${DATABASE}; mkdir ${'d'.repeat(120)}; ln -s ${'t'.repeat(120)} link; ln app.db same; touch -h -d 2020-01-01 *`,
    );
    const [dump, original] = [join(await directory(), 'dump'), treeAt(claim)];
    await sh(`tar -cz . >${dump}; ${CRASH}`);
    expect(await steps.test(dump, { env: { CHECK: 'test -s app.db' } })).toMatchObject({ exitCode: 0 });
    expect(await steps.restore(dump, claim)).toMatchObject(RESTORED);
    expect(treeAt(claim)).toEqual(original);
  });

  test.each([
    ["add('../outside/file')"],
    ["add('a', tarfile.SYMTYPE, outside); add('a/file')"],
    ["add('a', tarfile.SYMTYPE, outside); add('b', tarfile.LNKTYPE, 'a'); add('b/file')"],
    ["add('a', tarfile.LNKTYPE, '../outside/file')"],
    ["add('.', tarfile.SYMTYPE, outside); add('file')"],
  ])('an archive with %s fails its test, and changes nothing', async (entries) => {
    const { claim, state } = await claimWith('touch old');
    const [outside, dump, old] = [await directory(), join(await directory(), 'dump'), await state()];
    const script = `import sys, tarfile
outside = sys.argv[2]
def add(name, kind=tarfile.REGTYPE, link=''):
  entry = tarfile.TarInfo(name); entry.type = kind; entry.linkname = link; archive.addfile(entry)
with tarfile.open(sys.argv[1], 'w:gz') as archive: ${entries}`;
    await execa('python3', ['-c', script, dump, outside]);
    expect(await steps.test(dump)).toMatchObject(saying(/outside of its directory/));
    expect(await steps.restore(dump, claim)).toMatchObject({ outcome: 'unchanged' });
    expect([await state(), readdirSync(outside)]).toEqual([old, []]);
  });

  test.each<[string, (bytes: Buffer) => Buffer]>([
    ['cut short', (bytes) => bytes.subarray(0, -2)],
    ['changed', (bytes) => bytes.fill(0, 400_000, 400_010)],
  ])('an archive that was %s fails its test, and changes nothing', async (_, damage) => {
    const { dump, claim, original } = await backedUp('head -c 900000 /dev/urandom >photo');
    await writeFile(dump, damage(readFileSync(dump)));
    expect(await steps.test(dump)).toMatchObject(saying(/Backup is damaged/));
    expect(await steps.restore(dump, claim)).toMatchObject({
      ...saying(/Backup is damaged/),
      outcome: 'unchanged',
    });
    expect(treeAt(claim)).toEqual(original);
  });

  test('after a kill during the swap, backups fail, and the undo Backup has the old files', async () => {
    const { dump, claim, sh, state } = await backedUp('echo new | tee a b c');
    await sh('echo old | tee a b c');
    const old = await state();
    const killed = await steps.restore(dump, claim, { disturbance: { ...killAt(5), calls: 'renameSync' } });
    expect(killed.outcome).toBe('partly-changed');
    expect(await steps.backUp(claim)).toMatchObject(saying(/killed while it swapped/));
    const whileRunning = { env: { IS_UNDO_BACKUP: 'true', IS_APPLICATION_RUNNING: 'true' } };
    expect(await steps.backUp(claim, whileRunning)).toMatchObject(saying(/killed while it swapped/));
    const undo = await steps.backUp(claim, { env: { IS_UNDO_BACKUP: 'true' } });
    expect(await (await restoredElsewhere(undo.dump)).state()).toEqual(old);
  });

  test.runIf(HAS_MOUNTS)(
    'if both copies do not fit, only eraseFirst restores, and it spares excluded files',
    async () => {
      const { dump } = await backedUp('head -c 3000000 /dev/urandom >new', { env: { EXCLUDE: 'kept' } });
      const { claim } = await prepareFiles(
        await mountSmall(await directory(), '5m'),
        'touch kept; head -c 3000000 /dev/zero >old',
      );
      expect(await steps.restore(dump, claim)).toMatchObject({
        ...saying(/missing.*eraseFirst=true/),
        outcome: 'unchanged',
      });
      expect(await steps.restore(dump, claim, { env: { ERASE_FIRST: 'true' } })).toMatchObject(RESTORED);
      expect(readdirSync(claim).sort()).toEqual(['kept', 'new']);
    },
  );

  test.runIf(HAS_MOUNTS).each([
    ['zero', { exitCode: 0 }],
    ['urandom', saying(/No space left for the archive: it needs at least/)],
  ])('20 MB of /dev/%s on a work volume of 5 MB give %o', async (device, expected) => {
    const { claim } = await claimWith(`head -c 20000000 /dev/${device} >large`);
    expect(await steps.backUp(claim, { work: await mountSmall(await directory(), '5m') })).toMatchObject(
      expected,
    );
  });

  test.runIf(IS_ROOT)(
    'root with four capabilities gives two owners their files, and another user warns',
    async () => {
      const [claim, target] = [await directory(), await directory()];
      const script = `mkdir -m 2700 a; touch a/x b; ln -s /etc a/link; ${DATABASE}; chown -hR 33:34 a app.db; chown 1000 b; chmod 4500 a/x b`;
      await execa('bash', ['-ec', script], { cwd: claim });
      const { dump } = await steps.backUp(claim, { user: LIMITED_ROOT });
      expect(statSync(dump).mode & 0o666, 'the next container is another user').toBe(0o666);
      expect(await steps.restore(dump, target, { user: LIMITED_ROOT })).toMatchObject(RESTORED);
      const owners = async (cwd: string) =>
        (await execa('find', ['-printf', '%p %U:%G\\n'], { cwd, lines: true })).stdout.sort();
      expect([treeAt(target), await owners(target)]).toEqual([treeAt(claim), await owners(claim)]);
      expect(await steps.restore(dump, await directory())).toMatchObject(
        saying(/warning: .* belonged to user 33/, 0),
      );
    },
  );

  test.runIf(IS_ROOT)(
    "if the user is only a guess, another user's file fails the test, which names the owner",
    async () => {
      const claim = await directory();
      await execa('sh', ['-ec', 'touch settings; chown 1000 settings'], { cwd: claim });
      const { dump, message } = await steps.backUp(claim, { env: { IS_USER_GUESSED: 'true' } });
      expect(message).toContain('warning: A restore would fail');
      expect(await steps.test(dump)).toMatchObject(saying(/"settings" \(owner 1000.*runAsUser/));
    },
  );
});
