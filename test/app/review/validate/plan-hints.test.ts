import { expect, test } from 'vitest';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { databaseWithPlan } from '#test/support/set-up-mistakes.ts';

test.each([
  [{ schedule: { cron: '0 4 * * *', timeZone: 'Asia/Tokyo' } }, {}, '"CRON_TZ=Asia/Tokyo 0 4 * * *"'],
  [{ schedule: { cron: 'TZ=UTC @daily' }, timezone: 'Asia/Tokyo' }, {}, '"CRON_TZ=Asia/Tokyo @daily"'],
  [{ schedule: '0 4 * * *' }, {}, 'schedule: { cron: "0 4 * * *" }'],
  [{}, { 'minutehand.dev/verify': 'true' }, '"each"'],
])('a Plan with %j and the annotations %j gets the fix %s', async (spec, annotations, fix) => {
  const plan = databaseWithPlan('db').at(-1);
  Object.assign(plan.spec, spec);
  Object.assign(plan.metadata, { annotations });
  const { json } = await runOnObjects(['validate'], [plan], { now: '2026-11-30T10:00:00Z' });
  expect(json.diagnostics.map((one) => one.fix)).toContainEqual(expect.stringContaining(fix));
});
