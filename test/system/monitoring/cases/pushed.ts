import { HEALTH_STATES, isUnhealthy } from '#health/status/health.ts';
import { type AlertCases, always, HOUR, type Step } from '#test/system/monitoring/alert-case.ts';

function schedules(
  kind: string,
  verdict: string,
  steps: readonly Step[],
): Readonly<Record<string, readonly Step[]>> {
  return { [`minutehand_schedules{kind="${kind}",verdict="${verdict}",job="minutehand"}`]: steps };
}

const INTENDED_WAITS = 'minutehand_intended_waits{kind="CronJob",job="minutehand"}';

/** Cases for the alerts on the aggregate metrics that a tick pushes. */
export const PUSHED: AlertCases = {
  MinutehandCronJobsHeld: [
    {
      what: 'CronJobs are held in every tick for an hour',
      series: schedules('CronJob', 'held', always(2)),
      at: HOUR,
      fires: [{ labels: { kind: 'CronJob' }, summary: 'slots of 2 CronJobs have waited for an hour' }],
    },
    {
      what: 'all held CronJobs wait for their group or for the end of an exclusion',
      series: { ...schedules('CronJob', 'held', always(2)), [INTENDED_WAITS]: always(2) },
      throughout: true,
      at: 2 * HOUR,
      fires: [],
    },
    {
      what: 'only two of five held CronJobs are meant to wait',
      series: { ...schedules('CronJob', 'held', always(5)), [INTENDED_WAITS]: always(2) },
      at: HOUR,
      fires: [{ labels: { kind: 'CronJob' }, summary: 'slots of 3 CronJobs have waited for an hour' }],
    },
    {
      what: 'CronJobs are held for only 50 minutes',
      series: schedules('CronJob', 'held', [
        [0, 2],
        [50, 0],
      ]),
      throughout: true,
      at: HOUR + 10,
      fires: [],
    },
    {
      what: 'only SnapshotSchedules are held, which have their own alert',
      series: schedules('SnapshotSchedule', 'held', always(2)),
      at: 2 * HOUR,
      fires: [],
    },
  ],
  MinutehandSlotsExpired: [
    {
      what: 'slots expired in a tick 13 minutes ago',
      series: {
        'minutehand_slots_expired{kind="SnapshotSchedule",job="minutehand"}': [
          [0, 0],
          [5, 3],
          [6, 0],
        ],
      },
      at: 18,
      fires: [
        {
          labels: { kind: 'SnapshotSchedule' },
          summary: '3 slots of kind SnapshotSchedule expired in one tick of the last 15 minutes',
        },
      ],
    },
    {
      what: 'no slot has expired in the last 15 minutes',
      series: {
        'minutehand_slots_expired{kind="SnapshotSchedule",job="minutehand"}': [
          [0, 0],
          [5, 3],
          [6, 0],
        ],
        'minutehand_slots_expired{kind="Plan",job="minutehand"}': always(0),
      },
      at: 21,
      fires: [],
    },
  ],
  MinutehandSlotsDeferred: [
    {
      what: 'slots have been deferred for half an hour',
      series: schedules('Plan', 'deferred', always(40)),
      at: 30,
      fires: [{ labels: { kind: 'Plan' }, summary: '40 slots of kind Plan are deferred by a budget' }],
    },
    {
      what: 'the deferred slots were started within half an hour',
      series: schedules('Plan', 'deferred', [
        [0, 40],
        [29, 0],
        [35, 4],
      ]),
      throughout: true,
      at: 45,
      fires: [],
    },
  ],
  MinutehandSchedulesNotActedOn: [
    {
      what: 'a list cannot be read for a quarter of an hour',
      series: schedules('SnapshotSchedule', 'unreadable', always(7)),
      at: 15,
      fires: [
        {
          labels: { kind: 'SnapshotSchedule', verdict: 'unreadable' },
          summary: '7 schedules of kind SnapshotSchedule cannot be acted on: unreadable',
        },
      ],
    },
    {
      what: 'creates failed for only 14 minutes, and other schedules are waiting',
      series: {
        ...schedules('Plan', 'failed', [
          [0, 0],
          [5, 1],
          [19, 0],
        ]),
        ...schedules('Plan', 'waiting', always(9)),
      },
      throughout: true,
      at: 30,
      fires: [],
    },
  ],
  MinutehandScheduleUnhealthy: HEALTH_STATES.map((health) => ({
    what: `a schedule that is ${health}`,
    series: {
      [`minutehand_health_state{group="batch",kind="CronJob",namespace="shop",name="dump",health="${health}"}`]:
        always(1),
    },
    at: 20,
    fires: isUnhealthy(health)
      ? [
          {
            labels: { group: 'batch', kind: 'CronJob', namespace: 'shop', name: 'dump' },
            summary: 'CronJob shop/dump is unhealthy',
          },
        ]
      : [],
  })),
  MinutehandSchedulesObserved: [
    {
      what: 'another controller writes the status of an EtcdDefragPolicy',
      series: schedules('EtcdDefragPolicy', 'observed', always(1)),
      at: 30,
      fires: [
        {
          labels: { kind: 'EtcdDefragPolicy' },
          summary: '1 schedules of kind EtcdDefragPolicy are only observed',
        },
      ],
    },
    {
      what: 'only CronJobs are observed, which is the default',
      series: schedules('CronJob', 'observed', always(12)),
      at: HOUR,
      fires: [],
    },
  ],
};
