import { globSync } from 'node:fs';
import { chmod, chown, mkdir, open, readdir, readFile, rename, rm, stat, truncate } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { HAS_MOUNTS } from '#test/cluster/backups/container.ts';
import { locate } from '#test/cluster/backups/services.ts';
import { IS_LONG, withRepetitions } from '#test/support/test-length.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { describeContract } from './contract.ts';
import { asCancellation } from './gate.ts';
import { ChartSite, statefulSet } from './site.ts';
import { abortWhen, type Claim, EXTENSIONS, hasLog, prepareClaim, SQLITE, sqliteImage } from './sqlite.ts';

const OK = { ok: true };
const fails = (text: RegExp) => ({ ok: false, message: expect.stringMatching(text) });

describeWith(['sqlite3', 'busybox', 'helm', 'rclone'], 'SQLite', async () => {
  const { directory } = await suiteResources();
  const image = await sqliteImage(await directory());
  // SQLite has no accounts, so the two runs differ in the journal and the shell.
  for (const [name, journal, path] of withRepetitions(
    [['sqlite in WAL mode with BusyBox', 'wal', image]],
    [['sqlite with a rollback journal and bash', 'delete']],
  )) {
    const prepare = async () => prepareClaim(await directory(), journal, path);
    describeContract(name, { ...SQLITE, prepare }, directory, ["the application's user"]);
  }
  if (!IS_LONG) return;

  async function given(change?: (claim: Claim) => unknown) {
    const claim = await prepareClaim(await directory(), 'wal', image);
    await change?.(claim);
    return { ...claim, site: await ChartSite.open(claim.setup, await directory()) };
  }

  test.each(Object.entries(EXTENSIONS))(
    "with the application's own %s, the Backup records the skipped check, is healthy and restores",
    async (_, statements) => {
      const { site, state, change } = await given(({ sql }) => sql(...statements));
      const original = await state();
      expect(await site.take()).toMatchObject(OK);
      expect(site.newest().contents.unchecked).toEqual([
        expect.stringMatching(/skipped 1 of .* own \(.*mine/),
      ]);
      expect(await site.verify()).toMatchObject(OK);
      expect((await site.health()).state).toBe('healthy');
      await change();
      expect(await site.restoreNewest()).toMatchObject(OK);
      expect(await state()).toEqual(original);
    },
  );

  test.each(['notes', 'own'])(
    'beside an own collation, damage in the table %s fails the backup and is repaired by a restore',
    async (table) => {
      const { site, sql, file } = await given((claim) => claim.sql(...EXTENSIONS.collation));
      await site.take();
      const page = Number(await sql(`SELECT rootpage - 1 FROM sqlite_master WHERE name = '${table}'`));
      const handle = await open(file, 'r+');
      await handle.write('x'.repeat(100), page * 4096).finally(() => handle.close());
      expect(await site.take()).toMatchObject(fails(/is damaged/));
      expect(await site.restoreNewest()).toMatchObject(OK);
      expect(await site.take()).toMatchObject(OK);
    },
  );

  test('rows in the log of an open database are backed up, and the open connection sees them restored', async () => {
    const { site, connect, change, file } = await given();
    const ask = connect();
    await ask("INSERT INTO notes (text) VALUES ('third'); SELECT 1");
    await site.take();
    expect(await site.verify('.shell echo 1')).toMatchObject(fails(/safe mode/));
    await change();
    expect(await site.restoreNewest()).toMatchObject(OK);
    expect(await ask('SELECT group_concat(text) FROM notes NOT INDEXED')).toBe('first,ü,third');
    expect((await stat(`${file}-wal`)).size).toBe(0);
  });

  test('SIGTERM during the transaction leaves nothing to roll back, and the data that the outcome names', async () => {
    const claim = await given(({ sql }) => sql('PRAGMA journal_mode = delete'));
    const restored = await claim.state();
    await claim.site.take();
    await claim.change();
    const states = { restored, unchanged: await claim.state() };
    const { outcome } = await abortWhen(
      () => hasLog(claim.file),
      (kill) => claim.site.restoreNewest({}, asCancellation(kill)),
    );
    // A reader fails if the journal has changes to undo.
    await execa(locate('sqlite3'), ['-readonly', claim.file, 'SELECT count(*) FROM notes']);
    expect(await claim.state()).toEqual(states[outcome]);
  });

  test("the Plan's new path is restored if the restore names it, or with a warning if the file has moved", async () => {
    const { site, setup, file, claim } = await given();
    await site.take();
    await site.use({ ...setup, parameters: { dataClaim: 'data', path: 'new.db' } });
    const result = { ok: true, destination: 'new.db on claim data' };
    expect(await site.restoreNewest({ path: 'new.db' })).toMatchObject(result);
    await rename(file, `${claim}/new.db`);
    expect(await site.restoreNewest()).toMatchObject({
      ...result,
      message: expect.stringContaining('another path'),
    });
  });

  test('a check passes only if each of its queries returns one 1', async () => {
    const { site } = await given();
    await site.take();
    for (const [check, error] of [
      ["SELECT 1; -- it's one\nSELECT count(*) = 2\nFROM notes\nselect ';\\' <> ''", undefined],
      ['WITH one AS (\nSELECT 1)\nSELECT * FROM one UNION\nSELECT 1 /* ; */', undefined],
      ['PRAGMA foreign_key_check;\nSELECT 1;', undefined],
      ['SELECT 0\nSELECT 1', /in line 1/],
      ['SELECT 1;\nSELECT 1 FROM notes WHERE 0;', /in line 2/],
      ['SELECT 1; SELECT NULL', /in line 1/],
      ['SELECT 1 FROM notes', /in line 1/],
      ['SELECT 1; SELEKT 1', /syntax error/],
      ['-- SELECT 1', /did not return 1/],
    ])
      expect(await site.verify(check), check).toMatchObject(error ? fails(error) : OK);
  });

  test('a write lock that the application keeps fails the restore, which says to stop it', async () => {
    const { site, connect } = await given();
    await site.take();
    await connect()('BEGIN IMMEDIATE; SELECT 1');
    expect(await site.restoreNewest()).toMatchObject(fails(/locked. Stop it.*was not changed/));
  });

  test.each<[string, (file: string) => Promise<void>]>([
    ['deleted', rm],
    ['emptied', truncate],
    ['truncated', (file) => truncate(file, 50)],
  ])('over a file that was %s and has a log, a restore is exact', async (name, damage) => {
    const { site, sql, file, state } = await given();
    const original = await state();
    await site.take();
    await sql('.dbconfig no_ckpt_on_close on', "UPDATE notes SET text = 'x'");
    const log = await readFile(`${file}-wal`);
    await damage(file);
    expect(await site.restoreNewest()).toMatchObject({
      ok: true,
      output: expect.stringContaining('Restart'),
    });
    expect(await state()).toEqual(original);
    expect(globSync(`${file}.damaged-*`)).toHaveLength(name === 'deleted' ? 2 : 3);
    expect(await readFile(globSync(`${file}.damaged-*-wal`)[0])).toEqual(log);
  });

  test('over a deleted file with a rollback journal, a restore moves the journal aside', async () => {
    const { site, file } = await given();
    await site.take();
    await rename(file, `${file}-journal`);
    expect(await site.restoreNewest()).toMatchObject(OK);
    expect(globSync(`${file}*-journal`)).toEqual([expect.stringContaining('.damaged-')]);
  });

  test("over a damaged file with the mode 600, a restore keeps that mode instead of the Backup's 644", async () => {
    const { site, file } = await given((one) => chmod(one.file, 0o644));
    await site.take();
    await chmod(file, 0o600);
    await truncate(file, 50);
    expect(await site.restoreNewest()).toMatchObject(OK);
    expect((await stat(file)).mode & 0o777).toBe(0o600);
  });

  test('on an empty claim, a restore respects a stated capacity, and re-creates the modes 750 and 660', async () => {
    const { site, file, claim } = await given((one) => chmod(one.file, 0o660));
    await site.take();
    await rm(dirname(file), { recursive: true });
    expect(await site.restoreNewest({ capacity: '5Mi' })).toMatchObject(fails(/4 MiB are missing/));
    expect(await readdir(claim)).toEqual([]);
    await site.restoreNewest();
    expect([(await stat(dirname(file))).mode & 0o777, (await stat(file)).mode & 0o777]).toEqual([
      0o750, 0o660,
    ]);
  });

  test.each(['open', 'closed'])(
    'a file that is %s and read-only for the pod is backed up with a warning, and gets no new log',
    async (kind) => {
      const { site, file, connect } = await given();
      if (kind === 'open') await connect()('SELECT count(*) FROM notes');
      await chmod(file, 0o444);
      const files = await readdir(dirname(file));
      expect(await site.take()).toMatchObject(OK);
      expect(JSON.stringify(await site.health())).toMatch(/restore would fail.*mode 444.*runAsUser/);
      expect(await readdir(dirname(file))).toEqual(files);
    },
  );

  test.each([
    ['other.db', /exited with 66: .*name no file/],
    ['db', /exited with 1: .*name no file/],
    ['../other/x', /must not contain '..'/],
  ])('the path %s fails the backup with %s', async (path, message) => {
    const { site } = await given(({ setup }) => Object.assign(setup.parameters, { path }));
    expect(await site.take()).toMatchObject(fails(message));
  });

  test.each([0, 1])(
    "with %d replicas, the pod needs the application's node only if it runs",
    async (replicas) => {
      const selector = { matchLabels: { app: 'wiki' } };
      const application = {
        ...statefulSet(),
        spec: { ...statefulSet().spec, selector },
        status: { replicas },
      };
      const { site } = await given(({ setup }) =>
        Object.assign(setup, { application, parameters: { dataClaim: 'data' } }),
      );
      await site.take();
      const { affinity } = site.last.job.spec.template.spec;
      expect(affinity?.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].labelSelector).toEqual(
        replicas ? selector : undefined,
      );
    },
  );

  /** Changes the application to one that mounts only the file. */
  function mountOnlyFile({ setup }: ChartSite, replicas: number) {
    const volumeMounts = [{ name: 'files', mountPath: '/app/db', subPath: setup.parameters['path'] }];
    const application = { ...statefulSet(undefined, { volumeMounts }), status: { replicas } };
    application.spec.template.spec.volumes = [
      { name: 'files', persistentVolumeClaim: { claimName: 'data' } },
    ];
    application.spec.selector = { matchLabels: { app: 'db' } };
    return { ...setup, application };
  }

  test('a file in WAL mode that is mounted alone fails its backup, and is restored only while no pod runs', async () => {
    const { site, state, change } = await given();
    const original = await state();
    await site.take();
    await change();
    await site.use(mountOnlyFile(site, 1));
    expect(await site.take()).toMatchObject(
      fails(/cannot see its write-ahead log.* Mount the file's directory/),
    );
    expect((await site.health()).state).toBe('failing');
    expect(await site.restoreNewest()).toMatchObject({
      ...fails(/Scale the application to 0/),
      outcome: 'unchanged',
    });
    await site.use(mountOnlyFile(site, 0));
    expect(await site.restoreNewest()).toMatchObject(OK);
    expect(await state()).toEqual(original);
  });

  test('a file with a rollback journal that is mounted alone is backed up', async () => {
    const { site } = await given(({ sql }) => sql('PRAGMA journal_mode = delete'));
    await site.use(mountOnlyFile(site, 1));
    expect(await site.take()).toMatchObject(OK);
  });

  const runAs = (runAsUser: number) => ({ securityContext: { runAsUser } });

  test.skipIf(!HAS_MOUNTS).each(['a new directory', 'the directory of an earlier release'])(
    'after an upload as user 1000 into %s on a volume with mode 777, user 999 uploads and deletes there',
    async (start) => {
      const { site, claim, setup } = await given();
      const namespace = join(site.storage, 'shop');
      async function takeAs(user: number) {
        await execa('chown', ['-R', `${user}`, claim]);
        const image = { ...setup.image, hasOwnUsers: true };
        await site.use({ ...setup, image, application: statefulSet(undefined, runAs(user)) });
        expect(await site.take()).toMatchObject(OK);
      }
      if (start !== 'a new directory') {
        await mkdir(namespace, { mode: 0o755 });
        await chown(namespace, 1000, 1000);
      }
      await takeAs(1000);
      const first = site.artifactPath();
      expect((await stat(first)).uid).toBe(1000);
      await takeAs(999);
      site.annotate(site.first('Plan'), { retention: 'latest=1' });
      await site.hours(2);
      expect(await readdir(namespace)).not.toContain(basename(first));
    },
  );

  test.each([
    [1000, 'application', { application: statefulSet(undefined, runAs(1000)) }],
    [0, 'application', { application: statefulSet(undefined, runAs(0)) }],
    [0, 'class', { values: { classes: { sqlite: { pods: runAs(0) } } } }],
  ])('with user %d in the %s, the pod can start as that user and has no fsGroup', async (user, _, more) => {
    const { site } = await given(({ setup }) =>
      Object.assign(setup, more, { parameters: { dataClaim: 'data' } }),
    );
    await site.take();
    const { runAsUser, runAsNonRoot = false, fsGroup } = site.last.job.spec.template.spec.securityContext;
    expect([runAsUser, runAsNonRoot, fsGroup]).toEqual([user, user > 0, undefined]);
  });
});
