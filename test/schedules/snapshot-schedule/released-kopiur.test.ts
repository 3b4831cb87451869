import { describe, expect, test } from 'vitest';
import { labelValue } from '#core/object/label-value.ts';
import type { JsonObject } from '#core/object/object.ts';
import { releasedObjects } from '#test/schedules/support/fixture-objects.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

describe('a jitter that the pin does not record', () => {
  const BASE = '2027-03-01T01:00:00Z';
  const BEFORE = '2027-03-01T00:20:00Z';
  const FULL = { at: BASE, cron: '0 1 * * *', timezone: 'UTC' };

  async function plan(
    pin: JsonObject,
    { jitter = '30m', now = BEFORE, config = {}, isInherited = false } = {},
  ) {
    const edits = [
      [
        ', jitter: 30m }',
        `${isInherited ? '' : `, jitter: "${jitter}"`} }\nstatus: { nextSchedule: ${JSON.stringify(pin)} }`,
      ],
      ['namespace: media }\nspec:\n', 'namespace: media, uid: photos }\nspec:\n'],
      ['/backups } }', `/backups } }, scheduleDefaults: { ${isInherited ? `jitter: "${jitter}"` : ''} }`],
    ] as const;
    const { json } = await runOnObjects(['plan'], releasedObjects('added-jitter.yaml', ...edits), {
      now,
      config,
    });
    return JSON.stringify(json.schedules[0]);
  }

  test.each<[string, JsonObject, Parameters<typeof plan>[1]]>([
    ['an expression', FULL, {}],
    ['an expression, under a fractional jitter', FULL, { jitter: '1.5h' }],
    ['an expression, under an inherited jitter', FULL, { jitter: '0.25h', isInherited: true }],
    ["only a zone, as Kopiur's CRD stores it", { at: BASE, timezone: 'UTC' }, {}],
  ])('moves a pin with %s', async (_name, pin, options) => {
    const planned = await plan(pin, options);
    expect(planned).toContain(`"${options?.jitter ?? '30m'}"`);
    expect(planned).not.toContain(`"next":"${BASE}"`);
  });

  test.each<[string, JsonObject, Parameters<typeof plan>[1]]>([
    ['that has only a time', { at: BASE }, {}],
    ['that an older operator has spread', { at: '2027-03-01T01:07:07Z', timezone: 'UTC' }, {}],
    ['if the jitter is under a second', FULL, { jitter: '500ms' }],
    ['of an observed schedule', FULL, { config: { snapshotSchedule: 'observe' } }],
  ])('keeps a pin %s', async (_name, pin, options) => {
    expect(await plan(pin, options)).toContain(`"next":"${pin['at']}"`);
  });

  test('lets a pin that is already due run', async () => {
    expect(await plan(FULL, { now: '2027-03-01T01:00:10Z' })).toContain('photos-20270301010000');
  });
});

describe('a mover Job with a shortened name', () => {
  const JOB = 'scanned-documents-every-hour-to-the-cellar-nas-2-1a2b3c4d';
  const UNNAMED = [/ job: \{ name: \S+ \},/, ''] as const;
  const WAYS = [
    ['status.job.name', []],
    ['its owner reference', [UNNAMED]],
  ] as const;

  test.each(WAYS)('is found by %s, so status names the cause', async (_name, edits) => {
    const objects = releasedObjects('mover-job.yaml', ...edits);
    const { json } = await runOnObjects(['status'], objects, { now: '2027-03-01T01:30:00Z' });
    expect(json.schedules).toMatchObject([
      { health: 'stuck', cause: expect.stringContaining('CreateContainerConfigError') },
    ]);
  });

  test.each(WAYS)('is found by %s, so Replace deletes it', async (_name, edits) => {
    const objects = releasedObjects('mover-job.yaml', ...edits);
    const { stdout } = await runOnObjects(['plan'], objects, { now: '2027-03-01T02:00:10Z' });
    expect(stdout).toContain(JOB);
  });

  test('is not deleted if the Snapshot names it but does not control it', async () => {
    const objects = releasedObjects('mover-job.yaml', [
      'uid: snapshot-1, controller',
      'uid: other, controller',
    ]);
    const { stdout } = await runOnObjects(['plan'], objects, { now: '2027-03-01T02:00:10Z' });
    expect(stdout).toContain('Replaced');
    expect(stdout).not.toContain(JOB);
  });
});

describe("a mover Job in Kopiur's namespace", () => {
  /** The hash is FNV-1a of the Snapshot's namespace and name. */
  const CENTRAL = 'scanned-documents-every-hour-to-the-cellar-nas-2709999c4203d461';

  function objects(job: string) {
    const all = releasedObjects(
      'mover-job.yaml',
      [/scanned-documents-every-hour-to-the-cellar-nas-2-1a2b3c4d/g, job],
      [`job: { name: ${job} }`, `job: { name: ${job}, namespace: kopiur }`],
      [/ {2}ownerReferences:\n {4}- .*\n/, ''],
    );
    return all.map((one) =>
      ['Job', 'Pod'].includes(one.kind)
        ? { ...one, metadata: { ...one.metadata, namespace: 'kopiur' } }
        : one,
    );
  }

  test.each([
    ['gives the cause', CENTRAL, true],
    ['is not read if it belongs to another Snapshot', 'other-0123456789abcdef', false],
  ])('%s', async (_name, job, isRead) => {
    const { stdout } = await runOnObjects(['status'], objects(job), { now: '2027-03-01T01:30:00Z' });
    expect(stdout.includes('CreateContainerConfigError')).toBe(isRead);
  });

  test('is left to Kopiur when Replace deletes its Snapshot', async () => {
    const { stdout } = await runOnObjects(['plan'], objects(CENTRAL), { now: '2027-03-01T02:00:10Z' });
    expect(stdout).toContain('Replaced');
    expect(stdout).not.toContain(CENTRAL);
  });
});

/** Plans a tick for the schedule of the fixture, and returns its changes. */
async function changesAt(time: string, ...edits: (readonly [string | RegExp, string])[]) {
  const objects = releasedObjects('mover-job.yaml', ...edits).filter(({ kind }) => !/^(Job|Pod)$/.test(kind));
  const { json } = await runOnObjects(['plan'], objects, { now: `2027-03-01T${time}Z` });
  return json.schedules[0].changes;
}

const FAILED = ['phase: Running', 'phase: Failed'] as const;
const statusIn = (changes) => changes.find(({ verb }) => verb === 'apply')?.fields;

describe('spec.readiness', () => {
  test.each([
    ['{ mode: RunOutcome }', [FAILED], 'False', 'LastRunFailed'],
    ['{ mode: RunOutcome }', [], 'True', 'Scheduled'],
    ['{ mode: RunOutcome, failureThreshold: 2 }', [FAILED], 'True', 'Scheduled'],
    ['{ mode: Reconciled }', [FAILED], 'True', 'Scheduled'],
    ['{}', [FAILED], 'True', 'Scheduled'],
    ['{ mode: RunOutcome }', [FAILED, ['Replace }', 'Replace, suspend: true }']], 'True', 'Suspended'],
    [
      '{ mode: RunOutcome }',
      [
        ['phase: Running', 'phase: Succeeded'],
        ['status:\n', 'status:\n  consecutiveFailures: 3\n'],
      ],
      'True',
      'Scheduled',
    ],
  ] as const)('%s with the edits %j gives Ready=%s, %s', async (readiness, edits, status, reason) => {
    const changes = await changesAt(
      '01:30:00',
      ['  schedule: {', `  readiness: ${readiness}\n  schedule: {`],
      ...edits,
    );
    expect(statusIn(changes).conditions.slice(0, 3)).toMatchObject([
      { type: 'Ready', status, reason },
      { type: 'Reconciling', status: 'False' },
      { type: 'Stalled', status: status === 'True' ? 'False' : 'True' },
    ]);
  });
});

describe('a failed Snapshot of a handed-over schedule', () => {
  const HANDED_OVER = [
    ['uid: schedule-1,', 'uid: schedule-1, annotations: { minutehand.dev/scheduler: minutehand },'],
    ['Replace }', 'Replace, suspend: true }\n  failedJobsHistoryLimit: 0'],
    FAILED,
  ] as const;
  const CONDITION = '  conditions: [{ type: LastRunSucceeded, status: Unknown, reason: NoCompletedRun }]\n';
  const COUNTED = '  consecutiveFailures: 1\n  lastCompletedRun: { at: "2027-03-01T01:00:00+00:00" }\n';

  test.each([
    ['is counted by Minutehand beside an older Kopiur', '  conditions: []\n', 1, true],
    ['is neither counted nor pruned before a newer Kopiur has counted it', CONDITION, undefined, false],
    ["keeps Kopiur's count, and is then pruned", CONDITION + COUNTED, 1, true],
  ])('%s', async (_name, status, count, isPruned) => {
    const changes = await changesAt('02:00:10', ...HANDED_OVER, ['status:\n', `status:\n${status}`]);
    expect(statusIn(changes).consecutiveFailures).toBe(count);
    expect(changes.some(({ reason }) => reason === 'HistoryLimit')).toBe(isPruned);
  });
});

describe('a schedule whose name is longer than a label', () => {
  const SHORT = 'scanned-documents-every-hour-to-the-cellar-nas';
  const LONG = 'photos.scanned-documents-every-hour-to-the-cellar-nas-and-to-the-cloud';
  const KOPIUR_LABEL = 'photos.scanned-documents-every-hour-to-the-cel-c1f97f393d46d55d';
  const RENAMED = [`{ name: ${SHORT},`, `{ name: ${LONG},`] as const;

  test.each([
    ["Kopiur's label", KOPIUR_LABEL],
    ['the label of a stored Snapshot', labelValue(LONG)],
  ])("finds its Snapshot by %s, and gives the next one Kopiur's label and slot", async (_name, label) => {
    const changes = await changesAt('02:00:10', RENAMED, [`schedule: ${SHORT} }`, `schedule: ${label} }`]);
    expect(changes.some(({ reason }) => reason === 'Replaced')).toBe(true);
    expect(changes.find(({ verb }) => verb === 'create').body.metadata).toMatchObject({
      labels: { 'kopiur.home-operations.com/schedule': KOPIUR_LABEL },
      annotations: { 'kopiur.home-operations.com/slot': '2027-03-01T02:00:00Z' },
    });
  });
});
