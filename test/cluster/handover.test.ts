import { setTimeout } from 'node:timers/promises';
import { beforeAll, expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { DEFRAG, POLICY as DEFRAG_POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { SCHEDULE, SNAPSHOT, POLICY as SNAPSHOT_POLICY } from '#schedules/snapshot-schedule/resources.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import { type Account, makeAccount } from './roles/accounts.ts';
import type { ApiServer } from './support/api-server.ts';
import { installPolicies } from './support/install-policies.ts';
import { endConditions } from './support/server-version.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import {
  APPLY,
  type CreateBody,
  create,
  createNamespace,
  listAll,
  mustRequest,
  patchStatus,
  pathOf,
  read,
  remove,
} from './world/api.ts';
import { type BeforeWrite, runInProcess, tickAt, type Write } from './world/command-line.ts';
import { cronJob, defragPolicy, snapshotPolicy, snapshotSchedule } from './world/objects.ts';

const HANDOVER = { annotations: { 'minutehand.dev/scheduler': 'minutehand' } };

let server: ApiServer;
let account: Account;

const currentMinute = () => Math.floor(Date.now() / 60_000);
const timeOf = (minute: number) => formatInstant(instant(minute * 60));
const reach = (minute: number) => setTimeout(Math.max(0, minute * 60_000 + 1500 - Date.now()));

/** A forced server-side apply, as Flux sends it. */
function applyFromGit(type: ResourceType, body: CreateBody) {
  const { name, namespace = '' } = body.metadata;
  const path = `${pathOf({ type, namespace, name })}?fieldManager=kustomize-controller&force=true`;
  return mustRequest(server, 'PATCH', path, body, APPLY);
}

function reconcile(namespace: string, minute: number, before?: BeforeWrite, ...flags: string[]) {
  return runInProcess(
    tickAt(account.kubeconfig, instant(minute * 60 + 5), '-n', namespace, ...flags),
    before,
  );
}

async function tick(
  namespace: string,
  minute: number,
  before?: BeforeWrite,
  ...flags: string[]
): Promise<string> {
  const { code, stderr } = await reconcile(namespace, minute, before, ...flags);
  expect(code, stderr).toBe(0);
  return stderr;
}

/** A tick that dies after a number of writes. */
async function killedTick(namespace: string, minute: number, writes: number): Promise<void> {
  let left = writes;
  await reconcile(namespace, minute, () => {
    left -= 1;
    if (left < 0) throw new Error('killed');
  }).catch(() => undefined);
  expect(left).toBeLessThan(0);
}

/** Reads the audit log, so that a run that was deleted and created again counts twice. */
async function created({ plural }: ResourceType, namespace: string, user?: string): Promise<string[]> {
  return (await server.auditLog())
    .filter(({ verb, responseStatus }) => verb === 'create' && responseStatus?.code === 201)
    .filter(({ objectRef }) => objectRef?.resource === plural && objectRef.namespace === namespace)
    .filter((entry) => user === undefined || entry.user.username === user)
    .map(({ objectRef }) => objectRef?.name ?? '')
    .sort();
}

const NAMESPACE = 'built-in';
const CRON_JOBS = ['Allow', 'Forbid', 'Replace'].flatMap((concurrencyPolicy) =>
  Array.from({ length: 10 }, (_, index) => ({
    name: `c${index}-${concurrencyPolicy.toLowerCase()}`,
    concurrencyPolicy,
  })),
);

async function applyCronJobs(suspend: boolean, metadata: JsonObject = {}): Promise<void> {
  await mapLimited(CRON_JOBS, 8, ({ name, concurrencyPolicy }) => {
    // Without history, only the status prevents a finished slot from running again.
    const spec = { suspend, concurrencyPolicy, successfulJobsHistoryLimit: 0 };
    return applyFromGit(CRON_JOB, cronJob(`${NAMESPACE}/${name}`, { metadata, spec }));
  });
}

function jobNames(...minutes: number[]): string[] {
  return CRON_JOBS.flatMap(({ name }) => minutes.map((minute) => `${name}-${minute}`)).sort();
}

async function cronJobStatuses() {
  const cronJobs = await listAll(server, CRON_JOB, NAMESPACE);
  return cronJobs.map(({ status }) => status as { lastScheduleTime?: string; active?: { name: string }[] });
}

async function activeJobs(): Promise<string[]> {
  return (await cronJobStatuses()).flatMap(({ active = [] }) => active.map(({ name }) => name)).sort();
}

function eventually(what: string, holds: () => Promise<boolean>) {
  return until(what, async () => (await holds()) || setTimeout(300, undefined));
}

function recorded(minute: number) {
  return eventually('every CronJob records the slot', async () =>
    (await cronJobStatuses()).every(({ lastScheduleTime }) => lastScheduleTime === timeOf(minute)),
  );
}

function completed(): JsonObject {
  const time = timeOf(currentMinute());
  const conditions = endConditions(true).map((type) => ({ type, status: 'True' }));
  return { startTime: time, completionTime: time, succeeded: 1, conditions };
}

/** Completes the matching Jobs, and waits until the CronJob controller has pruned them. */
async function completeJobs(pattern: RegExp): Promise<void> {
  const matching = async () => (await activeJobs()).filter((name) => pattern.test(name));
  await mapLimited(await matching(), 8, (name) =>
    patchStatus(server, { type: JOB, namespace: NAMESPACE, name }, completed()),
  );
  await eventually('the Jobs are pruned', async () => (await matching()).length === 0);
}

async function besideBuiltInController(): Promise<void> {
  await createNamespace(server, NAMESPACE);
  await applyCronJobs(true);
  if (Date.now() % 60_000 > 40_000) await reach(currentMinute() + 1);
  const first = currentMinute();
  const [second, third] = [first + 1, first + 2];
  await mapLimited(CRON_JOBS, 8, ({ name }) =>
    patchStatus(
      server,
      { type: CRON_JOB, namespace: NAMESPACE, name },
      { lastScheduleTime: timeOf(first - 1) },
    ),
  );

  // The controller starts the first slot, and the handover does not repeat it.
  await applyCronJobs(false);
  await recorded(first);
  await completeJobs(/^c[0-4]/);
  await applyCronJobs(true, HANDOVER);
  await tick(NAMESPACE, first);
  await reach(second);
  expect(await created(JOB, NAMESPACE)).toEqual(jobNames(first));

  // Minutehand starts the second slot. Unfinished Jobs of the controller hold it, even with Replace.
  await killedTick(NAMESPACE, second, 9);
  await applyCronJobs(true, HANDOVER);
  await killedTick(NAMESPACE, second, 20);
  await tick(NAMESPACE, second);
  expect(await activeJobs()).toEqual(
    [
      ...jobNames(first).filter((name) => /^c[5-9]/.test(name)),
      ...jobNames(second).filter((name) => !/^c[5-9]-(forbid|replace)/.test(name)),
    ].sort(),
  );
  await completeJobs(/./);
  await tick(NAMESPACE, second);
  await completeJobs(/./);
  expect(await created(JOB, NAMESPACE, account.user)).toEqual(jobNames(second));

  // Handing back does not repeat it, although its Jobs are gone.
  await applyCronJobs(false);
  await setTimeout(2000);
  await applyCronJobs(true, HANDOVER);

  // The controller completes the third slot, which a killed tick left half done. The next tick records its half.
  await reach(third);
  await killedTick(NAMESPACE, third, 22);
  await applyCronJobs(false);
  await eventually(
    'every Job of the slot exists',
    async () => (await listAll(server, JOB, NAMESPACE)).length === CRON_JOBS.length,
  );
  await setTimeout(2000);
  await tick(NAMESPACE, third);
  await recorded(third);
  expect(await created(JOB, NAMESPACE)).toEqual(jobNames(first, second, third));
  const ours = (await created(JOB, NAMESPACE, account.user)).length;
  expect(ours).toBeGreaterThan(30);
  expect(ours).toBeLessThan(60);
}

/** A CronJob without history, whose first slot is due in the minute `slot`. */
async function handOver(namespace: string, slot: number, schedule: string) {
  const spec = { schedule, successfulJobsHistoryLimit: 0, concurrencyPolicy: 'Forbid' };
  const apply = (suspend: boolean, metadata: JsonObject = {}) =>
    applyFromGit(CRON_JOB, cronJob(`${namespace}/a`, { metadata, spec: { ...spec, suspend } }));
  const where = { type: CRON_JOB, namespace, name: 'a' };
  await createNamespace(server, namespace);
  await apply(true, HANDOVER);
  await patchStatus(server, where, { lastScheduleTime: timeOf(slot - 1) });
  return { where, handBack: () => apply(false) };
}

/** Runs one slot of an hourly CronJob. The next slot is half an hour old. */
async function afterOneSlot(namespace: string) {
  const slot = currentMinute() - 30;
  const handedOver = await handOver(namespace, slot - 60, `${slot % 60} * * * *`);
  await tick(namespace, slot - 60);
  await remove(server, { type: JOB, namespace, name: `a-${slot - 60}` });
  await eventually(
    'the Job is untracked',
    async () => !JSON.stringify((await read(server, handedOver.where)).status).includes('active'),
  );
  return { ...handedOver, slot };
}

/** The controller tracks the slot's only Job, and prunes it when it ends. */
async function expectTakenOver(namespace: string, slot: number): Promise<void> {
  const job = { type: JOB, namespace, name: `a-${slot}` };
  const status = async () => (await read(server, { type: CRON_JOB, namespace, name: 'a' })).status;
  expect(await status()).toMatchObject({ lastScheduleTime: timeOf(slot), active: [{ name: job.name }] });
  await patchStatus(server, job, completed());
  await eventually('the Job is pruned', async () => (await listAll(server, JOB, namespace)).length === 0);
  await eventually('the Job is untracked', async () => !JSON.stringify(await status()).includes('active'));
  await tick(namespace, slot, ({ verb }) => expect.unreachable(`${verb} after handing back`));
  expect(await created(JOB, namespace)).toEqual([`a-${slot - 60}`, job.name]);
}

async function handBackAfterKill(writes: number): Promise<void> {
  const namespace = `killed-${writes}`;
  const { slot, handBack } = await afterOneSlot(namespace);
  await killedTick(namespace, slot, writes);
  await handBack();
  await tick(namespace, slot, undefined, '--full');
  if (writes === 1) return expectTakenOver(namespace, slot);
  // The slot is recorded, so the controller only does not count this Job as active.
  await patchStatus(server, { type: JOB, namespace, name: `a-${slot}` }, completed());
  await eventually('the Job is pruned', async () => (await listAll(server, JOB, namespace)).length === 0);
  expect(await created(JOB, namespace)).toEqual([`a-${slot - 60}`, `a-${slot}`]);
}

async function handBackDuringTick(verb: Write['verb']): Promise<void> {
  const namespace = `before-${verb}`;
  const { slot, handBack } = await afterOneSlot(namespace);
  await tick(namespace, slot, async (write) => {
    if (write.verb === verb) await handBack();
  });
  await expectTakenOver(namespace, slot);
}

/** The tick's writes are the empty status, the Job and the status. */
async function handBackInFirstSlot(writes: number, isKilled: boolean): Promise<void> {
  const namespace = `first-slot-${writes}-${isKilled}`;
  // The controller does not reach this slot during the test.
  const slot = currentMinute() + 10;
  const { where, handBack } = await handOver(namespace, slot, '* * * * *');
  if (isKilled) {
    await killedTick(namespace, slot, writes);
    await handBack();
    await tick(namespace, slot);
  } else {
    let left = writes;
    await tick(namespace, slot, async () => {
      if (left-- === 0) await handBack();
    });
  }
  const started = writes === 0 ? [] : [`a-${slot}`];
  expect(await created(JOB, namespace)).toEqual(started);
  expect((await read(server, where)).status).toMatchObject(
    writes === 0
      ? { lastScheduleTime: timeOf(slot - 1) }
      : { lastScheduleTime: timeOf(slot), active: [{ name: started[0] }] },
  );
}

/** The deadline is too short for the controller, so only a tick can start the slot. */
async function handBackWithShortDeadline(successfulJobsHistoryLimit: number): Promise<void> {
  const namespace = `short-deadline-${successfulJobsHistoryLimit}`;
  const slot = currentMinute() - 30;
  const spec = { schedule: '* * * * *', startingDeadlineSeconds: 0, successfulJobsHistoryLimit };
  const apply = (suspend: boolean, metadata: JsonObject = {}) =>
    applyFromGit(CRON_JOB, cronJob(`${namespace}/a`, { metadata, spec: { ...spec, suspend } }));
  const where = { type: CRON_JOB, namespace, name: 'a' };
  await createNamespace(server, namespace);
  await apply(true, HANDOVER);
  await patchStatus(server, where, { lastScheduleTime: timeOf(slot - 2) });
  await tick(namespace, slot - 1);
  await apply(false);
  // managedFields have whole seconds.
  await setTimeout(1100);
  await tick(namespace, slot);
  expect((await read(server, where)).status).toMatchObject({ lastScheduleTime: timeOf(slot) });
  for (const minute of [slot, slot + 1])
    await tick(namespace, minute, ({ verb }) => expect.unreachable(`${verb} after the last slot`));
  expect(await created(JOB, namespace)).toEqual([`a-${slot - 1}`, `a-${slot}`]);
}

async function suspendUnderFlux(name: string, metadata: JsonObject, spec: JsonObject, undoneBy?: string) {
  const namespace = `flux-${name.replaceAll(' ', '-')}`;
  await createNamespace(server, namespace);
  await applyFromGit(
    CRON_JOB,
    cronJob(`${namespace}/report`, { metadata, spec: { schedule: '0 0 1 1 *', ...spec } }),
  );
  const line = ['suspend', 'cronjob/report', '-n', namespace, '--kubeconfig', server.kubeconfig];
  const { code, stdout, stderr } = await runInProcess(line);
  expect([code, stderr.includes('Flux will undo this'), stdout.includes('no new runs start')]).toEqual([
    0,
    undoneBy !== undefined,
    undoneBy === undefined,
  ]);
}

/** The status writes of an operator. */
interface Operator {
  readonly name: string;
  readonly type: ResourceType;
  readonly run: ResourceType;
  readonly manifest: (where: string, suspend: boolean, metadata: JsonObject) => CreateBody;
  readonly runName: (minute: number) => string;
  /** The fields that the operator writes after a slot, and from which it continues. */
  readonly anchor: (minute: number) => JsonObject;
  readonly suspendedCondition: JsonObject;
  readonly onRunCreated: (name: string) => JsonObject;
}

const OPERATORS: readonly Operator[] = [
  {
    name: 'etcd-operator',
    type: DEFRAG_POLICY,
    run: DEFRAG,
    manifest: (where, suspend, metadata) => defragPolicy(where, { metadata, spec: { suspend } }),
    runName: (minute) => `tidy-${minute * 60}`,
    anchor: (minute) => ({ lastScheduleTime: timeOf(minute) }),
    suspendedCondition: { type: 'Active', status: 'False' },
    onRunCreated: (name) => ({ active: [{ name }] }),
  },
  {
    name: 'kopiur',
    type: SCHEDULE,
    run: SNAPSHOT,
    manifest: (where, suspend, metadata) => snapshotSchedule(where, { suspend }, { metadata }),
    runName: (minute) => `tidy-${timeOf(minute).replace(/\D/g, '')}`,
    anchor: (minute) => ({
      lastSchedule: { at: timeOf(minute) },
      nextSchedule: { at: timeOf(minute + 1), timezone: 'UTC' },
    }),
    suspendedCondition: { type: 'Ready', status: 'True' },
    onRunCreated: () => ({ observedGeneration: 2 }),
  },
];

async function besideOperator(operator: Operator): Promise<void> {
  const { name: namespace, type, run, anchor, runName } = operator;
  const where = { type, namespace, name: 'tidy' };
  const write = (status: JsonObject) => patchStatus(server, where, status, operator.name);
  const apply = (suspend: boolean, metadata: JsonObject = {}) =>
    applyFromGit(type, operator.manifest(`${namespace}/tidy`, suspend, metadata));
  const command = (name: string) =>
    runInProcess([name, `${type.singular}/tidy`, '-n', namespace, '--kubeconfig', server.kubeconfig]);
  const start = currentMinute() + 1;
  await createNamespace(server, namespace);
  await create(server, SNAPSHOT_POLICY, snapshotPolicy(`${namespace}/pg`));
  await apply(false);
  await write(anchor(start));
  expect(await tick(namespace, start + 1)).not.toContain('warning Observed');
  expect(await created(run, namespace)).toEqual([]);

  await apply(true, HANDOVER);
  const condition = { reason: 'Suspended', message: 'suspended', lastTransitionTime: timeOf(start) };
  const conditions = [{ ...operator.suspendedCondition, ...condition }];
  await write({ conditions });
  const slots = [start + 1, start + 2, start + 3];
  for (const minute of slots) {
    if (minute === start + 2) await killedTick(namespace, minute, 1);
    // The operator reacts to the new run before the tick writes the status.
    await tick(namespace, minute, async ({ verb }) => {
      if (verb === 'apply') await write(operator.onRunCreated(runName(minute)));
    });
    await apply(true, HANDOVER);
    expect((await read(server, where)).status).toMatchObject({ ...anchor(minute), conditions });
    await tick(namespace, minute, ({ verb }) => expect.unreachable(`an idle tick sent ${verb}`));
    await remove(server, { type: run, namespace, name: runName(minute) });
    await tick(namespace, minute);
  }

  // A pause survives the next apply, and its slot does not run later.
  expect((await command('suspend')).code).toBe(0);
  await apply(true, HANDOVER);
  await tick(namespace, start + 4);
  expect((await command('resume')).code).toBe(0);
  await tick(namespace, start + 4);
  await tick(namespace, start + 5);

  await apply(false);
  expect((await read(server, where)).status).toMatchObject(anchor(start + 5));
  await tick(namespace, start + 6, ({ verb }) => expect.unreachable(`${verb} after handing back`));
  expect(await created(run, namespace)).toEqual([...slots, start + 5].map(runName));
}

describeOnServer(
  'handover and hand-back run every slot exactly once',
  () => {
    beforeAll(async () => {
      server = await sharedServer();
      await installPolicies(server);
      await server.controllerManager(['cronjob-controller'], ['--kube-api-qps=200', '--kube-api-burst=200']);
      const roles = ['minutehand-reconcile', 'minutehand-handover'] as const;
      account = await makeAccount(server, { namespace: 'minutehand', name: 'minutehand-reconcile', roles });
    });

    test.each(OPERATORS)('with the status writes of $name', besideOperator);
    test.each([1, 2, 3])(
      'if a tick is killed after %i writes before the hand-back',
      handBackAfterKill,
      60_000,
    );
    test.each(['apply', 'merge'] as const)(
      "if the hand-back arrives just before a tick's %s request",
      handBackDuringTick,
      60_000,
    );
    test.each([
      [0, false],
      [1, false],
      [2, false],
      [2, true],
    ])(
      "if the hand-back follows %i writes for the schedule's first slot (tick killed: %s)",
      handBackInFirstSlot,
      60_000,
    );
    test.each([0, 3])(
      'if the controller drops the slot that was due at the hand-back (history limit: %i)',
      handBackWithShortDeadline,
      60_000,
    );
    test.each([
      ['the field', {}, { suspend: false }, 'Flux'],
      [
        'the annotation',
        { annotations: { ...HANDOVER.annotations, 'minutehand.dev/suspend': 'false' } },
        { suspend: true },
        'Flux',
      ],
      ['neither', {}, {}, undefined],
      ['only a handover', HANDOVER, { suspend: true }, undefined],
    ])('suspend says whether Flux will undo it if Git has %s', suspendUnderFlux);
    test('for 30 CronJobs with kube-controller-manager', besideBuiltInController);
  },
  { also: ['kube-controller-manager'], ownerReferencesPermissionEnforcement: true },
);
