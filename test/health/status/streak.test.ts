import { describe, expect, test } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import { cronJobNamed, jobOf } from '#test/support/given-tick.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

// A CronJob for 02:00 succeeded from the 16th to the 18th, and has failed on the six nights since.
const now = '2026-11-24T02:30:00Z';
const night = (day: number, clock = '02:00') => `2026-11-${day}T${clock}:00Z`;
const ended = (type: string, day: number, end = night(day, '02:11')) =>
  jobOf('sync', night(day), {
    startTime: night(day),
    conditions: [{ type, status: 'True', lastTransitionTime: end }],
  });
const SUCCESSES = [16, 17, 18].map((day) => ended('Complete', day));
const LAST_FAILURE = ended('Failed', 24);

function cronJob(spec: object = {}, metadata: object = {}, status: object = {}): KubeObject {
  const times = { lastScheduleTime: night(24), lastSuccessfulTime: night(18, '02:11'), ...status };
  const object = cronJobNamed('sync', { schedule: '0 2 * * *', ...spec }, times);
  return { ...object, metadata: { ...object.metadata, ...metadata } };
}

const editedOn = (day: number) => ({
  managedFields: [
    { manager: 'flux', time: night(day, '12:00'), fieldsV1: { 'f:spec': { 'f:schedule': {} } } },
  ],
});

function event(day: number, fields: (job: string) => object) {
  const metadata = { name: `event-${day}`, namespace: 'harbor' };
  const job = ended('Failed', day).metadata.name;
  return {
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    metadata,
    eventTime: night(day, '02:11'),
    ...fields(job),
  };
}

const ofJobController = (name: string) => ({
  type: 'Warning',
  reason: 'BackoffLimitExceeded',
  note: 'Job has reached the specified backoff limit',
  regarding: { kind: 'Job', name },
});

const ofCronJobController = (name: string) => ({
  type: 'Normal',
  reason: 'SawCompletedJob',
  note: `Saw completed job: ${name}, condition: Failed`,
  regarding: { kind: 'CronJob', name: 'sync', uid: 'uid-sync' },
});

const SIX = 'the last run failed; no run has succeeded in the last 6 slots';
const PERHAPS = 'the last run failed, and perhaps earlier ones';
const FORBID = { concurrencyPolicy: 'Forbid' };

describe('the count of failures in status', () => {
  test.each([
    ['the default history limits', '6', SIX, [cronJob(), ...SUCCESSES, LAST_FAILURE]],
    [
      'one failed night',
      '1',
      'the last run failed',
      [cronJob({}, {}, { lastSuccessfulTime: night(23, '02:11') }), LAST_FAILURE],
    ],
    [
      'all six failed Jobs',
      '6',
      'the last 6 runs failed',
      [cronJob(), ...[19, 20, 21, 22, 23, 24].map((day) => ended('Failed', day))],
    ],
    [
      'no Job at all',
      '6',
      'the last run was deleted without a recorded success; no run has succeeded in the last 6 slots',
      [cronJob()],
    ],
    [
      'no success since its creation',
      '6',
      SIX,
      [
        cronJob({}, { creationTimestamp: night(18, '15:00') }, { lastSuccessfulTime: undefined }),
        LAST_FAILURE,
      ],
    ],
    ['an edit before the first failure', '6', SIX, [cronJob({}, editedOn(18)), ...SUCCESSES, LAST_FAILURE]],
    ['an edit that may have resumed it', '3+', SIX, [cronJob({}, editedOn(21)), ...SUCCESSES, LAST_FAILURE]],
    ['an edit that may have changed its slots', '1+', PERHAPS, [cronJob({}, editedOn(23)), LAST_FAILURE]],
    [
      "an edit, and the Job controller's events for two Jobs",
      '3+',
      PERHAPS,
      [cronJob({}, editedOn(23)), LAST_FAILURE, ...[22, 23, 24].map((day) => event(day, ofJobController))],
    ],
    [
      "an edit, and the CronJob controller's events for all Jobs",
      '6',
      SIX,
      [
        cronJob({}, editedOn(23)),
        ...SUCCESSES,
        LAST_FAILURE,
        ...[19, 20, 21, 22, 23].map((day) => event(day, ofCronJobController)),
      ],
    ],
    ['Forbid and short runs', '6', SIX, [cronJob(FORBID), ...SUCCESSES, LAST_FAILURE]],
    [
      'Forbid and runs that outlast a slot',
      '1+',
      'the last run failed; no run has succeeded in the last 5 slots',
      [cronJob(FORBID, {}, { lastScheduleTime: night(23) }), ended('Failed', 23, night(24, '02:29'))],
    ],
    [
      'two years of failures',
      '1000+',
      'the last run failed; no run has succeeded in the last 1000 or more slots',
      [cronJob({ schedule: '0 * * * *' }, {}, { lastSuccessfulTime: '2024-11-18T02:11:00Z' }), LAST_FAILURE],
    ],
  ])('with %s is %s', async (_, cell, message, objects) => {
    const [row] = (await runOnObjects(['status'], objects, { now })).json.schedules;
    expect(`${row.consecutiveFailures}${row.isFailureCountLowerBound ? '+' : ''}`).toBe(cell);
    expect(row.message).toBe(message);
    const { stdout } = await runOnObjects(['status', '-o', 'text'], objects, { now });
    expect(stdout).toContain(` ${cell} `);
  });

  test('of a CronJob that was suspended after its failures is a lower bound', async () => {
    const suspended = cronJob(
      { suspend: true },
      { managedFields: [{ ...editedOn(24).managedFields[0], time: now }] },
    );
    const [row] = (await runOnObjects(['status'], [suspended, LAST_FAILURE], { now })).json.schedules;
    expect(row).toMatchObject({
      health: 'suspended',
      consecutiveFailures: 1,
      isFailureCountLowerBound: true,
    });
  });
});

test('status --history shows the failures that the history limit has deleted', async () => {
  const objects = [cronJob(), ...SUCCESSES, LAST_FAILURE];
  const { stdout } = await runOnObjects(['status', '--history', '-o', 'text'], objects, { now });
  expect(stdout).toMatch(/✓{3}✕{6} +33% of 9/);
});

describe('a past slot without a Job in explain', () => {
  async function absences(objects: readonly object[]) {
    const argv = ['explain', 'cronjob/sync', '-n', 'harbor'];
    const { json } = await runOnObjects(argv, objects, { now });
    const { stdout } = await runOnObjects([...argv, '-o', 'text'], objects, { now });
    return { codes: json.previous.map(({ absence }) => absence?.code), text: stdout.replace(/\s+/g, ' ') };
  }

  test('is blamed on the limit of failed Jobs if that is reached', async () => {
    const { codes, text } = await absences([cronJob(), ...SUCCESSES, LAST_FAILURE]);
    expect(codes).toEqual([undefined, 'unknown', 'unknown', 'unknown', 'unknown']);
    expect(text).toContain('the history limit of 1 failed run may have removed it');
  });

  test('is a gap if no limit is reached', async () => {
    const { codes } = await absences([cronJob({ failedJobsHistoryLimit: 5 }), ...SUCCESSES, LAST_FAILURE]);
    expect(codes).toEqual([undefined, 'gap', 'gap', 'gap', 'gap']);
  });

  test.each([
    ['Job', ofJobController, 'BackoffLimitExceeded: sync-29923320 failed'],
    ['CronJob', ofCronJobController, 'Saw completed job: sync-29923320, condition: Failed'],
  ])("is explained by the %s controller's event", async (_, fields, told) => {
    const { codes, text } = await absences([cronJob(), ...SUCCESSES, LAST_FAILURE, event(23, fields)]);
    expect(codes.slice(0, 3)).toEqual([undefined, 'told', 'unknown']);
    expect(text).toContain(told);
  });

  test('is not explained by the event of a CronJob with a longer name', async () => {
    const other = event(23, (name) => ofJobController(name.replace('sync', 'sync-all')));
    expect((await absences([cronJob(), ...SUCCESSES, LAST_FAILURE, other])).codes).not.toContain('told');
  });
});
