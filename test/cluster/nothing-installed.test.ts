import { beforeAll, expect, test } from 'vitest';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import { TEMPLATE } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';

const DAY = 86_400_000;
const slot = Math.ceil(Date.now() / DAY) * DAY + DAY;
const time = (ms: number) => `${new Date(ms).toISOString().slice(0, 19)}Z`;
const NOW = ['--now', time(slot + 3_600_000)];
const JARGON = /tick|anchor|observe|configmap|default configuration|lease/i;

let server: ApiServer;
let viewer: string;
let dump: string;

const kubectl = (line: string, input?: object) =>
  mustKubectl(server, [...line.split(' '), '-n', 'shop'], input);

async function createCronJob(name: string, status: object, suspend = false) {
  const spec = { schedule: '0 0 * * *', suspend, jobTemplate: TEMPLATE };
  await kubectl('create -f -', { apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name }, spec });
  await kubectl(`patch cronjob/${name} --subresource=status --type=merge -p ${JSON.stringify({ status })}`);
}

const READERS = {
  'an administrator': (argv: string[]) => runInProcess([...argv, '--kubeconfig', server.kubeconfig]),
  'a viewer of one namespace': (argv: string[]) =>
    runInProcess([...argv, '-n', 'shop', '--kubeconfig', viewer]),
  'a reader of a dump': (argv: string[]) => runMinutehand([...argv, '-f', '-'], { stdin: dump }),
};

const COMMANDS = [
  ...['status', 'status -o markdown', 'next', 'timeline', 'coverage', 'get backups', 'get handovers'],
  ...['explain cj/good', 'explain cj/bad', 'explain cj/paused'],
];

describeOnServer('a cluster with plain CronJobs and no installation', () => {
  beforeAll(async () => {
    server = await sharedServer();
    await kubectl('create namespace shop');
    await kubectl('create serviceaccount viewer');
    // No controller aggregates the role view, so the account gets the role that it is made of.
    await kubectl(
      'create rolebinding viewer --clusterrole=system:aggregate-to-view --serviceaccount=shop:viewer',
    );
    viewer = await server.kubeconfigFor(await server.tokenFor('shop', 'viewer'));
    await createCronJob('good', { lastScheduleTime: time(slot), lastSuccessfulTime: time(slot + 60_000) });
    await createCronJob('bad', {
      lastScheduleTime: time(slot),
      lastSuccessfulTime: time(slot - DAY + 60_000),
    });
    await createCronJob('paused', {}, true);
    dump = (await server.kubectl(['get', 'cronjobs', '-A', '-o', 'json'])).stdout;
  });

  test.each(Object.keys(READERS))('%s reads nothing about the parts of an installation', async (reader) => {
    for (const command of COMMANDS) {
      const { stdout, stderr } = await READERS[reader]([...command.split(' '), ...NOW]);
      expect.soft(stdout + stderr, command).not.toMatch(JARGON);
      // Without its CRD, `get backups` has only an error.
      if (command !== 'get backups') expect.soft(stdout, command).not.toBe('');
    }
  });

  test.each(Object.keys(READERS))('for %s, explain starts with the problem', async (reader) => {
    const { stdout } = await READERS[reader](['explain', 'cj/bad', ...NOW]);
    expect(stdout).toMatch(/^CronJob shop\/bad is failing: /);
  });

  test('--verbose says why the default configuration is used', async () => {
    const { stderr } = await READERS['a viewer of one namespace'](['status', '--verbose']);
    expect(stderr).toContain('using the default configuration');
  });
});
