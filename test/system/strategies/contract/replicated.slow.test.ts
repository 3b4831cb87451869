import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { until } from '#test/cluster/support/until.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { useServer } from '#test/system/strategies/postgres-backup.ts';
import { findPostgres, type Postgres, startPostgres } from '#test/system/strategies/postgres-server.ts';
import { stateOf } from '#test/system/strategies/postgres-state.ts';
import { REDIS_7_ALPINE } from '#test/system/strategies/redis-images.ts';
import { describeOn, HOST, siteOf } from '#test/system/strategies/redis-site.ts';
import { divertWriters, seeded, startBalancer } from './balancer.ts';
import { type Role, succeeds } from './contract.ts';
import { prepareShop } from './mysql-engine.ts';
import { imagePath, PASSWORD, type Server, startServer } from './mysql-server.ts';
import { Database, OWNER, PACKAGED } from './postgres.ts';
import { prepareServer } from './redis.ts';
import { describeReplicated } from './replicated.ts';
import { ChartSite } from './site.ts';

const ADMINISTRATOR: Role = 'the administrator';

describeWith(['mariadbd', 'mariadb-dump', 'helm'], 'MariaDB with replicas', async () => {
  const resources = await suiteResources();
  let primary: Server;
  let replicas: Server[];
  beforeAll(async () => {
    const path = await imagePath('mariadb', await resources.directory());
    const start = (id: number) =>
      startServer('mariadb', path, resources, [
        '--log-bin=binlog',
        '--log-bin-trust-function-creators',
        `--server-id=${id}`,
      ]);
    [primary, ...replicas] = await Promise.all([1, 2, 3].map(start));
    await onReplicas(`CHANGE MASTER TO MASTER_HOST = '${HOST}', MASTER_PORT = ${primary.port},
      MASTER_USER = 'root', MASTER_PASSWORD = '${PASSWORD}'; START REPLICA`);
    // The first replica stays writable for every user.
    await replicas[1].sql('SET GLOBAL read_only = 1');
  });
  const onReplicas = (text: string) => Promise.all(replicas.map((one) => one.sql(text)));

  async function prepare(role = ADMINISTRATOR) {
    const subject = await prepareShop(primary, role);
    // A replica disables the events that it receives, so its state would differ.
    await subject.sql('DROP EVENT nightly');
    subject.change = () =>
      subject.sql('DELETE FROM orders WHERE id = 2; CREATE TABLE later (id int PRIMARY KEY)');
    return {
      subject,
      primary: primary.port,
      replicas: replicas.map(({ port }) => port),
      pointAt: (port: string) => Object.assign(subject.setup.secrets.db, { port }),
      async replicaStates() {
        const position = await primary.sql('SELECT @@gtid_binlog_pos');
        expect(await onReplicas(`SELECT master_gtid_wait('${position}', 20)`), 'replication').toEqual([
          '0',
          '0',
        ]);
        // A replica logs only what a client has written on it.
        expect(await onReplicas('SELECT @@gtid_binlog_pos'), 'writes on replicas').toEqual(['', '']);
        return Promise.all(replicas.map((one) => one.state()));
      },
      async diverge() {
        await onReplicas('STOP REPLICA');
        onTestFinished(async () => void (await onReplicas('START REPLICA')));
        await subject.sql('DELETE FROM orders');
      },
    };
  }
  describeReplicated({ prepare, findsPrimary: true }, resources.directory);

  test("a user that may not read the replica's status does not restore onto it", async () => {
    const { subject, pointAt, replicaStates } = await prepare(OWNER);
    const site = await ChartSite.open(subject.setup, await resources.directory());
    succeeds(await site.take());
    await replicaStates();
    pointAt(replicas[0].port);
    expect((await site.restoreNewest()).message).toMatch(/is a replica.*was not changed/);
    await replicaStates();
  });
});

describeWith(['helm'], 'PostgreSQL with standbys', () => {
  describe.skipIf(!findPostgres(17))('17', async () => {
    const { directory } = await suiteResources();
    const primary = useServer(17, { settings: PACKAGED });
    const standbys: Postgres[] = [];
    beforeAll(async () => {
      // The checkpoint of a second base backup can remove the log that the first has yet to reserve.
      while (standbys.length < 2) standbys.push(await startPostgres(17, { primary: primary.env.PGPORT }));
    });
    afterAll(() => Promise.all(standbys.map((one) => one.stop())));
    // A standby's sequences are ahead of the primary's, so the data has none.
    const TABLES = 'CREATE TABLE item(id int PRIMARY KEY); INSERT INTO item VALUES (1), (2), (3)';
    const onStandbys = (text: string) => Promise.all(standbys.map((one) => one.sql(text)));

    async function prepare(role = ADMINISTRATOR) {
      const subject = await Database.on(primary, role, TABLES);
      subject.change = () => subject.sql('DELETE FROM item WHERE id = 2; CREATE TABLE later()');
      return {
        subject,
        primary: primary.env.PGPORT,
        replicas: standbys.map(({ env }) => env.PGPORT),
        pointAt: (PGPORT: string) => subject.pointAt({ ...primary, env: { ...primary.env, PGPORT } }),
        async replicaStates() {
          const position = await primary.sql('SELECT pg_current_wal_lsn()');
          const query = `SELECT pg_last_wal_replay_lsn() >= '${position}'`;
          await until('the replay', async () => (await onStandbys(query)).join() === 't,t' || undefined);
          return Promise.all(standbys.map((one) => stateOf(one, 'app', 'app')));
        },
        async diverge() {
          await onStandbys('SELECT pg_wal_replay_pause()');
          onTestFinished(async () => void (await onStandbys('SELECT pg_wal_replay_resume()')));
          await subject.sql('DELETE FROM item WHERE id = 1');
        },
      };
    }
    describeReplicated({ prepare, findsPrimary: true }, directory);

    test("an owner's restore in place drops a table that the standbys behind its Service lack", async () => {
      const servers = await prepare(OWNER);
      const { subject } = servers;
      const site = await ChartSite.open(subject.setup, await directory());
      succeeds(await site.take());
      const original = await subject.state();
      await servers.replicaStates();
      await servers.diverge();
      await subject.change();
      servers.pointAt((await startBalancer(seeded([servers.primary, ...servers.replicas], 2))).port);
      await site.use(subject.setup);
      succeeds(await site.restoreNewest());
      expect(await subject.state()).toEqual(original);
    });

    test('a role with a limit of one connection is backed up, and the skipped check is recorded', async () => {
      const { subject } = await prepare(OWNER);
      await primary.sql('ALTER ROLE app CONNECTION LIMIT 1');
      onTestFinished(async () => void (await primary.sql('ALTER ROLE app CONNECTION LIMIT -1')));
      const site = await ChartSite.open(subject.setup, await directory());
      succeeds(await site.take());
      expect(site.newest().contents.unchecked).toEqual([expect.stringContaining('connection limit')]);
    });
  });
});

describeWith(['helm'], 'Redis with replicas', () => {
  describeOn([REDIS_7_ALPINE], REDIS_7_ALPINE.name, async () => {
    const site = await siteOf(REDIS_7_ALPINE);

    async function prepare() {
      const subject = await prepareServer('redis-7', site, ADMINISTRATOR);
      // DEBUG POPULATE, which the usual change runs, is not replicated.
      subject.change = () => subject.server.send('del key:1', 'set stray 1');
      const primary = subject.secret.port;
      const options = `--replicaof ${HOST} ${primary} --masterauth pass --replica-read-only no`.split(' ');
      const replicas = [await subject.start([], options), await subject.start([], options)];
      return {
        subject,
        primary,
        replicas: replicas.map(({ secret }) => secret['REDIS_PORT']),
        pointAt: (port: string) => Object.assign(subject.secret, { port }),
        async replicaStates() {
          for (const one of replicas) await one.shows('master_link_status:up');
          const replies = await subject.server.send('set passing 1', 'del passing', 'wait 2 20000');
          expect(replies).toMatch(/\(integer\) 2$/);
          return Promise.all(replicas.map((one) => one.state()));
        },
        diverge: () => Promise.all(replicas.map((one) => one.send('del key:2'))),
      };
    }
    describeReplicated({ prepare, findsPrimary: false }, site.directory);

    test.each(['+eval', '-eval'])(
      'with %s, a replica that gets only connections that would write stays equal to the primary',
      async (rule) => {
        const { subject, primary, replicas, pointAt, replicaStates } = await prepare();
        const chart = await ChartSite.open(subject.setup, await site.directory());
        await replicaStates();
        await subject.server.send(`acl setuser default ${rule}`);
        pointAt(primary);
        succeeds(await chart.take());
        const original = await subject.state();
        await subject.change();
        const balancer = await divertWriters(primary, replicas[0]);
        pointAt(balancer.port);
        succeeds(await chart.restoreNewest());
        expect(balancer.diverted()).toBeGreaterThan(2);
        expect([await subject.state(), ...(await replicaStates())]).toEqual([original, original, original]);
      },
    );
  });
});
