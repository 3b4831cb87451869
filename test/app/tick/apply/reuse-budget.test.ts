import { expect, test } from 'vitest';
import { refundUnusedBudget } from '#app/tick/apply/reuse-budget.ts';
import { TERMINATING } from '#test/backups/support/series.ts';

const found = (metadata = {}) => ({ state: 'found', object: { metadata } });

test.each([
  ['create', 'skipped', found(), 1],
  ['create', 'done', { state: 'missing' }, 0],
  ['create', 'failed', { state: 'missing' }, 1],
  ['create', 'failed', found(), 0],
  ['create', 'failed', { state: 'failed' }, 0],
  ['delete', 'failed', found(), 1],
  ['delete', 'failed', found(TERMINATING), 0],
  ['delete', 'failed', { state: 'missing' }, 0],
  ['apply', 'skipped', found(), 0],
])(
  'a %s in the state %s whose object is then %j returns %i to the budget',
  async (verb, state, read, count) => {
    const change = { verb };
    const progress = {
      store: { get: async () => read },
      owner: { changes: [change] },
      applied: [{ change, state }],
      halt: {},
      cleanupStop: () => undefined,
    };
    const refunded = [];
    await refundUnusedBudget(progress, { refund: (_owner, one) => refunded.push(one) });
    expect(refunded).toHaveLength(count);
  },
);
