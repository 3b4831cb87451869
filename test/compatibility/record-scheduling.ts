/** Lets a release leave its records, a busy group, unfinished backfills, held followers and a gap, and then continue from each. */
import assert from 'node:assert/strict';
import { type MemberSketch, memberObjects } from '#test/support/group-members.ts';
import type { Run } from './interfaces.ts';
import { play, type SchedulingRecording, type Step } from './scheduling.ts';

interface Situation {
  readonly schedules: readonly MemberSketch[];
  /** The steps before the upgrade. */
  readonly before: readonly Step[];
  /** An edit of the stored objects, which no tick has seen yet. */
  readonly replace?: readonly [string, string];
  /** `CONTINUE` is a placeholder for the command that the last step before the upgrade has printed. */
  readonly after: readonly Step[];
}

const TICK = 'reconcile -o json';

function withCalendar(annotations: Record<string, string>): MemberSketch[] {
  const common = { cron: '0 1 * * *', group: '', annotations };
  return [
    { name: 'report', ...common },
    { name: 'orders', plan: true, ...common },
  ];
}

const ROLLUP: MemberSketch = { name: 'rollup', cron: '0 * * * *', group: '', last: '12:00' };
const BACKFILL = 'backfill cronjob/rollup -n shop --from 2027-03-02T01:00:00Z --to 2027-03-02T04:00:00Z';

function withFollower(predecessor: Partial<MemberSketch>): MemberSketch[] {
  const after = predecessor.plan ? 'plan/orders' : 'orders';
  return [
    { name: 'orders', cron: '0 3 * * *', group: '', ...predecessor },
    { name: 'cleanup', cron: '10 3 * * *', group: '', annotations: { after } },
  ];
}

const EXPIRING = {
  jobTemplate: {
    spec: {
      ttlSecondsAfterFinished: 0,
      template: { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'app:1' }] } },
    },
  },
};
const LOCKING_TICK = `${TICK} --lease shop/minutehand`;

const RUN_FIRST = 'run cronjob/orders -n shop -o json';
const EXPLAIN_FOLLOWER = 'explain cronjob/cleanup -n shop -o json';

const SITUATIONS: Readonly<Record<string, Situation>> = {
  'a slot that an edit moves into the past': {
    schedules: withCalendar({ cron: '0 15 * * *' }),
    before: [`02 15:00 ${TICK}`, '02 15:10 finish', `03 12:00 ${TICK}`],
    replace: ['0 15 * * *', '0 9 * * *'],
    after: [`03 12:01 ${TICK}`, `03 15:00 ${TICK}`, `04 09:00 ${TICK}`],
  },
  'a handed-over CronJob without a calendar, whose time an edit moves into the past': {
    schedules: [{ name: 'report', cron: '0 15 * * *', group: '' }],
    before: [`02 15:00 ${TICK}`, '02 15:10 finish', `03 12:00 ${TICK}`],
    replace: ['0 15 * * *', '0 9 * * *'],
    after: [`03 12:01 ${TICK}`, `03 15:00 ${TICK}`, `04 09:00 ${TICK}`],
  },
  'a handed-over CronJob without a calendar, whose time an edit moves to just after its run': {
    schedules: [{ name: 'report', cron: '0 3 * * *', group: '' }],
    before: [`02 03:00 ${TICK}`, '02 03:10 finish', `02 12:00 ${TICK}`],
    replace: ['0 3 * * *', '0 9 * * *'],
    after: [`02 12:01 ${TICK}`, `03 09:00 ${TICK}`],
  },
  'a slot that is missed during the upgrade': {
    schedules: withCalendar({ cron: 'H H(12-15) * * *' }),
    before: [`02 16:00 ${TICK}`, '02 16:10 finish', `03 00:30 ${TICK}`],
    after: [
      `03 18:00 ${TICK}`,
      '03 18:00 explain cronjob/report -n shop -o json',
      '03 18:00 next --timezone Asia/Tokyo -o json',
    ],
  },
  'a freeze without an end, which is then lifted': {
    schedules: withCalendar({ cron: '0 15 * * *', except: '2027-03-03..' }),
    before: [`02 15:00 ${TICK}`, '02 15:10 finish', `05 12:00 ${TICK}`],
    replace: ['2027-03-03..', '2027-03-03'],
    after: [`05 12:01 ${TICK}`, `05 15:00 ${TICK}`],
  },
  'a slot that waits for the end of an exclusion': {
    schedules: withCalendar({ cron: '0 15 * * *', except: '* 16-17 * * *' }),
    before: [`02 14:00 ${TICK}`, `02 16:30 ${TICK}`],
    after: [`02 17:00 ${TICK}`, '02 17:00 status -o json', `02 18:00 ${TICK}`],
  },
  'a busy concurrency group': {
    schedules: [
      { name: 'import', cron: '0 3 * * *' },
      { name: 'orders', cron: '10 3 * * *', plan: true },
      { name: 'cleanup', cron: '20 3 * * *' },
      { name: 'unrelated', cron: '25 3 * * *', group: 'other' },
    ],
    before: [`02 03:00 ${TICK}`, `02 03:10 ${TICK}`],
    after: [
      `02 03:30 ${TICK}`,
      '02 03:30 status -o json',
      '02 03:30 explain cronjob/cleanup -n shop -o json',
      '02 03:30 simulate --for 1d -o json',
      '02 03:30 run cronjob/cleanup -n shop -o json',
      '02 03:35 finish',
      `02 03:40 ${TICK}`,
      `02 03:41 ${TICK}`,
      '02 03:45 finish',
      `02 03:50 ${TICK}`,
    ],
  },
  'a backfill that has printed its continuation': {
    schedules: [ROLLUP],
    before: [`02 12:30 ${BACKFILL} --max-creates 1`],
    after: ['02 12:31 CONTINUE -o json', `02 12:32 ${BACKFILL} -o json`],
  },
  'a backfill that has waited for its first run': {
    schedules: [ROLLUP],
    before: [`02 12:30 ${BACKFILL} --max-creates 1 --wait 1m`],
    after: ['02 12:31 CONTINUE -o json'],
  },
  'a follower whose Plan is still running': {
    schedules: withFollower({ plan: true }),
    before: [`02 03:00 ${TICK}`, `02 03:10 ${TICK}`],
    after: [
      `02 03:20 ${TICK}`,
      '02 03:20 status -o json',
      `02 03:20 ${EXPLAIN_FOLLOWER}`,
      '02 03:20 simulate --for 1d -o json',
      '02 03:25 finish',
      `02 03:26 ${EXPLAIN_FOLLOWER}`,
      `02 03:30 ${TICK}`,
      `02 03:31 ${TICK}`,
    ],
  },
  'a follower whose first has failed, and has then succeeded with another variable': {
    schedules: withFollower({}),
    before: [
      `02 03:00 ${TICK}`,
      '02 03:05 fail',
      `02 03:10 ${TICK}`,
      `02 03:20 ${RUN_FIRST} --env DAY=monday`,
      '02 03:25 finish',
    ],
    after: [
      `02 03:30 ${TICK}`,
      '02 03:30 status -o json',
      `02 03:30 ${EXPLAIN_FOLLOWER}`,
      `02 03:40 ${RUN_FIRST}`,
      '02 03:45 finish',
      `02 03:50 ${TICK}`,
    ],
  },
  'a follower that has run after its first': {
    schedules: withFollower({}),
    before: [`02 03:00 ${TICK}`, '02 03:05 finish', `02 03:10 ${TICK}`, '02 03:15 finish'],
    after: [
      `02 03:20 ${TICK}`,
      `03 03:00 ${TICK}`,
      `03 03:10 ${TICK}`,
      '03 03:15 finish',
      `03 03:20 ${TICK}`,
    ],
  },
  "a follower whose predecessor's successful Job is gone": {
    schedules: withFollower({ spec: EXPIRING }),
    before: [`02 03:00 ${TICK}`, '02 03:05 finish', `02 03:06 ${TICK}`, '02 03:07 expire'],
    // Only the follower's record still shows the success.
    replace: ['"lastSuccessfulTime"', '"removedField"'],
    after: [`02 03:08 ${EXPLAIN_FOLLOWER}`, `02 03:10 ${TICK}`, `02 03:11 ${TICK}`],
  },
  'a backfill that has started a due slot while ticks were down': {
    schedules: [{ ...ROLLUP, spec: EXPIRING }],
    before: ['02 13:10 backfill cronjob/rollup -n shop --from 2027-03-02T13:00:00Z', '02 13:15 finish'],
    after: [`02 13:20 ${TICK}`, `02 13:21 ${TICK}`, '02 13:22 expire', `02 13:23 ${TICK}`],
  },
  'a night without ticks': {
    schedules: [ROLLUP],
    before: [`02 12:30 ${LOCKING_TICK}`, `03 06:30 ${LOCKING_TICK}`, '03 06:31 finish'],
    after: [`03 06:32 ${LOCKING_TICK}`, `03 12:30 ${LOCKING_TICK}`],
  },
  'a business day that a holiday has moved': {
    schedules: withCalendar({ cron: '0 15 B#3 * *', except: '2027-03-03' }),
    before: [`03 15:00 ${TICK}`],
    after: [`03 15:01 ${TICK}`, '03 15:01 explain cronjob/report -n shop -o json', `04 15:00 ${TICK}`],
  },
  'a frozen and an ended schedule': {
    schedules: [
      { name: 'frozen', cron: '0 15 * * *', group: '', annotations: { except: '2027-03-03..2027-03-09' } },
      { name: 'ended', cron: '0 15 * * *', group: '', annotations: { except: '2027-03-03..' } },
    ],
    before: [`02 15:00 ${TICK}`, '02 15:10 finish', `03 15:00 ${TICK}`],
    after: [`04 15:00 ${TICK}`, '04 15:00 status -o json'],
  },
};

/** Each step gets its own cluster and time, so those flags are left out. */
function continuationIn(output: string): string {
  const [, command] = /^To continue: minutehand (.*)/m.exec(output) ?? assert.fail(output);
  return command.replace(/ --(kubeconfig|now) \S+/g, '');
}

export async function recordScheduling(run: Run): Promise<SchedulingRecording[]> {
  const recordings: SchedulingRecording[] = [];
  for (const [situation, { schedules, before, replace, after }] of Object.entries(SITUATIONS)) {
    const left = await play(run, memberObjects(schedules), before);
    const stored = JSON.stringify(left.objects);
    const objects = JSON.parse(replace ? stored.replaceAll(...replace) : stored);
    const steps = after.map((step) => step.replace('CONTINUE', () => continuationIn(left.output)));
    const { facts } = await play(run, objects, steps);
    recordings.push({ situation, objects, steps, facts });
  }
  return recordings;
}
