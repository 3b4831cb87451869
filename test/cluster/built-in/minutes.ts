import { setTimeout as sleep } from 'node:timers/promises';
import type { ChangeSetDocument } from '#core/change/change-set-schema.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { until } from '#test/cluster/support/until.ts';
import { NAMESPACE, SHORT_DEADLINE } from './cron-jobs.ts';
import { endJobs, isDueBy } from './end-pods.ts';
import { type Job, listCronJobs, listJobs, slotOf, slotText } from './jobs.ts';
import { forecastStarts, plan, reconcile, type Tick } from './minutehand.ts';

/** The plan's clock is set this many seconds after the slot that it forecasts. */
const LEAD = 3;
/** Seconds before a slot at which planning starts. A plan takes about one second, and longer on a busy machine. */
const JUST_BEFORE = 12;
/** Seconds after a slot at which pods end. A slot that their Job held is then past the short deadline. */
const END = SHORT_DEADLINE + 2;
/** Seconds to wait for Jobs after a slot. The controller usually acts within one. */
const DELAY = 20;

/** The maximum number of extra minutes to observe on a slow machine. */
const SPARE = 4;

export interface ServerPair {
  /** The server on which the built-in CronJob controller runs. */
  readonly theirs: ApiServer;
  /** The server on which Minutehand runs the CronJobs. */
  readonly ours: ApiServer;
  /** The path of Minutehand's configuration file. */
  readonly config: string;
}

/** The observations for one slot. */
export interface Minute {
  /** In seconds since the epoch. */
  readonly slot: number;
  readonly plan: ChangeSetDocument;
  /** Whether the plan finished before the slot. If not, it does not count as a forecast. */
  readonly isForetold: boolean;
  /** A tick on the controller's server, with the versions of all objects before and after it. */
  readonly idle: {
    readonly tick: Tick;
    readonly before: readonly string[];
    readonly after: readonly string[];
  };
  readonly tick: Tick;
  readonly theirJobs: readonly Job[];
  readonly ourJobs: readonly Job[];
}

export function now(): number {
  return Date.now() / 1000;
}

export async function sleepUntil(seconds: number): Promise<void> {
  await sleep(Math.max(0, seconds - now()) * 1000);
}

/** The first full minute that is at least `room` seconds away. */
export function minuteAfter(room: number): number {
  return Math.ceil((now() + room) / 60) * 60;
}

async function versions(server: ApiServer): Promise<readonly string[]> {
  const objects = [...(await listCronJobs(server, NAMESPACE)), ...(await listJobs(server, NAMESPACE))];
  return objects.map(({ metadata }) => `${metadata.name} ${metadata.uid} ${metadata.resourceVersion}`).sort();
}

/** Returns the object versions once they have not changed for a second. */
export async function stableVersions(server: ApiServer): Promise<readonly string[]> {
  let last = await versions(server);
  return until('the controllers have come to rest', async () => {
    await sleep(1000);
    const next = await versions(server);
    const isSame = next.join() === last.join();
    last = next;
    return isSame ? next : undefined;
  });
}

/** Returns a function that lists the scheduled Jobs created since its last call. */
function newJobs(server: ApiServer): () => Promise<readonly Job[]> {
  const seen = new Set<string>();
  return async () => {
    const jobs = await listJobs(server, NAMESPACE);
    const fresh = jobs.filter((job) => slotOf(job) !== undefined && !seen.has(job.metadata.uid));
    for (const { metadata } of fresh) seen.add(metadata.uid);
    return fresh;
  };
}

/** Waits until the Jobs exist or `upTo` has passed. The tests report missing Jobs. */
async function awaitJobs(server: ApiServer, names: readonly string[], upTo: number): Promise<void> {
  while (now() < upTo) {
    const there = new Set((await listJobs(server, NAMESPACE)).map(({ metadata }) => metadata.name));
    if (names.every((name) => there.has(name))) return;
    await sleep(200);
  }
}

interface Watching extends ServerPair {
  readonly theirNew: () => Promise<readonly Job[]>;
  readonly ourNew: () => Promise<readonly Job[]>;
}

/** Runs a tick on the controller's server, at a time when the next slot is due. */
async function idleBeside(server: ApiServer, slot: number): Promise<Minute['idle']> {
  const before = await stableVersions(server);
  const tick = await reconcile(server.kubeconfig, '--now', slotText(slot + 60 + LEAD));
  return { tick, before, after: await versions(server) };
}

/** Observes one slot, from shortly before it until its short-lived Jobs have ended. */
async function watchMinute(slot: number, watching: Watching): Promise<Minute> {
  const { theirs, ours, config, theirNew, ourNew } = watching;
  await sleepUntil(slot - JUST_BEFORE);
  const foretold = await plan(theirs.kubeconfig, '--now', slotText(slot + LEAD));
  const isForetold = now() < slot;
  await sleepUntil(slot + 1);
  const names = forecastStarts(foretold, NAMESPACE).map(({ job }) => job);
  const [tick] = await Promise.all([
    reconcile(ours.kubeconfig, '--config', config),
    awaitJobs(theirs, names, slot + DELAY),
  ]);
  // List the Jobs before any of them ends and is deleted.
  const theirJobs = [...(await theirNew())];
  const ourJobs = await ourNew();
  await sleepUntil(slot + END);
  await Promise.all([theirs, ours].map((server) => endJobs(server, NAMESPACE, isDueBy(slot))));
  const idle = await idleBeside(theirs, slot);
  // Include late Jobs, so that the tests see unexpected or delayed starts.
  theirJobs.push(...(await theirNew()));
  return { slot, plan: foretold, isForetold, idle, tick, theirJobs, ourJobs };
}

/** Observes consecutive minutes until `count` of them were forecast in time, or the spare minutes are used up. */
export async function watchMinutes(
  sides: ServerPair,
  first: number,
  count: number,
): Promise<readonly Minute[]> {
  const watching = { ...sides, theirNew: newJobs(sides.theirs), ourNew: newJobs(sides.ours) };
  const minutes: Minute[] = [];
  for (let slot = first; ; slot += 60) {
    minutes.push(await watchMinute(slot, watching));
    // In every second minute, Forbid holds a slot past its short deadline. A last tick would start it within the grace.
    if (minutes.length % 2 === 0) continue;
    const isEnough = minutes.filter(({ isForetold }) => isForetold).length >= count;
    // The tests that follow need a few seconds before the next slot is due.
    if ((isEnough && now() < slot + 60 - JUST_BEFORE) || minutes.length >= count + SPARE) return minutes;
  }
}
