import { expect, test } from 'vitest';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import { createdRun, decideOne, eventNotes } from '#test/schedules/support/decide-one.ts';
import { releasedObjects } from '#test/schedules/support/fixture-objects.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const [MANIFEST = expect.unreachable()] = releasedObjects('defrag-policy.yaml');
const STRING = 'CRON_TZ=Europe/Berlin 15 4 * * *';
const BEFORE = '2027-03-01T00:00:00Z';
const SLOT = '2027-03-01T03:15:00Z';
const DUE = '2027-03-01T03:15:10Z';

function policy(spec: JsonObject = {}): KubeObject {
  return {
    ...MANIFEST,
    metadata: { ...MANIFEST.metadata, uid: 'policy', creationTimestamp: '2027-02-01T00:00:00Z' },
    spec: { ...(MANIFEST.spec as JsonObject), ...spec },
    status: { lastScheduleTime: '2027-02-28T03:15:00Z' },
  };
}

test.each<[Json, string]>([
  [{ cron: '15 4 * * *', timezone: 'Europe/Berlin' }, SLOT],
  [{ cron: ' 15 4 * * * ' }, '2027-03-01T04:15:00Z'],
  [{ cron: '15 4 * * *', timezone: '' }, '2027-03-01T04:15:00Z'],
  [{ cron: '15 4 * * *', timezone: null }, '2027-03-01T04:15:00Z'],
  [{ cron: '30 2 28 3 *', timezone: 'Europe/Berlin' }, '2028-03-28T00:30:00Z'],
])('the schedule %j is valid, and its next slot is %s', async (schedule, slot) => {
  const objects = [{ ...MANIFEST, spec: policy({ schedule }).spec }];
  const validated = await runOnObjects(['validate'], objects, { now: BEFORE });
  const next = await runOnObjects(['next', '--count', '1'], objects, { now: BEFORE });
  expect([validated.code, next.stdout]).toEqual([0, expect.stringContaining(slot)]);
});

test.each<[Json, string, string]>([
  [{ cron: '@daily' }, 'InvalidSchedule', 'spec.schedule.cron'],
  [{ cron: '@every 1h' }, 'InvalidSchedule', 'spec.schedule.cron'],
  [{ cron: 'TZ=UTC 0 3 * * *' }, 'InvalidSchedule', 'spec.schedule.cron'],
  [{ cron: 'CRON_TZ=Europe/Berlin 0 3 * * *', timezone: 'UTC' }, 'InvalidSchedule', 'spec.schedule.cron'],
  [{ cron: '0 3 * * 7' }, 'InvalidSchedule', 'spec.schedule.cron'],
  [{ cron: '0 3 * * *', timezone: 'Berlin' }, 'UnknownTimeZone', 'spec.schedule.timezone'],
  [{ cron: '0 3 * * *', timezone: 'Local' }, 'UnknownTimeZone', 'spec.schedule.timezone'],
  [{ cron: '0 3 * * *', timezone: 1 }, 'InvalidField', 'spec.schedule.timezone'],
  [{ timezone: 'UTC' }, 'InvalidField', 'spec.schedule.cron'],
  [['0 3 * * *'], 'InvalidField', 'spec.schedule'],
])('the schedule %j starts nothing, and is reported as %s at %s', (schedule, code, field) => {
  const objects = [policy({ schedule })];
  const { diagnostics } = decideOne(objects, DUE).changeSet;
  expect(diagnostics.map((one) => [one.code, one.path?.join('.')])).toEqual([[code, field]]);
  expect(createdRun(objects, DUE)).toBeUndefined();
});

test('both forms of one schedule create the same run', () => {
  const run = createdRun([policy()], DUE);
  expect(run?.metadata.name).toBe('tidy-1803870900');
  expect(run).toEqual(createdRun([policy({ schedule: STRING })], DUE));
});

test.each(['tidy-1803870900', 'tidy-30064515'])(
  'a finished run named %s keeps its slot from running again',
  (name) => {
    const run = {
      apiVersion: MANIFEST.apiVersion,
      kind: 'EtcdDefrag',
      metadata: { name, namespace: 'vault', ownerReferences: [controllerReference(policy())] },
      status: { phase: 'Complete' },
    };
    expect(createdRun([policy(), run], DUE)).toBeUndefined();
  },
);

test.each<[string, JsonObject, string[]]>([
  ['no deadline', {}, ['MissedSchedule', 'StampedRun']],
  [
    'a deadline that excludes the older slot',
    { startingDeadlineSeconds: 600 },
    ['MissedSchedule', 'StampedRun'],
  ],
  ['a deadline that includes both', { startingDeadlineSeconds: 100_000 }, ['StampedRun']],
  ['a string', { schedule: STRING }, ['StampedRun']],
])('a backlog of two slots with %s emits the matching events', (_name, spec, reasons) => {
  const notes = eventNotes([policy(spec)], '2027-03-02T03:15:10Z');
  expect(notes.map((note) => note.split(':')[0])).toEqual(reasons);
});

test.each<[string, JsonObject, JsonObject]>([
  ['an object', {}, { suspendedSlots: 'owed', exactlyOnDeadline: 'expired' }],
  ['a string', { schedule: STRING }, { suspendedSlots: 'consumed', exactlyOnDeadline: 'wanted' }],
])('explain shows the rules of a policy whose schedule is %s', async (_name, spec, rules) => {
  const argv = ['explain', 'etcddefragpolicy/tidy', '-n', 'vault'];
  const { json } = await runOnObjects(argv, [policy(spec)], { now: BEFORE });
  expect(json.rules).toMatchObject({ ...rules, heldSlots: 'consumed' });
});

test.each([
  ['plan', 'tidy-1803870900'],
  ['timeline', SLOT],
  ['run etcddefragpolicy/tidy -n vault --dry-run=client', 'tidy-1803870910-manual'],
  ['backfill etcddefragpolicy/tidy -n vault --from 2027-02-27T00:00:00Z --dry-run=client', 'tidy-1803698100'],
])('%s on the released form prints %s', async (line, text) => {
  const { stdout, stderr } = await runOnObjects(line.split(' '), [policy()], { now: DUE });
  expect(stdout, stderr).toContain(text);
});

test('status reports a slot of the released form as overdue after an hour without a run', async () => {
  const { json } = await runOnObjects(['status'], [policy()], { now: '2027-03-01T04:15:00Z' });
  expect(json.schedules).toMatchObject([{ health: 'overdue' }]);
});

test('diff passes the recommended guards when a string becomes the equivalent object', async () => {
  const base = [policy({ schedule: STRING })];
  const { code, stdout } = await runOnObjects(
    ['diff', '--fail-on', 'recommended', '-o', 'text'],
    [policy()],
    { now: BEFORE, base },
  );
  expect([code, stdout]).toEqual([0, expect.stringContaining('schedule')]);
});
