import { expect, test } from 'vitest';
import { PLAN } from '#backups/api/resources.ts';
import { openGroups } from '#core/group/group.ts';
import { currentHold } from '#core/group/hold.ts';
import { typeId } from '#core/model/observed.ts';
import { KINDS } from '#kinds.ts';
import { TERMINATING } from '#test/backups/support/series.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { at } from '#test/support/given-tick.ts';
import { memberObjects } from '#test/support/group-members.ts';
import { decided, observedOf } from '#test/system/properties/support/decided.ts';

const [OWN, OTHER, RUN] = memberObjects([
  { name: 'a', cron: '0 * * * *' },
  { name: 'b', cron: '0 * * * *', plan: true, run: { at: '03:00' } },
]);

test.each([
  ['are not served', undefined, { state: 'absent' }],
  ['are unreadable', 'unreadable', { state: 'unreadable', reason: '403' }],
  [
    'are read in other namespaces',
    'unreadable',
    { state: 'read', objects: [], scope: { namespaces: new Set(), reason: '403' } },
  ],
  ['include a running member', 'held', { state: 'read', objects: [{ object: OTHER }] }],
  [
    'include a damaged running member',
    'held',
    { state: 'read', objects: [], unreadable: [{ source: { object: OTHER }, reason: 'damaged' }] },
  ],
])("if the unselected Plans %s, the hold on a CronJob's group is %s", (_title, code, plans) => {
  const observed = observedOf([OWN, RUN]);
  const listed = new Map(observed).set(typeId(PLAN), plans);
  const groupOf = openGroups({ kinds: KINDS, observed, listed });
  expect(currentHold(groupOf(OWN))?.code).toBe(code);
});

test.each([
  ['a terminating run', 'held', { metadata: TERMINATING }],
  ['a terminating run that has finished', 'free', { metadata: TERMINATING, status: { phase: 'Succeeded' } }],
  ['a new run', 'held', { status: null }],
  ['a pending run', 'held', { status: { phase: 'Pending' } }],
  ['a run in an unknown phase', 'held', { status: { phase: 'Paused' } }],
  ['a failed run', 'free', { status: { phase: 'Failed' } }],
  ['a run in another namespace than its owner', 'free', { metadata: { namespace: 'books' } }],
  ['a run of a terminating member', 'held', {}, { metadata: TERMINATING }],
  ['a run of an earlier member of the same name', 'free', {}, { metadata: { uid: 'new' } }],
  ['a run of a Plan that is named like the CronJob', 'held', {}, { metadata: { name: 'a' } }],
  [
    'a busy namesake in another namespace',
    'free',
    { metadata: { namespace: 'books' } },
    { metadata: { namespace: 'books' } },
  ],
])('with %s, a group is %s', (_title, expected, ofRun, ofMember = {}) => {
  const observed = observedOf([OWN, mergePatched(OTHER, ofMember), mergePatched(RUN, ofRun)]);
  const groupOf = openGroups({ kinds: KINDS, observed });
  expect(currentHold(groupOf(OWN))?.code ?? 'free').toBe(expected);
});

test.each([
  ['a member with Allow', { spec: { concurrencyPolicy: 'Allow' } }],
  ['a member with Replace', { spec: { concurrencyPolicy: 'Replace' } }],
])('the slot of %s is held by its own run, even if that is terminating', (_title, fields) => {
  const [schedule, run] = memberObjects([
    { name: 'a', cron: '0 * * * *', last: '03:00', run: { at: '03:00' }, ...fields },
  ]);
  for (const metadata of [{}, TERMINATING]) {
    const { changeSet } = decided([schedule, mergePatched(run, { metadata })], at('2027-03-02T04:00:10Z'));
    expect(changeSet.schedules[0].verdict.code).toBe('held');
    expect(changeSet.counts).toMatchObject({ creates: 0, deletes: 0 });
  }
});
