import { describe, expect, test } from 'vitest';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { isChangedRun } from '#core/run/changed-run.ts';
import { largeStore } from '#test/fakes/large-store.ts';
import { type MemoryStore, memoryStore } from '#test/fakes/memory-store.ts';
import { at } from '#test/support/given-tick.ts';
import { type MemberSketch, memberObjects } from '#test/support/group-members.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { runOnStore } from '#test/support/run-on-store.ts';

const NOW = '2027-03-02T03:10:10Z';
const WEEK = 604_800;
const MAIN = { name: 'main', image: 'app:1' };
const PROXY = { name: 'proxy', image: 'proxy:1' };
const REPORT = { name: 'report', cron: '0 3 * * *', group: '' };

function run(flags: readonly string[], pod: JsonObject, job: JsonObject = {}, name = 'cj/report') {
  const jobTemplate = { spec: { ...job, template: { spec: { restartPolicy: 'Never', ...pod } } } };
  const objects = withoutEmptyGroup(memberObjects([{ ...REPORT, spec: { jobTemplate } }]));
  return runOnObjects(['run', name, '--dry-run=client', ...flags], objects, { now: NOW });
}

function withoutEmptyGroup(objects: KubeObject[]): KubeObject[] {
  return JSON.parse(
    JSON.stringify(objects, (key, value) => (key.endsWith('-group') && !value ? undefined : value)),
  );
}

describe('the Job of run --env and --arg', () => {
  const [a, b] = [
    { name: 'A', value: '1' },
    { name: 'B', value: '$(A)' },
  ];
  test.each([
    [['--env', 'A=1'], {}, { env: [a] }],
    [
      ['--env', 'A=x=y, z', '--env', 'B='],
      {},
      {
        env: [
          { name: 'A', value: 'x=y, z' },
          { name: 'B', value: '' },
        ],
      },
    ],
    [
      ['--env', 'A=1'],
      { env: [{ name: 'A', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }, b] },
      { env: [a, b] },
    ],
    [['--env', 'A=1'], { env: [b] }, { env: [a, b] }],
    [['--env', 'B=$(A)'], { env: [a], args: ['kept'] }, { env: [a, b] }],
    [['--arg', '--help'], { args: ['one', 'two'] }, { args: ['--help'] }],
    [
      ['--arg=-v', '--arg', '-n', '--arg', '--', '--arg', '', '--arg', 'a,b\nc'],
      {},
      { args: ['-v', '-n', '--', '', 'a,b\nc'] },
    ],
    [['--arg', 'x'], { command: ['bash', 'run.sh', '-c', 'config'] }, { args: ['x'] }],
    [['--arg', 'x'], { command: ['sh', '-c', 'exec app "$@"', '--'] }, { args: ['x'] }],
    [['--env', 'A=1'], { command: ['sh', '-c', 'app'] }, { env: [a] }],
  ])('%j changes the container %j to %j', async (flags, before, after) => {
    const { json, stderr } = await run(flags, { containers: [{ ...MAIN, ...before }] });
    expect(json?.spec.template.spec.containers, stderr).toEqual([{ ...MAIN, ...before, ...after }]);
  });

  test.each([
    { command: ['sh', '-c', 'app'] },
    { command: ['/bin/bash', '-euo', 'pipefail', '-c', 'app'] },
    { command: ['/bin/sh', '-ec'], args: ['app'] },
    { command: ['sh'], args: ['-c', 'app'] },
    { args: ['/bin/sh', '-c', 'app'] },
    { command: ['tini', '--', 'sh', '-c', 'app'] },
    { command: ['sh', '-c', 'app "$@"'] },
    { command: ['sh', '-c'], args: ['app "$@"', '--'] },
  ])('--arg is rejected for %j', async (container) => {
    const result = await run(['--arg', 'x'], { containers: [{ ...MAIN, ...container }] });
    expect(result).toMatchObject({
      code: 64,
      stdout: '',
      stderr: expect.stringMatching(/shell's -c.*--env/),
    });
  });

  test.each([
    [[], { containers: [MAIN], initContainers: [PROXY] }, { containers: [{ ...MAIN, args: ['x'] }] }],
    [['-c', 'proxy'], { containers: [MAIN, PROXY] }, { containers: [MAIN, { ...PROXY, args: ['x'] }] }],
    [
      ['--container', 'proxy'],
      { containers: [MAIN], initContainers: [PROXY] },
      { initContainers: [{ ...PROXY, args: ['x'] }] },
    ],
  ])('with %j, only one container of %j changes', async (flags, pod, changed) => {
    const { json } = await run(['--arg', 'x', ...flags], pod);
    expect(json.spec.template.spec).toEqual({ restartPolicy: 'Never', ...pod, ...changed });
  });

  test.each([
    ['cj/report', '--env A=1', 'several containers: choose one of main and proxy with --container'],
    ['cj/report', '--env A=1 -c mian', 'no container mian: choose one of main and proxy'],
    ['cj/report', '--container main', '--container requires --env, --arg or --follow'],
    ['cj/report', '--env A', 'must be NAME=VALUE'],
    ['cj/report', '--follow', 'needs a cluster'],
    ['cj/report', 'cj/other --env A=1', '--env can only be used with one schedule'],
    ['plan/db', '--arg x', 'can only be used with a CronJob'],
  ])('run %s %s is rejected with "%s"', async (name, flags, text) => {
    const result = await run(flags.split(' '), { containers: [MAIN, PROXY] }, {}, name);
    expect(result).toMatchObject({ code: 64, stdout: '', stderr: expect.stringContaining(text) });
  });

  test.each([
    [['--env', 'A=1'], {}, true, WEEK],
    [['--arg', 'x'], { ttlSecondsAfterFinished: 0 }, true, 0],
    [[], {}, false, undefined],
  ])('with %j and %j, changed is %s and the time to live %s', async (flags, job, isChanged, ttl) => {
    const { json } = await run(flags, { containers: [MAIN] }, job);
    expect(isChangedRun(json)).toBe(isChanged);
    expect(json.metadata.ownerReferences).toMatchObject([{ uid: 'report-shop', controller: !isChanged }]);
    expect(json.spec.ttlSecondsAfterFinished).toBe(ttl);
  });

  test('a secret variable is masked in the output', async () => {
    const { stdout } = await run(['--env', 'API_TOKEN=hunter2'], { containers: [MAIN] });
    expect(stdout).toContain('API_TOKEN');
    expect(stdout).not.toContain('hunter2');
  });

  test('a Job that its CronJob controls is no changed run, even with the annotation', async () => {
    const { json } = await run([], { containers: [MAIN] });
    json.metadata.annotations['minutehand.dev/changed'] = 'true';
    expect(isChangedRun(json)).toBe(false);
  });
});

/** The members, and the Job that `run --arg` has created for the first of them at 02:30. */
async function withChangedRun(members: readonly MemberSketch[], end?: string): Promise<KubeObject[]> {
  const objects = withoutEmptyGroup(memberObjects(members));
  const time = '2027-03-02T02:30:00Z';
  const argv = ['run', `cj/${members[0].name}`, '--arg', '--help', '--dry-run=client', '--despite-running'];
  const { json } = await runOnObjects(argv, objects, { now: time });
  const conditions = end ? [{ type: end, status: 'True', lastTransitionTime: time }] : [];
  const status = {
    startTime: time,
    conditions,
    ...(end === 'Complete' && { completionTime: time, succeeded: 1 }),
  };
  return [
    ...objects,
    { ...json, metadata: { ...json.metadata, uid: 'changed', creationTimestamp: time }, status },
  ];
}

const LOAD = { name: 'load', cron: '0 9 * * *' };
const MEMBER = { name: 'report', cron: '0 3 * * *' };

describe.each([
  ['short lists', (store: MemoryStore) => store, ''],
  ['short lists and --full', (store: MemoryStore) => store, ' --full'],
  ['lists that are too long to read', largeStore, ''],
])('a changed run, with %s', (_lists, sized, full) => {
  const storeOf = (objects: KubeObject[]) => sized(memoryStore({ objects, now: at(NOW) }));
  const json = async (line: string, objects: KubeObject[]) =>
    JSON.parse((await runOnStore(`${line} -o json`, storeOf(objects), NOW)).stdout);

  test.each([
    ['holds another member of its group', [LOAD, MEMBER], undefined, 'held'],
    ['holds a Plan of its group', [LOAD, { ...MEMBER, plan: true }], undefined, 'held'],
    [
      'holds the group if Kubernetes runs its CronJob',
      [{ ...LOAD, native: true }, MEMBER],
      undefined,
      'held',
    ],
    ['holds the slot of its own CronJob in a group', [MEMBER], undefined, 'held'],
    ['frees the group by a success', [LOAD, MEMBER], 'Complete', 'fired'],
    ['frees the group by a failure', [LOAD, MEMBER], 'Failed', 'fired'],
    [
      'holds no slot under Forbid',
      [{ ...REPORT, spec: { concurrencyPolicy: 'Forbid' } }],
      undefined,
      'fired',
    ],
    ['is not replaced', [{ ...REPORT, spec: { concurrencyPolicy: 'Replace' } }], undefined, 'fired'],
  ])('%s', async (_title, members, end, code) => {
    const { schedules } = await json(`plan${full}`, await withChangedRun(members, end));
    const { verdict, changes } = schedules.find(({ name }) => name === 'report');
    expect(verdict.code).toBe(code);
    expect(changes.filter(({ verb }) => verb === 'delete')).toEqual([]);
  });

  describe.each(['Complete', 'Failed', undefined])('that is %s', (end) => {
    const spec = { successfulJobsHistoryLimit: 0, failedJobsHistoryLimit: 0 };
    test.each(['Complete', 'Failed'])(
      'changes neither the tick nor the health after a slot that is %s',
      async (slot) => {
        const member = { ...REPORT, cron: '0 2 * * *', last: '02:00', run: { at: '02:00', end: slot }, spec };
        const objects = await withChangedRun([member], end);
        for (const line of [`plan${full}`, 'status'])
          expect((await json(line, objects)).schedules).toEqual(
            (await json(line, objects.slice(0, -1))).schedules,
          );
      },
    );
  });
});

describe('a manual run', () => {
  const start = async (flags: string, objects: KubeObject[]) =>
    (await runOnStore(`run cj/report${flags}`, memoryStore({ objects, now: at(NOW) }), NOW)).code;
  const FORBID = { ...REPORT, spec: { concurrencyPolicy: 'Forbid' } };

  test.each([
    ['its group', [MEMBER, { ...LOAD, run: { at: '02:00' } }]],
    ['Forbid', [{ ...FORBID, run: { at: '02:00' } }]],
  ])('with changes is blocked by a scheduled run under %s', async (_rule, members) => {
    const objects = withoutEmptyGroup(memberObjects(members));
    expect(await start(' --env A=1', objects)).toBe(3);
    expect(await start(' --env A=1 --despite-running', objects)).toBe(0);
  });

  test.each([
    ['its group', [LOAD, MEMBER], undefined, 3],
    ['Forbid', [FORBID], undefined, 3],
    ['Forbid', [FORBID], 'Failed', 0],
    ['Allow', [REPORT], undefined, 0],
  ])('under %s (%#) exits with the same code with and without changes', async (_rule, members, end, code) => {
    const objects = await withChangedRun(members, end);
    expect([await start('', objects), await start(' --env A=1', objects)]).toEqual([code, code]);
  });
});

test('explain lists a changed run as manual, and knows no success', async () => {
  const objects = await withChangedRun([{ ...LOAD, group: '' }], 'Complete');
  const { stdout } = await runOnObjects(['explain', 'cj/load', '-o', 'text'], objects, { now: NOW });
  expect(stdout).toMatch(/manual +load-\d+-manual, Complete, changed/);
  expect(stdout).toMatch(/last success +none is known/);
});

test('a capture keeps the hold of a changed run', async () => {
  const store = memoryStore({ objects: await withChangedRun([LOAD, MEMBER]), now: at(NOW) });
  const { stdout: stdin } = await runOnStore('capture', store, NOW);
  const { stdout } = await runMinutehand(['explain', 'cj/report', '--from', '-', '-o', 'json'], { stdin });
  expect(JSON.parse(stdout).verdict).toMatchObject({ code: 'held', reason: 'GroupBusy' });
});

test('a simulation ends a changed run, and then starts the member that it held', async () => {
  const objects = await withChangedRun([LOAD, MEMBER]);
  const { stdout } = await runOnObjects(['simulate', 'cj/report', '--for', '2h', '-o', 'json'], objects, {
    now: NOW,
  });
  expect(JSON.parse(stdout).schedules).toMatchObject([{ name: 'report', held: { slots: 1 }, runs: 1 }]);
});
