import { describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { HOUR, MINUTE, START, simulatedCluster, time } from '#test/app/reconcile/history/cluster.ts';
import { type MemberSketch, memberObjects } from '#test/support/group-members.ts';

const DAY = time(START).slice(0, 10);
const ROLLUP: MemberSketch = { name: 'rollup', cron: '0 * * * *', last: '12:00' };
const at = (hours: number): string => time(START + hours * HOUR);

function clusterOf(members: readonly MemberSketch[], options?: Parameters<typeof simulatedCluster>[1]) {
  const cluster = simulatedCluster(memberObjects(members, 'shop', DAY), options);
  const backfill = (from: number, to: number, ...flags: string[]) =>
    cluster.command('backfill', 'cronjob/rollup', '-n', 'shop', '--from', at(from), '--to', at(to), ...flags);
  return { ...cluster, backfill };
}

describe('a backfill of the slot of 01:00, at 12:30', () => {
  const excluded = (except: string): MemberSketch[] => [{ ...ROLLUP, annotations: { except } }];
  const DUE: MemberSketch = { name: 'billing', cron: '30 12 * * *' };
  const FREEZE = `${DAY}T12:15..${DAY}T14:00`;

  test.each<[string, MemberSketch[], string[], string]>([
    ['a due member', [ROLLUP, DUE], [], 'CronJob billing is due, and goes first in the concurrency group db'],
    ['a due Plan', [ROLLUP, { ...DUE, plan: true }], [], 'Plan billing is due'],
    ['its own due slot', [{ ...ROLLUP, last: '11:00' }], [], 'CronJob rollup is due'],
    ['a due member and --despite-exclusion', [ROLLUP, DUE], ['--despite-exclusion'], '--despite-running'],
    ['a freeze', excluded(FREEZE), [], `until ${at(14)}: try again then, or use --despite-exclusion`],
    ['a window', excluded('15-45 12 * * *'), [], '`15-45 12 * * *`'],
    ['a window after the last date', excluded(`${DAY}T12:10..; 15-45 12 * * *`), [], '`15-45 12 * * *`'],
  ])('starts nothing with %s', async (_, members, flags, message) => {
    const cluster = clusterOf(members);
    cluster.advanceTo(START + 12.5 * HOUR);
    const { code, stderr } = await cluster.backfill(1, 1, ...flags);
    expect(stderr).toContain(message);
    expect({ code, runs: cluster.runs }).toEqual({ code: 3, runs: [] });
  });

  test.each<[string, MemberSketch[], string[]]>([
    ['a member that is not due yet', [ROLLUP, { ...DUE, cron: '31 12 * * *' }], []],
    ['a due member that is paused', [ROLLUP, { ...DUE, annotations: { suspend: 'true' } }], []],
    ['a due member of another group', [ROLLUP, { ...DUE, group: 'cache' }], []],
    ['a due member and --despite-running', [ROLLUP, DUE], ['--despite-running']],
    ['a last date that has passed', excluded(`${DAY}T12:10..`), []],
    ['a freeze and --despite-exclusion', excluded(FREEZE), ['--despite-exclusion']],
    ['a freeze and --despite-running', excluded(FREEZE), ['--despite-running']],
  ])('starts with %s', async (_, members, flags) => {
    const cluster = clusterOf(members);
    cluster.advanceTo(START + 12.5 * HOUR);
    expect((await cluster.backfill(1, 1, ...flags)).code).toBe(0);
    expect(cluster.runs.map(({ slot }) => slot)).toEqual([START + HOUR]);
  });
});

test('a backfill of the slot that is due does not yield to itself', async () => {
  const cluster = clusterOf([{ ...ROLLUP, last: '11:00' }]);
  cluster.advanceTo(START + 12.5 * HOUR);
  expect((await cluster.backfill(12, 12)).code).toBe(0);
});

describe('the slots that a backfill lists', () => {
  /** The slot of 01:00 succeeds and is deleted, that of 02:00 is missed, and that of 03:00 fails. */
  async function afterThreeSlots() {
    const rollup = { name: 'rollup', cron: '0 * * * *', group: '', spec: { successfulJobsHistoryLimit: 0 } };
    const cluster = clusterOf([rollup], {
      fate: (nth) => ({ outcome: nth === 1 ? 'failed' : 'succeeded', seconds: 30 }),
    });
    await cluster.ticksAt([0, HOUR, HOUR + MINUTE, 3 * HOUR, 3 * HOUR + MINUTE].map((one) => START + one));
    return cluster;
  }

  test('have their outcomes from the runs and the history', async () => {
    const { stdout } = await (await afterThreeSlots()).backfill(0, 3, '--max-creates', '1', '-o', 'json');
    expect(JSON.parse(stdout).slotDetails).toEqual([
      { slot: at(0), outcome: 'unknown', runs: [], action: 'create' },
      { slot: at(1), outcome: 'succeeded', runs: [], action: 'none' },
      { slot: at(2), outcome: 'missed', cause: expect.any(String), runs: [], action: 'left' },
      { slot: at(3), outcome: 'failed', runs: [`rollup-${(START + 3 * HOUR) / 60}`], action: 'none' },
    ]);
  });

  test('come with the ways to repeat a success and a failure', async () => {
    const { stdout } = await (await afterThreeSlots()).backfill(1, 3, '--dry-run=client');
    expect(stdout).toContain('Left out: 1 successful slot. To run such a slot again, add --repeat.');
    expect(stdout).toMatch(/Mon 2026-06-08 03:00 UTC +none +failed: Job rollup-/);
    expect(stdout).toContain(`kubectl delete job rollup-${(START + 3 * HOUR) / 60} -n shop\n`);
  });

  test.each([
    [[], [2]],
    [['--despite-running'], [2]],
    [['--repeat'], [1, 2]],
  ])('with %j get runs for the hours %j', async (flags, hours) => {
    const cluster = await afterThreeSlots();
    const before = cluster.runs.length;
    expect((await cluster.backfill(1, 2, ...flags)).code).toBe(0);
    expect(cluster.runs.slice(before).map(({ slot }) => (slot - START) / HOUR)).toEqual(hours);
  });

  test('get no run with --wait if they have succeeded', async () => {
    const cluster = await afterThreeSlots();
    const before = cluster.runs.length;
    const { code } = await cluster.backfill(1, 1, '--wait', '5s');
    expect([code, cluster.runs.length]).toEqual([0, before]);
  });

  // The hour -5 is before the run history began.
  test.each([2, -5])('get no second run after the backfilled run of the hour %i is gone', async (hour) => {
    const cluster = await afterThreeSlots();
    await cluster.backfill(hour, hour);
    await cluster.ticksAt([3 * HOUR + 2 * MINUTE, 3 * HOUR + 3 * MINUTE].map((one) => START + one));
    const { stdout } = await cluster.backfill(hour, hour, '-o', 'json');
    expect(JSON.parse(stdout).slotDetails).toEqual([
      { slot: at(hour), outcome: 'succeeded', runs: [], action: 'none' },
    ]);
  });

  test('keep --repeat in the command that continues', async () => {
    const { stdout } = await (await afterThreeSlots()).backfill(0, 1, '--repeat', '--max-creates', '1');
    expect(stdout).toMatch(/To continue: .* --repeat/);
  });

  test('come with a warning if the run history cannot be read', async () => {
    const cluster = await afterThreeSlots();
    const annotations = { 'minutehand.dev/history': 'damaged' };
    for (const page of cluster.pages())
      cluster.store.edit(keyOf(page), (old) => ({ ...old, metadata: { ...old.metadata, annotations } }));
    const { stderr } = await cluster.backfill(1, 2, '--dry-run=client');
    expect(stderr).toContain('slots that have succeeded may run again');
  });

  test('come without advice if only a missed slot runs', async () => {
    const { stdout, stderr } = await (await afterThreeSlots()).backfill(2, 2);
    expect(stdout + stderr).not.toMatch(/succeeded|repeat/);
  });

  test('include the success that only the status proves', async () => {
    const cluster = clusterOf([ROLLUP]);
    const [rollup] = cluster.store.objects();
    const status = { lastScheduleTime: at(12), lastSuccessfulTime: at(12.1) };
    cluster.store.edit(keyOf(rollup), (old) => ({ ...old, status }));
    cluster.advanceTo(START + 12.5 * HOUR);
    const { stdout } = await cluster.backfill(11, 12, '--dry-run=client', '-o', 'json');
    expect(JSON.parse(stdout).slotDetails).toMatchObject([
      { outcome: 'unknown', action: 'create' },
      { outcome: 'succeeded', action: 'none' },
    ]);
  });
});
