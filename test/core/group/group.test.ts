import { expect, test } from 'vitest';
import { PLAN } from '#backups/api/resources.ts';
import { openGroups } from '#core/group/group.ts';
import { currentHold } from '#core/group/hold.ts';
import { typeId } from '#core/model/observed.ts';
import { KINDS } from '#kinds.ts';
import { memberObjects } from '#test/support/group-members.ts';
import { observedOf } from '#test/system/properties/support/decided.ts';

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
