import { describe, expect, test, vi } from 'vitest';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import type { Store } from '#store/port.ts';
import { DUMP_CLASS, plannedDatabase } from '#test/backups/driver/support/small-plans.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { at } from '#test/support/given-tick.ts';
import { type MemberSketch, memberObjects } from '#test/support/group-members.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnStore } from '#test/support/run-on-store.ts';

const NOW = '2027-03-02T03:10:10Z';
const REPORT = { name: 'report', cron: '0 3 * * *', last: '03:00' };
const JOB_NAME = 'report-30065940';

const DONE = { state: { terminated: { exitCode: 0 } } };
const FAILED = { state: { terminated: { exitCode: 1 } } };
const RUNNING = { state: { running: {} } };
const waiting = (reason: string) => ({ state: { waiting: { reason } } });

interface PodSketch {
  readonly phase: string;
  readonly main?: Readonly<Record<string, JsonObject>>;
  readonly init?: Readonly<Record<string, JsonObject>>;
  readonly index?: string;
  readonly minute?: number;
  readonly owner?: string;
}

/** The pods are named p0, p1 and so on, and were created a minute apart. */
function podsOf(sketches: readonly PodSketch[], job = JOB_NAME): KubeObject[] {
  const names = (states: object) => Object.keys(states).map((name) => ({ name, image: 'app:1' }));
  const statuses = (states: object) => Object.entries(states).map(([name, state]) => ({ name, ...state }));
  return sketches.map(({ phase, main = { main: DONE }, init = {}, index, minute, owner }, place) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `p${place}`,
      namespace: 'shop',
      creationTimestamp: `2027-03-02T03:${String(minute ?? place).padStart(2, '0')}:00Z`,
      labels: { 'batch.kubernetes.io/job-name': job },
      annotations: index === undefined ? {} : { 'batch.kubernetes.io/job-completion-index': index },
      ownerReferences: [
        { apiVersion: 'batch/v1', kind: 'Job', name: job, uid: owner ?? 'report-shop-run', controller: true },
      ],
    },
    spec: { containers: names(main), initContainers: names(init) },
    status: { phase, containerStatuses: statuses(main), initContainerStatuses: statuses(init) },
  }));
}

/** Each log says whose it is. */
const namingLog: Store['streamLog'] = async ({ pod, container, isPrevious }, { onPiece }) => {
  await onPiece(`${pod} ${container}${isPrevious ? ' previous' : ''}\n`);
  return { state: 'read', text: '' };
};

function storeOf(objects: readonly KubeObject[], streamLog = namingLog) {
  return { ...memoryStore({ objects, now: at(NOW) }), streamLog };
}

const withRun = (end?: string, more: Partial<MemberSketch> = {}) =>
  memberObjects([{ ...REPORT, run: { at: '03:00', ...(end && { end }) }, ...more }]);
const logs = (objects: readonly KubeObject[], flags = '', streamLog = namingLog) =>
  runOnStore(`logs cj/report ${flags}`.trim(), storeOf(objects, streamLog), NOW);

const CRASHED = { phase: 'Failed', main: { main: FAILED } };
const SUCCEEDED = { phase: 'Succeeded' };

test.each<[string, PodSketch[], string, string]>([
  ['one pod', [SUCCEEDED], 'p0 main\n', `the latest run is Job shop/${JOB_NAME}`],
  [
    'retries',
    [CRASHED, CRASHED, SUCCEEDED],
    'p2 main\n',
    '2 earlier failed pods; to see the last one: kubectl logs -n shop p1',
  ],
  [
    'a retry that has not started',
    [CRASHED, { phase: 'Pending', main: { main: waiting('ContainerCreating') } }],
    'p0 main\n',
    'the pod p0',
  ],
  [
    'a pod of an earlier Job with the same name',
    [SUCCEEDED, { ...SUCCEEDED, owner: 'old' }],
    'p0 main\n',
    JOB_NAME,
  ],
  [
    'an init container',
    [{ ...SUCCEEDED, init: { dump: DONE } }],
    '[dump] p0 dump\n[main] p0 main\n',
    JOB_NAME,
  ],
  [
    'a failed init container',
    [{ phase: 'Failed', init: { dump: FAILED }, main: { main: waiting('PodInitializing') } }],
    '[dump] p0 dump\n',
    JOB_NAME,
  ],
  [
    'a crash loop',
    [
      {
        phase: 'Running',
        main: { main: { ...waiting('CrashLoopBackOff'), lastState: FAILED.state, restartCount: 3 } },
      },
    ],
    'p0 main previous\n',
    'restarted 3 times',
  ],
  [
    'a restarted container',
    [{ phase: 'Running', main: { main: { ...RUNNING, lastState: FAILED.state, restartCount: 1 } } }],
    'p0 main\n',
    'kubectl logs -n shop p0 -c main --previous',
  ],
])('logs of a run with %s prints the latest attempt', async (_title, pods, stdout, note) => {
  const result = await logs([...withRun(), ...podsOf(pods)]);
  expect(result).toEqual({ code: 0, stdout, stderr: expect.stringContaining(note) });
});

test('logs of an Indexed Job prints the last pod of each index, with its name', async () => {
  const [schedule, job] = withRun();
  const pods = podsOf([
    { ...CRASHED, index: '0' },
    { ...CRASHED, index: '1' },
    { ...SUCCEEDED, index: '0' },
  ]);
  const { stdout } = await logs([schedule, { ...job, spec: { completions: 2 } }, ...pods]);
  expect(stdout).toBe('[p1] p1 main\n[p2] p2 main\n');
});

test('logs of a Job with 25 pods prints the last 20, and says so', async () => {
  const { stdout, stderr } = await logs([...withRun(), ...podsOf(Array(25).fill(SUCCEEDED))]);
  expect(stdout.match(/^p\d+/gm)).toEqual(Array.from({ length: 20 }, (_, place) => `p${place + 5}`));
  expect(stderr).toContain('leaving out 5 earlier pods');
});

test.each([
  ['dump', 'p0 dump\n', JOB_NAME],
  ['main', '', 'its container main has not started'],
  ['dmup', '', 'it has no container dmup; choose one of dump and main'],
])('logs -c %s prints %j', async (container, stdout, note) => {
  const pods = podsOf([
    { phase: 'Pending', init: { dump: RUNNING }, main: { main: waiting('PodInitializing') } },
  ]);
  const result = await logs([...withRun(), ...pods], `-c ${container}`);
  expect(result).toEqual({ code: 0, stdout, stderr: expect.stringContaining(note) });
});

describe('without a log, logs exits with 0 and says why', () => {
  const blocked = { phase: 'Pending', main: { main: waiting('ImagePullBackOff') } };
  test.each([
    ['no run was found', memberObjects([{ name: 'report', cron: '0 9 * * *' }])],
    ['its Jobs were deleted', memberObjects([REPORT])],
    ['it has no pod yet', withRun()],
    ['its pods were deleted', withRun('Complete')],
    [
      'its pod p0 has not started: container main cannot start: ImagePullBackOff',
      [...withRun(), ...podsOf([blocked])],
    ],
  ])('%s', async (reason, objects) => {
    expect(await logs(objects)).toEqual({ code: 0, stdout: '', stderr: expect.stringContaining(reason) });
  });

  test.each([
    [{ state: 'read', text: '' }, 'have printed nothing'],
    [{ state: 'gone' }, 'no longer exists'],
    [{ state: 'forbidden', message: 'no' }, 'permission to get pods/log'],
    [{ state: 'failed', message: 'no route to host' }, 'no route to host'],
  ] as const)('the answer %j', async (answer, reason) => {
    const result = await logs(
      [...withRun('Complete'), ...podsOf([SUCCEEDED])],
      '--follow',
      async () => answer,
    );
    expect(result).toEqual({ code: 0, stdout: '', stderr: expect.stringContaining(reason) });
  });

  test.each([
    [JOB, 'its Jobs cannot be read: forbidden'],
    [POD, 'its pods cannot be read: forbidden'],
  ])('$plural that cannot be listed, even with --follow', async (type, reason) => {
    const store = storeOf(withRun());
    store.setListing(type, { state: 'unreadable', reason: 'forbidden' });
    const result = await runOnStore('logs cj/report --follow', store, NOW);
    expect(result).toEqual({ code: 0, stdout: '', stderr: expect.stringContaining(reason) });
  });

  test('files, for which it prints the kubectl command', async () => {
    const result = await runMinutehand(
      'logs cronjob/sync -n shop -f test/fixtures/logs/succeeded-job.yaml'.split(' '),
    );
    const stderr = expect.stringContaining('kubectl logs -n shop job/sync-29983860\n');
    expect(result).toEqual({ code: 0, stdout: '', stderr });
  });
});

test('logs of an unknown CronJob exits with 1', async () => {
  const result = await runOnStore('logs cj/reprot', storeOf(withRun()), NOW);
  expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining('did you mean report?') });
});

test('logs of an invalid CronJob prints its last log', async () => {
  const objects = withRun('Complete', { spec: { concurrencyPolicy: 'No' } });
  expect(await logs([...objects, ...podsOf([SUCCEEDED])])).toMatchObject({ code: 0, stdout: 'p0 main\n' });
});

test('logs prefers a later manual run, and ignores the runs of other CronJobs', async () => {
  const [, manual] = memberObjects([{ ...REPORT, run: { at: '03:05', manual: true } }]);
  const other = memberObjects([{ name: 'report-2', cron: '7 3 * * *', run: { at: '03:07' } }]);
  const later = { ...manual, metadata: { ...manual.metadata, uid: 'manual' } };
  const { stderr } = await logs([...withRun('Complete'), later, ...other]);
  expect(stderr).toContain('the latest run is Job shop/report-manual,');
});

test.each([
  ['02:00', true],
  ['03:00', false],
])('with a Job of %s and a last slot of 03:00, the warning about a later run is %s', async (time, warns) => {
  const { stderr } = await logs(memberObjects([{ ...REPORT, run: { at: time, end: 'Failed' } }]));
  expect(stderr.includes('the run of the later slot 2027-03-02T03:00:00Z is gone')).toBe(warns);
});

test("logs of a Plan prints the containers of its BackupJob's Job", async () => {
  const pods = podsOf([{ ...SUCCEEDED, init: { dump: DONE }, main: { upload: DONE } }], `${JOB_NAME}-backup`);
  const result = await runOnStore(
    'logs plan/report',
    storeOf([...withRun('Succeeded', { plan: true }), ...pods]),
    NOW,
  );
  const stderr = expect.stringContaining(`with the Job ${JOB_NAME}-backup`);
  expect(result).toEqual({ code: 0, stdout: '[dump] p0 dump\n[upload] p0 upload\n', stderr });
});

test.each([
  ['Pending', 'it has no Job yet'],
  ['Succeeded', `its Job ${JOB_NAME}-backup was deleted`],
])('logs of a Plan whose BackupJob is %s without a Job says "%s"', async (phase, reason) => {
  const result = await runOnStore('logs plan/report', storeOf(withRun(phase, { plan: true })), NOW);
  expect(result).toEqual({ code: 0, stdout: '', stderr: expect.stringContaining(reason) });
});

test('run plan/NAME --follow prints the log, and waits for the tick that records the result', async () => {
  const store = memoryStore({
    objects: [...DUMP_CLASS, ...plannedDatabase('shop', '0 3 * * *')],
    now: at(NOW),
  });
  let order: KubeObject | undefined;
  let isLogRead = false;
  const cluster: typeof store = {
    ...store,
    create: async (type, object) => {
      const written = await store.create(type, object);
      order = object;
      const [pod] = podsOf([{ ...SUCCEEDED, init: { dump: DONE } }], `${object.metadata.name}-backup`);
      store.put(pod);
      return written;
    },
    get: async (type, key) => {
      if (isLogRead && type === BACKUP_JOB)
        return { state: 'found', object: { ...order, status: { phase: 'Succeeded' } } };
      if (type !== JOB) return store.get(type, key);
      const status = { conditions: [{ type: 'Complete', status: 'True' }] };
      return { state: 'found', object: { ...withRun()[1], status } };
    },
    streamLog: (log, request) => {
      isLogRead = true;
      return namingLog(log, request);
    },
  };
  const { code, stdout, stderr } = await runOnStore('run plan/db --follow', cluster, NOW);
  expect(code, stderr).toBe(0);
  expect(stdout).toMatch(/^\[dump\] p0 dump\n\[main\] p0 main\nBackupJob shop\/db-\d+-manual succeeded/);
});

test('a log reaches the terminal without secrets, sequences and commands for a pipeline', async () => {
  const { stdout, stderr } = await logs(
    [...withRun(), ...podsOf([SUCCEEDED])],
    '',
    async (_log, { onPiece }) => {
      await onPiece('\x1b[2Jtoken=hunter2\n::error::a\tb\n');
      return { state: 'read', text: '' };
    },
  );
  expect(stdout).toBe('token=(masked)\n\\x3a:error::a\tb\n');
  expect(stderr).toContain('masked; to see them: kubectl logs -n shop p0 -c main');
});

test.each<[string, PodSketch, boolean]>([
  ['has failed', CRASHED, false],
  ['cannot pull its image', { phase: 'Pending', main: { main: waiting('ErrImagePull') } }, true],
  [
    'cannot pull its second image',
    { phase: 'Pending', init: { dump: DONE }, main: { main: waiting('ErrImagePull') } },
    true,
  ],
])(
  'while the Job is open and its pod %s, --follow warns only of a container that has not started',
  async (_, pod, warns) => {
    const store = storeOf([...withRun(), ...podsOf([pod])]);
    const list = vi.spyOn(store, 'list');
    // It stops after one more look at the pods.
    const isStopped = () => list.mock.calls.filter(([type]) => type.kind === POD.kind).length > 1;
    const { stderr } = await runOnStore('logs cj/report --follow', store, NOW, { isStopped });
    expect(stderr.includes('warning:'), stderr).toBe(warns);
  },
);
