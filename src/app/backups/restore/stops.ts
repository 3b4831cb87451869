/** Finds the workloads that each restore stops, and checks that they can be stopped. It changes nothing. */

import type { Session } from '#app/session/load/session.ts';
import { referred } from '#app/tick/read-for-drivers.ts';
import { type Application, referenceText } from '#backups/api/reference.ts';
import { STOP_ANNOTATION } from '#backups/api/stop-annotation.ts';
import { namesItsNode } from '#backups/files/anti-affinity.ts';
import { targetArgument } from '#backups/restore/moved-application.ts';
import { filesObstacle, serverObstacle, workloadObstacle } from '#backups/stop/obstacles.ts';
import { isSamePart, type PartIdentity, stopRecordOf } from '#backups/stop/stop-record.ts';
import { asApplication, replicasOf, workloadText, workloadTypeOf } from '#backups/stop/workload.ts';
import type { LiveObject } from '#core/kind/driver.ts';
import { objectsIfRead } from '#core/model/observed.ts';
import type { ReferentList } from '#core/model/referents.ts';
import { canonicalJson, sameValue } from '#core/object/canonical.ts';
import { distinctBy } from '#core/object/distinct.ts';
import type { KubeObject } from '#core/object/object.ts';
import { POD } from '#kubernetes/api/resources.ts';
import type { RestoreRow, WorkloadSummary } from './document.ts';
import type { RestoreOptions, RestoreRequest } from './request.ts';
import type { Ties } from './ties.ts';

export function mayStop({ origin }: Session, { stopWorkloads }: RestoreOptions): boolean {
  return stopWorkloads === true && origin === 'cluster';
}

export function partIdentity(
  { backup, isOtherTarget, target }: RestoreRequest,
  { twins }: Ties,
): PartIdentity {
  return {
    plan: backup.plan ?? backup.key.name,
    twins,
    ...(isOtherTarget && { target: targetArgument(target) }),
  };
}

/** Whether an earlier command has stopped the workload for this part. */
export function wasStoppedFor(workload: KubeObject, namespace: string, part: PartIdentity): boolean {
  const { parts = [] } = stopRecordOf(workload) ?? {};
  return workload.metadata.namespace === namespace && parts.some((one) => isSamePart(one, part));
}

/** The workloads that a restore stops, apart from those that an earlier command has left stopped. */
export function ownStops(
  { files, target }: RestoreRequest,
  writers: Ties['writers'] = [],
): readonly Application[] {
  return distinctBy([...(files && workloadTypeOf(target) ? [target] : []), ...writers], canonicalJson);
}

export function findWorkload(
  { store }: Session,
  namespace: string,
  { apiGroup: group, kind, name }: Application,
): Promise<LiveObject> {
  return store.find({ group, kind, namespace, name });
}

export async function readPods({ store }: Session, namespace: string): Promise<ReferentList> {
  const reference = { type: POD, namespace, labels: {} };
  return referred(await store.listLabelled(reference), reference);
}

export interface Stopping {
  readonly request: RestoreRequest;
  readonly stops: readonly Application[];
}

/** The workloads and pods of one application, as they are now. */
export interface Survey {
  readonly workloads: readonly KubeObject[];
  readonly obstacleOf: (part: Stopping) => string | undefined;
  /** What the preview says about the stop. */
  readonly describe: (part: Stopping) => Pick<RestoreRow, 'stops' | 'warnings'>;
}

function summaryOf(workload: KubeObject): WorkloadSummary {
  const replicas = replicasOf(workload);
  return {
    kind: workload.kind,
    name: workload.metadata.name,
    replicas: replicas || (stopRecordOf(workload)?.replicas ?? 0),
    isRunning: replicas > 0,
  };
}

/** The workload in whose pod the part's database server runs, if the application's restore stops it. */
export function serverOf({ request }: Stopping, workloads: readonly KubeObject[]): KubeObject | undefined {
  return request.needsServer
    ? workloads.find((one) => sameValue(asApplication(one), request.target))
    : undefined;
}

function warningsAbout(part: Stopping, workloads: readonly KubeObject[]): readonly string[] {
  const { files, target } = part.request;
  const server = serverOf(part, workloads);
  if (server)
    return [
      `the database's server runs in ${workloadText(server)}, so it is restored before that workload stops`,
    ];
  if (files === undefined || !namesItsNode(files.application)) return [];
  return [
    `${referenceText(target)} names its node, so nothing holds its pods back if it is scaled up during the restore`,
  ];
}

export async function survey(
  session: Session,
  namespace: string,
  parts: readonly Stopping[],
): Promise<Survey> {
  const references = distinctBy(
    parts.flatMap(({ stops }) => stops),
    canonicalJson,
  );
  const reads = await Promise.all(
    references.map(async (reference) => ({
      reference,
      found: await findWorkload(session, namespace, reference),
    })),
  );
  const workloads = reads.flatMap(({ found }) => (found.state === 'found' ? [found.object] : []));
  const needsPods = references.length > 0 || parts.some(({ request }) => request.files);
  const pods = needsPods ? await readPods(session, namespace) : undefined;
  const isOf = ({ stops }: Stopping, reference: Application): boolean =>
    stops.some((one) => sameValue(one, reference));

  function obstacleOf(part: Stopping): string | undefined {
    const { files } = part.request;
    const server = serverOf(part, workloads);
    const [ofWorkload] = reads
      .filter(({ reference }) => isOf(part, reference))
      .flatMap(({ reference, found }) => workloadObstacle(reference, found) ?? []);
    if (ofWorkload !== undefined) return ofWorkload;
    if (pods?.state === 'unreadable' && workloads.some((one) => replicasOf(one) > 0))
      return `the command must see that the application's pods are gone, but they could not be read: ${pods.reason}`;
    if (server) return serverObstacle(server);
    return files && filesObstacle(files, workloads, pods ? objectsIfRead(pods) : []);
  }

  function describe(part: Stopping): Pick<RestoreRow, 'stops' | 'warnings'> {
    const stops = workloads.filter((one) => isOf(part, asApplication(one))).map(summaryOf);
    const warnings = warningsAbout(part, workloads);
    return { ...(stops.length > 0 && { stops }), ...(warnings.length > 0 && { warnings }) };
  }
  return { workloads, obstacleOf, describe };
}

export const NO_WRITERS = `nothing stops the database's writers; stop them yourself, or name them in the Plan's annotation ${STOP_ANNOTATION}`;
