/** Ticks on a cluster with too many Backups to list. They skip the minutes of the sweeps, unless a test asks for one. */

import { expect, test } from 'vitest';
import { ACTIVE_LABEL } from '#backups/api/annotations.ts';
import { BACKUP } from '#backups/api/resources.ts';
import { labelChanges } from '#backups/driver/stored/active-backups.ts';
import { needsWork } from '#backups/driver/stored/backup-decisions.ts';
import { groupBackups } from '#backups/driver/stored/backup-groups.ts';
import { verificationOf } from '#backups/restore-test/verification.ts';
import { storageStateOf } from '#backups/storage/artifact-state.ts';
import { typeId } from '#core/model/observed.ts';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { instant } from '#core/time/instant.ts';
import { inputOf } from '#test/backups/driver/support/given.ts';
import { BackupCluster, nameOf } from '#test/backups/driver/support/site.ts';
import { StorageCluster } from '#test/backups/driver/support/storage-site.ts';
import { AT, OTHER_DRIVER, Series, TERMINATING } from '#test/backups/support/series.ts';
import { largeStore } from '#test/fakes/large-store.ts';
import { FAULTS } from '#test/system/properties/support/crash-at-write.ts';

const isSweep = (now: number) => ['', 'shop'].some((one) => isSweepDue(one, instant(now)));

/** Makes the site large. `lists` gets the selector of each list of Backups, or `all`. */
function enlarge<Site extends BackupCluster>(site: Site) {
  const lists: string[] = [];
  const inner = largeStore(site.store);
  site.reading = 'needed';
  site.store = {
    ...inner,
    list: (type, narrowing) => {
      if (type.kind === 'Backup' && !narrowing?.atMost) lists.push(narrowing?.anyOf?.label ?? 'all');
      return inner.list(type, narrowing);
    },
  };
  const tick = site.tick.bind(site);
  site.tick = () => {
    while (isSweep(site.now + 60)) site.now = instant(site.now + 60);
    return tick();
  };
  const sweep = async () => {
    while (!isSweepDue('shop', instant(site.now + 60))) site.now = instant(site.now + 60);
    await tick();
    lists.length = 0;
  };
  return { site, lists, sweep };
}

const results = (site: BackupCluster) =>
  site
    .all('Backup')
    .map((one) => verificationOf(one).verification?.result[0] ?? '-')
    .join('');
const active = (site: BackupCluster) =>
  site
    .all('Backup')
    .map(({ metadata }) => (metadata.labels?.[ACTIVE_LABEL] ? 'A' : '-'))
    .join('');

test.each([
  ['each', 'PPPPP', '----A'],
  ['0 12 * * 0', 'P-P--', '--A-A'],
])('with verify %s, the tests are %s and the active Backups %s', async (verify, tested, labelled) => {
  const { site, lists } = enlarge(new BackupCluster({ verify }));
  await site.days(5);
  expect([results(site), active(site)]).toEqual([tested, labelled]);
  expect(new Set(lists)).toEqual(new Set([ACTIVE_LABEL]));
});

test('a scheduled test starts in the tick of its slot', async () => {
  const { site } = enlarge(new BackupCluster({ verify: '0 12 * * 6' }));
  await site.days(2);
  site.now = instant(site.now - (site.now % 86_400) + 12 * 3600 - 120);
  await site.tick();
  expect(site.all('Job').filter(({ status }) => !status)).toEqual([]);
  await site.tick();
  site.runJobs();
  await site.tick();
  expect(results(site)).toBe('PP');
});

test('a sweep labels the newest and the last tested Backup of a cluster that has no labels', async () => {
  const { site, sweep } = enlarge(await new BackupCluster({ verify: '0 12 * * 3' }).days(3));
  expect(active(site)).toBe('---');
  await sweep();
  expect([results(site), active(site)]).toEqual(['P--', 'A-A']);
});

test('a test that starts just below the size limit gets its result above it', async () => {
  const site = await new BackupCluster({ verify: 'each' }).days(1);
  const { apiVersion } = site.first('Backup');
  for (let index = 0; index < 950; index++)
    site.put({
      apiVersion,
      kind: 'Backup',
      metadata: { name: `other-${index}`, namespace: 'team' },
      spec: {},
    });
  site.reading = 'needed';
  const own = () => site.all('Backup').filter(({ metadata }) => metadata.namespace === 'shop');
  site.nextDay();
  await site.tick();
  for (const { metadata } of site.all('Backup')) site.bucket.add(metadata.name);
  site.runJobs();
  await site.tick();
  enlarge(site);
  site.runJobs();
  await site.tick();
  expect(own().map((one) => verificationOf(one).verification?.result)).toEqual(['Passed', 'Passed']);
});

const PREVIOUS = {
  template: {
    spec: {
      containers: [
        {
          name: 'main',
          image: "after:{{ Previous.Name | default: 'none' }}",
          args: ['{{ Mode }}', '{{ BackupJob.Name }}'],
        },
      ],
    },
  },
};
const previousOfLastJob = (site: BackupCluster) =>
  site.all('Job').at(-1)?.spec.template.spec.containers[0].image.replace('after:', '');

test('Previous is the newest Backup, also after a failed backup', async () => {
  const { site } = enlarge(new BackupCluster({}, PREVIOUS));
  await site.days(2);
  await site.days(2, 'backup');
  expect(previousOfLastJob(site)).toBe(site.all('Backup').map(nameOf).at(-1));
});

test('Previous is the Backup of the last slot before a sweep has labelled any', async () => {
  const { site } = enlarge(await new BackupCluster({}, PREVIOUS).days(2));
  await site.days(1, 'backup');
  expect(previousOfLastJob(site)).toBe(site.all('Backup').map(nameOf).at(-1));
});

test('an expired Backup is deleted in the tick after its Job has succeeded', async () => {
  const { site, lists, sweep } = enlarge(new BackupCluster({ retention: 'latest=1' }));
  await site.days(2);
  await sweep();
  site.runJobs();
  await site.tick();
  expect([site.dates(), site.orphans(), lists]).toEqual([['01-03'], [], [ACTIVE_LABEL]]);
});

async function checkedSite() {
  const large = enlarge(await new StorageCluster().backUp(3));
  await large.site.damage(large.site.backups()[1], 'missing');
  large.site.now = instant(large.site.now + 21 * 3600);
  return large;
}

const checkStates = (site: StorageCluster) =>
  site
    .backups()
    .map(storageStateOf)
    .map(({ observation, storageCheck }) => observation?.state ?? Boolean(storageCheck?.completedAt));

test("a storage check reads its Plan's Backups only once its Job has ended, and records the result", async () => {
  const { site, lists, sweep } = await checkedSite();
  await sweep();
  await site.tick();
  expect(lists).toEqual([ACTIVE_LABEL]);
  await site.runPods();
  await site.tick();
  expect(checkStates(site)).toEqual([false, 'Missing', false]);
  await site.work();
  expect([checkStates(site), active(site)]).toEqual([[true, 'Missing', true], '--A']);
  expect(lists).not.toContain('all');
});

test.each(Object.keys(FAULTS))(
  'a storage check that has begun needs no further sweep if a tick %s any write',
  async (kind) => {
    for (let write = 1; write < 8; write++) {
      const { site, sweep } = await checkedSite();
      site.fault = { write: site.writes + write, kind };
      await sweep();
      await site.work();
      expect(checkStates(site).slice(1), `write ${write}`).toEqual(['Missing', true]);
      expect(site.ran.filter((mode) => mode === 'check')).toHaveLength(1);
    }
  },
);

test.each([
  ['is Ready', false, (s) => s.nights(1)],
  ['is marked for deletion', true, (s) => s.nights(1, { deleting: AT })],
  [
    'is marked for deletion and of another driver',
    false,
    (s) => s.nights(1, { deleting: AT }).patchNewest('spec', OTHER_DRIVER),
  ],
  ['is being tested', true, (s) => s.nights(1, { 'verify-request': AT })],
  [
    'is being checked',
    true,
    (s) => s.nights(1, { 'storage-check': JSON.stringify({ requestedAt: AT, from: AT, to: AT }) }),
  ],
  ['is terminating', true, (s) => s.nights(1).patchNewest('metadata', TERMINATING)],
  [
    'has lost its status',
    true,
    (s) => s.nights(1, { artifact: '{}' }).patchNewest('status', { phase: undefined }),
  ],
])('a Backup that %s needs work: %s', (_title, expected, story) => {
  expect(needsWork(story(new Series()).backups[0])).toBe(expected);
});

test.each([
  ['has no task', true, {}],
  ['is being deleted', false, { deleting: AT }],
  ['is from the future', false, {}, { takenAt: '2028-01-01T00:00:00Z' }],
])('beside the newest Backup, one that %s loses its label: %s', (_title, expected, fields, spec = {}) => {
  const series = new Series().nights(1, fields).patchNewest('spec', spec).nights(1);
  for (const one of series.backups) series.patch(one, 'metadata', { labels: { [ACTIVE_LABEL]: 'true' } });
  const input = inputOf({ objects: series.objects, now: series.time });
  input.observed.get(typeId(BACKUP)).isNearLimit = true;
  const [group] = groupBackups(input);
  expect(labelChanges(group, new Set(), input)).toEqual(expected ? [[series.backups[0], false]] : []);
});
