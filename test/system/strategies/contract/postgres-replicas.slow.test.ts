import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { until } from '#test/cluster/support/until.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { useServer } from '#test/system/strategies/postgres-backup.ts';
import { findPostgres, type Postgres, startPostgres } from '#test/system/strategies/postgres-server.ts';
import { stateOf } from '#test/system/strategies/postgres-state.ts';
import { seeded, startBalancer } from './balancer.ts';
import { type Role, succeeds } from './contract.ts';
import { Database, OWNER, PACKAGED } from './postgres.ts';
import { describeReplicated } from './replicated.ts';
import { ChartSite } from './site.ts';

const ADMINISTRATOR: Role = 'the administrator';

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
