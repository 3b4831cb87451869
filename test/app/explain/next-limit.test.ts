import { expect, test } from 'vitest';
import { cronJob, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';

const MINUTELY = { spec: { schedule: '* * * * *' } };
const stdin = list(cronJob('a', MINUTELY), cronJob('b', MINUTELY));

test.each([[['* * * * *', '--count', '1000000']], [['-f', '-', '--count', '125001']]])(
  'next %j is rejected, because it would list more than 250,000 slots',
  async (argv) => {
    const { code, stdout, stderr } = await runMinutehand(['next', ...argv], { stdin });
    expect({ code, stdout }).toEqual({ code: 64, stdout: '' });
    expect(stderr).toContain('more than 250000 slots');
  },
);

test('a high --count is accepted if --for keeps the list short', async () => {
  const argv = ['next', '-f', '-', '--count', '1000000', '--for', '10m', '--no-headers'];
  const { stdout } = await runMinutehand(argv, { stdin });
  expect(stdout.trimEnd().split('\n')).toHaveLength(20);
});
