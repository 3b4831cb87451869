/** A capture of a due backup has the Plan's application. */
import { expect, test } from 'vitest';
import { manifest } from '#test/review/coverage/objects.ts';
import { LAYOUTS } from '#test/support/layouts.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const DRIVER = 'jobdriver.backups.cozystack.io';
const API = 'backups.cozystack.io/v1alpha1';
/** The Job depends on all that is read from the application. */
const container = {
  name: 'main',
  image: 'dump:1',
  env: { $json: '{{ Target.LoginVariables | json }}' },
  workingDir: '/{{ Target.ManagerDatabase }}/{{ Target.Logins | size }}',
};
const template = { spec: { containers: [container] } };

function dueBackup(applicationRef: { apiGroup: string; kind: string }, format: string) {
  const { apiGroup, kind } = applicationRef;
  const strategyRef = { apiGroup: DRIVER, kind: 'JobBackupStrategy', name: 'dump' };
  const strategies = [{ application: { apiGroup, kind }, strategyRef, parameters: { format } }];
  const spec = { applicationRef, backupClassName: 'dump', schedule: { cron: '0 3 * * *' } };
  const global = { namespace: undefined };
  return [
    manifest(
      `${DRIVER}/v1alpha1`,
      'JobBackupStrategy',
      'dump',
      { template, restoreTemplate: template },
      global,
    ),
    manifest(API, 'BackupClass', 'dump', { strategies }, global),
    manifest(API, 'Plan', 'nightly', spec, { creationTimestamp: '2027-03-09T14:00:00Z' }),
  ];
}

async function expectCleanReplay(objects: readonly object[]): Promise<void> {
  const options = { now: '2027-03-10T03:00:10Z', config: { jobDriver: 'manage' } };
  const { code, stdout, stderr } = await runOnObjects(['capture'], objects, options);
  expect([code, stderr]).toEqual([0, expect.not.stringContaining('warning')]);
  expect(stdout).toContain('APP_KEY');
  expect(stdout).not.toMatch(/canary|424242/);
}

const SECRET = { name: 'APP_KEY', value: 'canary1' };

test.each(LAYOUTS)(
  'the server of the layout $name loses its inputs, and the capture replays',
  async (layout) => {
    const { application, engine } = layout.truth;
    const server = structuredClone(layout.find(application));
    const [holder = server.spec] = server.spec.template?.spec.containers ?? [];
    holder.env = [...(holder.env ?? []), SECRET];
    const others = layout.objects.filter((one) => one !== layout.find(application));
    await expectCleanReplay([
      ...dueBackup(application, engine.replace('valkey', 'redis')),
      server,
      ...others,
    ]);
  },
);

test.each([
  ['files', { args: ['--admin', 'me:canary2'], env: [SECRET, { name: 'MYSQL_PASSWORD', value: 'canary3' }] }],
  ['redis', { args: ['--masterauth', 'canary2', '--requirepass', 'canary3'], env: [SECRET] }],
  [
    'mysql',
    { env: [SECRET, { name: 'PW', value: 'canary2' }, { name: 'MYSQL_ROOT_PASSWORD', value: '$(PW)' }] },
  ],
  ['files', { env: [SECRET, { name: 'REDIS_PASSWORD', value: 424242 }] }],
])('an application of the format %s with written passwords shows none', async (format, fields) => {
  const spec = { template: { spec: { containers: [{ name: 'main', image: 'wiki:1', ...fields }] } } };
  const application = { apiGroup: 'apps', kind: 'Deployment', name: 'wiki' };
  await expectCleanReplay([
    ...dueBackup(application, format),
    manifest('apps/v1', 'Deployment', 'wiki', spec),
  ]);
});
