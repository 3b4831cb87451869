import { expect, test } from 'vitest';
import { list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';

function cronJob(name: string, namespace: string, after?: string) {
  const annotations = { 'minutehand.dev/scheduler': 'minutehand', 'minutehand.dev/after': after };
  const pod = { restartPolicy: 'Never', containers: [{ name: 'main', image: 'app:1' }] };
  const spec = { schedule: '0 3 * * *', suspend: true, jobTemplate: { spec: { template: { spec: pod } } } };
  return { apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name, namespace, annotations }, spec };
}

const PLAN = {
  apiVersion: 'backups.cozystack.io/v1alpha1',
  kind: 'Plan',
  metadata: { name: 'orders', namespace: 'shop' },
  spec: {
    applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'db' },
    backupClassName: 'postgres',
    schedule: { cron: '0 3 * * *' },
  },
};

test.each([
  ['extarct', 'did you mean extract?'],
  ['plan/order', 'did you mean plan/orders?'],
  ['migrates', 'correct the name'],
  ['ledgers', 'correct the name'],
  ['migrate', 'a CronJob cannot wait for its own earlier run'],
])('for the CronJob migrate after %s, validate advises "%s"', async (after, advice) => {
  const objects = [
    cronJob('extract', 'shop'),
    cronJob('ledger', 'bank'),
    PLAN,
    cronJob('migrate', 'shop', after),
  ];
  const { stdout } = await runMinutehand(['validate', '-f', '-', '-o', 'json'], { stdin: list(...objects) });
  const found = JSON.parse(stdout).diagnostics.filter(({ what }) => what.includes('minutehand.dev/after'));
  expect(found).toMatchObject([{ fix: expect.stringContaining(advice) }]);
});
