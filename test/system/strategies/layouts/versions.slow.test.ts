import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { restoreJob } from '#test/backups/driver/support/given.ts';
import { modeOf, StorageCluster } from '#test/backups/driver/support/storage-site.ts';
import { chartObjects, statefulSet } from '#test/system/strategies/contract/site.ts';
import { describeWith } from '#test/system/strategies/pods.ts';

const POSTGRES = 'docker.io/library/postgres';

/** A cluster with the chart's classes, whose pods only pretend to run. */
async function siteWith(values = {}) {
  const site = new StorageCluster();
  for (const object of await chartObjects(values)) site.put(object);
  const use = (backupClassName: string, image: string) => {
    site.put(statefulSet(undefined, { image }));
    const applicationRef = { apiGroup: 'apps', kind: 'StatefulSet', name: 'db' };
    const spec = { applicationRef, backupClassName, schedule: { cron: '0 0 * * *' } };
    site.store.edit(keyOf(site.first('Plan')), (old) => ({ ...old, spec }));
  };
  const imageOf = (mode: string) => {
    const { initContainers, containers } = site.all('Job').findLast((one) => modeOf(one) === mode).spec
      .template.spec;
    return [...initContainers, ...containers].find(({ image }) => !image.includes('rclone')).image;
  };
  const backUp = async () => {
    site.annotate(site.first('Plan'), { verify: 'each' });
    site.nextDay();
    await site.work();
    return [imageOf('backup'), imageOf('verify')];
  };
  const restore = async (parameters = {}) => {
    const spec = { backupRef: { name: site.first('Backup').metadata.name }, options: { parameters } };
    site.put(restoreJob({}, { metadata: { annotations: { 'minutehand.dev/manual': 'true' } }, spec }));
    await site.work();
    return imageOf('restore');
  };
  return { use, backUp, restore };
}

describeWith(['helm'], "a class that follows the server's version", () => {
  test.each([
    ['postgres', 'postgres:17', {}, `${POSTGRES}:17`],
    ['postgres-15', 'postgres:17', {}, `${POSTGRES}:17`],
    ['postgres', 'postgres:latest', {}, `${POSTGRES}:15`],
    ['postgres', 'postgres:17', { image: `${POSTGRES}:16` }, `${POSTGRES}:16`],
  ])(
    'restores a Backup of 15 from the class %s into %s, given %j, with %s',
    async (first, target, overrides, expected) => {
      const { use, backUp, restore } = await siteWith();
      use(first, 'postgres:15.4');
      expect(await backUp()).toEqual([`${POSTGRES}:15`, `${POSTGRES}:15`]);
      use('postgres', target);
      expect(await restore(overrides)).toBe(expected);
    },
  );

  test.each([
    ['its default version for an unknown one', {}, 'postgres:latest', `${POSTGRES}:18`],
    [
      "a mirror's repository",
      { image: 'mirror.example/pg:{version}-alpine' },
      'postgres:16',
      'mirror.example/pg:16-alpine',
    ],
    [
      'the fixed image of values that had a class of that name',
      { image: 'own/pg:17.2' },
      'postgres:17',
      'own/pg:17.2',
    ],
  ])('uses %s', async (_, postgres, running, expected) => {
    const { use, backUp } = await siteWith({ classes: { postgres } });
    use('postgres', running);
    expect(await backUp()).toEqual([expected, expected]);
  });
});
