import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { formatInstant, instant } from '#core/time/instant.ts';
import { sendPush } from '#net/push.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { findProgram } from '#test/support/find-program.ts';
import { freePort } from '#test/support/free-port.ts';
import { TEMPLATE } from '#test/support/manifests.ts';
import { type Receiver, startReceiver } from '#test/support/receiver.ts';
import { type CliOverrides, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { mustKubectl } from './support/install-policies.ts';
import { endConditions } from './support/server-version.ts';
import { startTick } from './support/tick-process.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { createNamespace, mustRequest } from './world/api.ts';

const ALERTMANAGER = findProgram('prometheus-alertmanager', 'alertmanager');
const kubectl = async (command: string) => mustKubectl(await sharedServer(), command.split(' '));
const bodies = ({ received }: Receiver) => received.map(({ body }) => JSON.parse(String(body)));

/** Starts an Alertmanager that forwards to `receiver` at once. */
async function startAlertmanager(port: number, receiver: Receiver): Promise<void> {
  const config = {
    route: { receiver: 'hook', group_by: ['...'], group_wait: '0s', group_interval: '1s' },
    receivers: [{ name: 'hook', webhook_configs: [{ url: receiver.url, send_resolved: true }] }],
  };
  const cwd = await temporaryFolder({ 'config.yaml': JSON.stringify(config) });
  const flags = ['--config.file=config.yaml', '--storage.path=data', '--cluster.listen-address='];
  const child = execa(ALERTMANAGER ?? '', [...flags, `--web.listen-address=127.0.0.1:${port}`], {
    cwd,
    reject: false,
  });
  onTestFinished(async () => {
    child.kill();
    await child;
  });
  await until('Alertmanager is ready', () =>
    fetch(`http://127.0.0.1:${port}/-/ready`).then(
      ({ ok }) => ok || undefined,
      () => undefined,
    ),
  );
}

/** A namespace with a minutely CronJob that Minutehand runs, and its own Lease. */
async function tenant(namespace: string, urls: Readonly<Record<string, string>>) {
  const server = await sharedServer();
  await createNamespace(server, namespace);
  const { metadata } = await mustRequest(server, 'POST', `/apis/batch/v1/namespaces/${namespace}/cronjobs`, {
    metadata: { name: 'report' },
    spec: { schedule: '* * * * *', concurrencyPolicy: 'Forbid', jobTemplate: TEMPLATE },
  });
  const cwd = await temporaryFolder(urls);
  const sinks = Object.keys(urls).map((type) => ({ name: type, type, urlFile: join(cwd, type) }));
  const config = join(cwd, 'config.yaml');
  const settings = { cronJob: 'manage', namespaces: [namespace], lease: `${namespace}/tick` };
  await writeFile(config, JSON.stringify({ ...settings, notifications: { sinks } }));
  let now = instant(Math.floor(Date.parse(String(Object(metadata).creationTimestamp)) / 60_000) * 60 + 5);
  const next = () => {
    now = instant(now + 60);
    return now;
  };
  const tick = (io: CliOverrides = {}, at = next(), kubeconfig = server.kubeconfig) =>
    runMinutehand(
      ['reconcile', '--kubeconfig', kubeconfig, '--config', config, '--now', formatInstant(at)],
      io,
    );

  /** Does the Job controller's work for the unfinished Jobs. */
  async function finish(succeeds: boolean): Promise<void> {
    const time = formatInstant(now);
    const types = endConditions(succeeds);
    const conditions = types.map((type) => ({ type, status: 'True', lastTransitionTime: time }));
    const status = { startTime: time, conditions, ...(succeeds && { completionTime: time }) };
    for (const job of JSON.parse(await kubectl(`get jobs -n ${namespace} -o json`)).items)
      if (job.status.conditions === undefined)
        await mustRequest(
          server,
          'PUT',
          `/apis/batch/v1/namespaces/${namespace}/jobs/${job.metadata.name}/status`,
          {
            ...job,
            status,
          },
        );
  }
  return { ticker: { kubeconfig: server.kubeconfig, config }, next, tick, finish };
}

describeOnServer('notifications', () => {
  describe.skipIf(!ALERTMANAGER)('to Alertmanager (needs prometheus-alertmanager)', () => {
    test('an alert fires and resolves while ticks are killed', async () => {
      const [port, forwarded, chat] = [await freePort(), await startReceiver(), await startReceiver()];
      await startAlertmanager(port, forwarded);
      const { ticker, next, tick, finish } = await tenant('killed', {
        alertmanager: `http://127.0.0.1:${port}`,
        webhook: chat.url,
      });
      const forwardedAs = (status: string) =>
        until(status, () => bodies(forwarded).find((one) => one.status === status));
      /** Kills a tick after it has sent its messages, and before it has recorded that. */
      async function killWhileSending(): Promise<void> {
        const before = chat.received.length;
        chat.behave('hang');
        const process = startTick({ ...ticker, bundle: sharedBundle() }, next());
        await until('a request', () => chat.received[before]);
        process.kill();
        expect((await process.ended).code).toBeUndefined();
        chat.behave('take');
      }

      await tick();
      await finish(false);
      await killWhileSending();
      await killWhileSending();
      await tick();
      expect((await forwardedAs('firing')).alerts).toMatchObject([
        {
          labels: {
            alertname: 'MinutehandScheduleUnhealthy',
            kind: 'CronJob',
            namespace: 'killed',
            name: 'report',
          },
          annotations: { reason: 'RunFailed' },
        },
      ]);

      await finish(true);
      await killWhileSending();
      await tick();
      await forwardedAs('resolved');
      await finish(true);
      expect((await tick()).code).toBe(0);
      expect(bodies(forwarded).map(({ status }) => status)).toEqual(['firing', 'resolved']);
      expect(
        bodies(chat)
          .map(({ events }) => events[0].status)
          .join(' '),
      ).toBe('firing firing firing recovered recovered');
    });

    test('an alert that began and ended during an outage is delivered, and so is a test message', async () => {
      const [port, forwarded] = [await freePort(), await startReceiver()];
      const { ticker, tick, finish } = await tenant('outage', { alertmanager: `http://127.0.0.1:${port}` });
      for (const succeeds of [false, true, true]) {
        await tick();
        await finish(succeeds);
      }
      await startAlertmanager(port, forwarded);
      for (const [index, status] of ['firing', 'resolved'].entries()) {
        await tick();
        await finish(true);
        expect(await until(status, () => bodies(forwarded)[index])).toMatchObject({ status });
      }
      expect((await runMinutehand(['notify', 'test', '--config', ticker.config])).code).toBe(0);
      expect((await until('the test', () => bodies(forwarded)[2])).commonLabels.alertname).toBe(
        'MinutehandTest',
      );
    });
  });

  test('a tick that overlaps a delivery gets the Lease and does not repeat the message', async () => {
    const chat = await startReceiver();
    const { tick, finish, next } = await tenant('overlap', { webhook: chat.url });
    await tick();
    await finish(false);
    const [now, frozen] = [next(), () => 0];
    let second = { code: -1, stderr: '' };
    const push: CliOverrides['push'] = async (request) => {
      second = await tick({ clock: frozen }, now);
      return sendPush(request, new AbortController().signal);
    };
    await tick({ push, clock: frozen }, now);
    expect(second).toMatchObject({ code: 0, stderr: expect.stringContaining('another tick is sending') });
    await tick();
    expect(chat.received).toHaveLength(1);
  });

  test('without access to its state, a tick fails and sends only to Alertmanager', async () => {
    const server = await sharedServer();
    const [chat, alerts] = [await startReceiver(), await startReceiver()];
    const { tick, finish, next } = await tenant('denied', { slack: chat.url, alertmanager: alerts.url });
    await tick();
    await finish(false);
    await kubectl('create serviceaccount tick -n denied');
    await kubectl('create role lease -n denied --verb=get,patch --resource=leases --resource-name=tick');
    await kubectl(
      'create role jobs -n denied --verb=* --resource=jobs,cronjobs,cronjobs/status,events.events.k8s.io',
    );
    for (const role of ['lease', 'jobs'])
      await kubectl(`create rolebinding ${role} -n denied --role=${role} --serviceaccount=denied:tick`);
    const { stderr, code } = await tick(
      {},
      next(),
      await server.kubeconfigFor(await server.tokenFor('denied', 'tick')),
    );
    expect([code, chat.received.length, alerts.received.length]).toEqual([3, 0, 1]);
    expect(stderr).toMatch(/get, create and patch the\s+Lease denied\/tick-notifications/);
  });
});
