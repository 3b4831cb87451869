import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { HAS_MOUNTS } from '#test/cluster/backups/container.ts';
import { LAYOUTS } from '#test/support/layouts.ts';
import { MISSING_MYSQL } from '#test/system/strategies/contract/mysql-server.ts';
import { ChartSite } from '#test/system/strategies/contract/site.ts';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { findPostgres } from '#test/system/strategies/postgres-server.ts';
import { HOST_REDIS, missingFor } from '#test/system/strategies/redis-images.ts';
import { siteOf } from '#test/system/strategies/redis-site.ts';
import { networkOf } from './network.ts';
import {
  DATA,
  mysqlServers,
  postgresServers,
  redisServers,
  type Servers,
  stopServersAfterAll,
} from './servers.ts';

const MISSING = [
  ...MISSING_MYSQL,
  ...missingFor(HOST_REDIS),
  ...(findPostgres(17) ? [] : ['PostgreSQL 17']),
  ...(HAS_MOUNTS ? [] : ['root for mounts']),
];

describeWith(
  ['helm', 'rclone', 'mariadb-dump', ...MISSING],
  'a Plan with only its three fields',
  async () => {
    const resources = await suiteResources();
    const redis = await siteOf(HOST_REDIS, { sharesServers: true });
    stopServersAfterAll();
    const START = {
      postgres: postgresServers,
      mariadb: () => mysqlServers('mariadb', resources),
      mysql: () => mysqlServers('mysql', resources),
      redis: () => redisServers(redis),
    };
    const started = new Map<string, Promise<Servers>>();

    describe.each(LAYOUTS)('for the layout $name', (layout) => {
      const { truth, objects, data } = layout;
      const operated = truth.alsoApplications.filter(({ apiGroup }) => apiGroup !== 'apps');

      const references = [truth.application, ...operated];

      test.each(references)(
        'that names the $kind backs up and restores the primary, and connects to no other Service',
        async (reference) => {
          const engine = truth.engine === 'valkey' ? 'redis' : truth.engine;
          const servers = await started.getOrInsertComputed(engine, START[engine]);
          await servers.prepare(truth, data);
          const network = await networkOf(
            layout,
            join(await resources.directory(), 'hosts'),
            ...servers.ports,
          );
          const image = { ...servers.image, hosts: network.hosts };
          const setup = {
            className: truth.engine,
            application: layout.find(reference),
            secrets: data,
            image,
          };
          const site = await ChartSite.open(setup, await resources.directory());
          for (const object of objects) site.put(object);

          expect(await site.take()).toMatchObject({ ok: true });
          expect(site.newest().warnings).toBeUndefined();
          await servers.damage();
          expect(await site.restoreNewest()).toMatchObject({ ok: true });
          expect(await servers.read()).toBe(DATA);
          expect(network.strays).toBe(0);
        },
      );
    });
  },
);
