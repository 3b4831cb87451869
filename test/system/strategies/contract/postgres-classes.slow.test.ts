import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { describeWith, suiteResources } from '#test/system/strategies/pods.ts';
import { useServer } from '#test/system/strategies/postgres-backup.ts';
import { findPostgres, TOOLS } from '#test/system/strategies/postgres-server.ts';
import { ROLES, type Role, succeeds } from './contract.ts';
import { ImageSite } from './image-site.ts';
import { cluster, Database, OWNER } from './postgres.ts';
import { statefulSet } from './site.ts';

const PGVECTOR = {
  className: 'pgvector',
  image: 'pgvector/pgvector:0.8.1-pg17',
  classImage: /\/pgvector\/pgvector:.*pg17/,
  asAdministrator: 'CREATE EXTENSION vector',
  asOwner: `
    CREATE TABLE notes(id serial PRIMARY KEY, dense vector(3), half halfvec(2), sparse sparsevec(5));
    INSERT INTO notes(dense, half, sparse)
      SELECT ARRAY[n / 7.0, 1e-30 * n, -n], ARRAY[n / 3.0, 1], format('{2:%s}/5', n / 9.0)::sparsevec
      FROM generate_series(1, 200) n;
    CREATE INDEX ON notes USING hnsw (dense vector_l2_ops) WITH (m = 8);
    CREATE INDEX ON notes USING ivfflat (half halfvec_l2_ops) WITH (lists = 2);`,
  check: "SELECT id = 7 FROM notes ORDER BY dense <-> '[1,0,-7]' LIMIT 1",
};

/** It needs more than the default of 64 MB. The view fails if a later statement still has the larger setting. */
const LARGE_INDEX = `
  CREATE TABLE passage(id int, embedding vector(1536));
  INSERT INTO passage SELECT n, ARRAY[n % 97, n % 89, n] || array_fill(1, ARRAY[1533]) FROM generate_series(1, 300) n;
  CREATE MATERIALIZED VIEW memory AS SELECT 1 / (current_setting('maintenance_work_mem') = '64MB')::int;
  SET maintenance_work_mem = '256MB';
  CREATE INDEX ON passage USING ivfflat (embedding vector_l2_ops) WITH (lists = 250);`;

const POSTGIS = {
  className: 'postgis',
  image: 'postgis/postgis:17-3.5',
  classImage: /\/cloudnative-pg\/postgis:17-/,
  // The image creates these extensions. The second and fourth also change the database's search_path.
  asAdministrator: `
    CREATE EXTENSION postgis; CREATE EXTENSION postgis_topology;
    CREATE EXTENSION fuzzystrmatch; CREATE EXTENSION postgis_tiger_geocoder;
    INSERT INTO spatial_ref_sys(srid, auth_name, proj4text) VALUES (990001, 'shop', '+proj=tmerc +lon_0=9 +ellps=GRS80');
    SELECT tiger.set_geocode_setting('debug_geocode_address', 'true');`,
  asOwner: `
    CREATE TABLE notes(id serial PRIMARY KEY, place geometry(Point, 990001), route geography(LineString));
    INSERT INTO notes(place, route) SELECT ST_Point(n / 7.0, n, 990001), 'LINESTRING(0 0, 1 1.1)' FROM generate_series(1, 200) n;
    CREATE INDEX ON notes USING gist (place);
    CREATE INDEX ON notes USING gist (route);`,
  /** Only an administrator can change the catalog of topologies. It is large, so a parallel load of its layers would overtake it. */
  afterwards: `
    INSERT INTO topology.topology(name, srid, precision) SELECT n, 0, 0 FROM generate_series(1, 30000) n;
    SELECT topology.CreateTopology('parcels', 990001);
    CREATE TABLE parcel(id int);
    SELECT topology.AddTopoGeometryColumn('parcels', 'public', 'parcel', 'shape', 'POLYGON');
    INSERT INTO parcel VALUES (1, topology.toTopoGeom('SRID=990001;POLYGON((0 0, 0 1, 1 1, 0 0))', 'parcels', 1));`,
  check: 'SELECT id = 7 FROM notes ORDER BY place <-> ST_Point(1, 7, 990001) LIMIT 1',
};

const prefixOf = (className: string) => join(TOOLS, `${className}-17`);
const MISSING = [PGVECTOR, POSTGIS]
  .map(({ className }) => className)
  .filter((one) => !existsSync(prefixOf(one)));

describeWith(
  ['helm', 'rclone', 'busybox', ...MISSING, ...(findPostgres(17) ? [] : ['PostgreSQL 17'])],
  'PostgreSQL',
  async () => {
    const { directory } = await suiteResources();
    const stock = useServer(17);

    describe.each([PGVECTOR, POSTGIS])('with $className', (extension) => {
      const server = useServer(17, { prefix: prefixOf(extension.className) });

      async function given(role: Role, className = extension.className) {
        const db = await Database.on(server, role, '');
        await server.sql(extension.asAdministrator, 'app');
        await db.sql(extension.asOwner);
        if (role !== OWNER) await server.sql(extension.afterwards ?? '', 'app');
        const operated = cluster('1Gi');
        // CloudNativePG requires a tag that starts with the server's version.
        const imageName = extension.image.replace(/:.*/, ':17');
        const application =
          role === OWNER
            ? { ...operated, spec: { ...operated.spec, imageName } }
            : statefulSet('1Gi', { image: extension.image });
        const images = [
          [extension.classImage, server.env.PATH],
          [/\/library\/postgres:17$/, stock.env.PATH],
        ] as const;
        const site = await ImageSite.with(images, { ...db.setup, className, application }, await directory());
        return { db, site };
      }

      test.each(ROLES)('a Backup of %s passes its test and restores exactly', async (role) => {
        const { db, site } = await given(role);
        // pg_dump reads the tables of the schemas tiger and topology, which belong to the administrator.
        if (role === OWNER && extension === POSTGIS) {
          const { message } = await site.take();
          await server.sql(/GRANT \w+ TO \S+/.exec(message)?.[0] ?? expect.fail(message));
        }
        await site.takeAndTest(extension.check);
        const original = await db.state();
        await db.sql('DELETE FROM notes WHERE id > 5; CREATE TABLE later()');
        if (role !== OWNER) await server.sql('DROP DATABASE app (FORCE)');
        succeeds(await site.restoreNewest());
        expect(await db.state()).toEqual(original);
        expect(await db.sql(extension.check)).toBe('t');
      });

      if (extension === PGVECTOR)
        test("an IVFFlat index that exceeds the server's memory restores, and a larger one names indexMemoryMB", async () => {
          const { db, site } = await given('the administrator');
          await db.sql(LARGE_INDEX);
          await site.takeAndTest(extension.check);
          const original = await db.state();
          succeeds(await site.restoreNewest());
          expect(await db.state()).toEqual(original);

          await site.use({ ...site.setup, parameters: { indexMemoryMB: '65' } });
          const advice = { ok: false, message: expect.stringMatching(/is 65 MB.*parameter\.indexMemoryMB/) };
          expect(await site.verify()).toEqual(advice);
          expect(site.last.job.spec.template.spec.containers[0].resources.limits.memory).toBe('1089Mi');
          expect(await site.restoreNewest()).toMatchObject({ ...advice, outcome: 'unchanged' });
          expect((await site.restoreNewest({ indexMemoryMB: '1GB' })).message).toContain('such as 512');
          succeeds(await site.restoreNewest({ indexMemoryMB: '300', restoreMode: 'merge' }));
        });

      test('a Backup of the class postgres fails its test, which names the right class', async () => {
        const { site } = await given('the administrator', 'postgres');
        succeeds(await site.take());
        expect(await site.verify()).toEqual({
          ok: false,
          message: expect.stringContaining(`backupClassName to ${extension.className};`),
        });
      });
    });
  },
);
