import { describe, expect, onTestFinished, test } from 'vitest';
import { verificationOf } from '#backups/restore-test/verification.ts';
import { keyOf } from '#core/object/key.ts';
import { isOrderOfShard } from '#core/reconcile/shard.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { POD } from '#kubernetes/api/resources.ts';
import { BackupCluster, nameOf } from '#test/backups/driver/support/site.ts';
import { fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { largeStore } from '#test/fakes/large-store.ts';
import { INSTALLED_TYPES } from '#test/support/installation.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { FAULTS } from '#test/system/properties/support/crash-at-write.ts';
import { runTick } from '#test/system/properties/support/tick.ts';

function dueSite(annotations = { verify: 'each' }): BackupCluster {
  const site = new BackupCluster(annotations);
  site.nextDay();
  return site;
}

const creates = (site: BackupCluster, from = 0) =>
  site.store
    .writes()
    .slice(from)
    .filter(({ verb, changed }) => verb === 'create' && changed)
    .map(({ key }) => (key.kind === 'Job' ? `${key.name.split('-').at(-1)} Job` : key.kind));

async function createsOfTick(site: BackupCluster): Promise<string[]> {
  const before = site.store.writes().length;
  site.runJobs();
  await site.tick();
  return creates(site, before);
}

describe.each(['whole', 'needed', 'large'])('with %s reads', (reads) => {
  function siteOf(): BackupCluster {
    const site = dueSite();
    site.reading = reads === 'whole' ? 'whole' : 'needed';
    if (reads === 'large') site.store = largeStore(site.store);
    return site;
  }

  test('a Backup has passed its test two ticks after its slot', async () => {
    const site = siteOf();
    expect(await createsOfTick(site)).toEqual(['BackupJob', 'backup Job']);
    expect(await createsOfTick(site)).toEqual(['Backup', 'verify Job']);
    expect(await createsOfTick(site)).toEqual([]);
    expect(verificationOf(site.first('Backup')).verification?.result).toBe('Passed');
  });

  test.each(Object.keys(FAULTS))('each object is created once if a tick %s any write', async (kind) => {
    const clean = siteOf();
    await clean.settle();
    for (let write = 0; write < clean.writes; write++) {
      const site = siteOf();
      site.fault = { write, kind };
      await site.settle();
      expect(creates(site), `write ${write}`).toEqual(['BackupJob', 'backup Job', 'Backup', 'verify Job']);
      expect(verificationOf(site.first('Backup')).verification?.result, `write ${write}`).toBe('Passed');
    }
  });
});

test('the record of the next slot is written after the Job of a backup', async () => {
  const site = dueSite({ verify: 'each', except: '2099-12-25' });
  await site.tick();
  expect(creates(site)).toEqual(['BackupJob', 'backup Job']);
  expect(site.store.writes().at(-1)?.key.kind).toBe('Plan');
  expect(site.first('Plan').metadata.annotations).toHaveProperty(['minutehand.dev/next-slot']);
});

test('a new Backup gets no test if the weekly test is not due', async () => {
  const site = await new BackupCluster({ verify: '0 0 * * 3' }).days(2);
  expect(site.verified).toEqual([nameOf(site.first('Backup'))]);
});

test.each([
  ['jobDriver is observe', (site) => Object.assign(site.settings, { writers: { 'job-driver': 'observe' } })],
  ['the application is missing', (site) => site.store.remove(keyOf(site.first('Redis')))],
  [
    'the class belongs to another driver',
    (site) =>
      site.store.edit(keyOf(site.first('BackupClass')), (old) =>
        JSON.parse(JSON.stringify(old).replace('jobdriver.', 'strategy.')),
      ),
  ],
])('the tick of the slot does not write to its BackupJob if %s', async (_case, change) => {
  const site = dueSite();
  change(site);
  expect(await createsOfTick(site)).toEqual(['BackupJob']);
  expect(site.first('BackupJob').status).toBeUndefined();
});

test('a slot that the create budget defers gets no Job', async () => {
  const site = dueSite();
  site.put({ ...site.first('Plan'), metadata: { name: 'second', namespace: 'shop' } });
  site.nextDay();
  site.settings = { ...site.settings, maxCreates: 1 };
  expect(await createsOfTick(site)).toEqual(['BackupJob', 'backup Job']);
});

test('the follow-up deletes an old Job only with the delete budget that is left', async () => {
  const site = await new BackupCluster().days(1);
  site.settings = { ...site.settings, maxDeletes: 0 };
  await site.days(1);
  expect(site.all('Job')).toHaveLength(2);
  site.settings = { ...site.settings, maxDeletes: 1 };
  site.nextDay();
  await site.tick();
  expect(site.all('Job')).toHaveLength(2);
});

test('with three shards, each Backup is tested once, in the tick that records it', async () => {
  const site = new BackupCluster({ verify: 'each' });
  const shards = [0, 1, 2].map((index) => ({ index, count: 3 }));
  for (let day = 0; day < 6; day++) {
    site.nextDay();
    for (let minute = 0; minute < 3; minute++) {
      site.runJobs();
      site.now = instant(site.now + 60);
      for (const shard of shards) await runTick(site.store, site.now, site.settings, 'needed', shard);
    }
  }
  const backups = site.all('Backup');
  expect(shards.filter((shard) => backups.some((one) => isOrderOfShard(one, shard))).length).toBeGreaterThan(
    1,
  );
  expect(site.verified).toEqual(backups.map(nameOf));
  expect(backups.map((one) => verificationOf(one).verification?.result)).toEqual(Array(6).fill('Passed'));
});

describe.each([
  { tick: 'of the slot', ticksBefore: 0, job: 'backup' },
  { tick: 'that records the Backup', ticksBefore: 1, job: 'verify' },
])('the tick $tick', ({ ticksBefore, job }) => {
  async function cluster() {
    const site = dueSite();
    if (ticksBefore > 0) await site.tick();
    site.runJobs();
    const redis = { group: 'apps.cozystack.io', version: 'v1alpha1', kind: 'Redis', plural: 'redises' };
    const server = await fakeApiServer({
      kinds: [...INSTALLED_TYPES, POD, { ...redis, namespaced: true }],
      objects: site.store.objects(),
    });
    onTestFinished(() => server.close());
    const files = { kubeconfig: plainKubeconfig(server.url), 'config.yaml': 'jobDriver: manage\n' };
    const cwd = await temporaryFolder(files);
    const common = `--kubeconfig ${cwd}/kubeconfig --config config.yaml -o json`;
    const now = formatInstant(instant(site.now + 60));
    const run = async (line: string, plan?: object) => {
      const saved = plan ? ` --plan ${await temporaryFolder({ plan: JSON.stringify(plan) })}/plan` : '';
      const args = `${line}${saved} ${common} --now ${now}`.split(' ');
      const { code, stdout, stderr } = await runMinutehand(args, { cwd });
      return { code, stderr, json: JSON.parse(stdout || '{}') };
    };
    const hasJob = () => server.objects().some((one) => nameOf(one).endsWith(`-${job}`));
    return { run, hasJob };
  }

  /** The name of a test's Job has a hash of the Backup's uid. */
  const outline = ({ schedules, works }) =>
    [...schedules, ...works].flatMap(({ changes }) =>
      changes.map(
        ({ verb, object }) => `${verb} ${object.kind} ${object.name.replace(/[-.][0-9a-f]{8,}\b/g, '')}`,
      ),
    );

  test('makes the changes that plan and a server dry run predict', async () => {
    const { run, hasJob } = await cluster();
    const { json: plan } = await run('plan');
    expect(plan.works.filter(({ followUp }) => followUp)).toMatchObject([{ state: 'started' }]);
    const dry = await run('reconcile --dry-run=server');
    expect([dry.code, hasJob()], dry.stderr).toEqual([0, false]);
    const { json: real } = await run('reconcile');
    expect(hasJob()).toBe(true);
    expect(outline(real.changeSet)).toEqual(outline(plan));
    expect(outline(dry.json.changeSet)).toEqual(outline(plan));
    expect(real.changeSet.counts).toEqual(plan.counts);
  });

  test('starts the Job of a saved plan', async () => {
    const { run, hasJob } = await cluster();
    const { code, stderr } = await run('reconcile', (await run('plan')).json);
    expect([code, hasJob()], stderr).toEqual([0, true]);
  });

  test('starts no Job that a saved plan does not list', async () => {
    const { run, hasJob } = await cluster();
    const { json: plan } = await run('plan');
    const works = plan.works.filter(({ followUp }) => !followUp);
    const { code, stderr } = await run('reconcile', { ...plan, works });
    expect([code, hasJob()], stderr).toEqual([0, false]);
  });

  test('rejects a saved plan whose Job has another image', async () => {
    const { run, hasJob } = await cluster();
    const { json: plan } = await run('plan');
    const { code } = await run('reconcile', JSON.parse(JSON.stringify(plan).replace('"mover"', '"other"')));
    expect([code, hasJob()]).toEqual([4, false]);
  });
});
