import { expect, test } from 'vitest';
import { runOnFakeCluster } from '#test/support/run-on-fake-cluster.ts';

test.each([
  ['status', 'plans', 1],
  ['run plan/db', 'plans', 1],
  ['restore plan/db', 'plans', 1],
  ['get backups', 'backups', 1],
  ['status', 'cronjobs', 0],
])('%s without access to %s names tenants.enabled %i times', async (line, forbidden, count) => {
  const { stderr } = await runOnFakeCluster(`${line} -n shop --as ada`, [], { forbidden });
  expect(stderr.split('tenants.enabled').length - 1, stderr).toBe(count);
});
