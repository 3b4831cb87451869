import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Instant, instant } from '#core/time/instant.ts';
import { makeAccount } from '#test/cluster/roles/accounts.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { mustKubectl, POLICIES } from '#test/cluster/support/install-policies.ts';
import type { Ticker } from '#test/cluster/support/tick-process.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from '#test/cluster/world/definitions.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { type FaultProxy, faultProxy } from '#test/support/fault-proxy.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { type SoakContext, tickUntilDone, tickWithFaults } from './attempts.ts';
import { type GeneratorOptions, generateSchedules } from './authors.ts';
import { beforeClockChange } from './clock-change.ts';
import { type SeededRandom, seededRandom } from './dice.ts';
import { compareAll } from './inventory.ts';
import { auditedWritesOf, newRunChecker, type RunChecker } from './ledger.ts';
import { newOperator, type Operator } from './operator.ts';
import { createSchedules } from './plant.ts';
import { newSoakStats, type SoakStats } from './report.ts';

export interface SoakOptions extends GeneratorOptions {
  readonly seed: number;
  /** The duration in real seconds. */
  readonly seconds: number;
  /** The maximum number of schedule edits per minute. */
  readonly edits: number;
  /** The probability of a long gap between ticks. */
  readonly outages: number;
}

const MINUTE = 60;
/** Minutes until the busy schedules reach their history limits. Measuring starts afterwards. */
const WARM_UP = 6;
/** The interval between full comparisons of the cluster with the models. */
const MINUTES_BETWEEN_LOOKS = 20;
/** A sweep over all history takes an hour at most. */
const MOST_SETTLING = 61;

async function openTicker(server: ApiServer): Promise<{ ticker: Ticker; proxy: FaultProxy }> {
  const namespace = 'soak-ticks';
  const name = 'minutehand-reconcile';
  const { config } = await makeAccount(server, { namespace, name, roles: [name, 'minutehand-cron-jobs'] });
  const kubeconfig = join(server.folder, 'soak.yaml');
  const token = await server.tokenFor(namespace, name);
  const headers = { authorization: `Bearer ${token}` };
  const proxy = await faultProxy({ upstream: server.url, tls: { ca: server.ca }, headers });
  await writeFile(kubeconfig, plainKubeconfig(proxy.url));
  return { ticker: { bundle: sharedBundle(), kubeconfig, config }, proxy };
}

interface Soak {
  readonly options: SoakOptions;
  readonly stage: SoakContext;
  readonly operator: Operator;
  readonly ledger: RunChecker;
  readonly tally: SoakStats;
  readonly chances: SeededRandom;
  readonly look: () => Promise<readonly string[]>;
  readonly audit: ReturnType<ApiServer['auditTail']>;
}

/** Picks the next tick time, at a second on which no slot, deadline or time to live falls. */
function nextMinute(last: Instant, { chances, options }: Soak): Instant {
  const minute = Math.floor(last / MINUTE) * MINUTE;
  const minutes = chances.chance(options.outages) ? 45 + chances.below(60) : 1 + chances.below(3);
  return instant(minute + minutes * MINUTE + 5 + chances.below(20));
}

function demandNothing(wrong: readonly string[], when: Instant, what: string): void {
  if (wrong.length === 0) return;
  const told = wrong.slice(0, 40).join('\n');
  throw new Error(`${what} at ${new Date(when * 1000).toISOString()}, ${wrong.length} differences:\n${told}`);
}

interface MinuteOptions {
  readonly isDisturbed: boolean;
  readonly isMeasured: boolean;
}

/** Runs all ticks of one minute and checks the result. */
async function playMinute(
  soak: Soak,
  now: Instant,
  { isDisturbed, isMeasured }: MinuteOptions,
): Promise<void> {
  const { stage, tally, ledger, audit } = soak;
  if (isDisturbed) await tickWithFaults(stage, now);
  const { end, reads } = await tickUntilDone(stage, now);
  await stage.proxy.idle();
  const deeds = auditedWritesOf(await audit.next());
  demandNothing(ledger.settle(now, deeds), now, 'the runs of the minute');
  if (isMeasured && end.usage !== undefined)
    tally.minutes.push({
      ...end.usage,
      milliseconds: end.milliseconds,
      reads,
      writes: deeds.writes,
      created: deeds.created.length,
    });
}

async function soakOn(soak: Soak, start: Instant, say: (line: string) => void): Promise<Instant> {
  const { options, operator, tally, chances } = soak;
  let last = start;
  await playMinute(soak, last, { isDisturbed: false, isMeasured: false });
  for (let minute = 0; minute < WARM_UP; minute++) {
    await operator.endAll(last);
    last = instant(last + 30 * MINUTE);
    await playMinute(soak, last, { isDisturbed: false, isMeasured: false });
  }
  say(`warm, ${soak.ledger.created()} runs`);
  const end = performance.now() + options.seconds * 1000;
  for (let minute = 1; performance.now() < end; minute++) {
    const now = nextMinute(last, soak);
    tally.edits += await operator.passTime(last, now, chances.below(options.edits + 1));
    await playMinute(soak, now, { isDisturbed: true, isMeasured: true });
    last = now;
    if (minute % MINUTES_BETWEEN_LOOKS !== 0) continue;
    const { ledger } = soak;
    demandNothing(await soak.look(), now, 'the cluster');
    say(`minute ${minute}: ${tally.ticks} ticks, ${tally.kills} killed, ${ledger.created()} runs`);
  }
  return last;
}

/** Ends all runs, and ticks until every outdated run is pruned. */
async function settleAll(soak: Soak, from: Instant): Promise<void> {
  let last = from;
  for (let minute = 0; ; minute++) {
    await soak.operator.endAll(last);
    last = instant(last + MINUTE);
    await playMinute(soak, last, { isDisturbed: false, isMeasured: false });
    const overdue = soak.ledger.overdue(last);
    if (overdue.length === 0) break;
    if (minute >= MOST_SETTLING) demandNothing(overdue, last, 'history that stays');
  }
  demandNothing(await soak.look(), last, 'the end');
  await soak.audit.next();
  await tickUntilDone(soak.stage, last);
  const idle = auditedWritesOf(await soak.audit.next());
  demandNothing(idle.writes === 0 ? [] : [`${idle.writes} writes`], last, 'a tick behind the end');
}

/** @throws if the cluster differs from the models */
export async function runSoak(
  server: ApiServer,
  options: SoakOptions,
  say: (line: string) => void,
): Promise<SoakStats> {
  await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
  await mustKubectl(server, ['apply', '--server-side', '-k', join(POLICIES, 'rbac')]);
  const chances = seededRandom(options.seed);
  const authors = generateSchedules(chances, options);
  const { ticker, proxy } = await openTicker(server);
  const books = await createSchedules(server, authors);
  say(`${options.schedules} schedules in ${books.length} groups are there`);
  const tally = newSoakStats();
  const audit = server.auditTail();
  await audit.next();
  const soak: Soak = {
    options,
    tally,
    chances,
    audit,
    // Disturbances draw once per request, and a faster machine sends more requests before a kill.
    stage: { ticker, proxy, chances: seededRandom(options.seed + 1), tally },
    // The operator draws once per run, and slots with `H` depend on the uids that the server assigns.
    operator: newOperator(server, books, seededRandom(options.seed + 2)),
    ledger: newRunChecker(books),
    look: () => compareAll(server, books),
  };
  const last = await soakOn(soak, beforeClockChange(Date.now() / 1000), say);
  await settleAll(soak, last);
  await proxy.close();
  return tally;
}
