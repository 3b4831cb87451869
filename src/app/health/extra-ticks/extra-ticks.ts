/**
 * Starts extra ticks while a command waits for orders, so that their steps need not wait for the minute. All waits of a
 * command share one loop, because one tick serves them all.
 */

import { jobNameOf, subjectOf } from '#app/health/status/order-job.ts';
import type { FoundInstallation } from '#app/session/load/installation.ts';
import type { Session } from '#app/session/load/session.ts';
import type { OpenedStore } from '#app/session/ports.ts';
import { notice } from '#app/session/result.ts';
import { keyId, keyIn, keyOf, keyText } from '#core/object/key.ts';
import { lazy } from '#core/object/lazy.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';
import { textMember } from '#core/object/value-at.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { findSteps, type NextStep, readTrustedInstallations } from './next-step.ts';
import { hasEnded, startTick, type TickStart } from './start-tick.ts';

/** The pause before each further tick for one step. Together they outlast the Lease of a killed tick. */
const RETRY_PAUSES_MS = [1000, 5000, 10_000];
/** How often the decision is repeated for an unchanged order, which may wait for another one. */
const RECHECK_MS = 5000;

/** What is known about one awaited order. */
interface Watch {
  /** The versions of the order and its Job at the last decision. */
  version?: string;
  /** When to decide again, if these stay the same. */
  recheckAt: number;
  step?: string;
  /** The ticks for that step so far. */
  tries: number;
  /** The Job of the tick that it waits for. */
  tick?: KubeObject | undefined;
}

interface Loop {
  readonly session: Session;
  readonly installations: () => Promise<readonly FoundInstallation[]>;
  readonly watches: Map<string, Watch>;
  readonly announced: Set<string>;
  /** The orders for the next round. */
  readonly due: Map<KubeObject, Watch>;
  /** The end of the last round. */
  round: Promise<void>;
}

const LOOPS = new WeakMap<OpenedStore, Loop>();

function loopOf(session: Session): Loop {
  const loop = LOOPS.get(session.store) ?? {
    session,
    installations: lazy(() => readTrustedInstallations(session)),
    watches: new Map(),
    announced: new Set(),
    due: new Map(),
    round: Promise.resolve(),
  };
  LOOPS.set(session.store, loop);
  return loop;
}

function announce({ session, announced }: Loop, order: KubeObject, awaited: string): void {
  const message = `${subjectOf(order)}: waiting for ${awaited}`;
  if (!announced.has(message)) session.ports.announce?.(notice(message));
  announced.add(message);
}

/** Undefined while only pods and the Job controller have something to do. */
async function readVersion(session: Session, order: KubeObject): Promise<string | undefined> {
  const { namespace = '', resourceVersion = '' } = order.metadata;
  if (isOfType(order, JOB)) return textMember(order.spec, 'managedBy') ? resourceVersion : undefined;
  const read = await session.store.get(JOB, keyIn(JOB, namespace, jobNameOf(session, order)));
  if (read.state !== 'found') return resourceVersion;
  return hasEnded(read.object) ? `${resourceVersion} ${jobPhase(read.object)}` : undefined;
}

function endTry(watch: Watch): void {
  watch.tick = undefined;
  watch.recheckAt = performance.now() + (RETRY_PAUSES_MS[watch.tries - 1] ?? 0);
}

/** A decision takes many requests, so this looks for a cheap reason to skip it. */
async function needsDecision(session: Session, order: KubeObject, watch: Watch): Promise<boolean> {
  const version = await readVersion(session, order);
  if (version === undefined) return false;
  if (watch.tick !== undefined) {
    const read = await session.store.get(JOB, keyOf(watch.tick));
    if (read.state === 'found' && !hasEnded(read.object)) return false;
    endTry(watch);
  }
  if (version === watch.version && performance.now() < watch.recheckAt) return false;
  watch.version = version;
  watch.recheckAt = performance.now() + RECHECK_MS;
  return true;
}

async function requestTick(
  loop: Loop,
  order: KubeObject,
  watch: Watch,
  { isLast }: NextStep,
  start: () => Promise<TickStart>,
): Promise<void> {
  const started: TickStart =
    watch.tries > RETRY_PAUSES_MS.length
      ? { state: 'unavailable', reason: `${watch.tries} extra ticks have left the step undone` }
      : await start();
  if (started.state === 'unavailable') {
    watch.recheckAt = Infinity;
    return announce(loop, order, `the next scheduled tick, because ${started.reason}`);
  }
  watch.tries += 1;
  if (started.state === 'retry') return endTry(watch);
  watch.tick = started.job;
  announce(
    loop,
    order,
    `an extra tick, ${keyText(keyOf(started.job))}${isLast ? ', to record the result' : ''}`,
  );
}

async function runRound(loop: Loop): Promise<void> {
  const { store, ports } = loop.session;
  const due = new Map(loop.due);
  loop.due.clear();
  if (due.size === 0) return;
  const steps = await findSteps(loop.session, await loop.installations(), [...due.keys()]);
  const starts = new Map<NextStep['cronJob'], Promise<TickStart>>();
  for (const [order, watch] of due) {
    const step = steps.get(order);
    if (step === undefined || ports.isStopped()) continue;
    if (step.id !== watch.step) Object.assign(watch, { step: step.id, tries: 0 });
    await requestTick(loop, order, watch, step, () => {
      const start = starts.get(step.cronJob) ?? startTick(store, step.cronJob);
      starts.set(step.cronJob, start);
      return start;
    });
  }
}

/** Starts an extra tick if the next step of one of these unfinished orders is a tick's. Call it in each poll. */
export async function hurryOrders(session: Session, orders: readonly KubeObject[]): Promise<void> {
  const loop = loopOf(session);
  async function check(order: KubeObject): Promise<void> {
    const id = keyId(keyOf(order));
    const watch = loop.watches.get(id) ?? { recheckAt: 0, tries: 0 };
    loop.watches.set(id, watch);
    if (await needsDecision(session, order, watch)) loop.due.set(order, watch);
  }
  const isOrder = (object: KubeObject): boolean =>
    session.ports.drivers.some((driver) => driver.orders.some((type) => isOfType(object, type)));
  await Promise.all(orders.filter(isOrder).map(check));
  loop.round = loop.round.then(() => runRound(loop));
  await loop.round;
}
