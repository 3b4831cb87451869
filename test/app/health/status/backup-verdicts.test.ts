import { expect, test } from 'vitest';
import { runMinutehand } from '#test/support/run-cli.ts';

const DIPS = ['healed-dips-never-expire', '2027-06-04T04:00:00Z'];
const HALF_RESTORED = ['restore-goes-months-back', '2027-06-08T10:00:00Z'];

async function run(command, [name, now]) {
  const input = `-f test/fixtures/year/${name}.yaml --config test/fixtures/year/config.yaml --now ${now}`;
  return (await runMinutehand(`${command} ${input}`.split(' '))).stdout;
}
const json = async (command, input) => JSON.parse(await run(`${command} -o json`, input));

test('get backups lists as expired exactly the Backups of healed dips that a tick deletes', async () => {
  const { backups } = await json('get backups', DIPS);
  const expired = backups.filter(({ keptFor }) => keptFor.length === 0).map(({ name }) => name);
  const { works } = await json('plan --full', DIPS);
  const deleted = works.filter(({ reason }) => reason === 'DeleteStarted').map(({ name }) => name);
  expect(expired.sort()).toEqual(deleted.sort());
  expect((await run('get backups', DIPS)).match(/ good +expired$/gm)).toHaveLength(6);
});

test('after a restore of one of two databases, explain says that the loss keeps the Backup', async () => {
  const input = ['one-database-counts-as-all', '2027-03-16T04:00:00Z'];
  expect(await run('explain backup/db-30073140', input)).toMatch(/verdict +good\n +kept for +loss: /);
  expect(await run('explain plan/db', input)).toMatch(/db-30074580,.*after-loss,\s+kept:\s+loss/s);
});

test.each([
  ['a minute after a passed test', 'Succeeded', ['passed-test-raises-an-alarm', '2027-03-14T05:05:00Z']],
  [
    'three hours after it, without a deletion',
    'RetentionBlocked',
    ['passed-test-raises-an-alarm', '2027-03-14T08:05:00Z'],
  ],
  ['months after a restore failed halfway', 'BackupWarning', HALF_RESTORED],
])('%s, the Plan has the reason %s', async (_title, reason, input) => {
  expect((await json('status', input)).schedules).toMatchObject([{ reason }]);
});

test.each([
  ['a restore that failed months ago', 'failed halfway', HALF_RESTORED],
  ['four failed tests', 'extension', ['failed-test-chooses-an-older-backup', '2027-03-10T16:00:00Z']],
  [
    'a loss that the lost cluster had accepted',
    'scratch',
    ['rebuild-forgets-accepted-loss', '2027-08-08T10:00:00Z'],
  ],
])('after %s, restore lists two Backups, names "%s" and stops', async (_title, cause, input) => {
  const { restores } = await json('restore --all -A --dry-run=client', input);
  const candidates = [
    { reason: expect.stringMatching(/^is older/) },
    { reason: expect.stringContaining(cause) },
  ];
  expect(restores).toMatchObject([{ state: 'undecided', candidates }]);
});
