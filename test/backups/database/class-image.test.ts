import { expect, test } from 'vitest';
import { withServerImage } from '#backups/database/class-image.ts';
import { engineIn } from '#backups/database/engine.ts';
import { LAYOUTS } from '#test/support/layouts.ts';

function server(image, { labels = {}, env = [] } = {}) {
  const containers = [{ image: 'quay.io/example/postgres-exporter:v0.15' }, { image, env }];
  const template = { metadata: { labels }, spec: { containers } };
  return { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec: { template } };
}
const labelled = (name, version) => ({
  labels: { 'app.kubernetes.io/name': name, 'app.kubernetes.io/version': version },
});
const imageFor = (image, application, engine = engineIn(image)) =>
  withServerImage({ image, imagePattern: image.replace(/\d+(?=\D*$)/, '{version}') }, engine, application)[
    'image'
  ];

test.each([
  ['postgres:18', 'postgres:16.4-alpine', 'postgres:16'],
  ['postgres:18', 'docker.io/bitnami/postgresql:15.4.0-debian-11-r0', 'postgres:15'],
  ['postgres:18', 'pgvector/pgvector:0.8.1-pg17', 'postgres:17'],
  ['postgres:18', 'ghcr.io/immich-app/postgres:14-vectorchord0.4.3', 'postgres:14'],
  ['postgres:18', 'postgres:17@sha256:0a', 'postgres:17'],
  ['postgres:18-alpine', 'postgres:16', 'postgres:16-alpine'],
  ['mirror.example:5000/postgres:18', 'other.example/postgres:16', 'mirror.example:5000/postgres:16'],
  ['pgvector/pgvector:pg18', 'postgres:16', 'pgvector/pgvector:pg16'],
  ['redis:8', 'redis:7.0.15', 'redis:7.0'],
  ['redis:8', 'redis:7-alpine', 'redis:7'],
  ['valkey/valkey:9', 'docker.io/bitnami/valkey:8.1.3-debian-12-r3', 'valkey/valkey:8.1'],
  ['postgres:18', 'postgres:latest', 'postgres:18'],
  ['postgres:18', 'registry.example/postgres:2026.1', 'postgres:18'],
  ['postgres:18', 'registry.example/database:12', 'postgres:18'],
  ['redis:8', 'valkey/valkey:9', 'redis:8'],
  ['postgres:18', 'registry.example/team/postgres:2.3', 'postgres:18'],
  ['postgres:18', 'registry.example/postgres:24', 'postgres:18'],
  ['postgres:18', 'team/postgres:24', 'postgres:18'],
  ['redis:8', 'registry.example/redis:7.1', 'redis:8'],
  ['postgres:18', 'postgres:20.1', 'postgres:20'],
  ['postgres:18', 'mirror.example/hub/library/postgres:20', 'postgres:20'],
  ['postgres:18', 'tensorchord/vchord-postgres:pg16-v0.4.3', 'postgres:16'],
  ['postgres:18', 'tensorchord/pgvecto-rs:pg14-v0.2.0', 'postgres:14'],
  ['postgres:18', 'citusdata/citus:13.0', 'postgres:18'],
  ['mongo:8', 'mongo:7.0.14-jammy', 'mongo:7.0'],
  ['mongo:8', 'mongodb/mongodb-community-server:9.0.4-ubi9', 'mongo:9.0'],
  ['mongo:8', 'bitnami/mongodb:8.0.13-debian-12-r0', 'mongo:8.0'],
])('a class with %s, for a server with %s, runs %s', (image, running, expected) => {
  expect(imageFor(image, server(running))).toBe(expected);
});

test.each([
  [
    "a digest and the label of the database's chart",
    'postgres:17',
    server('bitnami/postgresql@sha256:0a', labelled('postgresql', '17.6.0')),
  ],
  [
    'the tag latest and that label',
    'postgres:18',
    server('bitnami/postgresql:latest', labelled('postgresql', '17.6.0')),
  ],
  ['no tag and that label', 'postgres:18', server('postgres', labelled('postgresql', '17.6.0'))],
  [
    "the label of an application's chart",
    'postgres:18',
    server('postgres@sha256:0a', labelled('wiki', '16.5')),
  ],
  [
    'a label that contradicts the tag',
    'postgres:16',
    server('postgres:16', labelled('postgresql', '17.6.0')),
  ],
  ["Spilo's variable", 'postgres:15', server('spilo-17:4.0', { env: [{ name: 'PGVERSION', value: '15' }] })],
])('with %s, the class postgres runs %s', (_, expected, application) => {
  expect(imageFor('postgres:18', application)).toBe(expected);
});

test.each([
  ['mysql:8.4', 'mysql:9.6.0', 'mysql:9.6'],
  ['mysql:8.4', 'mysql:26.7.0', 'mysql:26.7'],
  ['mysql:8.4', 'mysql:8.0.39', 'mysql:8.4'],
  ['mysql:8.4', 'mysql:5.7', 'mysql:8.4'],
  ['mysql:8.4', 'registry.example/mysql:24', 'mysql:8.4'],
  ['mariadb:11.4', 'bitnami/mariadb:11.8.3-debian-12-r0', 'mariadb:11.8'],
  ['mariadb:11.4', 'mariadb:11', 'mariadb:11'],
  ['mariadb:11.4', 'mariadb:10.11', 'mariadb:11.4'],
  ['mariadb:11.4', 'mysql:26.7', 'mariadb:11.4'],
])('a class with {newerVersion} and %s, for a server with %s, runs %s', (image, running, expected) => {
  const parameters = { image, imagePattern: image.replace(/:.*/, ':{newerVersion}') };
  expect(withServerImage(parameters, engineIn(image), server(running))['image']).toBe(expected);
});

test.each([
  ['16', 'postgres:16'],
  ['16.4', 'postgres:16'],
  ['16-alpine', 'postgres:17'],
  ['16.@sha256:0a', 'postgres:17'],
  ['latest', 'postgres:17'],
])('with serverVersion %s and the tag 17, the class postgres runs %s', (serverVersion, expected) => {
  const parameters = { image: 'postgres:18', imagePattern: 'postgres:{version}', serverVersion };
  expect(withServerImage(parameters, 'postgres', server('postgres:17'))['image']).toBe(expected);
});

const listening = (containerPort) => ({ ports: [{ containerPort }] });
const mounting = (mountPath) => ({ ...listening(6000), volumeMounts: [{ mountPath }] });

test.each([
  ['postgres:18', 'team/hardened-pgvector:pg16', {}, 'postgres:16'],
  ['postgres:18', 'team/db:13.1-pg16', {}, 'postgres:16'],
  ['postgres:18', 'team/db:15.4', listening(5432), 'postgres:15'],
  ['postgres:18', 'team/db:15.4', mounting('/var/lib/postgresql'), 'postgres:15'],
  ['postgres:18', 'team/web:15.4', listening(80), 'postgres:18'],
  ['postgres:18', 'team/web:15.4', mounting('/etc/postgres'), 'postgres:18'],
  ['postgres:18', 'db:2', {}, 'postgres:18'],
  ['redis:8', 'team/cache:7.2.4', {}, 'redis:7.2'],
  ['redis:8', 'team/own-valkey:7.2.4', {}, 'redis:8'],
  ['redis:8', 'redis/redis-stack-server:7.4.0-v3', {}, 'redis:8'],
  ['valkey/valkey:9', 'team/cache:8.1', {}, 'valkey/valkey:8.1'],
])('a class with %s, for the unlisted image %s with %j, runs %s', (image, running, more, expected) => {
  const template = { spec: { containers: [{ image: running, ...more }] } };
  expect(imageFor(image, { ...server(''), spec: { template } })).toBe(expected);
});

test('a class without imagePattern keeps its image', () => {
  const parameters = { image: 'postgres:17' };
  expect(withServerImage(parameters, 'postgres', server('postgres:16'))).toEqual(parameters);
});

const FOLLOWING = LAYOUTS.filter(
  ({ truth }) => !['mariadb', 'mysql'].includes(truth.engine) && !truth.hidesVersion,
);

test.each(FOLLOWING)('the layout $name gets the image of its version', ({ truth, find }) => {
  const operated = truth.alsoApplications.filter(({ apiGroup }) => apiGroup !== 'apps');
  for (const reference of [truth.application, ...operated])
    expect(imageFor(`${truth.engine}:99`, find(reference))).toBe(`${truth.engine}:${truth.version}`);
});
