import { expect, test } from 'vitest';
import { FAILED, Series } from '#test/backups/support/series.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const twin = (annotations = {}) => new Series(annotations, { name: 'offsite', application: 'db' });
const hourly = (series) => series.patch(series.plan, 'spec', { schedule: { cron: '0 * * * *' } });

/** The chosen Backup of the nightly Plan `db` is of 2 March, and its pod took a minute. */
async function restore(other, flags) {
  const db = new Series().nights(2).patchNewest('spec', { takenAt: '2027-03-02T03:01:00Z' });
  const items = [...db.objects, ...other.objects];
  const cwd = await temporaryFolder({
    'all.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
  });
  const line = `restore plan/db -f all.json --now 2027-03-10T12:00:00Z --dry-run=client${flags}`;
  return runMinutehand(line.split(' '), { cwd });
}

test.each([
  ['the next night', 'offsite-30067380', twin().nights(3), ''],
  ['three more nights', 'offsite-30070260', twin().nights(5), ''],
  ['the same night', undefined, twin().nights(2), ''],
  ['23 hours later', undefined, twin().nights(2).setTime('2027-03-03T01:00:00Z').manual(), ''],
  ['two hours later, if it is hourly', 'late', hourly(twin().nights(2).manual().manual({}, 'late')), ''],
  ['the next night that failed its test', undefined, twin().nights(2).nights(1, FAILED), ''],
  [
    'two more nights, of which one is empty',
    'offsite-30067380',
    twin().nights(3).nights(1, { size: 900 }),
    '',
  ],
  ['later nights that are all empty', undefined, twin().wait(3).nights(2, { size: 900 }), ''],
  ['other databases', undefined, twin().nights(3, { contents: { databases: ['wiki'] } }), ''],
  ['other parameters', undefined, twin({ 'parameter.excludeRows': 'log' }).nights(3), ''],
  ['nights after --before', undefined, twin().nights(5), ' --before 2027-03-02T12:00:00Z'],
])("with a second Plan's Backups of %s, restore plan/db names %s", async (_title, name, other, flags) => {
  const [row] = JSON.parse((await restore(other, `${flags} -o json`)).stdout).restores;
  expect([row.state, row.backup.name, row.newer?.name]).toEqual(['planned', 'db-30065940', name]);
});

test('the preview names the newer Backup', async () => {
  expect((await restore(twin().nights(3), '')).stdout).toMatch(
    /newer good Backup.* backup\/offsite-30067380/,
  );
});
