/**
 * Restores and deletes Backups that release 0.2.0 took of PostgreSQL 15 and Redis 7.0, in two slots of its example
 * Plans. The objects lack only their managedFields, and the bucket is unchanged.
 */
import { cp, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { BACKUP, RESTORE_JOB } from '#api/backups/resources.ts';
import { MISSING, startServices } from '#test/cluster/backups/services.ts';
import { installSite, SERVER_OPTIONS } from '#test/cluster/backups/site.ts';
import { startApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { create, patchStatus } from '#test/cluster/world/api.ts';
import { readAll } from './interfaces.ts';

const RELEASE = join(import.meta.dirname, 'released/0.2.0');
const BACKUPS = parseAllDocuments(readAll(RELEASE, 'backups.yaml')).map((one) => one.toJS());
const SLOTS = [
  { slot: '29970000', rows: '1|tea\n2|milk', queue: 'a\nb' },
  { slot: '29970240', rows: '1|tea\n2|milk\n3|rice', queue: 'a\nb\nc' },
];
const isReleased = (name: string) => SLOTS.some(({ slot }) => name.includes(slot));

test.for(['current', 'released'])(
  'the %s strategies restore and delete released Backups',
  { timeout: 600_000 },
  async (strategies, { skip }) => {
    skip(MISSING.length > 0, `needs ${MISSING.join(', ')}`);
    const reason = missingReason(readAssets());
    skip(reason !== undefined, reason);
    const server = await startApiServer(SERVER_OPTIONS);
    onTestFinished(() => server.stop());
    const services = await startServices(server.start);
    onTestFinished(services.stop);
    const { sql, redis, bucket } = services;
    const now = Math.max(Date.now(), ...BACKUPS.map(({ spec }) => Date.parse(spec.takenAt)));
    const site = await installSite(server, services, Math.floor(now / 1000));
    if (strategies === 'released') await mustKubectl(server, ['apply', '-f', join(RELEASE, 'strategies')]);
    await site.kubectl('annotate plans --all minutehand.dev/suspend=true');
    await cp(join(RELEASE, 'bucket'), bucket, { recursive: true });
    for (const { metadata, status, ...backup } of BACKUPS) {
      await create(server, BACKUP, { ...backup, metadata: { ...metadata, resourceVersion: undefined } });
      await patchStatus(server, { type: BACKUP, namespace: 'shop', name: metadata.name }, status);
    }

    // The release keeps tables that are not in the dump, and does not need the owner's role.
    await sql('create table later as select 1');
    for (const { slot, rows, queue } of SLOTS) {
      await redis('mset', 'stray', '1', 'user:1', 'changed');
      for (const name of ['orders', 'sessions'])
        await site.minutehand(`run restorejob --backup ${name}-${slot}`);
      expect(await site.work()).toEqual([]);
      expect(await sql('select * from orders order by id')).toBe(rows);
      expect(await sql('table later')).toBe('1');
      expect(await redis('mget', 'stray', 'user:1')).toBe('\nada');
      expect(await redis('-n', '3', 'lrange', 'queue', '0', '-1')).toBe(queue);
    }
    expect(await site.phases(RESTORE_JOB)).toEqual(BACKUPS.map(() => 'Succeeded'));

    await site.kubectl(
      'annotate plans --all --overwrite minutehand.dev/suspend- minutehand.dev/retention=latest=1',
    );
    expect(await site.nextSlot()).toEqual([]);
    // Retention may wait for a restore test of the new Backups.
    for (let round = 0; round < 3; round += 1) expect(await site.sweep()).toEqual([]);
    const points = await site.points();
    const files = await readdir(join(bucket, 'shop'));
    expect([...points.map(({ key }) => key.name), ...files].filter(isReleased)).toEqual([]);
    expect(points).toHaveLength(2);
    for (const { uri } of points) expect(files).toContain(uri?.split('/').at(-1));
  },
);
