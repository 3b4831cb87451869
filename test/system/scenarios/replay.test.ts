/** One scenario for each kind. replay.slow.test.ts has all of them. */
import { expect, test } from 'vitest';
import { replayScenario } from './support/replay.ts';
import { loadScenario } from './support/scenario.ts';
import { SECRETS, withSecrets } from './support/secrets.ts';

test.each([
  'backup-plan/zone-prefix-is-honoured',
  'cron-job/replace-deletes-every-running-job',
  'etcd-defrag-policy/history-limit-of-zero-keeps-none',
  'job-driver/explicit-group-equals-the-default',
  'snapshot-schedule/replace-cancels-several-runs-each-after-its-job',
])('a capture of the scenario %s omits all secrets and gives the same plan', async (name) => {
  const { ticks, ...scenario } = loadScenario(name);
  const [{ captured, pairs }] = await replayScenario({ ...scenario, ticks: ticks.slice(0, 1) }, withSecrets);
  // Two identical failures would also compare equal.
  expect(pairs[0].source).toMatch(/^exit [0-3]\n\{/);
  for (const { of, source, replay } of pairs) expect(replay, of).toBe(source);
  expect(captured.stderr).not.toContain('warning:');
  for (const secret of Object.values(SECRETS)) expect(captured.stdout).not.toContain(secret);
});
