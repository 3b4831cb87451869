import { afterAll, beforeAll, expect, test } from 'vitest';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { type ApiServer, startApiServer } from './support/api-server.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createNamespace, listAll, patchStatus } from './world/api.ts';
import { runInProcess, tickAt } from './world/command-line.ts';
import { BUNDLED_CRD_DIRECTORY, type Definition, install, readDefinitions } from './world/definitions.ts';
import { defragPolicy } from './world/objects.ts';
import { isWrite, lineOf, requestsSentTo, type SentRequests } from './world/sent.ts';
import { DAILY, daysAfter, NOW, SLOT } from './world/times.ts';

/** The operators' own CRDs. They are not part of this repository, so the tests are skipped without them. */
const FOLDER = process.env['MINUTEHAND_TEST_UPSTREAM_CRDS'];
const NAMESPACE = 'vault-a';
const DAYS = 3;

/** One policy for each state that a status can report. */
const POLICIES = {
  defrag: { historyLimit: 1, rule: { freeSpaceAbove: '200Mi' }, ttlSecondsAfterFinished: 86_400 },
  held: { concurrencyPolicy: 'Forbid' },
  overlap: { concurrencyPolicy: 'Allow' },
  late: { startingDeadlineSeconds: 3600 },
  paused: { suspend: true },
} as const;
/** The policies whose runs never end. */
const ENDLESS = ['held', 'overlap'];

interface Side {
  readonly server: ApiServer;
  readonly sent: SentRequests;
}

let upstream: Side;
let ours: Side;

async function openSide(server: ApiServer, definitions: readonly Definition[]): Promise<Side> {
  await install(server, definitions);
  await createNamespace(server, NAMESPACE);
  for (const [name, spec] of Object.entries(POLICIES)) {
    await create(
      server,
      POLICY,
      defragPolicy(`${NAMESPACE}/${name}`, { spec: { schedule: DAILY, ...spec } }),
    );
  }
  return { server, sent: requestsSentTo(server) };
}

async function endRuns({ server }: Side, at: Instant): Promise<void> {
  for (const { metadata, status } of await listAll(server, DEFRAG, NAMESPACE)) {
    const name = metadata?.name ?? '';
    if (status !== undefined || ENDLESS.some((endless) => name.startsWith(endless))) continue;
    const where = { type: DEFRAG, namespace: NAMESPACE, name };
    await patchStatus(server, where, { phase: 'Complete', completedAt: formatInstant(at) });
  }
}

/** Runs a tick, checks its diagnostics and returns its writes. */
async function tick({ server, sent }: Side, now: Instant): Promise<readonly string[]> {
  await sent.next();
  const { code, stdout, stderr } = await runInProcess(tickAt(server.kubeconfig, now));
  const codes = stderr.match(/(?<=^(?:note|warning|error) )\w+/gm) ?? [];
  expect([code, codes.filter((one) => one !== 'KindAbsent' && one !== 'RunStuck')], stdout).toEqual([0, []]);
  // The writes of different schedules have no fixed order.
  const writes = (await sent.next()).filter(isWrite);
  return writes.map((entry) => lineOf(entry).replace(/\.[0-9a-f]{16}$/, '')).sort();
}

interface Day {
  readonly writes: readonly string[];
  /** The writes of a second and third tick in the same minute. */
  readonly again: readonly string[];
  /** The writes after the runs have ended. */
  readonly afterwards: readonly string[];
}

async function passDay(side: Side, day: number): Promise<Day> {
  const now = daysAfter(NOW, day);
  const writes = await tick(side, now);
  const again = [...(await tick(side, now)), ...(await tick(side, now))];
  const end = instant(now + 600);
  await endRuns(side, end);
  const afterwards = await tick(side, end);
  return { writes, again: [...again, ...(await tick(side, end)), ...(await tick(side, end))], afterwards };
}

/**
 * Returns the schedules' statuses and the complete runs. Schedule specs are omitted because their defaults may
 * differ.
 */
async function stored({ server }: Side): Promise<readonly unknown[]> {
  const policies = await listAll(server, POLICY, NAMESPACE);
  const runs = await listAll(server, DEFRAG, NAMESPACE);
  return [
    ...policies.map(({ metadata, status }) => ({ name: metadata?.name, status })),
    ...runs.map(({ metadata, spec, status }) => {
      const { name, annotations = {} } = metadata ?? {};
      return { name, annotations: Object.keys(annotations), spec, status };
    }),
  ];
}

function describeUpstream(): void {
  describeOnServer("the operators' upstream CRDs", () => {
    let other: ApiServer | undefined;
    let theirDays: readonly Day[];
    let ourDays: readonly Day[];

    beforeAll(async () => {
      other = await startApiServer();
      const definitions = await readDefinitions(FOLDER);
      const names = new Set(definitions.map(({ metadata }) => metadata.name));
      const mine = await readDefinitions(BUNDLED_CRD_DIRECTORY);
      expect(mine.filter(({ metadata }) => names.has(metadata.name)).length).toBeGreaterThan(0);
      upstream = await openSide(await sharedServer(), [
        ...definitions,
        ...mine.filter(({ metadata }) => !names.has(metadata.name)),
      ]);
      ours = await openSide(other, mine);
      const days = async (side: Side): Promise<readonly Day[]> => {
        const passed: Day[] = [];
        for (let day = 0; day < DAYS; day += 1) passed.push(await passDay(side, day));
        return passed;
      };
      [theirDays, ourDays] = await Promise.all([days(upstream), days(ours)]);
    });
    afterAll(() => other?.stop());

    test('lead to the same writes as the bundled CRDs, with no undeclared fields', () => {
      expect(theirDays).toEqual(ourDays);
      const firings = theirDays.map(({ writes }) => writes.filter((line) => line.startsWith('create etcd')));
      expect(firings.map((lines) => lines.length)).toEqual([4, 3, 3]);
      console.log(
        `definitions of other operators: ${DAYS} days, ${theirDays.flatMap(({ writes }) => writes).length} writes, the same with ours`,
      );
    });

    test('cause no writes when a tick is repeated', () => {
      expect(theirDays.flatMap(({ again }) => again)).toEqual([]);
    });

    test('store every field that ticks write to schedules and runs', async () => {
      const theirs = await stored(upstream);
      expect(theirs).toEqual(await stored(ours));
      const last = formatInstant(daysAfter(SLOT, DAYS - 1));
      expect(theirs).toContainEqual(
        expect.objectContaining({
          name: 'defrag',
          status: {
            lastScheduleTime: last,
            lastSuccessfulTime: formatInstant(instant(daysAfter(NOW, DAYS - 1) + 600)),
            conditions: [expect.objectContaining({ type: 'Active', observedGeneration: 1 })],
          },
        }),
      );
    });
  });
}

if (FOLDER) describeUpstream();
else {
  const skipped = "the operators' upstream CRDs: needs MINUTEHAND_TEST_UPSTREAM_CRDS";
  console.warn(`SKIPPED ${skipped}`);
  test.skip(skipped);
}
