import { type AlertCases, always, DAY, HOUR, instantAt, since } from '#test/system/monitoring/alert-case.ts';
import {
  CRON_JOB,
  condition,
  DUMP,
  NIGHTLY,
  PLAN,
  POLICY,
  REDIS,
  SNAPSHOTS,
  SUSPENDED,
  WEEKLY,
} from './series.ts';

const NEXT = `minutehand_schedule_next_slot_timestamp_seconds${SNAPSHOTS}`;

export const SCHEDULES: AlertCases = {
  MinutehandScheduleFailing: [
    {
      what: 'three slots in a row have failed',
      series: {
        [`minutehand_schedule_consecutive_failures${SNAPSHOTS}`]: [
          [0, 2],
          [5, 3],
        ],
      },
      at: 6,
      fires: [{ labels: NIGHTLY, summary: 'SnapshotSchedule team-a/nightly failed in 3 slots in a row' }],
    },
    {
      what: 'two failures, and then a success',
      series: {
        [`minutehand_schedule_consecutive_failures${SNAPSHOTS}`]: [
          [0, 2],
          [5, 0],
        ],
      },
      at: 4,
      fires: [],
    },
  ],
  MinutehandScheduleHeld: [
    {
      what: 'a slot is due for more than an hour',
      series: { [NEXT]: always(instantAt(HOUR)), [`${SUSPENDED}${SNAPSHOTS}`]: always(0) },
      at: 2 * HOUR + 10,
      every: 5,
      fires: [
        { labels: NIGHTLY, summary: 'SnapshotSchedule team-a/nightly has had a slot waiting for 1h 10m 0s' },
      ],
    },
    {
      what: 'a slot has been due for no more than an hour',
      series: { [NEXT]: always(instantAt(HOUR)), [`${SUSPENDED}${SNAPSHOTS}`]: always(0) },
      at: 2 * HOUR,
      every: 5,
      fires: [],
    },
    {
      what: 'the schedule is invalid, which has its own alert',
      series: {
        [NEXT]: always(instantAt(HOUR)),
        [`${SUSPENDED}${SNAPSHOTS}`]: always(0),
        [condition(SNAPSHOTS, 'Ready', 'InvalidSchedule')]: always(0),
      },
      at: 2 * HOUR + 10,
      every: 5,
      fires: [],
    },
    {
      what: 'the slot passed while the schedule is suspended',
      series: { [NEXT]: always(instantAt(HOUR)), [`${SUSPENDED}${SNAPSHOTS}`]: always(1) },
      at: 2 * HOUR + 10,
      every: 5,
      fires: [],
    },
    {
      what: 'the slot started after an hour, and the next one is due tomorrow',
      series: {
        [NEXT]: [
          [0, instantAt(HOUR)],
          [2 * HOUR + 5, instantAt(DAY + HOUR)],
        ],
        [`${SUSPENDED}${SNAPSHOTS}`]: always(0),
      },
      at: 2 * HOUR + 10,
      every: 5,
      fires: [],
    },
  ],
  MinutehandRunUnfinished: [
    {
      what: 'one run has been unfinished for six hours',
      series: {
        'minutehand_schedule_active_run_info{namespace="team-a",name="weekly",kind="EtcdDefragPolicy",run="weekly-1"}':
          always(1),
      },
      at: 6 * HOUR,
      every: 5,
      fires: [
        {
          labels: { ...WEEKLY, run: 'weekly-1' },
          summary: 'weekly-1 of EtcdDefragPolicy team-a/weekly has been unfinished for six hours',
        },
      ],
    },
    {
      what: 'consecutive runs each take less than six hours',
      series: {
        'minutehand_schedule_active_run_info{namespace="team-a",name="weekly",kind="EtcdDefragPolicy",run="weekly-1"}':
          [
            [0, 1],
            [5 * HOUR, undefined],
          ],
        'minutehand_schedule_active_run_info{namespace="team-a",name="weekly",kind="EtcdDefragPolicy",run="weekly-2"}':
          since(5 * HOUR, 1),
      },
      at: 10 * HOUR,
      every: 5,
      fires: [],
    },
  ],
  MinutehandScheduleSuspended: [
    ...[false, true].map((paused) => ({
      what: paused ? 'handed over and paused' : 'handed over',
      series: {
        [SUSPENDED + SNAPSHOTS.replace('}', `,scheduler="minutehand",paused="${paused}"}`)]: always(1),
        [`kube_cronjob_spec_suspend${CRON_JOB}`]: always(1),
        [`kube_cronjob_annotations${CRON_JOB.replace('}', `,annotation_minutehand_dev_scheduler="minutehand",annotation_minutehand_dev_suspend="${paused}"}`)}`]:
          always(1),
      },
      at: 7 * DAY + 5,
      every: 5,
      fires: paused
        ? [
            { labels: DUMP, summary: 'CronJob team-a/dump has been suspended for a week' },
            { labels: NIGHTLY, summary: 'SnapshotSchedule team-a/nightly has been suspended for a week' },
          ]
        : [],
    })),
    {
      what: 'a SnapshotSchedule and a CronJob have been suspended for a week',
      series: {
        [`${SUSPENDED}${SNAPSHOTS}`]: always(1),
        [`kube_cronjob_spec_suspend${CRON_JOB}`]: always(1),
      },
      at: 7 * DAY + 5,
      every: 5,
      fires: [
        { labels: DUMP, summary: 'CronJob team-a/dump has been suspended for a week' },
        { labels: NIGHTLY, summary: 'SnapshotSchedule team-a/nightly has been suspended for a week' },
      ],
    },
    {
      what: 'the schedule was resumed for 15 minutes during the week',
      series: {
        [`${SUSPENDED}${SNAPSHOTS}`]: [
          [0, 1],
          [DAY, 0],
          [DAY + 15, 1],
        ],
      },
      at: 7 * DAY + 5,
      every: 5,
      fires: [],
    },
  ],
  MinutehandScheduleInvalid: [
    {
      what: 'a schedule of each kind has an InvalidSchedule condition',
      series: {
        [condition(POLICY, 'Active', 'InvalidSchedule')]: always(0),
        [condition(SNAPSHOTS, 'Ready', 'InvalidSchedule')]: always(0),
        [condition(SNAPSHOTS, 'Stalled', 'InvalidSchedule')]: always(1),
        [condition(PLAN, 'Error', 'InvalidSchedule')]: always(1),
      },
      at: 0,
      fires: [
        { labels: WEEKLY, summary: 'the schedule of EtcdDefragPolicy team-a/weekly cannot be used' },
        { labels: REDIS, summary: 'the schedule of Plan team-a/redis cannot be used' },
        { labels: NIGHTLY, summary: 'the schedule of SnapshotSchedule team-a/nightly cannot be used' },
      ],
    },
    {
      what: 'the schedules are valid, suspended or already fixed',
      series: {
        [condition(POLICY, 'Active', 'Suspended')]: always(0),
        [condition(SNAPSHOTS, 'Ready', 'Scheduled')]: always(1),
        [condition(PLAN, 'Error', 'ScheduleValid')]: always(0),
      },
      at: 30,
      fires: [],
    },
  ],
  MinutehandScheduleBlocked: [
    {
      what: 'a condition with each blocking reason has lasted 15 minutes',
      series: {
        [condition(POLICY, 'Active', 'StampFailed')]: always(0),
        [condition(SNAPSHOTS, 'Ready', 'MissingDependency')]: always(0),
        [condition(SNAPSHOTS, 'ScheduleRunnable', 'BlockedOnUnreadableRun')]: always(0),
        [condition(PLAN, 'Error', 'CreateRefused')]: always(1),
      },
      at: 15,
      fires: [
        {
          labels: { ...WEEKLY, reason: 'StampFailed' },
          summary: 'EtcdDefragPolicy team-a/weekly cannot start its slot: StampFailed',
        },
        {
          labels: { ...REDIS, reason: 'CreateRefused' },
          summary: 'Plan team-a/redis cannot start its slot: CreateRefused',
        },
        {
          labels: { ...NIGHTLY, reason: 'BlockedOnUnreadableRun' },
          summary: 'SnapshotSchedule team-a/nightly cannot start its slot: BlockedOnUnreadableRun',
        },
        {
          labels: { ...NIGHTLY, reason: 'MissingDependency' },
          summary: 'SnapshotSchedule team-a/nightly cannot start its slot: MissingDependency',
        },
      ],
    },
    {
      what: 'the missing dependency was fixed within 15 minutes',
      series: {
        [condition(SNAPSHOTS, 'Ready', 'MissingDependency')]: [
          [0, 0],
          [14, undefined],
        ],
        [condition(SNAPSHOTS, 'Ready', 'Scheduled')]: since(14, 1),
        [condition(SNAPSHOTS, 'ScheduleRunnable', 'Runnable')]: always(1),
      },
      throughout: true,
      at: 20,
      fires: [],
    },
  ],
};
