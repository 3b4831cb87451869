import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { BACKUP_JOB, PLAN } from '#backups/api/resources.ts';
import { checkChangeSet } from '#core/change/check.ts';
import { typesOf } from '#core/kind/types-of.ts';
import { typeId } from '#core/model/observed.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { KINDS } from '#kinds.ts';
import { MANAGING } from '#test/explain/simulation/support/tick-all.ts';
import { largeStore } from '#test/fakes/large-store.ts';
import { type MemoryStore, memoryStore } from '#test/fakes/memory-store.ts';
import { at } from '#test/support/given-tick.ts';
import { type MemberSketch, memberObjects } from '#test/support/group-members.ts';
import { runMinutehand } from '#test/support/run-cli.ts';

const NOW = '2027-03-02T03:10:10Z';
const RUNNING = { name: 'import', cron: '0 2 * * *', last: '02:00', run: { at: '02:00' } };
const REPORT = { name: 'report', cron: '0 3 * * *' };
const DUMP = { name: 'dump', cron: '5 3 * * *', plan: true };

const SITUATIONS = [
  ...JSON.parse(readFileSync('test/fixtures/groups/situations.json', 'utf8')).situations,
  { name: 'unselected-job-holds-backup', starts: [], members: [{ ...RUNNING, hidden: true }, DUMP] },
  {
    name: 'unselected-backup-holds',
    starts: [],
    members: [{ ...RUNNING, hidden: true, plan: true }, REPORT],
  },
  {
    name: 'unselected-is-idle',
    starts: ['dump'],
    members: [{ name: 'idle', cron: '0 9 * * *', hidden: true }, DUMP],
  },
  { name: 'invalid-holds', starts: [], members: [{ ...RUNNING, spec: { concurrencyPolicy: 'No' } }, DUMP] },
  { name: 'paused-holds', starts: [], members: [{ ...RUNNING, annotations: { suspend: 'true' } }, DUMP] },
  {
    name: 'paused-is-not-awaited',
    starts: ['dump'],
    members: [{ ...REPORT, annotations: { suspend: 'true' } }, DUMP],
  },
  { name: 'native-is-not-awaited', starts: ['dump'], members: [{ ...REPORT, native: true }, DUMP] },
  { name: 'two-group-names', starts: [], members: [{ ...REPORT, group: 'db,cache' }] },
];

function storeOf(members: readonly MemberSketch[]): MemoryStore {
  return memoryStore({ objects: memberObjects(members), now: at(NOW) });
}

function command(store: MemoryStore, line: string, savedPlan = '') {
  return runMinutehand(line.split(' '), {
    clock: () => Date.parse(NOW),
    readText: async () => savedPlan,
    openCluster: async () => ({ ok: true, store: { ...store, diagnostics: () => [] } }),
  });
}

async function plan(store: MemoryStore, flags = '') {
  return JSON.parse((await command(store, `plan -o json ${flags}`.trim())).stdout);
}

/** The schedules whose runs were created. */
function started(store: MemoryStore): string[] {
  const creates = store
    .writes()
    .filter(({ verb, key, changed }) => verb === 'create' && changed && key.kind.endsWith('Job'));
  return creates.map(({ key }) => key.name.split('-')[0]);
}

describe.each([
  ['short lists', (store: MemoryStore) => store],
  ['lists that are too long to read', largeStore],
])('with %s', (_lists, sized) => {
  test.each([[['']], [['--full']], [['-l shown=yes']], [['--shard 0/2', '--shard 1/2']]])(
    'plan %j starts the expected members in each situation, and deletes nothing',
    async (ticks) => {
      const objects = SITUATIONS.flatMap(({ name, members }) => memberObjects(members, name));
      const store = sized(memoryStore({ objects, now: at(NOW) }));
      const plans = await Promise.all(ticks.map((flags) => plan(store, flags)));
      const schedules = plans.flatMap((one) => one.schedules);
      const writes = schedules.flatMap(({ namespace, name, changes }) =>
        changes
          .filter(({ verb }) => verb === 'create' || verb === 'delete')
          .map(({ verb }) => `${verb} ${namespace}/${name}`),
      );
      const expected = SITUATIONS.flatMap(({ name, starts, startsIfSelected = starts }) =>
        (ticks[0].startsWith('-l') ? startsIfSelected : starts).map((member) => `create ${name}/${member}`),
      );
      expect(writes.sort()).toEqual(expected.sort());
      expect(schedules.filter(({ verdict }) => verdict.code === 'unreadable')).toEqual([]);
    },
  );
});

test.each([
  [
    [RUNNING, DUMP],
    'import-30065880',
    'the concurrency group db is busy with Job import-30065880 of CronJob import',
  ],
  [[REPORT, DUMP], 'report-30065940', 'CronJob report goes first in the concurrency group db'],
])('a waiting member is held, and its verdict names the run ahead (%#)', async (members, run, detail) => {
  const { schedules } = await plan(storeOf(members));
  const { verdict } = schedules.find(({ name }) => name === 'dump');
  expect(verdict).toMatchObject({ code: 'held', reason: 'GroupBusy', runs: [run], detail });
});

test.each([PLAN, BACKUP_JOB])(
  'if $plural cannot be read, only a schedule outside the group starts',
  async (type) => {
    const store = storeOf([REPORT, DUMP, { ...REPORT, name: 'alone', group: '' }]);
    store.setListing(type, { state: 'unreadable', reason: 'timeout' });
    expect((await command(store, 'reconcile')).code).toBe(3);
    for (const line of ['run cronjob/report', 'backfill cronjob/report --from 2027-03-01T00:00:00Z'])
      expect((await command(store, line)).stderr).toContain('the concurrency group db may be busy');
    expect(started(store)).toEqual(['alone']);
  },
);

test('on a cluster without the CRD of Plans, a member starts', async () => {
  const store = storeOf([REPORT]);
  store.setListing(PLAN, { state: 'absent' });
  await command(store, 'reconcile');
  expect(started(store)).toEqual(['report']);
});

test('a Job in another namespace that names a member as its owner does not hold the group', async () => {
  const [owner, job, waiting] = memberObjects([RUNNING, REPORT]);
  const foreign = { ...job, metadata: { ...job.metadata, namespace: 'other' } };
  const store = memoryStore({ objects: [owner, foreign, waiting], now: at(NOW) });
  await command(store, 'reconcile --full');
  expect(started(store)).toEqual(['report']);
});

test.each([
  ['is rejected', 'b', (store: MemoryStore) => store.failWrite(1, { kind: 'forbidden', message: 'quota' })],
  ['succeeds without a reply', 'a', (store: MemoryStore) => store.loseReply(1)],
  [
    'finds the run of another tick',
    undefined,
    (store: MemoryStore) => {
      const [, job] = memberObjects([{ ...REPORT, name: 'a', run: { at: '03:00' } }]);
      store.beforeWrite(1, () => store.put(job));
    },
  ],
])('if the create of the first of three members %s, the tick starts %s', async (_fault, member, inject) => {
  const store = storeOf(['a', 'b', 'c'].map((name) => ({ ...REPORT, name })));
  inject(store);
  await command(store, 'reconcile');
  expect(started(store)).toEqual(member ? [member] : []);
});

test('the BackupJobs of a member belong to the shard of its group', async () => {
  const store = storeOf(['a', 'b', 'c', 'd', 'e'].map((name) => ({ ...RUNNING, name, plan: true })));
  const plans = await Promise.all([0, 1, 2].map((index) => plan(store, `--shard ${index}/3`)));
  const sizes = plans.map(({ schedules, works = [] }) => [schedules.length, works.length]);
  expect(sizes.sort()).toEqual([
    [0, 0],
    [0, 0],
    [5, 5],
  ]);
});

test.each([
  ['nothing has changed', false, ['report']],
  ['another member has got a manual run', true, []],
])(
  'a saved plan starts its member only if the group is still free: %s',
  async (_change, isBusy, expected) => {
    const store = storeOf([REPORT, DUMP]);
    const saved = JSON.stringify(await plan(store));
    const [, manual] = memberObjects([{ ...DUMP, run: { at: '03:10', manual: true } }]);
    if (isBusy) store.put(manual);
    const { stderr } = await command(store, 'reconcile --plan plan.json', saved);
    expect(started(store)).toEqual(expected);
    expect(stderr.includes('verdict fired, now held')).toBe(isBusy);
  },
);

test.each([
  [[REPORT, DUMP], '2 creates in the concurrency group db'],
  [[RUNNING, DUMP], 'a create although the concurrency group db is busy'],
])('the self-check rejects a decision that ignores the group (%#)', async (members, problem) => {
  const store = storeOf(members);
  const lists = await Promise.all(
    typesOf(KINDS).map(async (type) => [typeId(type), await store.list(type)] as const),
  );
  const input = { observed: new Map(lists), kinds: KINDS, settings: MANAGING, now: at(NOW) };
  expect(checkChangeSet(reconcile(input).changeSet, input)).toEqual([]);
  const { changeSet } = reconcile({ ...input, groupOf: () => undefined });
  expect(checkChangeSet(changeSet, input)[0].what).toContain(problem);
});

test.each([
  [
    'run cronjob/report',
    [{ ...RUNNING, plan: true }, REPORT],
    'busy with BackupJob import-30065880 of Plan import',
  ],
  ['run cronjob/report', [RUNNING, { ...REPORT, native: true }], 'busy with Job import-30065880'],
  ['backfill cronjob/report --from 2027-03-02T00:00:00Z', [RUNNING, REPORT], 'busy with Job import-30065880'],
  [
    'run cronjob/report cronjob/mail',
    [REPORT, { ...REPORT, name: 'mail' }],
    'share the concurrency group shop/db',
  ],
])('%s starts a second run in a group only with --despite-running (%#)', async (line, members, message) => {
  const store = storeOf(members);
  const refusal = await command(store, line);
  expect(refusal.stderr).toContain(message);
  expect([refusal.code, started(store)]).toEqual([3, []]);
  expect((await command(store, `${line} --despite-running`)).code).toBe(0);
  expect(started(store)).toContain('report');
});
