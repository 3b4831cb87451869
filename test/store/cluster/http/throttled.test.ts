import { expect, test } from 'vitest';
import { SCHEDULE } from '#schedules/snapshot-schedule/resources.ts';
import { chargeRetryBudget, type RetryBudget } from '#store/cluster/http/client.ts';
import { openOn, serveStatusCodes } from '#test/store/cluster/support.ts';

test.each([
  [0, []],
  [1, ['note Throttled: the server throttled a request (429 Too Many Requests)']],
  [3, ['note Throttled: the server throttled 3 requests (429 Too Many Requests)']],
])('%i requests throttled with 429 are retried and counted', async (times, reported) => {
  const store = openOn(await serveStatusCodes(...Array(times).fill(429), 200));
  expect(await store.list(SCHEDULE)).toMatchObject({ state: 'read' });
  await store.close();
  expect(store.diagnostics().map(({ code, severity, what }) => `${severity} ${code}: ${what}`)).toEqual(
    reported,
  );
});

test('concurrent waits use up the retry budget only once', () => {
  const budget: RetryBudget = { leftMs: 1000, spentUntil: 0 };
  for (let lane = 0; lane < 16; lane++) expect(chargeRetryBudget(budget, 5000, 5400)).toBe(true);
  expect(budget.leftMs).toBe(600);
  expect(chargeRetryBudget(budget, 5300, 5900)).toBe(true);
  expect(budget.leftMs).toBe(100);
  expect(chargeRetryBudget(budget, 6000, 6101)).toBe(false);
});
