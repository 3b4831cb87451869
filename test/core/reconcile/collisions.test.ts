import { expect, test } from 'vitest';
import { withoutCollisions } from '#core/reconcile/collisions.ts';
import { cronJobNamed } from '#test/support/given-tick.ts';

const KEY = { group: 'batch', kind: 'Job', namespace: 'harbor', name: 'x' };

function firing(name, keys) {
  const decision = { state: 'fire', creates: keys.map((key) => ({ key })), victims: [], unmet: [] };
  return { schedule: { object: cronJobNamed(name, {}) }, decision, removals: [], cleanups: [] };
}

test.each(Object.keys(KEY))(
  'a schedule that loses one run to another keeps a run that differs in its %s',
  (part) => {
    const other = { ...KEY, [part]: 'other' };
    const [loser, winner] = withoutCollisions([firing('b', [KEY, other]), firing('a', [KEY])]);
    expect(winner.decision.creates).toEqual([{ key: KEY }]);
    expect(loser.decision).toMatchObject({
      state: 'fire',
      creates: [{ key: other }],
      unmet: [{ state: 'taken', name: 'x' }],
    });
  },
);
