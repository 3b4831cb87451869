import { describe, expect, test } from 'vitest';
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
