/** Stops the workloads of one application, keeps their record up to date, and starts them again. */

import { readJobOutcomes } from '#app/health/status/stopped-workloads.ts';
import { pollPause } from '#app/health/status/wait.ts';
import type { Session } from '#app/session/load/session.ts';
import { notice, rejected } from '#app/session/result.ts';
import { remainingPods, strangerObstacle } from '#backups/stop/obstacles.ts';
import {
  progressOf,
  type RecordedPart,
  recordMetadata,
  STOPPED_KEY,
  stopRecordOf,
  withPart,
} from '#backups/stop/stop-record.ts';
import {
  asApplication,
  replicasOf,
  scalerOf,
  stopAdvice,
  whyNotScalable,
  workloadText,
  workloadTypeOf,
} from '#backups/stop/workload.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';
import type { RestoreOutcome } from '#kubernetes/pods/pod-report.ts';
import type { WriteResult } from '#store/port.ts';
import type { WorkloadRow } from './document.ts';
import { findWorkload, readPods } from './stops.ts';

interface Held {
  /** As it was last read. */
  object: KubeObject;
  /** The number to start. Zero if the user has stopped the workload. */
  readonly replicas: number;
  /** Set once another client has scaled it up. */
  scaledBy?: string;
}

/** The workloads that must stay stopped while one application is restored. */
export interface Hold {
  readonly session: Session;
  readonly namespace: string;
  readonly workloads: Held[];
  /** Includes the parts of earlier commands. */
  parts: readonly RecordedPart[];
  readonly outcomes: Map<string, RestoreOutcome | 'unfinished'>;
}

export function openHold(session: Session, namespace: string): Hold {
  return { session, namespace, workloads: [], parts: [], outcomes: new Map() };
}

/** Whether the command has to start a workload at its end. */
export const owesStart = ({ workloads }: Hold): boolean => workloads.some(({ replicas }) => replicas > 0);

async function patch({ store }: Session, workload: KubeObject, changes: JsonObject): Promise<WriteResult> {
  const type = workloadTypeOf(asApplication(workload));
  const written =
    type && (await store.mergePatch?.(type, keyOf(workload), workload.metadata.uid ?? '', changes));
  return written ?? { ok: false, failure: { kind: 'invalid', message: 'this store cannot scale workloads' } };
}

/** Returns the last known state if the read fails, as all reads do after an interruption. */
async function reread({ session, namespace }: Hold, workload: KubeObject): Promise<KubeObject> {
  const found = await findWorkload(session, namespace, asApplication(workload));
  return found.state === 'found' ? found.object : workload;
}

/** An empty patch needs the same permission as the stop. So nothing stops, and no data changes, unless all can stop. */
export async function assertMayStop({ session }: Hold, workloads: readonly KubeObject[]): Promise<void> {
  const running = workloads.filter((one) => replicasOf(one) > 0);
  for (const workload of running) {
    const written = await patch(session, workload, {});
    if (written.ok) continue;
    const advice = running.map(
      (one) => `${workloadText(one)} must not run during the restore; ${stopAdvice(one)}`,
    );
    throw rejected(`${advice.join('; ')}; the command cannot scale it for you: ${written.failure.message}`);
  }
}

/** Takes over a stopped workload, with what an earlier command has recorded on it. */
export async function adopt(hold: Hold, workload: KubeObject): Promise<void> {
  const { replicas = 0, parts = [] } = stopRecordOf(workload) ?? {};
  hold.workloads.push({ object: workload, replicas });
  for (const part of parts) hold.parts = withPart(hold.parts, part);
  for (const entry of await readJobOutcomes(hold.session, hold.namespace, parts)) hold.outcomes.set(...entry);
}

/** Waits for the unfinished RestoreJobs of an earlier command. */
export async function awaitRecordedJobs(hold: Hold): Promise<void> {
  const { session, namespace, parts, outcomes } = hold;
  const open = [...outcomes].flatMap(([name, outcome]) => (outcome === 'unfinished' ? name : []));
  if (open.length === 0) return;
  session.ports.announce?.(notice(`waiting for RestoreJob ${listed(open)} of an earlier command`));
  while (open.some((name) => outcomes.get(name) === 'unfinished')) {
    await pollPause();
    const latest = await readJobOutcomes(session, namespace, parts);
    if (session.ports.isStopped()) return;
    for (const name of open) outcomes.set(name, latest.get(name) ?? 'partly-changed');
  }
}

/** A controller's update of the status also fails the precondition. */
const STOP_ATTEMPTS = 8;

/** One write stores the record and scales down, and only if the workload still is as it was checked. */
async function stopWorkload(hold: Hold, given: KubeObject): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    const workload = await reread(hold, given);
    const replicas = replicasOf(workload);
    if (replicas === 0) return adopt(hold, workload);
    const danger = whyNotScalable(workload);
    if (danger !== undefined) throw rejected(danger);
    const { resourceVersion = '' } = workload.metadata;
    const metadata = { ...recordMetadata({ replicas, parts: [...hold.parts] }), resourceVersion };
    const written = await patch(hold.session, workload, { metadata, spec: { replicas: 0 } });
    if (written.ok) {
      hold.workloads.push({ object: written.object, replicas });
      return hold.session.ports.announce?.(notice(`${workloadText(workload)} is stopped for the restore`));
    }
    const { kind, message } = written.failure;
    // The write may have arrived.
    if (kind === 'transient') hold.workloads.push({ object: workload, replicas });
    if (kind !== 'conflict' || attempt === STOP_ATTEMPTS)
      throw rejected(`${workloadText(workload)} could not be stopped: ${message}`);
  }
}

/** Reads the workloads again, and returns those that another client has scaled up since their stop. */
export async function findScaledUp(hold: Hold): Promise<readonly Readonly<Held>[]> {
  for (const held of hold.workloads) {
    const wasRecorded = stopRecordOf(held.object) !== undefined;
    held.object = await reread(hold, held.object);
    // It may have been scaled up and down again between two reads.
    const hasRun = replicasOf(held.object) > 0 || (wasRecorded && stopRecordOf(held.object) === undefined);
    if (hasRun) held.scaledBy ??= scalerOf(held.object);
  }
  return hold.workloads.filter(({ scaledBy }) => scaledBy !== undefined);
}

export function scaledUpText(scaled: readonly Readonly<Held>[]): string {
  return listed(scaled.map(({ object, scaledBy }) => `${workloadText(object)} was scaled up by ${scaledBy}`));
}

export const PAUSE_IT = 'pause that, and restore again';

export async function assertStillStopped(hold: Hold): Promise<void> {
  const scaled = await findScaledUp(hold);
  if (scaled.length > 0) throw rejected(`${scaledUpText(scaled)} before this restore had begun; ${PAUSE_IT}`);
}

/** Names the pods that are not gone yet. Throws if waiting for them is useless. */
async function awaitedPods(hold: Hold, claims: readonly string[]): Promise<string | undefined> {
  const listing = await readPods(hold.session, hold.namespace);
  if (hold.session.ports.isStopped()) throw rejected('the command was interrupted');
  await assertStillStopped(hold);
  // Ticks check the pods of a workload that the user has stopped.
  if (listing.state !== 'read') return owesStart(hold) ? 'the pods' : undefined;
  const stopped = hold.workloads.map(({ object }) => object);
  const pods = remainingPods(stopped, claims, listing.objects);
  const [stranger] = claims.flatMap((claim) => strangerObstacle(claim, stopped, pods) ?? []);
  if (stranger !== undefined) throw rejected(stranger);
  return listed(pods.map(({ metadata }) => `pod ${metadata.name}`)) || undefined;
}

/** Stops the workloads, and waits until neither they nor the claims have a pod. */
export async function stopAll(
  hold: Hold,
  workloads: readonly KubeObject[],
  claims: readonly string[],
  seconds: number,
): Promise<void> {
  if (workloads.length + claims.length === 0) return;
  for (const workload of workloads) await stopWorkload(hold, workload);
  const end = performance.now() + seconds * 1000;
  for (let announced = ''; ; await pollPause()) {
    const awaited = await awaitedPods(hold, claims);
    if (awaited === undefined) return;
    if (performance.now() > end) throw rejected(`the wait for ${awaited} to end is over`);
    if (awaited !== announced) hold.session.ports.announce?.(notice(`waiting for ${awaited} to end`));
    announced = awaited;
  }
}

/** Stores the parts on the workloads. No RestoreJob may be created that the record does not name. */
export async function recordParts(hold: Hold, parts: readonly RecordedPart[]): Promise<void> {
  for (const { object, replicas } of hold.workloads.filter((one) => one.replicas > 0)) {
    const written = await patch(hold.session, object, {
      metadata: recordMetadata({ replicas, parts: [...parts] }),
    });
    if (!written.ok)
      throw rejected(
        `the progress could not be stored on ${workloadText(object)}: ${written.failure.message}`,
      );
  }
  hold.parts = parts;
}

async function releaseOne(hold: Hold, held: Held, mayStart: boolean): Promise<WorkloadRow | []> {
  const { session, namespace } = hold;
  const { object, replicas, scaledBy } = held;
  const row = { namespace, kind: object.kind, name: object.metadata.name, replicas };
  const metadata = recordMetadata(undefined);
  if (scaledBy !== undefined && replicasOf(object) > 0) {
    // A record that stays has no effect on a workload that runs.
    if (object.metadata.labels?.[STOPPED_KEY] !== undefined) await patch(session, object, { metadata });
    return { ...row, state: 'scaled-up', scaledBy };
  }
  if (replicas === 0) return [];
  const { data, text, unrestored } = progressOf(hold.parts, hold.outcomes);
  const left = {
    ...row,
    state: 'stopped',
    unrestored: unrestored.map(({ jobs: _jobs, ...part }) => part),
  } as const;
  if (data === 'mixed' || data === 'unfinished') return { ...left, data, message: text };
  if (data === 'unchanged' && !mayStart)
    return { ...left, data, message: 'an earlier command has stopped it' };
  const written = await patch(session, object, { metadata, spec: { replicas } });
  if (written.ok) return { ...row, state: 'started', data };
  return { ...left, data, message: `it could not be started: ${written.failure.message}` };
}

/**
 * Starts the workloads if all parts are restored, or if none has changed.
 * @param isOwner false if this command has not worked on them, so that another one may be about to
 */
export async function release(hold: Hold, isOwner = true): Promise<readonly WorkloadRow[]> {
  await findScaledUp(hold);
  const rows = await Promise.all(hold.workloads.map((held) => releaseOne(hold, held, isOwner)));
  return rows.flat();
}
