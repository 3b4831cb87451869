import { type AlertCases, always, HOUR, instantAt, since } from '#test/system/monitoring/alert-case.ts';

const CRON_JOB = '{namespace="minutehand",cronjob="minutehand"}';
const OF_CRON_JOB = { namespace: 'minutehand', cronjob: 'minutehand' };
const PUSHED = 'job="minutehand"';
const OF_TICK = { job: 'minutehand' };

export const TICK: AlertCases = {
  MinutehandTickNotSucceeding: [
    {
      what: 'the last success is six minutes old',
      series: {
        [`kube_cronjob_created${CRON_JOB}`]: always(0),
        [`kube_cronjob_status_last_successful_time${CRON_JOB}`]: always(instantAt(4)),
      },
      at: 10,
      fires: [
        {
          labels: OF_CRON_JOB,
          summary: 'no tick of CronJob minutehand/minutehand has succeeded for 6m 0s',
        },
      ],
    },
    {
      what: 'no tick has ever succeeded',
      series: { 'kube_cronjob_created{namespace="team-a",cronjob="minutehand"}': always(0) },
      at: 6,
      fires: [
        {
          labels: { namespace: 'team-a', cronjob: 'minutehand' },
          summary: 'no tick of CronJob team-a/minutehand has succeeded for 6m 0s',
        },
      ],
    },
    {
      what: "a tick succeeded five minutes ago, or the CronJob is new or is not Minutehand's",
      series: {
        [`kube_cronjob_created${CRON_JOB}`]: always(0),
        [`kube_cronjob_status_last_successful_time${CRON_JOB}`]: always(instantAt(5)),
        'kube_cronjob_created{namespace="team-a",cronjob="minutehand"}': since(8, instantAt(8)),
        'kube_cronjob_created{namespace="team-a",cronjob="dump"}': always(0),
      },
      at: 10,
      fires: [],
    },
  ],
  MinutehandTickMissing: [
    {
      what: 'the CronJob was deleted ten minutes ago',
      series: {
        [`kube_cronjob_info${CRON_JOB}`]: [
          [0, 1],
          [5, undefined],
        ],
      },
      at: 15,
      fires: [{ labels: { cronjob: 'minutehand' }, summary: 'there is no CronJob minutehand' }],
    },
    {
      what: 'kube-state-metrics was down for nine minutes',
      series: {
        [`kube_cronjob_info${CRON_JOB}`]: [
          [0, 1],
          [5, undefined],
          [14, 1],
        ],
      },
      throughout: true,
      at: 20,
      fires: [],
    },
  ],
  MinutehandTickNotCompleted: [
    {
      what: 'the last completed tick is six minutes old',
      series: { [`minutehand_tick_last_completed_timestamp_seconds{${PUSHED}}`]: always(instantAt(4)) },
      at: 10,
      fires: [{ labels: OF_TICK, summary: 'no tick has completed for 6m 0s' }],
    },
    {
      what: 'the last completed tick is only five minutes old',
      series: { [`minutehand_tick_last_completed_timestamp_seconds{${PUSHED}}`]: since(6, instantAt(5)) },
      at: 10,
      fires: [],
    },
  ],
  MinutehandTickFailing: [
    {
      what: 'every tick exits with 1',
      series: { [`minutehand_tick_exit_code{${PUSHED}}`]: always(1) },
      at: 5,
      fires: [{ labels: OF_TICK, summary: 'ticks end with exit code 1' }],
    },
    {
      what: 'every tick exits with 64',
      series: { [`minutehand_tick_exit_code{${PUSHED}}`]: always(64) },
      at: 5,
      fires: [{ labels: OF_TICK, summary: 'ticks end with exit code 64' }],
    },
    {
      what: 'four ticks failed, and others were partly applied',
      series: {
        [`minutehand_tick_exit_code{${PUSHED}}`]: [
          [0, 3],
          [3, 1],
          [7, 3],
        ],
      },
      throughout: true,
      at: 12,
      fires: [],
    },
  ],
  MinutehandTickPartlyApplied: [
    {
      what: 'ticks have exited with 3 for 15 minutes',
      series: { [`minutehand_tick_exit_code{${PUSHED}}`]: always(3) },
      at: 15,
      fires: [{ labels: OF_TICK, summary: 'ticks end with exit code 3' }],
    },
    {
      what: 'one tick within 15 minutes exited with 0',
      series: {
        [`minutehand_tick_exit_code{${PUSHED}}`]: [
          [0, 3],
          [14, 0],
          [15, 3],
        ],
      },
      throughout: true,
      at: 29,
      fires: [],
    },
  ],
  MinutehandTickMissedMinutes: [
    {
      what: 'three minutes in a row were missed recently',
      series: {
        [`minutehand_tick_missed_minutes{${PUSHED}}`]: [
          [0, 0],
          [5, 3],
          [6, 0],
        ],
      },
      at: 18,
      fires: [{ labels: OF_TICK, summary: '3 minutes in a row had no completed tick' }],
    },
    {
      what: 'no more than two minutes in a row were missed',
      series: {
        [`minutehand_tick_missed_minutes{${PUSHED}}`]: [
          [0, 0],
          [5, 2],
          [6, 0],
          [10, 2],
          [11, 0],
        ],
      },
      at: 12,
      fires: [],
    },
  ],
  MinutehandTickLagging: [
    {
      what: 'only every third minute has a tick',
      series: { [`minutehand_tick_lag_seconds{${PUSHED}}`]: always(180) },
      at: 35,
      fires: [{ labels: OF_TICK, summary: 'ticks come 3m 0s apart on average' }],
    },
    {
      what: 'five slow ticks within half an hour',
      series: {
        [`minutehand_tick_lag_seconds{${PUSHED}}`]: [
          [0, 60],
          [30, 400],
          [35, 60],
        ],
      },
      throughout: true,
      at: 60,
      fires: [],
    },
  ],
  MinutehandTickThrottled: [
    {
      what: 'every fifth request has been throttled for ten minutes',
      series: {
        [`minutehand_requests{${PUSHED},verb="GET",code="429"}`]: always(10),
        [`minutehand_requests{${PUSHED},verb="POST",code="429"}`]: always(10),
        [`minutehand_requests{${PUSHED},verb="GET",code="2xx"}`]: always(20),
        [`minutehand_requests{${PUSHED},verb="POST",code="2xx"}`]: always(60),
      },
      at: 10,
      fires: [{ labels: OF_TICK, summary: 'the API server throttles 20% of the requests of a tick' }],
    },
    {
      what: 'only every twentieth request is throttled, or there are no requests',
      series: {
        [`minutehand_requests{${PUSHED},verb="GET",code="429"}`]: [
          [0, 1],
          [HOUR, 0],
        ],
        [`minutehand_requests{${PUSHED},verb="GET",code="2xx"}`]: [
          [0, 19],
          [HOUR, 0],
        ],
      },
      throughout: true,
      at: HOUR + 10,
      fires: [],
    },
    {
      what: 'requests were throttled for only nine minutes',
      series: {
        [`minutehand_requests{${PUSHED},verb="GET",code="429"}`]: [
          [0, 0],
          [5, 50],
          [14, 0],
        ],
        [`minutehand_requests{${PUSHED},verb="GET",code="2xx"}`]: always(50),
      },
      throughout: true,
      at: 20,
      fires: [],
    },
  ],
  MinutehandTickSlow: [
    {
      what: 'ticks take 45 seconds',
      series: {
        [`minutehand_tick_duration_seconds{${PUSHED},phase="total"}`]: always(45),
        [`minutehand_tick_duration_seconds{${PUSHED},phase="read"}`]: always(41),
      },
      at: 5,
      fires: [{ labels: { ...OF_TICK, phase: 'total' }, summary: 'a tick takes 45s' }],
    },
    {
      what: 'ticks take 30 seconds, except for four slower minutes',
      series: {
        [`minutehand_tick_duration_seconds{${PUSHED},phase="total"}`]: [
          [0, 30],
          [4, 48],
          [8, 30],
        ],
      },
      throughout: true,
      at: 12,
      fires: [],
    },
  ],
};
