import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { withDistantSlot } from '#test/cluster/support/distant-slot.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import {
  imagePath,
  MISSING_MYSQL,
  PASSWORD,
  startServer,
} from '#test/system/strategies/contract/mysql-server.ts';
import {
  besideWriter,
  expectOneMoment,
  VISITS,
  VISITS_STATE,
} from '#test/system/strategies/contract/mysql-values.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { findPostgres, startPostgres } from '#test/system/strategies/postgres-server.ts';
import { CLAIM, databaseWorkload, guideCommands, PLAN, VALUES } from './guide.ts';
import { runPodsOfJob } from './kubelet.ts';
import { MISSING, PATH, startServices, UNPRIVILEGED } from './services.ts';
import { SERVER_OPTIONS } from './site.ts';

const APPLICATIONS = process.env['MINUTEHAND_TEST_APPLICATIONS'];
const { classes } = parse(readFileSync('charts/minutehand/values.yaml', 'utf8')).backups;
const MARKER = 'CREATE TABLE marker (id int PRIMARY KEY); INSERT INTO marker VALUES (1);';

async function postgres() {
  const { env, sql, run, stop } = await startPostgres(17);
  onTestFinished(stop);
  await sql('CREATE DATABASE app');
  const state = async () => (await run('pg_dump', ['app'])).replace(/^\\(un)?restrict .*/gm, '');
  return {
    variable: 'POSTGRES_PASSWORD',
    port: env.PGPORT,
    path: env.PATH,
    client: env,
    lose: () => sql('DROP DATABASE app'),
    sql: (text) => sql(text, 'app'),
    state,
  };
}

async function mysql(resources, format) {
  const path = await imagePath(format, await resources.directory());
  const server = await startServer(format, path, resources, [], 'Europe/Berlin');
  await server.sql('CREATE DATABASE app COLLATE utf8mb4_bin');
  const sql = (text) => server.sql(text, 'app');
  await sql(VISITS);
  /** The writer's tables have no fixed contents. */
  const state = async () => {
    const tables = (await sql('SHOW TABLES')).split('\n').filter((name) => !/^(track|vehicle)$/.test(name));
    const checks = tables.map((name) => `SHOW CREATE TABLE \`${name}\`; CHECKSUM TABLE \`${name}\`;`);
    // MySQL spells out the character set of a column that was created with a collation.
    return (await sql(checks.join('') + VISITS_STATE)).replaceAll(/ CHARACTER SET \w+(?= COLLATE)/g, '');
  };
  const client = { PATH: server.path, DB_HOST: '127.0.0.1', DB_PORT: server.port, MYSQL_PWD: PASSWORD };
  const lose = () => server.sql('DROP DATABASE app');
  return { ...server, client, lose, variable: 'MYSQL_ROOT_PASSWORD', sql, state, hasWriter: true };
}

async function sqlite({ directory }) {
  const data = await directory();
  const sql = async (input) =>
    (await execa('env', [...UNPRIVILEGED, 'sqlite3', '-bail', 'app.db'], { input, cwd: data, env: { PATH } }))
      .stdout;
  const annotations = {
    'minutehand.dev/parameter.dataClaim': 'data',
    'minutehand.dev/parameter.path': 'app.db',
  };
  return { variable: 'UNUSED', claims: { data }, annotations, sql, state: () => sql('.dump') };
}

async function define() {
  const resources = await suiteResources();
  let server: ApiServer;
  let services: Awaited<ReturnType<typeof startServices>>;
  const { kubectl, items, install, installedTick, minutehand, work } = guideCommands(() => server);
  beforeAll(async () => {
    server = await sharedServer();
    services = await startServices(server.start);
    await kubectl('create namespace shop');
    await kubectl('create serviceaccount default');
    for (const name of ['backup-s3', 'login']) await kubectl(`create secret generic ${name}`);
    await kubectl('create -f -', {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data' },
      spec: CLAIM,
    });
    await kubectl('label namespace shop pod-security.kubernetes.io/enforce=restricted');
    await install(VALUES.replace('backups/production', 'backups'));
  });
  afterAll(async () => {
    await services?.stop();
  });

  /** Applies the guide's Plan for a class, and takes a Backup. */
  async function backUp(name, { variable, port = '', path, claims, annotations }) {
    const secrets = {
      'backup-s3': services.secrets['backup-s3'],
      login: { host: '127.0.0.1', port, admin: PASSWORD },
    };
    const { image, defaultVersion } = classes[name];
    const images = { [image.replace('{newerVersion}', defaultVersion)]: path };
    const run = async (line) => {
      await minutehand(`${line} -n shop`);
      await work(secrets, claims, images);
    };
    const plan = parse(withDistantSlot(PLAN).replace(/db(-postgresql)?\b/g, name));
    plan.spec.backupClassName = name;
    // The guide's check is for its own PostgreSQL database, which three-steps.test.ts has.
    delete plan.metadata.annotations['minutehand.dev/verify-check'];
    Object.assign(plan.metadata.annotations, annotations);
    await kubectl('create -f -', databaseWorkload(name, variable));
    await until('Plans are served', () => kubectl('apply -f -', plan).catch(() => undefined));
    await run(`run plan/${name}`);
    const { backups } = JSON.parse(await minutehand('get backups -n shop -o json'));
    const backup = backups.find((one) => one.plan === name);
    const restores = async () =>
      (await items('restorejobs')).filter(({ spec }) => spec.backupRef.name === backup.name);

    /** Runs a restore that fails under the real Job controller. Returns the number of its pods, and its message. */
    async function failRestore(flags: string) {
      const tick = await installedTick();
      await minutehand(`restore backup/${backup.name} --yes --without-undo -n shop ${flags}`.trim());
      await tick();
      const { metadata } = (await restores()).find(({ status }) => status.phase === 'Running');
      const controller = await server.controllerManager(['job-controller']);
      onTestFinished(() => controller.stop());
      const job = { namespace: 'shop', name: `${metadata.name}-restore` };
      const pods = await runPodsOfJob(server, job, secrets, claims, images);
      await tick();
      const failed = (await restores()).find(({ status }) => status.phase === 'Failed');
      return { pods, message: failed?.status.message };
    }
    return { backup, run, restores, failRestore };
  }

  /** Returns the command that `download` prints. */
  async function download(plan: string): Promise<string> {
    const to = `${await resources.directory()}/it's`;
    const printed = await minutehand(`download plan/${plan} -n shop --source ${services.bucket} --to ${to}`);
    return printed.slice(printed.indexOf(':\n') + 2);
  }

  const failedOnce = (cause: string) => ({
    pods: 1,
    message: expect.stringMatching(new RegExp(`^container restore exited with 1: .*${cause}`)),
  });

  test.each([
    ['postgres-17', 'postgres.sql', postgres],
    ['mariadb', 'mysql.sql', mysql],
    ['mysql', 'mysql.sql', mysql],
    ['sqlite', 'sqlite.sql', sqlite],
  ])(
    'with the class %s backs up, tests and restores exactly, runs a refused restore once, and loads a download',
    async (name, file, start) => {
      const database = await start(resources, name);
      const { sql, state, hasWriter } = database;
      if (APPLICATIONS) await sql(readFileSync(join(APPLICATIONS, file), 'utf8'));
      await sql(MARKER);
      const original = await state();
      const take = () => backUp(name, database);
      const { backup, run, restores, failRestore } = await (hasWriter ? besideWriter(sql, take) : take());
      expect([backup.verification.result, backup.warnings, backup.contents.databases.length]).toEqual([
        'Passed',
        undefined,
        1,
      ]);
      await sql('DELETE FROM marker; CREATE TABLE later (id int);');
      await run(`restore backup/${backup.name} --yes --without-undo`);
      expect(await state()).toEqual(original);
      if (hasWriter) await expectOneMoment(sql);
      expect((await restores()).map(({ status }) => status.phase)).toEqual(['Succeeded']);
      expect(await failRestore('--parameter capacity=1k')).toEqual(failedOnce('The restore needs '));

      await database.lose?.();
      const { stdout } = await execa('/bin/sh', ['-c', await download(name)], {
        env: database.client,
        input: '.dump',
      });
      expect(name === 'sqlite' ? stdout : await state()).toEqual(original);
    },
  );
}

const PROGRAMS = [
  'helm',
  'mariadbd',
  'sqlite3',
  ...MISSING,
  ...MISSING_MYSQL,
  ...(findPostgres(17) ? [] : ['PostgreSQL 17']),
];
describeOnServer('backups from the chart', () => describeWith(PROGRAMS, "the guide's Plan", define), {
  ...SERVER_OPTIONS,
  also: ['kube-controller-manager'],
});
