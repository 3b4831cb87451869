import { setTimeout } from 'node:timers/promises';
import { beforeAll, expect, test, vi } from 'vitest';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { createNamespace } from '#test/cluster/world/api.ts';
import { type Receiver, startReceiver } from '#test/support/receiver.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { cronJob, end, finished, runOf, slotJob } from './cron-job.ts';
import { DONE, exited, isFinished, type Job } from './kubelet.ts';
import { Site } from './site.ts';
import { DAY, HOUR, MINUTE } from './situation.ts';

/* The real controllers start the Jobs and pods. The test writes what a kubelet would, and runs the printed commands. */

vi.setConfig({ testTimeout: 120_000 });

const CONTROLLERS = ['cronjob', 'job', 'ttl-after-finished', 'garbage-collector'];
const RUNBOOK = 'https://wiki.example/runbooks/payout?step=2&team=shop';
const FAILURE = { work: exited(1, 'permission denied for table orders') };

/** A namespace with its own ticks. Its slot was five hours ago. */
async function onCall(namespace: string) {
  const server = await sharedServer();
  await createNamespace(server, namespace);
  const [everyone, team, pager] = [
    await startReceiver(),
    await startReceiver(),
    await startReceiver({ status: 202 }),
  ];
  const sinks = [
    { name: 'default', type: 'slack', urlEnv: 'EVERYONE' },
    { name: 'team', type: 'slack', urlEnv: 'TEAM', namespaces: [namespace] },
    { name: 'pager', type: 'pagerduty', urlEnv: 'PAGER', selector: 'tier=critical' },
  ];
  const config = {
    namespaces: [namespace],
    lease: `${namespace}/tick`,
    notifications: { cluster: 'prod', sinks },
  };
  const env = { EVERYONE: everyone.url, TEAM: team.url, PAGER: `${pager.url}/v2/enqueue?routing_key=key` };
  async function command(line: string): Promise<string> {
    const argv = [...line.split(' ').slice(1), '--kubeconfig', server.kubeconfig, '--config', 'c.yaml'];
    const result = await runMinutehand(argv, { env, readText: async () => JSON.stringify(config) });
    expect(result.code, result.stdout + result.stderr).toBe(0);
    return result.stdout;
  }
  const bodies = ({ received }: Receiver) => received.map(({ body }) => JSON.parse(String(body)));
  return {
    site: new Site(server, namespace, Math.floor(Date.now() / 1000 / MINUTE) * MINUTE - 5 * HOUR),
    command,
    chats: () => [everyone, team].map((chat) => bodies(chat).map(({ text }) => text)),
    pages: () => bodies(pager),
  };
}

const printed = (label: string, text: string): string => new RegExp(`${label}: \`(.*)\``).exec(text)[1];

describeOnServer(
  'an engineer on call',
  () => {
    beforeAll(async () => {
      const server = await sharedServer();
      await server.controllerManager(CONTROLLERS.map((name) => `${name}-controller`));
    });

    test('hears once of a suspended job, and resolves its incident with the printed rerun', async () => {
      const { site, command, chats, pages } = await onCall('forgotten');
      const annotations = { 'minutehand.dev/max-success-gap': '26h', 'minutehand.dev/note': RUNBOOK };
      await cronJob(site, {
        metadata: { annotations, labels: { tier: 'critical' } },
        spec: { suspend: true },
      });
      await command('minutehand reconcile');
      await command('minutehand reconcile');
      const overdue = expect.stringMatching(/is overdue.*26h.*is suspended.*runbooks\/payout\?step=2/s);
      expect(chats()).toEqual([[overdue], [overdue]]);
      const incident = { dedup_key: 'minutehand/prod/batch/CronJob/forgotten/main', routing_key: 'key' };
      const trigger = {
        ...incident,
        event_action: 'trigger',
        payload: { custom_details: { note: RUNBOOK } },
      };
      expect(pages()).toMatchObject([trigger]);

      await site.patch(CRON_JOB, site.name, { spec: { suspend: false } });
      const run = await runOf(site, await slotJob(site));
      await command('minutehand reconcile');
      await end(site, run, FAILURE);
      await command('minutehand reconcile');
      const failing = expect.stringMatching(/is failing.*permission denied/s);
      expect(chats()).toEqual([0, 1].map(() => [overdue, failing]));

      await command(printed('Rerun', chats()[1][1]));
      const rerun = (await site.list<Job>(JOB)).find((job) => !isFinished(job));
      await end(site, await runOf(site, rerun), { work: DONE });
      await command('minutehand reconcile');
      expect(chats()).toEqual([0, 1].map(() => [overdue, failing, expect.stringContaining('recovered')]));
      expect(pages()).toMatchObject([trigger, { ...incident, event_action: 'resolve' }]);
    });

    test('is paged again after resolving an incident by hand, and the printed rerun then resolves it', async () => {
      const { site, command, chats, pages } = await onCall('repeated');
      await finished(site, FAILURE, { metadata: { labels: { tier: 'critical' } }, successes: [-DAY] });
      // PagerDuty ignores a trigger for an open incident, so only the one after its resolution pages.
      await command(`minutehand reconcile --now ${site.time(2 * HOUR)}`);
      await command(`minutehand reconcile --now ${site.time(4 * HOUR)}`);
      const actions = () => pages().map(({ event_action }) => event_action);
      expect(actions()).toEqual(['trigger']);

      for (const result of [FAILURE, { work: DONE }]) {
        await command(printed('Rerun', chats()[1][0]));
        const rerun = (await site.list<Job>(JOB)).find((job) => !isFinished(job));
        await end(site, await runOf(site, rerun), result);
        await command('minutehand reconcile');
        await setTimeout(1000);
      }
      expect(actions()).toEqual(['trigger', 'trigger', 'resolve']);
      expect(new Set(pages().map(({ dedup_key }) => dedup_key)).size).toBe(1);
    });

    test('silences a failure with the command in its reminder', async () => {
      const { site, command, chats, pages } = await onCall('reminded');
      await finished(site, FAILURE, {
        metadata: { labels: { tier: 'critical' } },
        spec: { schedule: site.weekly(0) },
        successes: [-7 * DAY],
      });
      const tickAfter = (hours: number) =>
        command(`minutehand reconcile --now ${site.time((5 + hours) * HOUR)}`);
      await command('minutehand reconcile');
      await tickAfter(25);
      const [, reminder] = chats()[1];
      expect(reminder).toContain('has been failing since');

      expect(await command(printed('Mute', reminder))).toContain('is muted until');
      for (const hours of [26, 4 * 24]) await tickAfter(hours);
      expect(
        chats()[1]
          .slice(2)
          .join()
          .match(/CronJob reminded.*/g),
      ).toEqual([expect.stringContaining('was muted')]);
      expect(pages().map(({ event_action }) => event_action)).toEqual(['trigger', 'trigger', 'resolve']);
      const { schedules } = JSON.parse(await command('minutehand status -o json'));
      expect(schedules).toMatchObject([{ health: 'failing', mute: { until: expect.any(String) } }]);
    });
  },
  { also: ['kube-controller-manager'] },
);
