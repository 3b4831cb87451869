import { expect, test } from 'vitest';
import { cronJob, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

test('a calendar with 20 holidays is labelled with its expression and the first six', async () => {
  const dates = Array.from({ length: 20 }, (_, day) => `2027-01-${day + 10}`);
  const annotations = {
    'minutehand.dev/scheduler': 'minutehand',
    'minutehand.dev/cron': '0 18 LW * *',
    'minutehand.dev/except': dates.join('\n'),
  };
  const cwd = await temporaryFolder({
    'in.json': list(cronJob('report', { metadata: { annotations }, spec: { suspend: true } })),
  });
  const { stdout } = await runMinutehand(['timeline', '-f', 'in.json', '-o', 'html'], { cwd });
  expect(stdout).toContain(`0 18 LW * * except ${dates.slice(0, 6).join('; ')} and 14 more`);
});
