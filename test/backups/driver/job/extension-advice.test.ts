import { expect, test } from 'vitest';
import { verificationOf } from '#backups/restore-test/verification.ts';
import { keyOf } from '#core/object/key.ts';
import { formatInstant } from '#core/time/instant.ts';
import { backupClass } from '#test/backups/driver/support/given.ts';
import { containersOf, modeOf, StorageCluster } from '#test/backups/driver/support/storage-site.ts';

/** Its restore tests fail on an extension unless their image is this one. */
class ExtendedCluster extends StorageCluster {
  extension = 'vector';
  workingImage = '';

  protected override async runPod(job) {
    if (modeOf(job) !== 'verify' || containersOf(job).at(-1).image === this.workingImage)
      return super.runPod(job);
    return [{ name: 'verify', exitCode: 1, message: `extension "${this.extension}" is not available.` }];
  }

  addClass(name: string, imagePattern: string): void {
    const parameters = { claim: 'backups', image: imagePattern.replace('{version}', '18'), imagePattern };
    const object = backupClass({ parameters });
    this.put({ ...object, metadata: { name } });
  }

  usePlanClass(backupClassName: string): void {
    this.store.edit(keyOf(this.first('Plan')), (old) => ({
      ...old,
      spec: { ...(old.spec as object), backupClassName },
    }));
  }

  async testBackup() {
    this.annotate(this.first('Backup'), { 'verify-request': formatInstant(this.now) });
    await this.work();
    return verificationOf(this.first('Backup')).verification;
  }
}

async function clusterWith(parameters: object = {}) {
  const site = new ExtendedCluster();
  site.setParameters({ claim: 'backups', image: 'postgres:16', ...parameters });
  site.addClass('pgvector', 'pgvector/pgvector:pg{version}');
  return site.backUp();
}

test('a test that lacks pgvector names its class, and passes with that class', async () => {
  const site = await clusterWith();
  site.workingImage = 'pgvector/pgvector:pg16';
  expect((await site.testBackup()).message).toMatch(
    /backupClassName to pgvector; then run minutehand verify backup\/nightly-1/,
  );
  site.usePlanClass('pgvector');
  await site.tick();
  expect((await site.testBackup()).result).toBe('Passed');
});

test.each([
  [
    'postgis_topology',
    undefined,
    /postgis: \{ type: postgres, image: "ghcr.io\/cloudnative-pg\/postgis:\{version\}/,
  ],
  ['vector', 'immich-app/postgres:16-vectorchord0.4.3', /image: "immich-app\/postgres:16-vectorchord0.4.3"/],
  ['vector', 'zalando/spilo-16:3.3', /to fix it, set the Plan's spec.backupClassName to pgvector/],
  ['age', 'registry.example/postgres:16-age', /image: "registry.example\/postgres:16-age"/],
  ['age', undefined, /with an IMAGE that has the extension/],
])('a test that lacks %s, for the server %s, says %s', async (extension, serverImage, expected) => {
  const site = await clusterWith(serverImage && { serverImage });
  site.extension = extension;
  expect((await site.testBackup()).message).toMatch(expected);
});
