import { createHash } from 'node:crypto';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { BACKUP, BACKUP_JOB, PLAN, RESTORE_JOB } from '#backups/api/resources.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { type ApiServer, startApiServer } from '#test/cluster/support/api-server.ts';
import { readAssets } from '#test/cluster/support/assets.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { patchStatus } from '#test/cluster/world/api.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import { runJobs } from './kubelet.ts';
import { MISSING, PATH, startServices } from './services.ts';
import { EXAMPLES, installSite, SERVER_OPTIONS, type Site, SLOT } from './site.ts';

let services: Awaited<ReturnType<typeof startServices>>;
let site: Site;
let data: unknown;

const fileOf = ({ uri = '' }: { uri: string | undefined }) => uri.replace('s3://backups', services.bucket);

async function install(server: ApiServer): Promise<void> {
  site = await installSite(server, services, site?.now);
  await site.kubectl('annotate plans --all minutehand.dev/verify-');
}

async function restoreAll(): Promise<string[]> {
  for (const { key } of await site.points())
    await site.minutehand(`restore backup/${key.name} --yes --without-undo`);
  return site.work();
}

const REDIS_DIGEST = `local all = {}
  for _, key in ipairs(redis.call('KEYS', '*')) do
    table.insert(all, redis.sha1hex(key .. redis.call('DUMP', key) .. tostring(redis.call('TTL', key) > 0)))
  end
  table.sort(all)
  return { #all, redis.sha1hex(table.concat(all)) }`;

function readData() {
  return Promise.all([
    services.sql("select count(*), md5(string_agg(item, '' order by id)) from orders"),
    ...['0', '3'].map((database) => services.redis('-n', database, 'eval', REDIS_DIGEST, '0')),
  ]);
}

async function destroyData(): Promise<unknown> {
  await services.sql("truncate orders; insert into orders values (0, 'stray')");
  await services.redis('flushall');
  await services.redis('set', 'stray', '1');
  return readData();
}

async function expectNoOrphans(): Promise<void> {
  const directory = join(services.bucket, 'shop');
  const stored = (await readdir(directory)).map((name) => join(directory, name));
  expect(stored.sort()).toEqual(
    (await site.points()).flatMap((one) =>
      ['', '.json', '.roles', '.sha256'].map((suffix) => fileOf(one) + suffix),
    ),
  );
}

function defineStrategyTests(): void {
  test('a Plan uploads each database and records its size and checksum', async () => {
    expect(await site.nextSlot()).toEqual([]);
    expect(await site.phases(BACKUP)).toEqual(['Ready', 'Ready']);
    for (const point of await site.points()) {
      const bytes = await readFile(fileOf(point));
      expect(point).toMatchObject({
        sizeBytes: bytes.length,
        checksum: `sha256:${createHash('sha256').update(bytes).digest('hex')}`,
      });
    }
  });

  test('a restore brings destroyed data back', async () => {
    expect(await destroyData()).not.toEqual(data);
    expect(await restoreAll()).toEqual([]);
    expect(await readData()).toEqual(data);
  });

  test.each(['dump', 'upload'])('a failed %s leaves neither a Backup nor an artifact', async (container) => {
    const secrets = structuredClone(services.secrets);
    if (container === 'upload') secrets['backup-s3'].RCLONE_S3_ENDPOINT = services.cutEndpoint;
    else {
      secrets['orders-backup'].PGPASSWORD = 'wrong';
      secrets['sessions-backup'].REDISCLI_AUTH = 'wrong';
    }
    expect((await site.nextSlot(secrets)).map((one) => one.split(':')[0])).toEqual([container, container]);
    expect(await site.points()).toHaveLength(2);
    await expectNoOrphans();
  });

  test('a damaged artifact fails the restore before it touches the database', async () => {
    for (const point of await site.points()) await writeFile(fileOf(point), 'x', { flag: 'r+' });
    expect(await restoreAll()).toEqual(Array(2).fill(expect.stringMatching(/^download: .*does not match/s)));
    expect(await readData()).toEqual(data);
  });

  test('retention deletes artifacts and records, also if an artifact is already gone', async () => {
    const old = await site.points();
    for (const point of old.slice(1)) await rm(fileOf(point));
    // A backup that finds a loss starts a check, and retention waits for that.
    expect([...(await site.nextSlot()), ...(await site.work())]).toEqual([]);
    expect((await site.points()).map(({ observation }) => observation?.state)).toEqual([
      'Changed',
      undefined,
      'Missing',
      undefined,
    ]);
    await site.kubectl(
      'annotate plans --all --overwrite minutehand.dev/retention=latest=1 minutehand.dev/failed-history-limit=1 minutehand.dev/restore-history-limit=1',
    );
    expect(await site.sweep()).toEqual([]);
    // The restored Backups stay for a week, although their RestoreJobs were pruned.
    expect(await site.points()).toHaveLength(4);
    await site.kubectl('annotate backups --all minutehand.dev/restored-at-');
    expect(await site.sweep()).toEqual([]);
    expect((await site.points()).map(({ takenAt = 0 }) => takenAt > site.now - SLOT)).toEqual([true, true]);
    expect([(await site.list(BACKUP_JOB)).length, (await site.list(RESTORE_JOB)).length]).toEqual([6, 2]);
    await expectNoOrphans();
  });
}

/** Follows docs/backups/disaster-recovery.md. */
function defineRecoveryDrill(): void {
  let exported: { items: KubeObject[] };
  let before: unknown;
  const results = async () => [
    (await site.points()).map((point) => ({ ...point, object: undefined })),
    await site.phases(BACKUP_JOB),
  ];

  test('export.sh exports the Backups for recovery in a new cluster', async () => {
    await restoreAll();
    before = await results();
    const env = {
      PATH: `${dirname(readAssets().path('kubectl'))}:${PATH}`,
      KUBECACHEDIR: join(site.server.folder, 'kubectl'),
    };
    exported = JSON.parse(
      (await execa(join(EXAMPLES, 'export.sh'), ['--kubeconfig', site.server.kubeconfig], { env })).stdout,
    );
    expect(exported.items.filter(({ kind }) => kind === 'Backup')).toHaveLength(2);
    await install(await startApiServer(SERVER_OPTIONS));
  });

  test.each(['without', 'with'])(
    'applying the export %s status reruns no backup or restore, and the data can be restored',
    async (mode) => {
      await site.kubectl('delete --all --wait=false plans,backups,backupjobs,restorejobs,jobs,pods');
      const empty = await destroyData();
      await site.kubectl('apply -f -', exported as unknown as JsonObject);
      for (const { kind, metadata, status } of mode === 'with' ? exported.items : []) {
        const type = [PLAN, BACKUP, BACKUP_JOB, RESTORE_JOB].find((one) => one.kind === kind);
        if (type)
          await patchStatus(
            site.server,
            { type, namespace: 'shop', name: metadata.name },
            status as JsonObject,
            'velero',
          );
      }
      await site.minutehand('reconcile --full', site.account);
      expect(await results()).toEqual(before);
      expect((await site.phases(RESTORE_JOB)).filter((phase) => phase !== 'Failed')).toEqual([
        'Succeeded',
        'Succeeded',
      ]);
      await site.nextSlot();
      expect([await site.list(JOB), await readData()]).toEqual([[], empty]);

      expect(await restoreAll()).toEqual([]);
      expect(await readData()).toEqual(data);
    },
  );

  test('the Plans resume, and retention covers the imported Backups', async () => {
    await site.forgetRestores();
    for (const plan of ['orders', 'sessions'])
      for (const command of ['adopt', 'resume']) await site.minutehand(`${command} plan/${plan}`);
    expect([...(await site.nextSlot()), ...(await site.sweep())]).toEqual([]);
    expect((await site.points()).map(({ takenAt = 0 }) => takenAt > site.now - SLOT)).toEqual([true, true]);
    await expectNoOrphans();
  });
}

/** Follows docs/backups/storage.md. */
function defineStorageTest(): void {
  test('encrypted Backups on a volume are restored in another namespace', async () => {
    vi.stubEnv('PATH', PATH);
    onTestFinished(() => void vi.unstubAllEnvs());
    const { 'backup-s3': _, ...databases } = services.secrets;
    const secrets = { ...databases, key: { PASSPHRASE: 'open $esame' } };
    const parameters = { claim: 'backups', restoreMode: 'exact', encryptionSecret: 'key' };
    for (const database of ['postgres', 'redis']) {
      const patch = [
        { op: 'replace', path: '/spec/strategies/0/strategyRef/name', value: `${database}-volume` },
        { op: 'replace', path: '/spec/strategies/0/parameters', value: parameters },
      ];
      await site.kubectl(`patch backupclass ${database}-s3 --type=json -p ${JSON.stringify(patch)}`);
    }
    await site.kubectl('annotate plans --all minutehand.dev/retention-');
    await site.kubectl('delete --all --wait=false backupjobs,restorejobs,backups,jobs');
    expect(await site.nextSlot(secrets)).toEqual([]);
    await destroyData();
    // A restore into another namespace refuses the original's data directory.
    await services.losePostgres();

    const { server } = site;
    const now = formatInstant(instant(site.now));
    const inStage = async (line: string) => {
      const flags = `-n stage --now ${now} --kubeconfig ${server.kubeconfig} --config ${server.folder}/config.yaml`;
      const { code, stdout, stderr } = await runInProcess(`${line} ${flags}`.split(' '));
      expect(code, stdout + stderr).toBe(0);
    };
    await site.kubectl('create namespace stage');
    await site.kubectl('-n stage create serviceaccount default');
    for (const { metadata, ...application } of JSON.parse(await site.kubectl('get statefulsets -o json'))
      .items)
      await site.kubectl('-n stage create -f -', { ...application, metadata: { name: metadata.name } });
    await inStage(`import backups --from-namespace shop --source ${services.claims.backups}`);
    await inStage('reconcile');
    for (const { key } of await site.points())
      await inStage(`restore backup/${key.name} --yes --without-undo`);
    await inStage('reconcile');
    expect(await runJobs(server, 'stage', secrets, now, services.claims)).toEqual([]);
    expect(await readData()).toEqual(data);
  });
}

if (MISSING.length > 0) test.skip(`the shipped strategies: needs ${MISSING.join(', ')}`);
else
  describeOnServer(
    'the shipped strategies',
    () => {
      beforeAll(async () => {
        const server = await sharedServer();
        services = await startServices(server.start);
        await install(server);
        await services.sql(
          'create table orders as select id, md5(id::text) as item from generate_series(1, 5000) id',
        );
        await services.redis(
          'eval',
          "for i = 1, 2000 do redis.call('SET', 'key \\0\\n\\255' .. i, redis.sha1hex(i)) end",
          '0',
        );
        await services.redis('-n', '3', 'rpush', 'queue', 'a', 'b');
        await services.redis('-n', '3', 'set', 'expiring', '1', 'ex', '86400');
        data = await readData();
      });
      afterAll(async () => {
        await services?.stop();
        if (site?.server !== (await sharedServer())) await site?.server.stop();
      });
      defineStrategyTests();
      defineRecoveryDrill();
      defineStorageTest();
    },
    SERVER_OPTIONS,
  );
