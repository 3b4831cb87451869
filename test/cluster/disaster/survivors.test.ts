/** Follows the disaster guide with small databases, some of which have survived. No Plan gets an annotation. */

import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { MISSING, PATH, startServices } from '#test/cluster/backups/services.ts';
import { describeOnServer } from '#test/cluster/support/with-server.ts';
import { MISSING_MYSQL } from '#test/system/strategies/contract/mysql-server.ts';
import { PREFIX } from '#test/system/strategies/mongodb.ts';
import { describeWith, openResources } from '#test/system/strategies/pods.ts';
import { findPostgres } from '#test/system/strategies/postgres-server.ts';
import { startMinio } from '#test/system/strategies/storage-servers.ts';
import { startCluster } from './cluster.ts';
import {
  type Application,
  mongodb,
  mysql,
  postgres,
  redis,
  sqlite,
  upgradedPostgres,
} from './small-applications.ts';

const GUIDE = readFileSync('docs/backups/disaster-recovery.md', 'utf8');
const [RESTORE, DRILL] = GUIDE.match(/(?<=minutehand )restore --lost .*/g);
const TIMEOUT = 1_800_000;
/** The third table has the migrations. */
const TWO_TABLES = ['threads', 'comments'];

/** The application's workload under the name "staging", with a Service of its own. */
function stagingOf({ name, objects }: Application): object[] {
  const workload = JSON.parse(JSON.stringify(objects()[0]).replaceAll(`"${name}`, '"staging'));
  workload.spec.template.spec.containers[0].image = name;
  const spec = { selector: workload.spec.selector.matchLabels, ports: [{ port: 3306 }] };
  return [workload, { apiVersion: 'v1', kind: 'Service', metadata: { name: 'staging' }, spec }];
}

async function startSite() {
  const resources = await openResources(onTestFinished);
  const services = await startServices(resources.start);
  onTestFinished(services.stop);
  return { resources, services, storage: services.secrets['backup-s3'] };
}

async function clusterWith(applications: readonly Application[], storage) {
  const merged = (part) => Object.assign({}, ...applications.map(part));
  const secrets = { 'backup-s3': storage, ...merged((one) => one.secrets?.()) };
  const [claims, images] = [merged((one) => one.claims), merged((one) => one.images)];
  const cluster = await startCluster('backups/production', secrets, [], claims, images);
  await cluster.apply(applications.flatMap((one) => one.objects()));
  return cluster;
}

async function backUpAndLoseCluster(applications: readonly Application[], storage) {
  for (const one of applications) await one.lose().then(() => one.insert(1, 8));
  const old = await clusterWith(applications, storage);
  await old.night(1);
  await old.lose();
}

/** Follows the guide up to its restore, with "Stop the writers". */
async function rebuild(applications: readonly Application[], storage, hours = 2) {
  const cluster = await clusterWith(applications, storage);
  await cluster.complete('suspend --all -n shop');
  cluster.wait(hours);
  await cluster.complete('import backups');
  return cluster;
}

const statesOf = (applications: readonly Application[]) =>
  Promise.all(applications.map((one) => one.state()));

async function addReadOnlyKey({ secret }, home: string) {
  const login = `//${secret.RCLONE_S3_ACCESS_KEY_ID}:${secret.RCLONE_S3_SECRET_ACCESS_KEY}@`;
  const env = { PATH, HOME: home, MC_HOST_local: secret.RCLONE_S3_ENDPOINT.replace('//', login) };
  const Statement = [
    { Effect: 'Allow', Action: ['s3:GetObject', 's3:ListBucket'], Resource: 'arn:aws:s3:::*' },
  ];
  writeFileSync(join(home, 'policy.json'), JSON.stringify({ Version: '2012-10-17', Statement }));
  for (const line of [
    'policy create local drill policy.json',
    'user add local drill drill-secret',
    'policy attach local drill --user drill',
  ])
    await execa('env', ['mc', 'admin', ...line.split(' ')], { env, extendEnv: false, cwd: home });
  return { ...secret, RCLONE_S3_ACCESS_KEY_ID: 'drill', RCLONE_S3_SECRET_ACCESS_KEY: 'drill-secret' };
}

function define() {
  test(
    'restores a lost database of each engine, and leaves a survivor of each alone, also after pg_upgrade',
    async () => {
      const { resources, services, storage } = await startSite();
      const first = [postgres(services), await mysql('mysql', resources), redis(services)];
      const second = [await mysql('mariadb', resources), await sqlite(resources), await mongodb(resources)];
      const upgraded = await upgradedPostgres();
      const all = [...first, ...second, upgraded];
      await backUpAndLoseCluster(all, storage);
      const backedUp = new Map((await statesOf(all)).map((state, index) => [all[index], state]));
      await upgraded.upgrade();

      // Each engine is lost in one of two disasters, and survives the other with rows that no Backup has.
      for (const [round, lost] of [first, second].entries()) {
        const survivors = all.filter((one) => !lost.includes(one));
        for (const one of lost) await one.lose();
        for (const one of survivors) await one.insert(100 + round, 1);
        const survived = await statesOf(survivors);
        const cluster = await rebuild(all, storage, 2 + round);
        const { stdout } = await cluster.complete(`${RESTORE} --yes -o json`, 3);
        const rows = JSON.parse(stdout).restores;
        const rowOf = ({ name }) => rows.find(({ plan }) => plan === name);

        expect(lost.map(rowOf), stdout).toMatchObject(
          lost.map(() => ({ state: 'succeeded', undo: { state: 'taken' } })),
        );
        expect(await statesOf(lost)).toEqual(lost.map((one) => backedUp.get(one)));
        expect(await statesOf(survivors)).toEqual(survived);
        for (const one of survivors)
          expect(rowOf(one).message, one.name).toMatch(
            one.name === 'redis' ? /cannot tell.*accept-size/ : /has probably survived.*accept-size/,
          );
        expect(rowOf(upgraded).message).not.toContain('same data directory');
        await cluster.lose();
      }
    },
    TIMEOUT,
  );

  test(
    'restores a lost SQLite file of three tables, and leaves a vacuumed survivor and a RestoreJob from Git alone',
    async () => {
      const { resources, storage } = await startSite();
      const all = [await sqlite(resources, 'lost', TWO_TABLES), await sqlite(resources, 'kept', TWO_TABLES)];
      const [lost, kept] = all;
      for (const one of all) await one.lose().then(() => one.insert(1, 8));
      await kept.insert(1000, 20_000);
      await kept.sql(TWO_TABLES.map((name) => `DELETE FROM ${name} WHERE id >= 1000;`).join(''));
      const old = await clusterWith(all, storage);
      await old.night(1);
      const { backups } = await old.json('get backups -n shop');
      await old.lose();
      const original = await lost.state();
      await lost.lose();
      await kept.insert(100, 1).then(() => kept.sql('VACUUM'));
      const survived = await kept.state();

      const cluster = await rebuild(all, storage);
      const backupRef = { name: backups.find(({ plan }) => plan === 'kept').name };
      const apiVersion = 'backups.cozystack.io/v1alpha1';
      await cluster.apply([
        { apiVersion, kind: 'RestoreJob', metadata: { name: 'left' }, spec: { backupRef } },
      ]);
      const { stderr } = await cluster.complete('restore --lost -A --yes --wait 1h', 3);
      expect(stderr).toMatch(/Plan shop\/kept: the application has probably survived/);
      expect(await statesOf(all)).toEqual([original, survived]);
      const left = (await cluster.items('restorejobs')).find(({ metadata }) => metadata.name === 'left');
      expect(left.status).toMatchObject({
        phase: 'Pending',
        conditions: [{ reason: 'RestorePredatesBackup' }],
      });
    },
    TIMEOUT,
  );

  test(
    'is not needed if PostgreSQL with three tables loses only its volume, because the alert has the command',
    async () => {
      const { services, storage } = await startSite();
      const application = postgres(services, TWO_TABLES);
      await application.lose().then(() => application.insert(1, 8));
      const original = await application.state();
      const cluster = await clusterWith([application], storage);
      await cluster.night(1);
      await application.lose();
      await cluster.night(2);
      const [, command] = /2 of the 3 tables .*? run minutehand (restore [^,;"]*)/.exec(
        JSON.stringify(cluster.alerts()),
      );
      await cluster.complete(`${command} --wait 1h --yes`);
      expect(await application.state()).toEqual(original);
    },
    TIMEOUT,
  );

  test(
    "never follows a copy of the original's Secret from staging to the original",
    async () => {
      const { resources, storage } = await startSite();
      const application = await mysql('mariadb', resources);
      await application.lose().then(() => application.insert(1, 8));
      const staging = { ...application, name: 'staging', objects: () => stagingOf(application) };
      staging.secrets = () => ({ 'staging-login': application.secrets()['mariadb-login'] });
      const cluster = await clusterWith([application, staging], storage);
      await cluster.night(1);
      await application.insert(100, 1);
      const current = await application.state();
      const { stdout } = await cluster.complete(
        'restore plan/mariadb -n shop --target StatefulSet/staging --yes --wait 1h',
        3,
      );
      expect(stdout).toMatch(/outcome: unchanged.*--parameter service=staging/);
      expect(await application.state()).toEqual(current);
    },
    TIMEOUT,
  );

  test(
    'stops for a small lost database whose Backup has no tally, and the printed command restores it',
    async () => {
      const { services, storage } = await startSite();
      const application = postgres(services);
      await backUpAndLoseCluster([application], storage);
      const original = await application.state();
      // This makes it a record of 0.10.0.
      const [file] = globSync(join(services.bucket, 'production/shop/*.json'));
      const record = JSON.parse(readFileSync(file, 'utf8'));
      delete record.contents.tallies;
      writeFileSync(file, JSON.stringify(record));

      await application.lose();
      const cluster = await rebuild([application], storage);
      const { stdout, stderr } = await cluster.complete(`${RESTORE} --yes`, 1);
      expect(stderr).toMatch(/cannot tell.*accept-size/);
      expect(stderr).not.toContain('survived');
      await cluster.complete(`${/restore backup\/.*(?= --kubeconfig)/.exec(stdout)} --yes`);
      expect(await application.state()).toEqual(original);
    },
    TIMEOUT,
  );

  test(
    "needs the drill's flag with a read-only key, and then restores unchecked and adds no file",
    async () => {
      const { resources, services } = await startSite();
      const minio = await startMinio(resources);
      const application = postgres(services);
      await backUpAndLoseCluster([application], minio.secret);
      const [original, files] = [await application.state(), await minio.files('production/shop')];

      await application.lose();
      const cluster = await rebuild([application], await addReadOnlyKey(minio, await resources.directory()));
      expect((await cluster.complete(`${RESTORE} --yes`, 1)).stdout).toContain('--without-undo');
      expect((await cluster.complete(`${DRILL} --yes`)).stderr).toContain('restores unchecked');
      expect([await application.state(), await minio.files('production/shop')]).toEqual([original, files]);
    },
    TIMEOUT,
  );
}

const missing = [
  ...['helm', 'mariadbd', 'sqlite3', 'minio', 'mc', ...MISSING, ...MISSING_MYSQL],
  ...(existsSync(PREFIX) ? [] : ['MongoDB']),
  ...[15, 17].filter((version) => !findPostgres(version)).map((version) => `PostgreSQL ${version}`),
];
describeOnServer('a disaster with small databases', () => describeWith(missing, 'restore --lost', define));
