import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { HOST } from '#test/system/strategies/redis-site.ts';
import { type Role, succeeds } from './contract.ts';
import { prepareShop } from './mysql-engine.ts';
import { imagePath, PASSWORD, type Server, startServer } from './mysql-server.ts';
import { OWNER } from './postgres.ts';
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
      stateWithoutDraft: () => primary.stateWith('--ignore-table=shop.minutehand_restore_draft'),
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
