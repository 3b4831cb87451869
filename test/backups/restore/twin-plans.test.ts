import { describe, expect, test } from 'vitest';
import { decideLost } from '#app/backups/restore/lost.ts';
import { unresolvedLosses } from '#backups/restore/restore-choice.ts';
import { keyOf } from '#core/object/key.ts';
import { BackupCluster, nameOf } from '#test/backups/driver/support/site.ts';
import { Series } from '#test/backups/support/series.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';

const holding = (...databases: string[]) => ({ contents: { databases } });
const selecting = (databases: string) => ({ 'parameter.databases': databases });

/** A Plan of the application `db`, with two imported Backups. */
function imported(name: string, annotations = {}, fields = {}): Series {
  return new Series(annotations, { name, application: 'db' }).nights(2, fields).rebuild();
}

/** Puts the objects of another Plan into the series' namespace. */
function beside(series: Series, other: Series): Series {
  series.restores.push(...other.objects);
  series.now = Math.max(series.now, other.now);
  return series;
}

function withoutRestoreJob(series: Series): Series {
  const [{ status }] = series.restores.splice(0);
  series.backups.at(-1).metadata.annotations['minutehand.dev/restored-at'] = status.startedAt;
  return series;
}

const isOffered = ({ plan, input }: Series) =>
  decideLost(plan, { backup: undefined }, input, {}).skip === undefined;

describe('after the restore of one Plan of an application', () => {
  const orders = () => imported('first', selecting('orders'));
  const both = holding('orders', 'wiki');

  test.each([
    ['the same parameters', imported('first'), imported('second'), false, false],
    ['the same selection', orders(), imported('second', selecting('orders')), false, false],
    ['one more database by now', imported('first'), imported('second', {}, both), false, false],
    [
      'a Backup of the empty server',
      imported('first'),
      imported('second').nights(1, holding('app')),
      false,
      false,
    ],
    ['another database', orders(), imported('second', selecting('wiki'), holding('wiki')), true, true],
    ['all databases', orders(), imported('second', {}, both), true, true],
    ['a class for another database', imported('first'), imported('second', {}, holding('wiki')), true, true],
    ['another engine', imported('first'), imported('second', {}, { strategy: 'redis-s3' }), true, true],
    [
      'another file',
      imported('first', { 'parameter.path': 'a.db' }, { contents: null }),
      imported('second', { 'parameter.path': 'b.db' }, { contents: null }),
      true,
      true,
    ],
    [
      'a part of the restored databases',
      imported('first', {}, both),
      imported('second', selecting('orders')),
      false,
      true,
    ],
  ])('restore --lost offers a Plan with %s as expected', (_title, first, second, withJob, withoutJob) => {
    first.wait(2).restore(1);
    expect(isOffered(beside(second, first)), 'with the RestoreJob').toBe(withJob);
    second.restores = [];
    expect(isOffered(beside(second, withoutRestoreJob(first))), 'without it').toBe(withoutJob);
  });

  test.each([
    ['has failed', (first) => first.restore(1, 'Failed')],
    [
      'has made a copy',
      (first) => first.restore(1, 'Succeeded', { options: { parameters: { into: 'copy' } } }),
    ],
    [
      'has loaded one database of two',
      (first) => first.restore(1, 'Succeeded', { options: { parameters: { database: 'wiki' } } }),
    ],
  ])('restore --lost still offers its twin if that restore %s', (_title, restore) => {
    expect(isOffered(beside(imported('second', {}, both), restore(imported('first', {}, both))))).toBe(true);
  });

  test('the Plan of another database still reports its import as not restored', () => {
    const { plan, input } = beside(
      imported('second', selecting('wiki'), holding('wiki')),
      orders().restore(1),
    );
    expect(unresolvedLosses(plan, input)).toMatchObject([{ kind: 'rebuild' }]);
  });
});

describe("a tick's record of a restore", () => {
  /** Backs up one application with three Plans for two nights. The Plan `other` has a parameter of its own. */
  async function threePlans(): Promise<BackupCluster> {
    const site = new BackupCluster({}, { planParameters: ['databases'] });
    const plan = site.first('Plan');
    site.put({ ...plan, metadata: { name: 'offsite', namespace: 'shop' } });
    const annotations = { 'minutehand.dev/parameter.databases': 'wiki' };
    site.put({ ...plan, metadata: { name: 'other', namespace: 'shop', annotations } });
    return site.days(2);
  }

  async function restoredBackups(site: BackupCluster): Promise<string[]> {
    site.restore('recovery', 'nightly-29455200');
    await site.settle();
    site.store.remove(keyOf(site.first('RestoreJob')));
    const recorded = site
      .all('Backup')
      .filter(({ metadata }) => metadata.annotations['minutehand.dev/restored-at']);
    return recorded.map(nameOf).sort();
  }

  test('after a rebuild, it is also on the newest import of the twin Plan', async () => {
    const site = await threePlans();
    for (const backup of site.all('Backup')) site.annotate(backup, { recovered: '2026-01-03T00:01:00Z' });
    expect(await restoredBackups(site)).toEqual(['nightly-29455200', 'offsite-29456640']);
  });

  test("after a loss, it is also on the twin's last Backup with the data", async () => {
    const site = await threePlans();
    for (const backup of site.all('Backup')) {
      const sizeBytes = nameOf(backup).endsWith('29455200') ? 400_000 : 900;
      site.store.edit(keyOf(backup), (old) => mergePatched(old, { status: { artifact: { sizeBytes } } }));
    }
    expect(await restoredBackups(site)).toEqual(['nightly-29455200', 'offsite-29455200']);
  });

  test('without a rebuild or a loss, it is only on the restored Backup', async () => {
    expect(await restoredBackups(await threePlans())).toEqual(['nightly-29455200']);
  });
});
