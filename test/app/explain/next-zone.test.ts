import { expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import { cronJob } from '#test/store/fixtures.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

async function next(...flags: readonly string[]): Promise<CliResult> {
  const nightly = cronJob('shop', 'nightly');
  const spec = { ...(nightly.spec as JsonObject), timeZone: 'America/New_York' };
  const cwd = await temporaryFolder({ 'job.json': JSON.stringify({ ...nightly, spec }) });
  return runMinutehand(
    ['next', '-f', 'job.json', '--count', '1', '--now', '2027-01-02T05:00:00Z', ...flags],
    { cwd },
  );
}

test('--timezone shows 03:00 in New York as 09:00 in Berlin', async () => {
  expect((await next('--timezone', 'Europe/Berlin')).stdout).toMatch(/08:00 .*09:00.* Europe\/Berlin/);
});

test("--timezone changes local and offset in JSON, but not the slot or the schedule's zone", async () => {
  const { stdout } = await next('--timezone', 'Europe/Berlin', '-o', 'json');
  const slots = [{ slot: '2027-01-02T08:00:00Z', local: '2027-01-02T09:00:00+01:00', offset: 3600 }];
  expect(JSON.parse(stdout).schedules).toMatchObject([{ timeZone: 'America/New_York', slots }]);
});

test('an unknown zone exits with 64', async () => {
  expect(await next('--timezone', 'Berlin')).toMatchObject({
    code: 64,
    stderr: expect.stringContaining('--timezone'),
  });
});
