import { expect, test } from 'vitest';
import { memberObjects } from '#test/support/group-members.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

test.each([
  [{ suspend: true }, 'remove it; to pause a Plan, add the annotation minutehand.dev/suspend: "true"'],
  [{ timeZone: 'Asia/Tokyo' }, 'remove it, and write schedule: { cron: "CRON_TZ=Asia/Tokyo 0 3 * * *" }'],
])("a Plan with the CronJob's field %j gets the fix: %s", async (spec, fix) => {
  const plans = memberObjects([{ name: 'db', cron: '0 3 * * *', plan: true, spec }]);
  const { stdout } = await runOnObjects(['validate', '-o', 'json'], plans, { now: '2027-03-02T12:00:00Z' });
  expect(JSON.parse(stdout).diagnostics).toContainEqual(
    expect.objectContaining({ code: 'UnknownField', fix }),
  );
});
