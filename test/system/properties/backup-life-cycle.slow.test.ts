import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { verificationOf } from '#backups/restore-test/verification.ts';
import { BackupCluster, nameOf, statusField } from '#test/backups/driver/support/site.ts';
import { largeStore } from '#test/fakes/large-store.ts';
import { matrix, RANDOM_FACTOR } from '#test/support/test-length.ts';
import { FAULTS } from './support/crash-at-write.ts';

const LIMITS = { 'successful-history-limit': '1', 'failed-history-limit': '1', 'restore-history-limit': '1' };

async function story(fault?: BackupCluster['fault']): Promise<BackupCluster> {
  const site = new BackupCluster({
    ...LIMITS,
    retention: 'latest=1',
    'restore-history-limit': '0',
    verify: 'each',
  });
  site.fault = fault;
  await site.days(1, 'verify');
  expect((await site.health())?.reason).toBe('VerificationFailed');
  await site.days(1);
  await site.days(1, 'backup');
  expect(statusField(site.first('Plan'), 'consecutiveFailures')).toBe(1);
  // The second RestoreJob is the first one, re-created after it was pruned.
  for (let round = 0; round < 2; round++) {
    site.restore('undo');
    await site.settle();
  }
  site.migrate(false);
  await site.settle();
  return site;
}

function endOf(site: BackupCluster) {
  const objects = site.store.objects().map((one) => [one.kind, nameOf(one), statusField(one, 'phase')]);
  return {
    objects,
    bucket: [...site.bucket],
    restored: site.restored,
    verified: site.verified,
    results: site.all('Backup').map((one) => verificationOf(one).verification?.result),
  };
}

test.each(Object.keys(FAULTS))(
  'the backup life cycle reaches the same final state if a tick %s a write',
  async (kind) => {
    const clean = await story();
    expect([clean.dates(), clean.restored, clean.orphans()]).toEqual([['01-03'], ['undo-restore'], []]);
    expect(endOf(clean)).toMatchObject({ verified: [...clean.bucket], results: ['Passed'] });
    const writes = Array.from({ length: clean.writes }, (_, write) => write);
    for (const [write] of matrix(writes, Object.keys(FAULTS)).filter(([, fault]) => fault === kind))
      expect(endOf(await story({ write, kind })), `write ${write}`).toEqual(endOf(clean));
  },
);

function actions(site: BackupCluster, pinned: string[]): readonly ((n: number) => unknown)[] {
  const pick = <T>(list: readonly T[], n: number) => list[n % list.length];
  const manifests: [name: string, backup: string][] = [];
  const tick = (n: number) => {
    site.reading = n % 3 === 0 ? 'needed' : 'whole';
    if (n % 12 === 0) site.store = largeStore(site.store);
    return site.tick();
  };
  return [
    tick,
    tick,
    tick,
    () => site.nextDay(),
    () => site.days(1),
    (n) => site.runJobs(['backup', 'restore', 'delete', 'verify'][n % 6]),
    (n) =>
      site.annotate(site.first('Plan'), {
        retention: pick(['latest=1', 'daily=3', 'weekly=2', 'typo'], n) ?? '',
      }),
    (n) => {
      site.fault = { write: site.writes + (n % 7), kind: pick(Object.keys(FAULTS), n) ?? '' };
    },
    (n) => {
      const backup = pick(site.all('Backup'), n);
      if (backup !== undefined) manifests.push([`undo-${manifests.length}`, nameOf(backup)]);
      // A GitOps tool creates every RestoreJob that is missing.
      for (const one of manifests)
        if (!site.all('RestoreJob').map(nameOf).includes(one[0])) site.restore(...one);
    },
    (n) => {
      const backup = site.all('Backup')[n % 9];
      if (backup === undefined || backup.metadata.annotations?.['minutehand.dev/deleting']) return;
      site.annotate(backup, { pinned: 'true' });
      pinned.push(nameOf(backup));
    },
    (n) => {
      // An upload that the export does not record yet would be an orphan by construction.
      if (site.orphans().length === 0) site.migrate(n % 2 === 0);
    },
  ];
}

test('random histories lose no data, replay no restore and leave no orphan', {
  timeout: 300_000 * RANDOM_FACTOR,
}, async () => {
  const steps = fc.array(fc.noBias(fc.tuple(fc.nat(10), fc.nat(1000))), { maxLength: 80, size: 'max' });
  const property = fc.property(steps, async (history) => {
    const site = await new BackupCluster({ ...LIMITS, retention: 'latest=2', verify: 'each' }).days(2);
    const pinned: string[] = [];
    const all = actions(site, pinned);
    for (const [action, n] of history) await all[action]?.(n);
    site.reading = 'whole';
    await site.days(1);
    expect(site.orphans()).toEqual([]);
    expect(pinned.filter((name) => !site.bucket.has(name))).toEqual([]);
  });
  await fc.assert(property, { numRuns: 10 * RANDOM_FACTOR, endOnFailure: true });
});

test('a year with failures and restores ends with a bounded number of objects and no orphan', async () => {
  const site = new BackupCluster({ ...LIMITS, retention: 'daily=3,weekly=3,monthly=4' });
  let most = 0;
  for (let day = 1; day <= 364; day++) {
    if (day % 30 === 0) site.restore(`drill-${day}`);
    await site.days(1, { 0: 'backup', 10: 'delete' }[day % 20]);
    most = Math.max(most, site.store.objects().length);
  }
  // The backup of Sunday, 27 December fails, so Saturday's is kept for that week.
  expect(site.dates()).toEqual(['09-30', '10-31', '11-30', '12-20', '12-26', '12-29', '12-30', '12-31']);
  expect(site.orphans()).toEqual([]);
  expect(site.restored).toHaveLength(12);
  // 4 fixed objects, 8 Backups, 3 orders with their Jobs, and up to 2 failed deletions with theirs.
  expect(most).toBeLessThanOrEqual(22);
});
