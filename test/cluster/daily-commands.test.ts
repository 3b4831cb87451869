/** `logs` and changed runs, with the real CronJob and Job controllers. The API server proxies the logs. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { beforeAll, expect, test } from 'vitest';
import { clusterStore, createMinutehand } from '#index.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { MIXED_LOG } from '#test/store/cluster/read/kubelet-answers.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { STAMP, setLog } from './health/container-logs.ts';
import { container } from './health/cron-job.ts';
import {
  crashed,
  DONE,
  isFinished,
  type Job,
  nextPod,
  type Pod,
  RUNNING,
  report,
  untilJob,
} from './health/kubelet.ts';
import { Site } from './health/site.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { createNamespace } from './world/api.ts';

const printed = (log: Parameters<typeof crashed>[0]) => crashed(log, 0, 'Completed');

async function suspendedCronJob(namespace: string, job = {}, pod = {}): Promise<Site> {
  const server = await sharedServer();
  await createNamespace(server, namespace);
  const site = new Site(server, namespace, 0);
  const template = { spec: { restartPolicy: 'Never', containers: [container('work')], ...pod } };
  const jobTemplate = { spec: { backoffLimit: 0, template, ...job } };
  await site.create(CRON_JOB, { spec: { schedule: '0 3 1 1 *', suspend: true, jobTemplate } });
  return site;
}

function minutehand({ server, namespace }: Site, line: string, io = {}) {
  return runMinutehand([...line.split(' '), '-n', namespace, '--kubeconfig', server.kubeconfig], io);
}

function newJob(site: Site): Promise<Job> {
  return site.until('a Job starts', async () => (await site.list<Job>(JOB)).find((job) => !isFinished(job)));
}

/** Returns the responses to the requests for a running container's log, as they arrive. */
async function startContainer(site: Site, pod: Pod) {
  const requests: { response: ServerResponse; query: URLSearchParams }[] = [];
  const name = { namespace: site.namespace, pod: pod.metadata.name, container: 'work' };
  await setLog(site.server, name, (response, query) => {
    response.flushHeaders();
    requests.push({ response, query });
  });
  await report(site, pod, { work: RUNNING });
  return (place: number) => site.until('the log is requested', async () => requests[place]);
}

function endContainer(site: Site, { metadata }: Pod, exitCode: number) {
  const status = {
    ...container('work'),
    imageID: '',
    ready: false,
    restartCount: 0,
    state: { terminated: { exitCode } },
  };
  const patch = { status: { phase: exitCode ? 'Failed' : 'Succeeded', containerStatuses: [status] } };
  return site.patch(POD, metadata.name, patch, 'kubelet', 'status');
}

describeOnServer(
  'the daily commands',
  () => {
    beforeAll(async () => {
      const server = await sharedServer();
      await server.controllerManager(['cronjob', 'job', 'garbagecollector'], ['--kube-api-qps=200']);
    });

    test.concurrent('Kubernetes records the success of a manual run, but not of a changed one', async () => {
      const site = await suspendedCronJob('success');
      const finish = async (line: string): Promise<Job> => {
        const running = minutehand(site, `${line} --wait`);
        const job = await newJob(site);
        await report(site, await nextPod(site, job), { work: printed('usage: report\n') });
        expect(await running).toMatchObject({ code: 0 });
        return site.get<Job>(JOB, job.metadata.name);
      };
      const lastSuccess = async () => (await site.get(CRON_JOB)).status['lastSuccessfulTime'];

      await finish('run cj/main --arg --help');
      const shown = await minutehand(site, 'logs cj/main');
      expect(shown.stdout).toBe('usage: report\n');
      expect(shown.stderr).toContain('with changed variables or arguments');
      // The controller has seen every Job of the CronJob once it deletes one for the history limit.
      await site.patch(CRON_JOB, 'main', { spec: { failedJobsHistoryLimit: 0 } });
      await minutehand(site, 'run cj/main');
      await report(site, await nextPod(site, await newJob(site)), { work: crashed('') });
      await site.until('the failed Job is deleted', async () => (await site.list(JOB)).length === 1);
      expect(await lastSuccess()).toBeUndefined();

      const plain = await finish('run cj/main');
      expect(await site.until('the success is recorded', lastSuccess)).toBe(plain.status.completionTime);

      await site.remove(CRON_JOB, 'main');
      await site.until('both Jobs are deleted with it', async () => (await site.list(JOB)).length === 0);
    });

    test.concurrent('a failed changed run exits with 3, and leaves the health as it was', async () => {
      const site = await suspendedCronJob('failure');
      await site.patch(CRON_JOB, 'main', { spec: { suspend: false } });
      const health = async () => JSON.parse((await minutehand(site, 'status -o json')).stdout).schedules;
      const before = await health();
      const running = minutehand(site, 'run cj/main --env DAY=never --follow -o json');
      const pod = await nextPod(site, await newJob(site));
      expect(pod.spec.containers).toMatchObject([{ env: [{ name: 'DAY', value: 'never' }] }]);
      await report(site, pod, { work: crashed('no such day\n') });
      const { code, stdout, stderr } = await running;
      expect([code, JSON.parse(stdout).kind]).toEqual([3, 'Job']);
      expect(stderr.match(/no such day/g)).toHaveLength(1);
      expect(await health()).toEqual(before);
    });

    test.concurrent('run --follow prints lines as they arrive, across a broken connection and a retry', async () => {
      const site = await suspendedCronJob('follow', { backoffLimit: 1 });
      const texts: string[] = [];
      const store = clusterStore({ kubeconfig: site.server.kubeconfig });
      const running = createMinutehand().run(store, 'cj/main', {
        namespace: 'follow',
        follow: true,
        onLines: (lines) => texts.push(...lines.map(({ text }) => text)),
      });
      const job = await newJob(site);
      const pod = await nextPod(site, job);
      const request = await startContainer(site, pod);
      const first = await request(0);
      expect(first.query.get('follow')).toBe('true');
      const euro = Buffer.from('1 €\n');
      first.response.write(Buffer.concat([Buffer.from(`${STAMP}start\n${STAMP}`), euro.subarray(0, 3)]));
      await site.until('the first line arrives', async () => texts.length === 1);
      first.response.write(euro.subarray(3));
      await site.until('the second line arrives', async () => texts.length === 2);
      first.response.destroy();

      const second = await request(1);
      expect(second.query.get('sinceTime')).toBe('2027-03-02T03:00:04Z');
      const name = { namespace: 'follow', pod: pod.metadata.name, container: 'work' };
      await setLog(site.server, name, 'start\n1 €\nfailed');
      second.response.end(
        `${STAMP}start\n${STAMP}1 €\nfailed to create fsnotify watcher: too many open files`,
      );
      await endContainer(site, pod, 1);
      await untilJob(site, job, 'counts the failure', ({ status }) => status.failed);
      await report(site, await nextPod(site, job), { work: printed('done\n') });
      expect((await running).status).toBe('complete');
      expect(texts).toEqual(['start', '1 €', 'failed', 'done']);
    });

    test.concurrent('logs --follow ends when its reader closes the pipe', async () => {
      const site = await suspendedCronJob('pipe');
      await minutehand(site, 'run cj/main');
      const request = await startContainer(site, await nextPod(site, await newJob(site)));
      const argv = ['logs', 'cj/main', '--follow', '-n', 'pipe', '--kubeconfig', site.server.kubeconfig];
      const child = spawn(process.execPath, [sharedBundle(), ...argv], {
        stdio: ['ignore', 'pipe', 'ignore'],
      });
      child.stdout.destroy();
      const ended = once(child, 'exit');
      (await request(0)).response.write('ready\n');
      expect(await ended).toEqual([0, null]);
    });

    test.concurrent('run --follow --wait stops at the limit, although the log is still open', async () => {
      const site = await suspendedCronJob('limit');
      const running = minutehand(site, 'run cj/main --follow --wait 8s');
      await startContainer(site, await nextPod(site, await newJob(site)));
      expect(await running).toMatchObject({ code: 3, stdout: expect.stringContaining('is not finished') });
    });

    test.concurrent('logs prints the tail of each container, and needs the permission for logs', async () => {
      const site = await suspendedCronJob(
        'tail',
        {},
        { initContainers: [container('dump'), container('gone')] },
      );
      await minutehand(site, 'run cj/main');
      const job = await newJob(site);
      const mixed = (response: ServerResponse) => void response.end(MIXED_LOG);
      const states = { dump: printed('one\ntwo\n'), gone: DONE, work: printed(mixed) };
      await report(site, await nextPod(site, job), states);
      await untilJob(site, job, 'ends', isFinished);

      const { code, stdout, stderr } = await minutehand(site, 'logs cj/main --tail 1 --follow');
      expect([code, ...stdout.replace(/\.{100,}/, '…').split('\n')]).toEqual([
        0,
        '[dump] two',
        '[work] INFO connecting to postgres://app:(masked)@db/shop',
        '[work] 100%',
        '[work] caf\ufffd \ufffd\ufffd',
        '[work] row … rejected',
        '[work] FATAL: disk full',
        '',
      ]);
      expect(stderr).toMatch(/container gone in the pod \S+ no longer exists/);

      const store = clusterStore({ kubeconfig: site.server.kubeconfig });
      const { data } = await createMinutehand().logs(store, 'cj/main', {
        namespace: 'tail',
        container: 'dump',
      });
      expect(data).toMatchObject({ job: job.metadata.name, lines: [{ text: 'one' }, { text: 'two' }] });

      const kubectl = (line: string) => site.server.kubectl(`${line} -n tail`.split(' '));
      await kubectl('create role reader --verb list --resource cronjobs,jobs,pods');
      await kubectl('create rolebinding reader --role reader --user reader');
      const denied = await site.until('the role applies', async () => {
        const result = await minutehand(site, 'logs cj/main --as reader');
        return result.stderr.includes(job.metadata.name) && result;
      });
      expect(denied).toMatchObject({ code: 0, stdout: '' });
      expect(denied.stderr.match(/permission to get pods\/log/g)).toHaveLength(1);
    });
  },
  { also: ['kube-controller-manager'] },
);
