/**
 * Uses Backups that the releases took of PostgreSQL 15 and Redis 7.0, in two slots of their example Plans. The objects
 * lack only their managedFields, and the buckets are unchanged. The second slot of 56adae44 is encrypted.
 */
import { cp, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, type TestContext, test, vi } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { BACKUP, RESTORE_JOB } from '#backups/api/resources.ts';
import { MISSING, PATH, startServices } from '#test/cluster/backups/services.ts';
import { installSite, SERVER_OPTIONS } from '#test/cluster/backups/site.ts';
import { startApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { create, patchStatus } from '#test/cluster/world/api.ts';
import { addPassphrase, backupFacts } from './backups.ts';
import { missingFacts, RELEASED, readAll, released } from './interfaces.ts';

const CONTENTS = [
  { rows: '1|tea\n2|milk', queue: 'a\nb' },
  { rows: '1|tea\n2|milk\n3|rice', queue: 'a\nb\nc' },
];

/** Starts a cluster with the bucket and BackupClasses of a release, suspended Plans and no Backups. */
async function upgradedSite(release: string, skip: TestContext['skip']) {
  skip(MISSING.length > 0, `needs ${MISSING.join(', ')}`);
  const reason = missingReason(readAssets());
  skip(reason !== undefined, reason);
  const directory = join(RELEASED, release);
  const backups = parseAllDocuments(readAll(directory, 'backups.yaml')).map((one) => one.toJS());
  const names: string[] = backups.map(({ metadata }) => metadata.name);
  const slots = [...new Set(names.map((name) => name.split('-')[1]))].sort();

  const server = await startApiServer(SERVER_OPTIONS);
  onTestFinished(() => server.stop());
  const services = await startServices(server.start);
  onTestFinished(services.stop);
  const { sql, redis, bucket } = services;
  const now = Math.max(Date.now(), ...backups.map(({ spec }) => Date.parse(spec.takenAt) + 60_000));
  const site = await installSite(server, services, Math.floor(now / 1000));
  await mustKubectl(server, ['apply', '-f', join(directory, 'strategies/statefulsets.yaml')]);
  await site.kubectl('annotate plans --all minutehand.dev/suspend=true');
  await cp(join(directory, 'bucket'), bucket, { recursive: true });

  async function createBackups() {
    for (const { metadata, status, ...backup } of backups) {
      await create(server, BACKUP, { ...backup, metadata: { ...metadata, resourceVersion: undefined } });
      await patchStatus(server, { type: BACKUP, namespace: 'shop', name: metadata.name }, status);
    }
  }

  /** Restores both slots. `kept` is whether a table that is not in the dump survives. */
  async function expectRestores(kept: boolean) {
    for (const [index, { rows, queue }] of CONTENTS.entries()) {
      await sql('create table if not exists later as select 1');
      await redis('mset', 'stray', '1', 'user:1', 'changed');
      for (const name of ['orders', 'sessions'])
        await site.minutehand(`restore backup/${name}-${slots[index]} --yes --without-undo`);
      expect(await site.work()).toEqual([]);
      expect(await sql('select * from orders order by id')).toBe(rows);
      expect(await sql(`select to_regclass('later') is not null`)).toBe(kept ? 't' : 'f');
      expect(await redis('mget', 'stray', 'user:1')).toBe('\nada');
      expect(await redis('-n', '3', 'lrange', 'queue', '0', '-1')).toBe(queue);
    }
    expect(await site.phases(RESTORE_JOB)).toEqual(backups.map(() => 'Succeeded'));
  }

  /** Takes new Backups, and expects retention to delete the released ones with all their files. */
  async function expectDeletion() {
    await site.forgetRestores();
    await site.kubectl(
      'annotate plans --all --overwrite minutehand.dev/suspend- minutehand.dev/retention=latest=1',
    );
    expect(await site.nextSlot()).toEqual([]);
    // Retention may wait for a restore test of the new Backups.
    for (let round = 0; round < 3; round += 1) expect(await site.sweep()).toEqual([]);
    const points = await site.points();
    const files = await readdir(join(bucket, 'shop'));
    const isReleased = (name: string) => slots.some((slot) => name.includes(`-${slot}`));
    expect([...points.map(({ key }) => key.name), ...files].filter(isReleased)).toEqual([]);
    expect(points).toHaveLength(2);
    for (const { uri } of points) expect(files).toContain(uri?.split('/').at(-1));
  }
  return { site, services, backups, slots, createBackups, expectRestores, expectDeletion };
}

test("today's strategies restore and delete the Backups of a7072dc9", async ({ skip }) => {
  const { createBackups, expectRestores, expectDeletion } = await upgradedSite('0.2.0', skip);
  await createBackups();
  // The release keeps tables that are not in the dump, and does not need the owner's role.
  await expectRestores(true);
  await expectDeletion();
});

test("today's strategies import, restore, test and delete the Backups of 56adae44", async ({ skip }) => {
  const release = '0.2.0-56adae44';
  const { site, services, backups, slots, ...steps } = await upgradedSite(release, skip);
  await addPassphrase(site, services.secrets);
  const stringData = services.secrets['backup-s3'];
  await site.kubectl('apply -f -', {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'backup-s3' },
    stringData,
  });
  const expectTestsToPass = async (slot: string) => {
    const since = site.now * 1000;
    const tested = ['orders', 'sessions'].map((plan) => `${plan}-${slot}`);
    for (const name of tested) await site.minutehand(`verify backup/${name}`);
    expect(await site.sweep()).toEqual([]);
    const passed = JSON.parse(await site.minutehand('get backups -o json')).backups.filter(
      ({ verification }) => verification?.result === 'Passed' && Date.parse(verification.completedAt) > since,
    );
    expect(passed.map(({ name }) => name)).toEqual(expect.arrayContaining(tested));
  };

  vi.stubEnv('PATH', PATH);
  onTestFinished(() => void vi.unstubAllEnvs());
  await site.minutehand('import backups');
  expect(await site.sweep()).toEqual([]);
  expect(await site.list(BACKUP)).toMatchObject(
    backups.map(({ metadata: { name }, spec: { applicationRef, planRef }, status: { phase, artifact } }) => ({
      metadata: { name },
      spec: { applicationRef, planRef },
      status: { phase, artifact },
    })),
  );
  await expectTestsToPass(slots[1]);
  await site.kubectl('delete backups,jobs --all');

  // The results of the release's restore tests are read, and stay as they are.
  await steps.createBackups();
  expect(await site.sweep()).toEqual([]);
  expect(missingFacts(released(`${release}/get-backups`), await backupFacts(site))).toEqual([]);
  await steps.expectRestores(false);
  expect(await services.sql(`select tableowner from pg_tables where tablename = 'orders'`)).toBe('clerk');
  await expectTestsToPass(slots[0]);
  await steps.expectDeletion();
});
