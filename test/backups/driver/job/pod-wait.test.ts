import { expect, test } from 'vitest';
import { readyReasonOf } from '#backups/api/ready-reasons.ts';
import { keyOf } from '#core/object/key.ts';
import { controllerReference } from '#core/object/owner.ts';
import { JOB_NAME_LABEL } from '#core/run/phase.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { backupClass } from '#test/backups/driver/support/given.ts';
import { BackupCluster, nameOf } from '#test/backups/driver/support/site.ts';
import { SHIPPED } from '#test/backups/driver/support/storage-site.ts';
import { largeStore } from '#test/fakes/large-store.ts';

const pending = (dump: object, upload = 'PodInitializing') => ({
  phase: 'Pending',
  initContainerStatuses: [{ name: 'dump', state: dump }],
  containerStatuses: [{ name: 'upload', state: { waiting: { reason: upload } } }],
});
const UNSCHEDULABLE = {
  phase: 'Pending',
  conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }],
};
const DUMPING = pending({ running: {} });
const DONE = { terminated: { exitCode: 0 } };

/** An hourly Plan with a shipped strategy. Its first tick is at a slot. */
class Site extends BackupCluster {
  constructor() {
    super({}, SHIPPED);
    this.reading = 'needed';
    this.setPod({ nodeSelector: { pool: 'none' } });
    const schedule = { cron: '31 * * * *' };
    this.store.edit(keyOf(this.first('Plan')), (old) => ({ ...old, spec: { ...old.spec, schedule } }));
  }

  setPod(pod: object): void {
    const { spec } = backupClass({
      parameters: { claim: 'backups', 'minutehand.dev/job': JSON.stringify({ pod }) },
    });
    this.store.edit(keyOf(this.first('BackupClass')), (old) => ({ ...old, spec }));
  }

  /** Runs the ticks of these slots. Each new Job gets a pod with this status, or none. */
  async slots(count: number, podStatus: object | undefined): Promise<void> {
    for (let done = 0; done < count; done++) {
      await this.tick();
      for (const job of this.all('Job').filter(({ status }) => !status)) {
        const status = { startTime: formatInstant(this.now), active: podStatus ? 1 : 0 };
        this.store.edit(keyOf(job), (old) => ({ ...old, status }));
        const labels = { [JOB_NAME_LABEL]: nameOf(job) };
        const metadata = {
          namespace: 'shop',
          name: nameOf(job),
          labels,
          ownerReferences: [controllerReference(job)],
        };
        if (podStatus) this.put({ apiVersion: 'v1', kind: 'Pod', metadata, status: podStatus });
      }
      this.now = instant(this.now + 59 * 60);
    }
  }

  reasons() {
    return this.all('BackupJob').map(readyReasonOf);
  }
}

test.each([
  ['cannot be scheduled', 'Superseded', UNSCHEDULABLE],
  ['has no scheduler', 'Superseded', { phase: 'Pending' }],
  ['is rejected', 'Superseded', undefined],
  ['cannot pull its image', 'Superseded', pending({ waiting: { reason: 'ImagePullBackOff' } })],
  ['lacks the Secret of its upload', 'Superseded', pending(DONE, 'CreateContainerConfigError')],
  ['is dumping', 'JobCreated', DUMPING],
  ['is about to upload', 'JobCreated', pending(DONE)],
  ['has just succeeded', 'JobCreated', { phase: 'Succeeded' }],
  ['has just failed', 'JobCreated', { phase: 'Failed' }],
])('while the first pod %s, the next two slots are %s', async (_name, reason, status) => {
  const site = new Site();
  await site.slots(3, status);
  expect(site.reasons()).toEqual(['JobCreated', reason, reason]);
});

test('in a large cluster, a Plan with a waiting pod has one Job and stays stuck', async () => {
  const site = new Site();
  site.store = largeStore(site.store);
  await site.slots(3, UNSCHEDULABLE);
  expect(site.all('Job')).toHaveLength(1);
  expect(await site.health()).toMatchObject({ state: 'stuck', reason: 'PodCannotStart' });
});

function removeHash(site: Site): void {
  site.store.edit(keyOf(site.first('Job')), (old) => {
    const { 'minutehand.dev/spec-hash': _hash, ...annotations } = old.metadata.annotations;
    return { ...old, metadata: { ...old.metadata, annotations } };
  });
}

test.each([
  ['its node selector is removed', (site: Site) => site.setPod({})],
  ['its Job comes from 0.6.0', removeHash],
])('if a pod waits and %s, exactly one more slot gets a Job', async (_name, change) => {
  const site = new Site();
  await site.slots(1, UNSCHEDULABLE);
  change(site);
  await site.slots(2, UNSCHEDULABLE);
  expect(site.reasons()).toEqual(['JobCreated', 'JobCreated', 'Superseded']);
});

test("the slot at a waiting Job's deadline of four hours gets its own Job", async () => {
  const site = new Site();
  await site.slots(5, UNSCHEDULABLE);
  expect(site.reasons().slice(-2)).toEqual(['Superseded', 'JobCreated']);
});

test('a dump of more than an hour keeps its place under a limit of 1', async () => {
  const site = new Site();
  site.settings = { ...site.settings, maxRunningBackups: 1 };
  await site.slots(2, DUMPING);
  await site.tick();
  expect(site.all('Job')).toHaveLength(1);
});

test('48 hourly dumps that each outlast the next slot all get a Backup', async () => {
  const site = new Site();
  const status = { conditions: [{ type: 'Complete', status: 'True' }] };
  for (let hour = 0; hour < 50; hour++) {
    const earlier = site.all('Job').filter((job) => nameOf(job).endsWith('-backup'));
    await site.slots(1, DUMPING);
    for (const job of site.all('Job').filter((one) => earlier.map(nameOf).includes(nameOf(one))))
      site.store.edit(keyOf(job), (old) => ({ ...old, status }));
  }
  expect(site.reasons()).not.toContain('Superseded');
  expect(site.all('Backup')).toHaveLength(48);
});
