import { describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { instant } from '#core/time/instant.ts';
import { backupClass } from './support/given.ts';
import { BackupCluster, nameOf, READ_MODES, statusField } from './support/site.ts';
import { modeOf, StorageCluster } from './support/storage-site.ts';

const phases = (site: BackupCluster, kind: string) => site.all(kind).map((one) => statusField(one, 'phase'));
const reason = (site: BackupCluster) => statusField(site.first('RestoreJob'), 'conditions', 0, 'reason');

/** Removes the annotations that version 0.1.0 did not write. */
function asReleased(site: BackupCluster, more: Record<string, string> = {}): void {
  for (const object of site.store.objects()) {
    const old = Object.entries(object.metadata.annotations ?? {}).filter(
      ([key]) => !/\/(record|artifact|restore\.)/.test(key),
    );
    site.store.put({
      ...object,
      metadata: { ...object.metadata, annotations: { ...Object.fromEntries(old), ...more } },
    });
  }
}

function loseStatuses(site: BackupCluster): void {
  for (const backup of site.all('Backup'))
    site.store.edit(keyOf(backup), ({ status: _status, ...rest }) => rest);
}

function denyAnnotations(site: BackupCluster, ...kinds: string[]): BackupCluster {
  const { annotate } = site.store;
  site.store = {
    ...site.store,
    annotate: async (type, ...rest) =>
      kinds.includes(type.kind)
        ? { ok: false, failure: { kind: 'forbidden', message: '403' } }
        : annotate(type, ...rest),
  };
  return site;
}

describe.each(READ_MODES)('in the read mode %s', (reading) => {
  async function restoredOnce(annotations = {}): Promise<BackupCluster> {
    const site = await new BackupCluster(annotations).reads(reading).days(1);
    site.restore('undo');
    await site.settle();
    return site;
  }

  describe.each([true, false])('importing objects into a new cluster (with status: %s)', (withStatus) => {
    test('keeps all results, starts nothing, and restores a copy only by its uid', async () => {
      const site = await (await restoredOnce()).days(1, 'backup');
      const { status } = site.first('Backup');
      site.migrate(withStatus);
      await site.settle();
      expect([phases(site, 'BackupJob'), phases(site, 'RestoreJob')]).toEqual([
        ['Succeeded', 'Failed'],
        ['Succeeded'],
      ]);
      expect([site.all('Job'), site.first('Backup').status]).toEqual([[], status]);
      site.restoreFromGit('fresh');
      await site.settle();
      expect(site.restored).toEqual(['undo-restore']);
      site.annotate(
        site.all('RestoreJob').find((one) => nameOf(one) === 'fresh'),
        { 'confirm-restore': site.first('Backup').metadata.uid },
      );
      await site.settle();
      expect(site.restored).toEqual(['undo-restore', 'fresh-restore']);
    });

    test('holds an interrupted restore, and the Plan, until its uid is confirmed', async () => {
      const site = await new BackupCluster().reads(reading).days(1);
      site.restore('undo');
      const confirm = () =>
        site.annotate(site.first('RestoreJob'), {
          'confirm-restore': site.first('RestoreJob').metadata.uid ?? '',
        });
      confirm();
      await site.tick();
      site.migrate(withStatus);
      await site.days(2);
      expect([reason(site), site.all('Job')]).toEqual(['RestoreInDoubt', []]);
      confirm();
      await site.settle();
      expect([site.restored, site.dates()]).toEqual([['undo-restore'], ['01-02', '01-04']]);
    });
  });

  test.each([
    ['check', {}],
    ['verify', { verify: '@daily' }],
    ['delete', { retention: 'latest=1' }],
  ])('two-day-old Backups get their status in the tick that starts a %s Job', async (mode, settings) => {
    const site = await new StorageCluster().reads(reading).backUp(2);
    site.now = instant(site.now + 2 * 86_400);
    site.annotate(site.first('Plan'), settings);
    loseStatuses(site);
    await site.tick();
    expect(site.all('Job').map(modeOf)).toContain(mode);
    expect(phases(site, 'Backup')).toEqual(['Ready', 'Ready']);
  });

  test('a Backup that loses its status during its deletion is deleted without a status write', async () => {
    const site = await new StorageCluster().reads(reading).backUp(2);
    site.annotate(site.first('Plan'), { retention: 'latest=1' });
    await site.tick();
    await site.runPods();
    loseStatuses(site);
    const tick = await site.tick();
    const work = tick?.reconciliation.changeSet.works.find(({ key }) => key.name === 'nightly-1-manual');
    expect(work?.changes.map(({ verb }) => verb)).toEqual(['delete']);
    expect(site.backups().map(nameOf)).toEqual(['nightly-2-manual']);
  });

  test('a pruned RestoreJob that is recreated does not run again, and backups continue', async () => {
    const site = await restoredOnce({ 'restore-history-limit': '0' });
    expect(site.all('RestoreJob')).toEqual([]);
    site.restore('undo');
    await site.days(1);
    expect([reason(site), site.restored, site.dates()]).toEqual([
      'RestoreAlreadyRequested',
      ['undo-restore'],
      ['01-02', '01-03'],
    ]);
  });

  test('starts two restores of one Backup in one tick', async () => {
    const site = await new BackupCluster().reads(reading).days(1);
    site.restore('a');
    site.restore('b');
    await site.tick();
    site.runJobs();
    expect(site.restored).toEqual(['a-restore', 'b-restore']);
  });

  test('recovers the objects of version 0.1.0 that were exported after an upgrade', async () => {
    const site = await restoredOnce();
    asReleased(site);
    await site.settle();
    site.migrate(false);
    await site.settle();
    expect(['Backup', 'BackupJob', 'RestoreJob', 'Job'].flatMap((kind) => phases(site, kind))).toEqual([
      'Ready',
      'Succeeded',
      'Succeeded',
    ]);
  });

  test('a RestoreJob that kubectl applied from a 0.1.0 export waits with RestoreInDoubt', async () => {
    const site = await restoredOnce();
    asReleased(site, { 'kubectl.kubernetes.io/last-applied-configuration': '{"metadata":{"uid":"old"}}' });
    site.migrate(false);
    await site.settle();
    expect(reason(site)).toBe('RestoreInDoubt');
  });

  test('runs a renamed copy of a finished BackupJob', async () => {
    const site = await new BackupCluster().reads(reading).days(1);
    const { metadata, status: _status, ...rest } = site.first('BackupJob');
    site.put({
      ...rest,
      metadata: { namespace: 'shop', name: 'copy', annotations: metadata.annotations ?? {} },
    });
    await site.settle();
    expect(site.bucket).toContain('copy');
  });

  test('backs up and restores only once if admission denies annotating BackupJobs and RestoreJobs', async () => {
    const site = await denyAnnotations(new BackupCluster().reads(reading), 'BackupJob', 'RestoreJob').days(1);
    site.restore('undo');
    expect((await site.tick())?.report.diagnostics).toMatchObject([
      { code: 'WriteFailed', severity: 'warning' },
    ]);
    site.runJobs();
    await site.tick();
    expect([phases(site, 'BackupJob'), phases(site, 'RestoreJob')]).toEqual([['Succeeded'], ['Succeeded']]);
    site.migrate(false);
    await site.settle();
    expect([reason(site), site.restored]).toEqual(['RestoreAlreadyRequested', ['undo-restore']]);
  });

  test('a restore does not start if it cannot be recorded on the Backup', async () => {
    const site = denyAnnotations(await new BackupCluster().reads(reading).days(1), 'Backup');
    site.restore('undo');
    await site.tick();
    site.runJobs();
    expect(site.restored).toEqual([]);
  });

  test("a scheduled backup on a cluster with Cozystack's strategies starts without a diagnostic", async () => {
    const site = new BackupCluster().reads(reading);
    const strategyRef = { apiGroup: 'strategy.backups.cozystack.io', kind: 'CNPG', name: 'cnpg' };
    site.put({ ...backupClass({ strategyRef }), metadata: { name: 'cozy-default' } });
    site.nextDay();
    await site.tick();
    expect((await site.tick())?.changeSet.diagnostics).toEqual([]);
  });

  test.each([
    ['an import', { 'minutehand.dev/imported': '2026-01-03T00:00:00Z' }],
    ['a written record', {}],
    ['an export', { 'minutehand.dev/owner-uid': 'old' }],
  ])(
    'a RestoreJob that is older than its Backup from %s waits for confirmation',
    async (_name, annotations) => {
      const site = await new BackupCluster().reads(reading).days(2);
      const backup = site.first('Backup');
      site.store.remove(keyOf(backup));
      site.restoreFromGit('from-git', nameOf(backup));
      await site.settle();
      site.put({ ...backup, metadata: { ...backup.metadata, annotations } });
      await site.days(1);
      const held = site.first('RestoreJob');
      expect([statusField(held, 'conditions', 0, 'reason'), site.restored, site.bucket.size]).toEqual([
        'RestorePredatesBackup',
        [],
        3,
      ]);
      site.store.remove(keyOf(held));
      site.restoreFromGit('from-git', nameOf(backup));
      await site.settle();
      expect(site.restored).toEqual([]);
      site.annotate(held, { 'confirm-restore': site.first('RestoreJob').metadata.uid ?? '' });
      await site.settle();
      expect(site.restored).toEqual(['from-git-restore']);
    },
  );
});
