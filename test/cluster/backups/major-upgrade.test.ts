import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { compareRestorePoints } from '#backups/restore/restore-point.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import {
  findPostgres,
  PASSWORD,
  type Postgres,
  pgUpgrade,
  type ServerOptions,
  shutDown,
  startPostgres,
} from '#test/system/strategies/postgres-server.ts';
import { stateOf } from '#test/system/strategies/postgres-state.ts';
import type { Images, Secrets } from './kubelet.ts';
import { MISSING, startServices } from './services.ts';
import { FURTHER_SCHEMAS, installSite, SERVER_OPTIONS, type Site } from './site.ts';

const [OLD, NEW] = [15, 17];
const SHOP = `
  CREATE TYPE size AS ENUM ('small', 'large');
  CREATE TABLE item (id serial PRIMARY KEY, name text NOT NULL, size size) PARTITION BY RANGE (id);
  CREATE TABLE item_all PARTITION OF item DEFAULT;
  CREATE TABLE sale (id bigint GENERATED ALWAYS AS IDENTITY, item int REFERENCES item, tags text[]);
  CREATE VIEW first_tags AS SELECT name, tags[1:2] FROM sale JOIN item ON item = item.id;
  INSERT INTO item (name, size) SELECT md5(n::text), 'small' FROM generate_series(1, 500) n;
  INSERT INTO sale (item, tags) SELECT id, '{a,b,c}' FROM item;`;
const DAMAGE = `SET client_min_messages = warning;
  SELECT 'TRUNCATE ' || string_agg(oid::regclass::text, ', ') || ' CASCADE' FROM pg_class WHERE relkind = 'r' AND oid >= 16384 \\gexec
  CREATE TABLE public.added (id int); CREATE VIEW public.added_view AS TABLE public.added;`;

const images: Images = {};
const secrets: Secrets = { 'orders-backup': {} };
let services: Awaited<ReturnType<typeof startServices>>;
let site: Site;

const newest = async () => (await site.points()).sort(compareRestorePoints)[0];
const connection = ({ env: { PGHOST, PGPORT } }: Postgres, PGUSER: string) => ({
  PGHOST,
  PGPORT,
  PGUSER,
  PGPASSWORD: PASSWORD,
  PGDATABASE: 'shop',
});

async function start(version: number, options?: ServerOptions) {
  const server = await startPostgres(version, options);
  onTestFinished(async () => {
    // `stop` knows only the first process, and an upgrade starts another.
    await shutDown(server).catch(() => undefined);
    await server.stop();
  });
  images[`postgres:${version}`] = server.env.PATH;
  return server;
}

async function upgrade(old: Postgres) {
  const next = await start(NEW);
  await pgUpgrade(old, next);
  return next;
}

/** Runs the command and its Job, which must succeed with the new image. */
async function withNewImage(line: string) {
  const known = await site.list(JOB);
  await site.minutehand(`${line} --parameter image=postgres:${NEW}`);
  expect(await site.work()).toEqual([]);
  expect(await site.imagesSince(known)).toEqual([`postgres:${NEW}`]);
}

async function backUpAndUpgrade(_name: string, sql: string) {
  const primary = await start(OLD);
  await primary.sql(`CREATE ROLE app LOGIN PASSWORD '${PASSWORD}'; CREATE DATABASE shop OWNER app`);
  await primary.sql(sql, 'shop', 'app');
  const standby = await start(OLD, { primary: primary.env.PGPORT });
  await until(
    'the standby streams',
    async () =>
      (await standby.sql("SELECT 1 FROM pg_stat_wal_receiver WHERE status = 'streaming'")) || undefined,
  );
  secrets['orders-backup'] = connection(standby, 'app');
  secrets['orders-restore'] = connection(primary, 'app');
  await site.setParameter('image', `postgres:${OLD}`);
  await site.kubectl(`set image statefulset/orders *=postgres:${OLD}`);
  expect([...(await site.nextSlot()), ...(await site.work())]).toEqual([]);
  const { key, notes, warnings, verification } = await newest();
  expect([notes, warnings]).toEqual([expect.stringContaining('standby that was up to date'), undefined]);
  const healthy = { health: 'healthy', verification: { backup: key.name, result: 'Passed' } };
  expect(await site.health()).toMatchObject(healthy);

  // A standby's sequences are up to 32 values ahead of the primary's, so the standby has the expected content.
  const { content } = await stateOf(standby, 'shop', 'app');
  await shutDown(standby);
  const upgraded = await upgrade(primary);
  const state = () => stateOf(upgraded, 'shop', 'app');
  const expected = { ...(await state()), content };
  secrets['orders-backup'] = connection(upgraded, 'app');
  await site.setParameter('image', `postgres:${NEW}`);
  await site.kubectl(`set image statefulset/orders *=postgres:${NEW}`);
  await withNewImage(`verify backup/${key.name}`);
  expect((await newest()).verification).not.toEqual(verification);
  expect(await site.health()).toMatchObject(healthy);

  for (const role of ['app', 'postgres']) {
    await upgraded.sql(DAMAGE, 'shop', 'app');
    expect((await state()).readable).not.toEqual(expected.readable);
    secrets['orders-restore'] = connection(upgraded, role);
    await withNewImage(`restore backup/${key.name} --yes --without-undo`);
    expect(await state(), role).toEqual(expected);
  }
}

const missing = [
  ...MISSING,
  ...[OLD, NEW].filter((one) => !findPostgres(one)).map((one) => `PostgreSQL ${one}`),
];
if (missing.length > 0) test.skip(`a major upgrade: needs ${missing.join(', ')}`);
else
  describeOnServer(
    'a major upgrade',
    () => {
      beforeAll(async () => {
        const server = await sharedServer();
        services = await startServices(server.start);
        secrets['backup-s3'] = services.secrets['backup-s3'];
        site = await installSite(server, { secrets, images });
        await site.kubectl('delete plan sessions');
        // The schemas differ in size.
        await site.annotate('accept-size=2100-01-01T00:00:00Z');
      });
      afterAll(() => services?.stop());
      test.each([...FURTHER_SCHEMAS, ['a shop', SHOP]])(
        `%s from a ${OLD} standby is verified and restored exactly on ${NEW} as owner and superuser`,
        { timeout: 600_000 },
        backUpAndUpgrade,
      );
    },
    SERVER_OPTIONS,
  );
