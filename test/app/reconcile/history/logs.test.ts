import { describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type ClusterOptions, every, HOUR, nativeCronJob, START, simulatedCluster, time } from './cluster.ts';

const SLOT = START + HOUR;
const TERMINATED = { exitCode: 1, reason: 'Error' };
const FAILED = { phase: 'Failed', containerStatuses: [{ name: 'main', state: { terminated: TERMINATED } }] };
const LOGS_ON = { telemetry: { podLogs: true } };

function podOf({ metadata }: KubeObject, status: object = FAILED, spec = {}): KubeObject {
  const labels = { 'batch.kubernetes.io/job-name': metadata.name };
  const own = { name: `${metadata.name}-abcde`, namespace: metadata.namespace, labels };
  return { apiVersion: 'v1', kind: 'Pod', metadata: own, spec, status };
}

/** Hourly CronJobs whose runs all fail. Unless `readLog` is given, each log names its pod. */
async function failing(options: ClusterOptions = {}, namespaces = ['shop']) {
  const asked = [];
  const ownLog = async ({ namespace, pod }) => ({
    state: 'read',
    text: `start\nOUTPUT of ${namespace}/${pod}\n`,
  });
  const schedules = namespaces.map((one, index) => nativeCronJob(`report${index}`, '0 * * * *', {}, one));
  const cluster = simulatedCluster(schedules, {
    fate: () => ({ outcome: 'failed', seconds: 30 }),
    ...options,
    readLog: (log, timeoutMs) => {
      asked.push(log);
      return (options.readLog ?? ownLog)(log, timeoutMs);
    },
  });
  await cluster.tickAt(START + 10);
  /** Lets the slot's runs end, and returns their pods. */
  const fail = (slot = SLOT, ...podParts: object[]) => {
    cluster.advanceTo(slot + 40);
    const pods = cluster.runs.filter((run) => run.slot === slot).map((run) => podOf(run.object, ...podParts));
    for (const pod of pods) cluster.store.put(pod);
    return pods;
  };
  const events = () =>
    cluster.pushed.filter(({ url }) => url.includes('hook')).flatMap(({ body }) => JSON.parse(body).events);
  const row = async () => (await cluster.status()).schedules[0];
  return { ...cluster, asked, fail, events, row };
}

const LINES = ['start', `OUTPUT of shop/report0-${SLOT / 60}-abcde`];

describe('commands', () => {
  test.each([
    ['status', `exited with 1\n           | start\n           | ${LINES[1]}\n    logs:`],
    ['status -o markdown', `    \`\`\`text\n    start\n    ${LINES[1]}\n    \`\`\`\n`],
    ['status -o html', `<samp>start<br>${LINES[1]}</samp>`],
    ['explain cronjob/report0 -n shop', `| ${LINES[1]}\n`],
  ])('%s reads the log once and shows its end', async (line, text) => {
    const cluster = await failing();
    cluster.fail();
    expect((await cluster.command(...line.split(' '))).stdout).toContain(text);
    expect(cluster.asked).toMatchObject([{ namespace: 'shop', container: 'main', isPrevious: false }]);
  });

  test.each([
    [[], '| OUTPUT of shop/import-abcde\n'],
    [['-o', 'json'], '"OUTPUT of shop/import-abcde"'],
  ])('explain %j shows the log of a managed Job', async (flags, text) => {
    const cluster = await failing({ config: { managedJobs: 'manage' } });
    const { spec } = nativeCronJob('import', '0 * * * *').spec.jobTemplate;
    const job = {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name: 'import', namespace: 'shop' },
      spec: { ...spec, managedBy: 'minutehand.dev/job' },
      status: { conditions: [{ type: 'Failed', status: 'True', reason: 'BackoffLimitExceeded' }] },
    };
    cluster.store.put(job);
    cluster.store.put(podOf(job));
    expect((await cluster.command('explain', 'job/import', '-n', 'shop', ...flags)).stdout).toContain(text);
  });

  // The kubelet keeps one dead container, so the previous log is gone once the current attempt has ended.
  test.each([
    { state: { terminated: TERMINATED }, isPrevious: false },
    { state: { waiting: { reason: 'CrashLoopBackOff' } }, isPrevious: true },
    { state: { running: {} }, isPrevious: true },
  ])('a restarted container in $state is read with isPrevious $isPrevious', async ({ state, isPrevious }) => {
    const cluster = await failing();
    const main = { name: 'main', state, lastState: { terminated: TERMINATED }, restartCount: 3 };
    cluster.fail(SLOT, { phase: 'Running', containerStatuses: [main] });
    expect(await cluster.row()).toMatchObject({ logTail: LINES });
    expect(cluster.asked).toMatchObject([{ isPrevious }]);
  });

  test('status reads the log of an init container that ran out of memory', async () => {
    const cluster = await failing();
    const state = { terminated: { exitCode: 137, reason: 'OOMKilled' } };
    cluster.fail(SLOT, { phase: 'Failed', initContainerStatuses: [{ name: 'dump', state }] });
    expect(await cluster.row()).toMatchObject({
      cause: expect.stringContaining('OOMKilled'),
      logTail: LINES,
    });
    expect(cluster.asked).toMatchObject([{ container: 'dump' }]);
  });

  test.each([
    { message: LINES[1], policy: 'FallbackToLogsOnError', requests: 0, logTail: undefined },
    { message: LINES[1], policy: 'File', requests: 1, logTail: undefined },
    { message: 'export failed', policy: 'File', requests: 1, logTail: LINES },
  ])(
    'the message $message under $policy gives the lines $logTail',
    async ({ message, policy, ...expected }) => {
      const cluster = await failing();
      const containerStatuses = [{ name: 'main', state: { terminated: { ...TERMINATED, message } } }];
      const containers = [{ name: 'main', terminationMessagePolicy: policy }];
      cluster.fail(SLOT, { phase: 'Failed', containerStatuses }, { containers });
      const { logTail } = await cluster.row();
      expect({ logTail, requests: cluster.asked.length }).toEqual(expected);
    },
  );

  test.each([
    { state: 'read', requests: 50, notes: 1 },
    { state: 'failed', requests: 50, notes: 1 },
    { state: 'forbidden', requests: 8, notes: 0 },
  ])(
    '60 logs in the state $state take $requests requests and $notes notes',
    async ({ state, ...expected }) => {
      const readLog = async () => ({ state, text: 'line', message: 'no' });
      const cluster = await failing({ readLog }, Array(60).fill('shop'));
      cluster.fail();
      const { code, stderr } = await cluster.command('status');
      const notes = stderr.match(/note EvidenceUnreadable/g)?.length ?? 0;
      expect({ code, notes, requests: cluster.asked.length }).toEqual({ code: 0, ...expected });
    },
  );
});

describe('ticks', () => {
  test('read no log by default', async () => {
    const cluster = await failing();
    cluster.fail();
    await cluster.tickAt(SLOT + 70);
    expect(cluster.events()).toMatchObject([{ status: 'firing' }]);
    expect(cluster.asked).toEqual([]);
  });

  test('read a log once, send it with the alert, and keep it after the pod and the Job are gone', async () => {
    const cluster = await failing({ config: LOGS_ON, ttl: 600 });
    const [pod] = cluster.fail();
    await cluster.ticksAt(every(60, SLOT + 70, 3));
    cluster.store.remove(keyOf(pod));
    await cluster.tickAt(SLOT + 300);
    expect(await cluster.row()).toMatchObject({ logTail: LINES });
    await cluster.tickAt(SLOT + 900);
    expect(await cluster.row()).toMatchObject({ logTail: LINES, history: { slots: [{ logTail: LINES }] } });
    expect(cluster.events()).toMatchObject([{ status: 'firing', logTail: LINES }]);
    expect(cluster.asked).toHaveLength(1);
  });

  test('keep the log of a restarted container whose pod is deleted when the Job fails', async () => {
    const cluster = await failing({ config: LOGS_ON, fate: () => ({ outcome: 'failed', seconds: 400 }) });
    const state = { waiting: { reason: 'CrashLoopBackOff' } };
    const main = { name: 'main', state, lastState: { terminated: TERMINATED }, restartCount: 2 };
    const [pod] = cluster.fail(SLOT, { phase: 'Running', containerStatuses: [main] });
    cluster.store.edit(keyOf(cluster.runs[0].object), (job) => ({
      ...job,
      status: { ...job.status, ready: 0 },
    }));
    await cluster.ticksAt(every(60, SLOT + 70, 4));
    cluster.store.remove(keyOf(pod));
    cluster.store.put({
      apiVersion: 'events.k8s.io/v1',
      kind: 'Event',
      metadata: { name: 'back-off', namespace: 'shop' },
      regarding: { kind: 'Pod', name: pod.metadata.name },
      ...{ type: 'Warning', reason: 'BackOff', note: 'Back-off restarting failed container main' },
    });
    await cluster.tickAt(SLOT + 430);
    expect(cluster.events()[0].cause).toContain('exited with 1');
    expect(cluster.events()).toMatchObject([{ status: 'firing', reason: 'RunFailed', logTail: LINES }]);
    expect(cluster.asked).toMatchObject([{ isPrevious: true }]);
  });

  test.each([
    { state: 'failed', requests: 2, logTail: ['late'] },
    { state: 'forbidden', requests: 2, logTail: ['late'] },
    { state: 'gone', requests: 1, logTail: undefined },
  ])('send $requests requests if the first gives $state', async ({ state, ...expected }) => {
    const answers = [{ state, message: 'no' }];
    const readLog = async () => answers.pop() ?? { state: 'read', text: 'late' };
    const cluster = await failing({ config: LOGS_ON, readLog });
    cluster.fail();
    const { code, stderr } = await cluster.tickAt(SLOT + 70);
    expect([code, stderr.includes('EvidenceUnreadable')]).toEqual([0, state !== 'gone']);
    await cluster.ticksAt(every(60, SLOT + 130, 3));
    const { logTail } = (await cluster.row()).history.slots[0];
    expect({ logTail, requests: cluster.asked.length }).toEqual(expected);
    expect(cluster.events()).toHaveLength(1);
  });

  test('send one alert for 26 failures with different logs, join their records, and keep five logs', async () => {
    const cluster = await failing({ config: LOGS_ON, ttl: 600 });
    for (const slot of every(HOUR, SLOT, 26)) {
      cluster.fail(slot);
      await cluster.tickAt(slot + 70);
    }
    const { slots } = (await cluster.row()).history;
    expect(slots[0].count).toBe(6);
    expect(slots.map(({ logTail }) => logTail !== undefined).indexOf(true)).toBe(slots.length - 5);
    expect(cluster.events()).toHaveLength(1);
    expect(cluster.asked).toHaveLength(26);
  });

  test("give a namespace's lines only to its sink and its copy of the history, and none to other outputs", async () => {
    const telemetry = {
      podLogs: true,
      tenantHistory: true,
      pushgateway: 'http://metrics.example/',
      health: true,
    };
    const sinks = [{ name: 'shop', type: 'webhook', urlEnv: 'HOOK', namespaces: ['shop'] }];
    const cluster = await failing({ config: { telemetry, notifications: { sinks } } }, ['shop', 'bank']);
    cluster.fail();
    const outputs = [
      await cluster.tickAt(SLOT + 70, '--log-format', 'json'),
      await cluster.command('capture'),
    ];
    const ownersIn = (value: unknown) =>
      [...new Set(JSON.stringify(value).match(/(?<=OUTPUT of )\w+/g))].sort();
    const holders = cluster.store
      .objects()
      .filter((object) => ownersIn(object).length > 0)
      .map((object) => `${object.kind} ${object.metadata.namespace}: ${ownersIn(object)}`);
    expect(holders.sort()).toEqual(['Lease bank: bank', 'Lease minutehand: bank,shop', 'Lease shop: shop']);
    expect(ownersIn(cluster.events())).toEqual(['shop']);
    const metrics = cluster.pushed.filter(({ url }) => url.includes('metrics'));
    for (const output of [metrics, ...outputs]) {
      expect(JSON.stringify(output)).toMatch(/report1|tick done/);
      expect(ownersIn(output)).toEqual([]);
    }
  });
});

test("after OnFailure has deleted the pod, the container's recorded exit takes precedence over the last event", async () => {
  const cluster = await failing({ fate: () => ({ outcome: 'failed', seconds: 200 }) });
  const state = { waiting: { reason: 'CrashLoopBackOff' } };
  const lastState = { terminated: { exitCode: 137, reason: 'OOMKilled' } };
  const containerStatuses = [{ name: 'main', restartCount: 2, state, lastState }];
  const [pod] = cluster.fail(SLOT, { phase: 'Running', containerStatuses });
  await cluster.tickAt(SLOT + 190);
  cluster.store.remove(keyOf(pod));
  cluster.store.put({
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    metadata: { name: 'back-off', namespace: 'shop' },
    type: 'Warning',
    reason: 'BackOff',
    note: 'Back-off restarting failed container main',
    eventTime: time(SLOT + 195),
    regarding: { kind: 'Pod', name: pod.metadata.name },
  });
  await cluster.tickAt(SLOT + 250);
  expect(cluster.events()).toMatchObject([{ cause: expect.stringContaining('OOMKilled') }]);
});
