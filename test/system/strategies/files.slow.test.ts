/** What the scripts of the class files do with busy, damaged and hostile input. */
import { once } from 'node:events';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { HAS_MOUNTS } from '#test/cluster/backups/container.ts';
import { UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import { prepareFiles } from './contract/files.ts';
import { filesSteps, killAt, LIMITED_ROOT } from './files-steps.ts';
import { treeAt } from './files-tree.ts';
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
    'after %s, a database is an ordinary file with a note, unless it has a log',
    async (damage) => {
      const { dump, message, original } = await backedUp(`${DATABASE}; ${damage}`);
      expect(message).toMatch(/note: Damaged SQLite files .*"app.db"/);
      expect(await steps.test(dump)).toMatchObject({ exitCode: 0 });
      expect(treeAt((await restoredElsewhere(dump)).claim)).toEqual(original);
      const { claim } = await claimWith(`${DATABASE}; ${CRASH}; ${damage}`);
      expect(await steps.backUp(claim)).toMatchObject(saying(/"app.db" is damaged/));
    },
  );

  test("a table with the application's own collation is unchecked, and a wrong index fails the test", async () => {
    const edit = (from: string, to: string) =>
      `sqlite3 app.db '.dbconfig no_ckpt_on_close on' '.dbconfig defensive off' "PRAGMA writable_schema = 1; UPDATE sqlite_master SET sql = replace(sql, '${from}', '${to}')"`;
    const table = `sqlite3 app.db "PRAGMA journal_mode = wal; CREATE TABLE own (a, b); CREATE INDEX one ON own (a COLLATE rtrim); INSERT INTO own VALUES (1, 2)"`;
    const own = await backedUp(`${table}; ${edit('rtrim', 'mine')}`);
    expect(own.contents).toContain('unchecked The integrity check skipped');
    expect(await steps.test(own.dump)).toMatchObject({ exitCode: 0 });
    const wrong = await backedUp(`${table}; ${edit('(a COLLATE', '(b COLLATE')}`);
    expect(await steps.test(wrong.dump)).toMatchObject(
      saying(/"app.db" in the Backup is damaged: row 1 missing/),
    );
  });

  // The link is read once in each attempt, between the two files.
  test.each([
    ['echo more >>a; echo more >>z', 1, false],
    ['echo longer than before >a', 2, false],
    ['rm -f z', 2, false],
    ['date +%N >a', 2, true],
    ['mktemp -p .', 2, true],
  ])(
    '"%s" during each attempt gives %d attempts, and the remark: %s',
    async (action, attempts, hasRemark) => {
      const disturbance = { calls: 'readlinkSync', action };
      const { calls, contents } = await backedUp('echo one >a; ln -s a link; echo two >z', { disturbance });
      expect([calls, contents.includes('unchecked The Backup does not hold one moment')]).toEqual([
        attempts,
        hasRemark,
      ]);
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
    ['/cache/, ./a/*.log', 'a a/cache a/cache/x a/ü c.log'],
    ['*.log\n a/?', 'a a/cache a/cache/x cache'],
    ['**/cache/**,[a-b].log', 'a a/cache a/ü c.log cache'],
  ])('exclude %j leaves %s', async (EXCLUDE, expected) => {
    const { dump } = await backedUp(
      'mkdir -p cache a/cache; touch a/cache/x a/b.log a/ü c.log; mkdir -m 0 lost+found',
      { env: { EXCLUDE } },
    );
    const { stdout } = await execa('tar', ['--zstd', '--quoting-style=literal', '-tf', dump]);
    expect(stdout.replaceAll('\n', ' ')).toBe(`. ${expected}`);
  });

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
