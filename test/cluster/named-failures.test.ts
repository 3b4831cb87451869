import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { DiagnosticCode } from '#core/model/diagnostic.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import type { CliResult } from '#test/support/run-cli.ts';
import { type FailureCase, FIRST, SECOND, SECOND_NOW } from './failures/case.ts';
import { CREATE_CASES } from './failures/creates.ts';
import { OTHER_CASES } from './failures/others.ts';
import type { AuditEntry } from './support/audit-log.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createNamespace, listAll, patchStatus } from './world/api.ts';
import { runInProcess, runProcess, tickAt } from './world/command-line.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from './world/definitions.ts';
import { defragPolicy } from './world/objects.ts';
import type { Obstacle } from './world/obstacles.ts';
import { isWrite, lineOf, requestsSentTo, type SentRequests } from './world/sent.ts';
import { DAILY } from './world/times.ts';

const CASES: readonly FailureCase[] = [...CREATE_CASES, ...OTHER_CASES];
const FAILURES = CASES.filter(({ failure }) => failure !== undefined);
/** The cases in which a write fails. The others are detected before any write. */
const FAILED_WRITES = FAILURES.filter(({ failure = [] }) => failure[2] === undefined);
/** A minute later, when the same slot is still due. */
const MINUTE_LATER = instant(SECOND_NOW + 60);

interface Ticked extends CliResult {
  readonly writes: readonly AuditEntry[];
}

let folder = '';
let sent: SentRequests;
let obstacles: readonly Obstacle[] = [];

async function tick(
  now: Instant,
  run: (argv: readonly string[]) => Promise<CliResult>,
  ...flags: readonly string[]
): Promise<Ticked> {
  const { kubeconfig } = await sharedServer();
  const result = await run(tickAt(kubeconfig, now, '--config', join(folder, 'config.yaml'), ...flags));
  return { ...result, writes: (await sent.next()).filter(isWrite) };
}

/** The writes in one namespace, without the namespace prefix and without events. */
function writesIn({ writes }: Ticked, namespace: string): readonly string[] {
  return writes
    .filter(({ objectRef }) => objectRef?.namespace === namespace && objectRef.resource !== 'events')
    .map((entry) => lineOf(entry).replace(`${namespace}/`, ''));
}

/** Creates the schedules, runs their first slot and finishes the defragmentations. */
async function plant(): Promise<void> {
  const server = await sharedServer();
  folder = await mkdtemp(join(tmpdir(), 'minutehand-test-'));
  await writeFile(join(folder, 'config.yaml'), 'cronJob: manage\n');
  sent = requestsSentTo(server);
  await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
  await createNamespace(server, 'free');
  await create(server, POLICY, defragPolicy('free/defrag', { spec: { schedule: DAILY } }));
  for (const { namespace, objects } of CASES) {
    await createNamespace(server, namespace);
    for (const [type, object] of objects) await create(server, type, object);
  }
  // The first tick pins the slots of the SnapshotSchedules.
  for (const now of [instant(FIRST - 60), instant(FIRST + 10)]) {
    const { code, stdout, stderr } = await tick(now, runInProcess);
    expect(code, stdout + stderr).toBe(0);
  }
  for (const namespace of ['free', ...CASES.map((one) => one.namespace)]) {
    for (const { metadata } of await listAll(server, DEFRAG, namespace)) {
      const completedAt = formatInstant(instant(FIRST + 600));
      const where = { type: DEFRAG, namespace, name: metadata?.name ?? '' };
      await patchStatus(server, where, { phase: 'Complete', completedAt });
    }
  }
}

describeOnServer('writes that the server blocks', () => {
  let first: Ticked;
  let second: Ticked;

  beforeAll(async () => {
    await plant();
    const server = await sharedServer();
    obstacles = await Promise.all(CASES.map(({ putUp }) => putUp(server)));
    first = await tick(SECOND_NOW, runProcess);
    second = await tick(MINUTE_LATER, runInProcess);
  });

  afterAll(() => rm(folder, { recursive: true, force: true }));

  describe('while the obstacles exist', () => {
    test('a tick reports one error per failure, exits with 3 and runs the other schedules', () => {
      expect(first.code).toBe(3);
      expect(first.stderr.match(/^error /gm)).toHaveLength(FAILURES.length);
      expect(first.stderr).toMatch(new RegExp(`\\n${FAILURES.length} errors\\.\\n$`));
      expect(writesIn(first, 'free')).toEqual([
        `create etcddefrags defrag-${SECOND}`,
        'patch etcddefragpolicies/status defrag',
      ]);
    });

    test.each(CASES)(
      'a tick makes the expected writes and errors with $title ($namespace)',
      ({ namespace, failure, meanwhile }) => {
        expect(writesIn(first, namespace)).toEqual(meanwhile);
        if (failure === undefined) expect(first.stderr).not.toContain(` ${namespace}/`);
        else expect(first.stderr).toMatch(errorAbout(...failure));
      },
    );

    test('the next tick retries only the failed writes', () => {
      expect(second.code).toBe(3);
      const tried = CASES.map(({ namespace }) => [namespace, writesIn(second, namespace)]);
      expect(tried).toEqual(CASES.map(({ namespace, again }) => [namespace, again]));
      const all = second.writes.map(lineOf);
      expect(all).toHaveLength(CASES.flatMap(({ again }) => again).length);
    });
  });

  test.each(FAILED_WRITES)(
    '$title is enough to make a tick exit with 3 ($namespace)',
    async ({ namespace, again }) => {
      const alone = await tick(SECOND_NOW, runInProcess, '-n', namespace);
      expect([alone.code, alone.stderr]).toEqual([3, expect.stringMatching(/\n1 error\.\n$/)]);
      expect(writesIn(alone, namespace)).toEqual(again);
    },
  );

  describe('after the obstacles are removed', () => {
    let healed: Ticked;

    beforeAll(async () => {
      await Promise.all(obstacles.map((obstacle) => obstacle.remove()));
      healed = await tick(MINUTE_LATER, runProcess);
    });

    test('the next tick succeeds', () => {
      expect([healed.code, healed.stderr]).toEqual([0, '']);
    });

    test.each(CASES)(
      'the next tick makes the writes that were blocked by $title ($namespace)',
      ({ namespace, afterwards }) => {
        expect(writesIn(healed, namespace)).toEqual(afterwards);
      },
    );

    test('a further tick writes nothing', async () => {
      const { code, stderr, writes } = await tick(MINUTE_LATER, runInProcess);
      expect([code, stderr, writes.map(lineOf)]).toEqual([0, '', []]);
    });
  });
});

/** Matches an error with `words` in its first line and `object` in its details. */
function errorAbout(words: string, object: string, code: DiagnosticCode = 'WriteFailed'): RegExp {
  const literal = (text: string) => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  return new RegExp(
    `^error ${code}: .*${literal(words)}.*\\n(?:  \\w+: .*\\n)*  object: ${literal(object)}$`,
    'm',
  );
}
