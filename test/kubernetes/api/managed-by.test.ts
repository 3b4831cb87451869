import { expect, test } from 'vitest';
import { managerWarnings } from '#kubernetes/api/managed-by.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

test.each([
  ['minutehand.dev/jobs', true],
  ['minutehand.dev/Job', true],
  ['Minutehand.dev/job', true],
  ['minutehand.dev/', true],
  ['minutehand.dev/batch-controller', true],
  ['minutehnad.dev/job', true],
  ['minutehand.dev/job', false],
  ['kubernetes.io/job-controller', false],
  ['kueue.x-k8s.io/multikueue', false],
  ['hand.dev/job', false],
  ['', false],
  [7, false],
])(
  'warns about spec.managedBy %j only if it looks like a typo of minutehand.dev/job',
  (managedBy, isReported) => {
    const path = ['spec', 'managedBy'];
    const reported = {
      code: 'UnknownManager',
      severity: 'warning',
      path,
      fix: 'did you mean minutehand.dev/job?',
    };
    expect(managerWarnings({ managedBy }, ['spec'])).toEqual(
      isReported ? [expect.objectContaining(reported)] : [],
    );
  },
);

const spec = {
  managedBy: 'minutehand.dev/jobs',
  template: { spec: { restartPolicy: 'Never', containers: [{ name: 'a', image: 'b' }] } },
};
const JOB = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'shards', namespace: 'team-a' }, spec };
const CRON_JOB = { ...JOB, kind: 'CronJob', spec: { schedule: '0 3 * * *', jobTemplate: { spec } } };

test.each([
  ['validate', 'Job', JOB, 'spec.managedBy'],
  ['plan', 'Job', JOB, 'spec.managedBy'],
  ['reconcile', 'Job', JOB, 'spec.managedBy'],
  ['diff', 'Job', JOB, 'spec.managedBy'],
  ['validate', 'CronJob', CRON_JOB, 'spec.jobTemplate.spec.managedBy'],
  ['plan', 'CronJob', CRON_JOB, 'spec.jobTemplate.spec.managedBy'],
  ['diff', 'CronJob', CRON_JOB, 'spec.jobTemplate.spec.managedBy'],
])('%s warns about a misspelled managedBy in a %s', async (verb, _kind, object, field) => {
  const cwd = await temporaryFolder({ 'base/a.yaml': '', 'head/a.json': JSON.stringify(object) });
  const base = verb === 'diff' ? ['--base', 'base'] : [];
  const { code, stdout, stderr } = await runMinutehand([verb, '-f', 'head', ...base], { cwd });
  const reported = stdout + stderr;
  expect(reported.replaceAll(/\s+/g, ' ')).toContain(
    `${field} is "minutehand.dev/jobs", which is not a known controller`,
  );
  expect(reported.match(/UnknownManager/g)).toHaveLength(1);
  expect(code).toBe(0);
});
