import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { lossEvidence } from '#backups/plan/loss-evidence.ts';
import { keyOf } from '#core/object/key.ts';
import { inert } from '#health/render/notify/inert.ts';
import { LOST, Series } from '#test/backups/support/series.ts';
import { WatchedCluster } from './support/watched-site.ts';

const EMPTY = { size: 9000 };
const HALVED = { size: 3e6 };
const saying = (pattern) => [expect.stringMatching(pattern)];

async function after(nights, annotations = {}) {
  const site = new WatchedCluster({ retention: 'daily=7', ...annotations });
  for (const data of nights) await site.night(data);
  return site;
}

/** Puts the last message's line for this annotation on the Plan. */
async function followAdvice(site, name) {
  const [line] = new RegExp(`${name}: "[^"]+"`).exec(site.messages.at(-1));
  site.annotate(site.first('Plan'), parse(line));
  await site.notify();
}

test("an emptied database alerts once, in its night, and the alert's line for Git ends it", async () => {
  const site = await after([{}, {}]);
  expect(await site.night(EMPTY)).toEqual(saying('from 7.6 MiB to 8.8 KiB'));
  expect(await site.night(EMPTY)).toEqual([]);
  await followAdvice(site, 'accept-size');
  expect(site.messages.slice(1)).toEqual(saying('recovered'));
});

test('a halving alerts once, with its sizes, when it has lasted for three more slots', async () => {
  const site = await after([{}, HALVED, HALVED, HALVED]);
  expect(site.messages).toEqual([]);
  expect(await site.night(HALVED)).toEqual(saying('from 7.6 MiB to 2.9 MiB.*accept-size'));
});

test.each([
  ['dip', 1, HALVED, /from 7.6 MiB to 2.9 MiB.*accept-size: "2026-01-02.*minutehand restore/],
  ['loss', 8, EMPTY, /from 7.6 MiB to 8.8 KiB.*minutehand restore.*accept-size: "2026-01-02/],
])('with daily reminders, eight nights of a %s give %i messages', async (_kind, count, data, text) => {
  const site = await after([{}]);
  site.policy = { ...site.policy, remindSeconds: 86_400 };
  for (let night = 0; night < 8; night++) await site.night(data);
  expect(site.messages).toEqual(Array(count).fill(expect.stringMatching(text)));
});

test('a second loss is announced while the alert of the first is open', async () => {
  const site = await after([{ databases: ['main', 'wiki'] }, {}]);
  expect(site.messages).toEqual(saying('the database wiki vanished'));
  expect(await site.night(EMPTY)).toEqual(saying('to 8.8 KiB.*accept-size: "2026-01-03'));
});

test.each([
  [EMPTY, '8.8 KiB'],
  [HALVED, '2.9 MiB'],
])('the loss %j is announced while an alert for a failed test is open', async (data, size) => {
  const site = await after([{}], { verify: 'each' });
  expect(await site.night({}, 'verify')).toEqual(saying('restore test'));
  expect(await site.night(data, 'verify')).toEqual(saying(`from 7.6 MiB to ${size}.*accept-size`));
});

test('a failed backup is announced while the alert of a loss is open', async () => {
  const site = await after([{}, EMPTY]);
  expect(await site.night(EMPTY, 'backup')).toEqual(saying('failed'));
});

test("the alert's pattern for dropped previews ends all of their losses", async () => {
  const site = await after([1, 2, 3].map((number) => ({ databases: ['main', `pr_${number}`] })));
  await followAdvice(site, 'parameter.excludeDatabases');
  expect(site.messages.at(-1)).toContain('recovered');
  expect(await site.night()).toEqual([]);
});

test.each([
  ['nothing else', 'of 2 Backups', () => {}],
  ['a shorter rule', undefined, (site) => site.annotate(site.first('Plan'), { retention: 'daily=2' })],
  ['no rule', undefined, (site) => site.annotate(site.first('Plan'), { retention: 'keep-all' })],
  ['their deletion', undefined, (site, lost) => lost.map((one) => site.store.remove(keyOf(one)))],
  [
    'a shorter rule and a pin',
    'of 1 Backup',
    (site, lost) => {
      site.annotate(lost[0], { pinned: 'true' });
      site.annotate(site.first('Plan'), { retention: 'daily=2' });
    },
  ],
])('two missing older Backups and %s give the warning %s', async (_title, warning, act) => {
  const site = await after([{}, {}, {}, {}]);
  const lost = site.all('Backup').slice(0, 2);
  for (const backup of lost) site.annotate(backup, LOST);
  act(site, lost);
  expect((await site.health()).warnings).toEqual(warning ? saying(warning) : []);
});

test("a webhook's shortened alert about a move to an operator has the sizes and the whole command", () => {
  const series = new Series({}, { name: 'nextcloud-postgresql', namespace: 'nextcloud' }).nights(1);
  series.retarget({ apiGroup: 'postgresql.cnpg.io', kind: 'Cluster', name: 'nextcloud-db' }).nights(1, EMPTY);
  const [{ message }] = lossEvidence(series.judge()).problems;
  expect(inert(message)).toMatch(
    /from 390.6 KiB to 8.8 KiB.*….*run minutehand restore [^…]* --target [^…]*$/,
  );
});
