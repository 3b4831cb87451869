import { expect, test } from 'vitest';
import { type MemberSketch, memberObjects } from '#test/support/group-members.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const now = '2027-03-08T12:00:00Z';

function report(
  cron: string,
  startingDeadlineSeconds: number,
  more: Partial<MemberSketch> = {},
): MemberSketch {
  return { name: 'report', cron, spec: { startingDeadlineSeconds }, ...more };
}

function other(cron: string, more: Partial<MemberSketch> = {}): MemberSketch {
  return { name: 'other', cron, ...more };
}

const lasting = (duration: string) => ({ annotations: { 'max-duration': duration } });
const NIGHTLY = '0 3 * * *';
const CROWD = ['a', 'b', 'c'].map((name) => other(NIGHTLY, { name }));

test.each<[string, MemberSketch[], boolean]>([
  ['the same time', [report(NIGHTLY, 120), other(NIGHTLY)], true],
  ['a Plan shortly before it', [report(NIGHTLY, 600), other('45 2 * * *', { plan: true })], true],
  ['a member that Kubernetes runs', [report(NIGHTLY, 600), other(NIGHTLY, { native: true })], true],
  ['a monthly member', [report(NIGHTLY, 600), other('0 3 1 * *')], true],
  ['a long run hours before it', [report(NIGHTLY, 600), other('0 0 * * *', lasting('4h'))], true],
  ['three members that together outlast it', [report(NIGHTLY, 7200), ...CROWD], true],
  ['three members that do not outlast it', [report(NIGHTLY, 6 * 3600), ...CROWD], false],
  ['a short run at the same time', [report(NIGHTLY, 600), other(NIGHTLY, lasting('5m'))], false],
  ['a member hours before it', [report(NIGHTLY, 120), other('0 1 * * *')], false],
  ['a member just after it', [report(NIGHTLY, 120), other('5 3 * * *')], false],
  ['a member of another group', [report(NIGHTLY, 120), other(NIGHTLY, { group: 'cache' })], false],
  ['a paused member', [report(NIGHTLY, 120), other(NIGHTLY, { annotations: { suspend: 'true' } })], false],
  ['no other member', [report(NIGHTLY, 120)], false],
  ['a next slot before the deadline', [report('*/5 * * * *', 300), other(NIGHTLY)], false],
  ['no handover, so that it never waits', [report(NIGHTLY, 120, { native: true }), other(NIGHTLY)], false],
])('a deadline in a group with %s: validate warns: %s', async (_, members, warns) => {
  const { json } = await runOnObjects(['validate'], memberObjects(members), { now });
  const warned = json.diagnostics.filter(({ code }) => code === 'DeadlineTooShort');
  expect(warned.map(({ object }) => object.name)).toEqual(warns ? ['report'] : []);
});

test.each<[string, MemberSketch]>([
  ['no declared duration', other(NIGHTLY)],
  ['a declared duration of four hours', other('0 0 * * *', lasting('4h'))],
])('the warning states how long a run is assumed to take, behind a member with %s', async (_, holder) => {
  const { json } = await runOnObjects(['validate'], memberObjects([report(NIGHTLY, 600), holder]), { now });
  const { why } = json.diagnostics.find(({ code }) => code === 'DeadlineTooShort');
  expect(why).toContain('a run is assumed to take its minutehand.dev/max-duration, or else up to an hour');
});

test.each<[string, MemberSketch[], MemberSketch[], boolean]>([
  [
    'adds a deadline',
    [other(NIGHTLY), { name: 'report', cron: NIGHTLY }],
    [other(NIGHTLY), report(NIGHTLY, 120)],
    true,
  ],
  ['adds only the other member', [report(NIGHTLY, 120)], [report(NIGHTLY, 120), other(NIGHTLY)], true],
  [
    'leaves the risk as it was',
    [report(NIGHTLY, 120), other(NIGHTLY)],
    [report(NIGHTLY, 120), other('59 2 * * *')],
    false,
  ],
])('a change that %s: diff warns', async (_, base, head, warns) => {
  const options = { now, base: memberObjects(base) };
  const { stdout } = await runOnObjects(['diff', '-o', 'markdown'], memberObjects(head), options);
  expect(stdout.includes('can pass while a slot waits')).toBe(warns);
});
