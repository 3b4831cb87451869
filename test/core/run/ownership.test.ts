import { expect, test } from 'vitest';
import { isRunOfSlot } from '#core/run/ownership.ts';
import { at } from '#test/support/given-tick.ts';

const SLOT = '2026-11-29T03:00:00Z';

test.each([
  ['controller', 'a', { owner: 'a' }, true],
  ['controller', 'a', { owner: 'b' }, false],
  ['controller', 'a', { owner: 'a', controller: false }, false],
  ['controller', 'a', { mark: 'a' }, false],
  ['controller', 'a', { owner: 'a', mark: 'a', slot: SLOT }, true],
  ['controller', 'a', { owner: 'a', mark: 'b', slot: SLOT }, false],
  ['controller', 'a', { owner: 'a', mark: 'a', slot: '2026-11-28T03:00:00Z' }, false],
  ['controllerOrMark', 'a', { mark: 'a' }, true],
  ['controllerOrMark', 'a', { mark: 'b' }, false],
  ['controllerOrMark', '', { mark: '' }, false],
  ['controllerOrMark', undefined, {}, false],
])(
  'by the rule %s, the slot of the schedule with the uid %j has the run %j: %s',
  (ownedBy, uid, run, expected) => {
    const { owner, controller = true, mark, slot } = run;
    const metadata = {
      ownerReferences: owner ? [{ uid: owner, controller }] : [],
      annotations: { 'minutehand.dev/owner-uid': mark, 'minutehand.dev/slot': slot },
    };
    expect(isRunOfSlot({ metadata }, { uid, slot: at(SLOT), ownedBy })).toBe(expected);
  },
);
