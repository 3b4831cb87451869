import { expect, test } from 'vitest';
import { HOUR, MINUTE, START, simulatedCluster } from '#test/app/reconcile/history/cluster.ts';
import { DUMP_CLASS, plannedDatabase } from '#test/backups/driver/support/small-plans.ts';
import { defragPolicy } from '#test/explain/simulation/support/schedules.ts';
import { at } from '#test/support/given-tick.ts';
import { type MemberSketch, memberObjects } from '#test/support/group-members.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const now = '2027-03-02T03:10:10Z';
const RUNNING = { name: 'import', cron: '0 2 * * *', last: '02:00', run: { at: '02:00' } };
const REPORT = { name: 'report', cron: '0 3 * * *' };

function run(line: string, members: readonly MemberSketch[]) {
  return runOnObjects(line.split(' '), memberObjects(members), { now });
}

test('explain lists the members of the group and the run that has it', async () => {
  const members = [{ ...RUNNING, plan: true }, REPORT];
  const holder = { kind: 'Plan', name: 'import' };
  expect((await run('explain cronjob/report', members)).json.rules.concurrencyGroup).toEqual({
    name: 'db',
    members: [{ kind: 'CronJob', name: 'report' }, holder],
    holders: [{ kind: 'BackupJob', name: 'import-30065880', member: holder }],
  });
  const { stdout } = await run('explain cronjob/report -o text', members);
  expect(stdout).toMatch(/group +db: it takes turns with Plan import\n +busy with BackupJob import-30065880/);
});

test('explain says so if a group has only one member', async () => {
  const { stdout } = await run('explain cronjob/report -o text', [RUNNING, { ...REPORT, group: 'bd' }]);
  expect(stdout).toContain('bd: no other member was found in this namespace');
});

test.each([
  'explain cronjob/report',
  'explain plan/report',
  'status cronjob/report',
  'status plan/report',
  'status -l shown=yes',
  'timeline cronjob/report',
])('on a cluster, %s names a holder of another kind that it does not show', async (line) => {
  const plan = line.includes('plan/');
  const members = memberObjects(
    [
      { ...RUNNING, plan: !plan, hidden: true },
      { ...REPORT, plan },
    ],
    'shop',
    '2026-06-08',
  );
  const [database] = plannedDatabase('shop', '');
  const cluster = simulatedCluster([...members, ...DUMP_CLASS, database]);
  cluster.advanceTo(START + 3 * HOUR + 10 * MINUTE);
  const { stdout } = await cluster.command(...line.split(' '), '-n', 'shop', '-o', 'json');
  expect(stdout).toContain(`import-${(START + 2 * HOUR) / MINUTE}`);
});

test('simulate starts a native member on time, and then the others of both kinds one after another', async () => {
  const members = [
    { name: 'a', cron: '0 4 * * *' },
    { name: 'b', cron: '5 4 * * *', plan: true },
    { name: 'c', cron: '10 4 * * *' },
    { name: 'native', cron: '0 4,5 * * *', native: true },
  ];
  const { json } = await run('simulate --for 6h --duration 40m', members);
  const minutes = Object.fromEntries(json.schedules.map(({ name, held }) => [name, held.seconds / 60]));
  expect(minutes).toEqual({ native: 0, a: 40, b: 95, c: 130 });
});

test.each([
  ['a list of groups', { group: 'db, cache' }, 'error InvalidField'],
  ['a group in another namespace', { group: 'other/db' }, 'error InvalidField'],
  ['Replace', { spec: { concurrencyPolicy: 'Replace' } }, 'warning InvalidField'],
  ['no handover', { native: true }, 'note Observed'],
  ['no deadline for its Jobs', { spec: { startingDeadlineSeconds: 600 } }, 'note ForbidWithoutDeadline'],
])('validate reports a member with %s', async (_case, fields, expected) => {
  const { json } = await run('validate', [{ ...REPORT, ...fields }]);
  expect(json.diagnostics.map(({ severity, code }) => `${severity} ${code}`)).toContain(expected);
});

test('a group on a kind that cannot join one is a misconfiguration', async () => {
  const policy = defragPolicy('defrag', at(now), { schedule: '0 3 * * *' });
  const metadata = { ...policy.metadata, annotations: { 'minutehand.dev/concurrency-group': 'db' } };
  const { json } = await runOnObjects(['status'], [{ ...policy, metadata }], { now });
  expect(json.schedules).toMatchObject([{ reason: 'Misconfigured' }]);
});

test.each([
  ['joins', '', 'db', ['holds']],
  ['leaves', 'db', '', ['firesNow', 'releases']],
])(
  'diff shows what happens to the due slot of a CronJob that %s a busy group',
  async (_edit, before, after, effects) => {
    const side = (group: string) => memberObjects([RUNNING, { ...REPORT, last: '01:00', group }]);
    const { json } = await runOnObjects(['diff'], side(after), { now, base: side(before) });
    const { merge } = json.schedules.find(({ name }) => name === 'report');
    expect(['firesNow', 'noLongerFires', 'holds', 'releases'].filter((effect) => merge[effect])).toEqual(
      effects,
    );
  },
);
