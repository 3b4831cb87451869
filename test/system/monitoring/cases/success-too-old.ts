import { type AlertCases, always, DAY, HOUR, instantAt, since } from '#test/system/monitoring/alert-case.ts';
import { CREATED, LAST_SLOT, NIGHTLY, POLICY, SNAPSHOTS, SUCCESS, SUSPENDED, WEEKLY } from './series.ts';

/** A schedule that exists from the start and is not suspended. */
const NIGHTLY_THERE = { [`${CREATED}${SNAPSHOTS}`]: always(0), [`${SUSPENDED}${SNAPSHOTS}`]: always(0) };
const POLICY_THERE = { [`${CREATED}${POLICY}`]: always(0), [`${SUSPENDED}${POLICY}`]: always(0) };

export const TOO_OLD: AlertCases = {
  MinutehandScheduleSuccessTooOld: [
    {
      what: "the second night's run failed",
      series: {
        ...NIGHTLY_THERE,
        [`${LAST_SLOT}${SNAPSHOTS}`]: [
          [HOUR, instantAt(HOUR)],
          [DAY + HOUR, instantAt(DAY + HOUR)],
        ],
        [`${SUCCESS}${SNAPSHOTS}`]: since(HOUR + 9, instantAt(HOUR)),
      },
      at: DAY + 7 * HOUR + 5,
      every: 5,
      fires: [
        {
          labels: NIGHTLY,
          summary:
            'SnapshotSchedule team-a/nightly has not succeeded since its slot of 1970-01-02 01:00:00 +0000 UTC',
        },
      ],
    },
    {
      what: 'every run has failed for ten hours',
      series: {
        ...POLICY_THERE,
        [`${LAST_SLOT}${POLICY}`]: '0+300x200',
        [`${SUCCESS}${POLICY}`]: always(instantAt(3)),
      },
      at: 10 * HOUR,
      every: 5,
      fires: [
        {
          labels: WEEKLY,
          summary:
            'EtcdDefragPolicy team-a/weekly has not succeeded since its slot of 1970-01-01 04:00:00 +0000 UTC',
        },
      ],
    },
    {
      what: 'the last success is two days old, but no slot has passed since',
      series: {
        ...NIGHTLY_THERE,
        [`${LAST_SLOT}${SNAPSHOTS}`]: since(HOUR, instantAt(HOUR)),
        [`${SUCCESS}${SNAPSHOTS}`]: since(HOUR + 9, instantAt(HOUR)),
      },
      at: 2 * DAY + 20 * HOUR,
      every: 5,
      fires: [],
    },
    {
      what: "the second night's slot is less than six hours old",
      series: {
        ...NIGHTLY_THERE,
        [`${LAST_SLOT}${SNAPSHOTS}`]: [
          [HOUR, instantAt(HOUR)],
          [DAY + HOUR, instantAt(DAY + HOUR)],
        ],
        [`${SUCCESS}${SNAPSHOTS}`]: since(HOUR + 9, instantAt(HOUR)),
      },
      at: DAY + HOUR + 6 * HOUR - 5,
      every: 5,
      fires: [],
    },
    {
      what: 'runs are frequent, and the last success always trails the newest slot slightly',
      series: {
        ...POLICY_THERE,
        [`${LAST_SLOT}${POLICY}`]: '0+300x200',
        [`${SUCCESS}${POLICY}`]: '-50+300x200',
      },
      at: 10 * HOUR,
      every: 5,
      fires: [],
    },
    {
      what: 'the slots passed while the policy was suspended',
      series: {
        [`${CREATED}${POLICY}`]: always(0),
        [`${SUSPENDED}${POLICY}`]: always(1),
        [`${LAST_SLOT}${POLICY}`]: '0+300x200',
        [`${SUCCESS}${POLICY}`]: always(instantAt(3)),
      },
      at: 10 * HOUR,
      every: 5,
      fires: [],
    },
  ],
};
