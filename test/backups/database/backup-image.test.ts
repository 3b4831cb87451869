import { expect, test } from 'vitest';
import { backupImage } from '#backups/database/backup-image.ts';

const fixed = (image: string) => ({ image });
const following = (imagePattern: string, version: string) => ({
  image: imagePattern.replace(/\{\w+\}/, version),
  imagePattern,
});
const MIRRORED = following('mirror.example/library/postgres:{version}', '18');
const MYSQL = following('mirror.example/mysql:{newerVersion}', '8.4');

test.each([
  [following('postgres:{version}', '16'), MIRRORED, 'mirror.example/library/postgres:16'],
  [fixed('docker.io/library/postgres:15'), MIRRORED, 'mirror.example/library/postgres:15'],
  [following('own/tools:v{version}-b2', '16'), MIRRORED, 'mirror.example/library/postgres:16'],
  [{ image: 'own/tools:b2', imageVersion: '14' }, MIRRORED, 'mirror.example/library/postgres:14'],
  [{ image: 'postgres:18', imageVersion: '15' }, MIRRORED, 'mirror.example/library/postgres:15'],
  [{ image: 'own/tools:b2', imageVersion: '@evil/x' }, MIRRORED, 'mirror.example/library/postgres:18'],
  [fixed('postgres:17'), following('pgvector/pgvector:pg{version}', '18'), 'pgvector/pgvector:pg17'],
  [fixed('postgres:14'), fixed('immich/postgres:14-vectorchord0.4.3'), 'immich/postgres:14-vectorchord0.4.3'],
  [fixed('postgres:15'), fixed('postgres:17'), 'postgres:17'],
  [fixed('redis:7'), fixed('mirror.example/redis:7.4'), 'mirror.example/redis:7.4'],
  [fixed('mysql:8.4'), MYSQL, 'mirror.example/mysql:8.4'],
  [fixed('mysql:8.0'), MYSQL, 'mirror.example/mysql:8.4'],
  [following('mysql:{newerVersion}', '9.6'), MYSQL, 'mirror.example/mysql:9.6'],
  [fixed('postgres:17'), fixed('postgres:15'), undefined],
  [fixed('redis:7.4'), following('valkey/valkey:{version}', '9'), undefined],
])("a Backup that recorded %j, whose Plan's class has %j, gets %s", (recorded, own, expected) => {
  expect(backupImage(recorded, own, [own])?.['image']).toBe(expected);
});

const CLASSES = [
  MIRRORED,
  following('mirror.example/pgvector/pgvector:pg{version}', '18'),
  fixed('other.example/postgres:15'),
  fixed('other.example/postgres:17'),
  fixed('mirror.example/immich/postgres:15-vectorchord0.4.3'),
];

test.each([
  [following('postgres:{version}', '15'), 'mirror.example/library/postgres:15'],
  [fixed('postgres:15'), 'other.example/postgres:15'],
  [following('pgvector/pgvector:pg{version}', '16'), 'mirror.example/pgvector/pgvector:pg16'],
  [
    fixed('ghcr.io/immich/postgres:15-vectorchord0.4.3'),
    'mirror.example/immich/postgres:15-vectorchord0.4.3',
  ],
  [fixed('timescale/timescaledb:2.23.0-pg17'), undefined],
  [fixed('postgres:14-own'), undefined],
])('without its Plan, a Backup that recorded %j gets %s', (recorded, expected) => {
  expect(backupImage(recorded, undefined, CLASSES)?.['image']).toBe(expected);
});
