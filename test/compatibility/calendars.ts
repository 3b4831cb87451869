/** The exact slots of calendars. A changed hash of `H` would move the runs of every user who has one. */
import { type MemberSketch, memberObjects } from '#test/support/group-members.ts';
import { inDirectory, type Run } from './interfaces.ts';

export interface Calendar {
  /** `KIND NAMESPACE/NAME` */
  readonly schedule: string;
  readonly cron: string;
  readonly except?: string;
  readonly zone?: string;
}

const HASHED_SCHEDULES = [
  'CronJob shop/report',
  'CronJob shop/report-2',
  'CronJob billing/report',
  'CronJob sho/preport',
  'CronJob a/b',
  'CronJob a-namespace-with-a-long-name/month-end-reconciliation-report.v2',
  'Plan shop/report',
  'Plan default/orders',
];
const HASHED = ['H H H H *', 'H H * * H', 'H(10-39) H(0-5) H(3-9) * *', 'H/20 H(6-17)/8 * * *'];

const schedule = 'CronJob shop/report';
const zone = 'Europe/Berlin';

const CALENDARS: readonly Calendar[] = [
  ...HASHED_SCHEDULES.flatMap((one) => HASHED.map((cron) => ({ schedule: one, cron }))),
  ...['0 18 L * *', '0 18 LW * *', '0 9 * * FRIL', '0 9 * * 2#5', '0 9 * * 7'].map((cron) => ({
    schedule,
    cron,
  })),
  { schedule, cron: '@monthly\n0 0 1,15 * * # twice; 0 12 L * *' },
  { schedule, cron: '30 2 * * *', zone },
  { schedule, cron: 'H H(2-2) * * *', zone },
  { schedule: 'Plan shop/report', cron: 'H H * * *', zone },
  ...[
    '* 0-11 * * SAT',
    '2027-03-27',
    '2027-03-27..2027-03-29',
    '2027-03-27T06:00..2027-03-28T18:00',
    '..2027-05-31',
    '2027-03-28..',
  ].map((except) => ({ schedule, cron: '0 6,18 * * *', except, zone })),
  ...['B#1', 'B#4,B#-1', 'B#-3', 'B#20', '2027-01-04/14'].map((days) => ({
    schedule,
    cron: `0 9 ${days} * *`,
    zone,
  })),
  // A holiday moves a business day. A freeze and an open end drop it.
  ...[
    '2027-04-01',
    '2027-04-29..2027-05-04',
    '* * * * MON',
    '2027-04-01..2027-04-20',
    '2027-04-01T06:00..2027-04-01T12:00',
    '..2027-04-01',
  ].map((except) => ({ schedule, cron: '0 9 B#1,B#-1 * *', except, zone })),
  { schedule, cron: '0 9 2027-01-04/14 * *', except: '2027-04-12', zone },
  { schedule: 'Plan shop/report', cron: 'H H B#-1 * *', except: '2027-03-31', zone },
];

/** Two days before the clocks change in Berlin. */
const NOW = '2027-03-26T12:00:00Z';

function manifestOf(
  { schedule, cron, except, zone = 'Etc/UTC' }: Calendar,
  added: Record<string, string>,
): string {
  const [kind, namespace, name] = schedule.split(/[ /]/);
  const annotations = { cron, ...(except && { except }), ...added };
  const sketch: MemberSketch =
    kind === 'Plan'
      ? { name, plan: true, cron: `CRON_TZ=${zone} 0 0 * * *` }
      : { name, cron: '0 0 * * *', spec: { timeZone: zone } };
  return JSON.stringify(memberObjects([{ ...sketch, group: '', annotations }], namespace)[0]);
}

/** @param added further annotations, without their prefix */
export async function slotsOf(
  run: Run,
  calendar: Calendar,
  added: Record<string, string> = {},
): Promise<string> {
  const { stdout } = await inDirectory({ 'in.json': manifestOf(calendar, added) }, (cwd) =>
    run(`next -f in.json --count 5 --now ${NOW} -o json`, cwd),
  );
  const [{ slots }] = JSON.parse(stdout).schedules;
  return slots.map(({ slot }) => slot).join(' ');
}

export async function recordCalendars(run: Run) {
  const recorded = [];
  for (const calendar of CALENDARS) recorded.push({ ...calendar, slots: await slotsOf(run, calendar) });
  return recorded;
}
