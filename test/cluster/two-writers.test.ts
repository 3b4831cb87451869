import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { isObject } from '#core/object/canonical.ts';
import type { JsonObject } from '#core/object/object.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { SCHEDULE, POLICY as SNAPSHOT_POLICY } from '#schedules/snapshot-schedule/resources.ts';
import type { CliResult } from '#test/support/run-cli.ts';
import { IS_LONG, TIMEOUT_FACTOR } from '#test/support/test-length.ts';
import { stampOf } from './failures/stamp.ts';
import type { AuditEntry } from './support/audit-log.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createNamespace, listAll, mustRequest, patchStatus, read } from './world/api.ts';
import { runInProcess, runProcess, tickAt } from './world/command-line.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from './world/definitions.ts';
import { cronJob, defragPolicy, snapshotPolicy, snapshotSchedule } from './world/objects.ts';
import { isWrite, lineOf, requestsSentTo, type SentRequests } from './world/sent.ts';

const NAMESPACE = 'harbor';
const MINUTE = 60;
/** Rounds in which two processes start at the same time. */
const ROUNDS = IS_LONG ? 200 : 4;
/** The approximate number of writes per tick. The second tick starts before each of them in turn. */
const WRITES = 16;
/** Rounds in which the second tick starts in the middle of the first. */
const STAGGERED = (IS_LONG ? 3 : 1) * WRITES;
/** A timeout in milliseconds that allows for a busy machine. */
const PATIENCE = 900_000 * TIMEOUT_FACTOR;
/** Events are deleted after this many rounds. */
const ROUNDS_OF_EVENTS = 20;

const RUNS = ['etcddefrags', 'jobs', 'snapshots'];
const BACKUP = { backup: 'yes' };

interface World {
  readonly folder: string;
  readonly config: string;
  readonly sent: SentRequests;
  /** A minute in the future: every schedule exists by then. */
  readonly start: Instant;
}

let world: World;

/**
 * Creates three schedules that fire every minute: one with a history limit, and two with Replace, one of which has
 * two targets.
 */
async function plant(): Promise<World> {
  const server = await sharedServer();
  await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
  await createNamespace(server, NAMESPACE);
  // With Allow, an active run does not stop the second tick from starting another.
  const spec = { historyLimit: 2, concurrencyPolicy: 'Allow' };
  await create(server, POLICY, defragPolicy('harbor/defrag', { spec }));
  await create(server, CRON_JOB, cronJob('harbor/rotate', { spec: { concurrencyPolicy: 'Replace' } }));
  for (const name of ['harbor/kv', 'harbor/pg']) {
    await create(server, SNAPSHOT_POLICY, snapshotPolicy(name, { metadata: { labels: BACKUP } }));
  }
  const aim = { spec: { policySelector: { matchLabels: BACKUP } } };
  const nightly = snapshotSchedule('harbor/nightly', { concurrencyPolicy: 'Replace' }, aim);
  await create(server, SCHEDULE, nightly);
  const folder = await mkdtemp(join(tmpdir(), 'minutehand-test-'));
  const config = join(folder, 'config.yaml');
  await writeFile(config, 'cronJob: manage\n');
  const start = instant((Math.floor(Date.now() / 1000 / MINUTE) + 2) * MINUTE);
  return { folder, config, sent: requestsSentTo(server), start };
}

async function flagsAt(now: Instant): Promise<readonly string[]> {
  const { kubeconfig } = await sharedServer();
  return tickAt(kubeconfig, now, '--config', world.config, '-o', 'json');
}

/** Runs two ticks. The second starts before write number `startBefore` of the first. */
async function pairHere(argv: readonly string[], startBefore: number): Promise<readonly CliResult[]> {
  let count = 0;
  let start: () => void = () => {};
  const started = new Promise<void>((resolve) => {
    start = resolve;
  });
  const first = runInProcess(argv, () => {
    if (count === startBefore) start();
    count += 1;
  }).finally(start);
  if (startBefore === 0) start();
  const second = started.then(() => runInProcess(argv));
  return Promise.all([first, second]);
}

/** Completes every defragmentation before the next round. */
async function finishRuns(slot: Instant): Promise<void> {
  const server = await sharedServer();
  for (const { metadata, status } of await listAll(server, DEFRAG, NAMESPACE)) {
    if (isObject(status) && status['phase'] !== undefined) continue;
    const where = { type: DEFRAG, namespace: NAMESPACE, name: metadata?.name ?? '' };
    await patchStatus(server, where, { phase: 'Complete', completedAt: formatInstant(instant(slot + 30)) });
  }
}

/** The creates expected in one round. */
function runsOf(slot: Instant): readonly string[] {
  return [
    `create etcddefrags harbor/defrag-${slot}`,
    `create jobs harbor/rotate-${slot / MINUTE}`,
    `create snapshots harbor/nightly-kv-${stampOf(slot)}`,
    `create snapshots harbor/nightly-pg-${stampOf(slot)}`,
  ];
}

/** The last slot in each schedule's status. */
async function recorded(): Promise<readonly unknown[]> {
  const server = await sharedServer();
  const schedules = [
    [POLICY, 'defrag'],
    [CRON_JOB, 'rotate'],
    [SCHEDULE, 'nightly'],
  ] as const;
  return Promise.all(
    schedules.map(async ([type, name]) => {
      const { status } = await read(server, { type, namespace: NAMESPACE, name });
      const { lastScheduleTime, lastSchedule } = status as JsonObject;
      return lastScheduleTime ?? (isObject(lastSchedule) ? lastSchedule.at : undefined);
    }),
  );
}

/** The codes of a tick's failures. Writes that are merely left to the next tick have none. */
function problemsOf({ code, stdout, stderr }: CliResult): readonly string[] {
  if (code !== 0 && code !== 3) throw new Error(`exit code ${code}: ${stderr}`);
  const { applied } = JSON.parse(stdout);
  expect(code === 3, stderr).toBe(applied.partial);
  return applied.diagnostics.map((diagnostic: { readonly code: string }) => diagnostic.code);
}

function isStarted({ verb, objectRef, responseStatus }: AuditEntry): boolean {
  return verb === 'create' && RUNS.includes(objectRef?.resource ?? '') && responseStatus?.code === 201;
}

describeOnServer('two concurrent ticks', () => {
  beforeAll(async () => {
    world = await plant();
    // Pins the first slot of the SnapshotSchedule.
    const pinning = await runInProcess(await flagsAt(instant(world.start - 5)));
    expect(pinning.code, pinning.stderr).toBe(0);
    await finishRuns(instant(0));
    await world.sent.next();
  });
  afterAll(async () => {
    if (world !== undefined) await rm(world.folder, { recursive: true, force: true });
  });

  test('start every slot exactly once in every round', { timeout: PATIENCE }, async () => {
    const server = await sharedServer();
    const problems: string[] = [];
    const expected: string[] = [];
    let last = world.start;
    for (let round = 0; round < ROUNDS + STAGGERED; round += 1) {
      const slot = instant(world.start + round * MINUTE);
      last = instant(slot + 5);
      const argv = await flagsAt(last);
      const ended =
        round < ROUNDS
          ? await Promise.all([runProcess(argv), runProcess(argv)])
          : await pairHere(argv, round % WRITES);
      problems.push(...ended.flatMap(problemsOf));
      expected.push(...runsOf(slot));
      expect(await recorded(), `round ${round}`).toEqual(Array(3).fill(formatInstant(slot)));
      await finishRuns(slot);
      if (round % ROUNDS_OF_EVENTS === 0) {
        await mustRequest(server, 'DELETE', `/apis/events.k8s.io/v1/namespaces/${NAMESPACE}/events`);
      }
    }
    expect(problems.filter((code) => code !== 'ChangedMeanwhile')).toEqual([]);
    const sent = await world.sent.next();
    expect(sent.filter(isStarted).map(lineOf).sort()).toEqual(expected.sort());

    const argv = await flagsAt(last);
    expect((await runInProcess(argv)).code).toBe(0);
    await world.sent.next();
    expect((await runInProcess(argv)).code).toBe(0);
    expect((await world.sent.next()).filter(isWrite).map(lineOf)).toEqual([]);

    const refused = sent.filter(({ responseStatus }) => (responseStatus?.code ?? 0) >= 400);
    const taken = refused.filter(({ verb, objectRef }) => {
      return verb === 'create' && RUNS.includes(objectRef?.resource ?? '');
    });
    expect(taken.length).toBeGreaterThan(0);
    console.log(
      `two writers: ${ROUNDS} rounds of two processes, ${STAGGERED} staggered ones, ${expected.length} runs, none twice, none lost; ` +
        `${taken.length} creates found the run there, ${refused.length - taken.length} other writes were too late, ` +
        `${problems.length} statuses were left for the next tick`,
    );
  });
});
