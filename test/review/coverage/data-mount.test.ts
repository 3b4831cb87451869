import { expect, test } from 'vitest';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { claim, deployment, dumpPlan, serverPod } from './objects.ts';

const PGDATA = { env: [{ name: 'PGDATA', value: '/srv/store/17' }] };

test.each([
  ['postgres', 'postgres:17', '/var/lib/postgresql/data', {}, ['data']],
  ['postgres', 'team/db:1', '/bitnami/postgresql', {}, ['data']],
  ['postgres', 'postgres:17', '/srv/store', PGDATA, ['data']],
  ['postgres', 'postgres:17', '/postgres-backups', {}, []],
  ['postgres', 'team/db:1', '/var/lib/mysql', {}, []],
  ['mariadb', 'mariadb:11.4', '/var/lib/mysql/', {}, ['data']],
  ['redis', 'redis:8', '/data', {}, ['data']],
  ['redis', 'redis:8', '/store', { args: ['--dir', '/store'] }, ['data']],
  ['redis', 'team/web:1', '/data', {}, []],
  ['mongodb', 'mongo:8', '/data/db', {}, ['data']],
  ['mongodb', 'bitnami/mongodb:8.0', '/bitnami/mongodb', {}, ['data']],
])('a %s Plan for %s with a claim at %s and %j selects %j', async (format, image, path, more, expected) => {
  const server = deployment({}, serverPod(path, { image, ...more }));
  const objects = [claim(), claim({ name: 'uploads' }), server, ...dumpPlan(format)];
  const { json } = await runOnObjects(['coverage'], objects, { now: '2026-11-30T10:00:00Z' });
  const selected = json.data.filter(({ reason }) => reason !== 'NoBackup');
  expect(selected).toMatchObject(expected.map((name) => ({ name, reason: 'BackedUp' })));
});
