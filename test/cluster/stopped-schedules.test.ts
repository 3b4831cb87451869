/** Changes that stop a working CronJob, seen by ticks with the chart's roles in a list of namespaces. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { HELM } from '#test/support/helm.ts';
import { startReceiver } from '#test/support/receiver.ts';
import {
  cronJobOf,
  inNamespace,
  LOOK_ALIKES,
  namespaceOf,
  STOPPING_CHANGES,
} from '#test/support/stopping-changes.ts';
import { guideCommands } from './backups/guide.ts';
import type { ApiServer } from './support/api-server.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { MERGE, mustRequest } from './world/api.ts';
import { runInProcess } from './world/command-line.ts';

const ALL = [...STOPPING_CHANGES.map(([name, , situation]) => [name, situation] as const), ...LOOK_ALIKES];
const START = Math.ceil(Date.now() / 60_000) + 2;
const time = (minute: number) => `${new Date((START + minute) * 60_000).toISOString().slice(0, 19)}Z`;
/** The last slot was three hours ago. */
const LAST_SLOT = -180 - (START % 60);
const SCHEDULE = `0 ${new Date(time(LAST_SLOT)).getUTCHours()} * * *`;

function define() {
  let server: ApiServer;
  const { kubectl, install } = guideCommands(() => server);
  const send = (verb: string, items: object[]) =>
    kubectl(`${verb} --namespace= -f -`, { apiVersion: 'v1', kind: 'List', items });
  const objects = (when: 'before' | 'after') =>
    ALL.flatMap(([name, situation]) => inNamespace(name, situation[when]));
  beforeAll(async () => {
    server = await sharedServer();
  });

  test('ticks notify of every change before the slot, and of no look-alike', async () => {
    const { url, received } = await startReceiver();
    await send(
      'create',
      ALL.map(([name]) => namespaceOf(name)),
    );
    const namespaces = ALL.map(([name]) => name);
    await install(JSON.stringify({ config: { namespaces }, notifications: { type: 'webhook', url } }));
    const { data } = JSON.parse(await kubectl('get configmap minutehand -n minutehand -o json'));
    const config = join(server.folder, 'config.yaml');
    await writeFile(config, data['config.yaml'].replace('/notifications/', `${server.folder}/`));
    await writeFile(join(server.folder, 'url'), url);
    const account = await server.kubeconfigFor(await server.tokenFor('minutehand', 'minutehand-reconcile'));
    const tick = async (minute: number) => {
      const flags = ['--config', config, '--kubeconfig', account, '--now', time(minute)];
      const { code, stdout, stderr } = await runInProcess(['reconcile', ...flags]);
      expect(code, stdout + stderr).toBe(0);
    };

    const lookAlikes = LOOK_ALIKES.flatMap(([name, { after }]) => inNamespace(name, after));
    await send('create', [...objects('before'), ...ALL.map(([name, one]) => cronJobOf(name, one, SCHEDULE))]);
    await send('apply', lookAlikes);
    const status = { lastScheduleTime: time(LAST_SLOT), lastSuccessfulTime: time(LAST_SLOT + 1) };
    for (const name of namespaces)
      await mustRequest(
        server,
        'PATCH',
        `/apis/batch/v1/namespaces/${name}/cronjobs/${name}/status`,
        { status },
        MERGE,
      );
    await tick(0);
    expect(received).toEqual([]);

    await send('delete --wait=false', objects('before'));
    await send('apply', [...objects('after'), ...ALL.map(([name, { level }]) => namespaceOf(name, level))]);
    // One tick of each quarter of an hour checks these schedules.
    await tick(15 - ((START + 2) % 15));
    const sent = received.map(({ body }) => String(body)).join();
    const { stdout } = await runInProcess([
      'status',
      '-A',
      '-o',
      'json',
      '--kubeconfig',
      server.kubeconfig,
      '--now',
      time(15),
    ]);
    const rows = new Map(JSON.parse(stdout).schedules.map((one) => [one.name, one]));
    for (const [name, message] of STOPPING_CHANGES) {
      expect(rows.get(name), name).toMatchObject({
        health: 'invalid',
        message: expect.stringContaining(message),
      });
      expect(sent).toContain(`"${name}"`);
    }
    for (const [name] of LOOK_ALIKES) {
      expect(rows.get(name), name).toMatchObject({ health: 'healthy' });
      expect(sent).not.toContain(`"${name}"`);
    }
  });
}

if (HELM) describeOnServer('changes that stop a schedule', define);
else test.skip('changes that stop a schedule: needs helm');
