import { expect, test } from 'vitest';
import { describeWith } from '#test/system/strategies/pods.ts';
import { REDIS_7_ALPINE } from '#test/system/strategies/redis-images.ts';
import { describeOn, HOST, siteOf } from '#test/system/strategies/redis-site.ts';
import { divertWriters } from './balancer.ts';
import { type Role, succeeds } from './contract.ts';
import { prepareServer } from './redis.ts';
import { describeReplicated } from './replicated.ts';
import { ChartSite } from './site.ts';

const ADMINISTRATOR: Role = 'the administrator';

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
