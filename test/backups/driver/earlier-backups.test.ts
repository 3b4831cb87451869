import { expect, test } from 'vitest';
import { earlierBackupsOn } from '#backups/storage/earlier-backups.ts';
import { keyOf } from '#core/object/key.ts';
import { formatInstant } from '#core/time/instant.ts';
import { largeStore } from '#test/fakes/large-store.ts';
import { modeOf, SHIPPED, StorageCluster, variablesOf } from './support/storage-site.ts';

const STRANGER = { stored: { count: 7, oldest: 'nightly-29000000.0123abcd.pgdump' } };

/** Each upload adds `survey` to its report. With `undefined`, the report is lost. */
class Surveyed extends StorageCluster {
  survey: object | undefined = STRANGER;

  protected override async runPod(job) {
    if (modeOf(job) !== 'backup') return super.runPod(job);
    const message = JSON.stringify({ sizeBytes: 100, checksum: 'sha256:0', ...this.survey });
    return this.survey ? [{ name: 'upload', exitCode: 0, message }] : [];
  }

  async alarms(): Promise<boolean> {
    return (await this.health()).reason === 'EarlierBackups';
  }
}

function enlarge(site: Surveyed) {
  site.reading = 'needed';
  site.store = largeStore(site.store);
}

test.each(['small', 'large'])('in a %s cluster, the report outlasts the first Backup', async (size) => {
  const site = new Surveyed({}, SHIPPED);
  if (size === 'large') enlarge(site);
  await site.backUp(2);
  site.store.remove(keyOf(site.backups()[0]));
  await site.backUp();
  expect(await site.health()).toMatchObject({
    state: 'failing',
    message: expect.stringContaining('7 earlier'),
  });
});

test.each(['small', 'large'])(
  'in a %s cluster, an upgrade with orphaned artifacts marks no Backup',
  async (size) => {
    const site = new Surveyed({}, SHIPPED);
    site.survey = {};
    await site.backUp();
    if (size === 'large') enlarge(site);
    site.survey = STRANGER;
    await site.backUp(2);
    expect(site.backups().map(earlierBackupsOn)).toEqual([undefined, undefined, undefined]);
  },
);

test('a re-created Plan whose Backups are known raises no alarm', async () => {
  const site = new Surveyed();
  site.survey = { stored: { count: 0, oldest: '' } };
  await site.backUp();
  site.put(site.first('Plan'));
  site.survey = STRANGER;
  expect(await (await site.backUp()).alarms()).toBe(false);
});

test("only a dismissal with the Plan's present uid ends the report", async () => {
  const site = await new Surveyed({ 'dismiss-earlier-backups': 'uid-of-the-lost-plan' }).backUp();
  const [, uid] = /dismiss-earlier-backups=(\S+)/.exec((await site.health()).cause);
  site.annotate(site.first('Plan'), { 'dismiss-earlier-backups': uid });
  expect(await site.health()).toMatchObject({ warnings: [] });
  expect(await site.alarms()).toBe(false);
});

test("the second upload reports if the first one's pod was lost", async () => {
  const site = new Surveyed({}, SHIPPED);
  site.survey = undefined;
  expect(await (await site.backUp()).alarms()).toBe(false);
  site.survey = STRANGER;
  expect(await (await site.backUp()).alarms()).toBe(true);
});

test('two first uploads at the same time do not report each other', async () => {
  const site = new Surveyed();
  site.requestBackup();
  site.survey = { stored: { count: 1, oldest: 'nightly-1-manual.00000001.pgdump' } };
  await site.backUp();
  expect(site.backups().map(earlierBackupsOn)).toEqual([undefined, undefined]);
});

test('a large cluster names the same writer as a small one', async () => {
  const site = await new Surveyed().backUp();
  const writers = () => site.all('Job').map((job) => JSON.parse(variablesOf(job).RECORD).writer);
  const [writer] = writers();
  enlarge(site);
  await site.backUp();
  expect(writer).toMatch(/^[0-9a-f]{8}$/);
  expect(new Set(writers())).toEqual(new Set([writer]));
});

test('another writer makes a scheduled Plan SharedStorage, until the Plan stores elsewhere', async () => {
  const site = new Surveyed();
  site.store.edit(keyOf(site.first('Plan')), (old) => ({
    ...old,
    spec: { ...old.spec, schedule: { cron: '0 * * * *' } },
  }));
  site.survey = { otherWriter: { id: '0123abcd', name: '', at: formatInstant(site.now) } };
  expect(await (await site.hours(2)).health()).toMatchObject({ state: 'unknown', reason: 'SharedStorage' });
  site.survey = {};
  site.setParameters({ claim: 'own' });
  expect(await (await site.hours(1)).health()).toMatchObject({ reason: 'Succeeded' });
});
