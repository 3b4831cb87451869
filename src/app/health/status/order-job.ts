/** Finds the Job and the pods that carry out a run, a restore or a Backup's test. */

import { objectsIn } from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import { BACKUP, RESTORE_JOB } from '#backups/api/resources.ts';
import { testJobName, verificationOf } from '#backups/restore-test/verification.ts';
import { workloadName, workloadNamespace } from '#core/kind/workload.ts';
import type { LogTail } from '#core/model/container-log.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Listing } from '#core/model/observed.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { JOB_NAME_LABEL } from '#core/run/phase.ts';
import { POD } from '#kubernetes/api/resources.ts';
import { jobCause } from '#kubernetes/pods/pod-cause.ts';
import { readLogs } from './read-logs.ts';

/** Names the awaited work in a progress line. */
export function subjectOf(object: KubeObject): string {
  return `${object.kind === BACKUP.kind ? 'the test of ' : ''}${keyText(keyOf(object))}`;
}

export function jobNameOf({ ports }: Session, object: KubeObject): string {
  const { verifyingSince } = verificationOf(object);
  if (verifyingSince !== undefined) return testJobName(object, verifyingSince);
  if (object.kind === RESTORE_JOB.kind) return `${object.metadata.name}-restore`;
  const kind = ports.kinds.find(({ run }) => run.kind === object.kind);
  return kind === undefined ? object.metadata.name : workloadName(kind, object);
}

export async function readOrderPods(
  session: Session,
  object: KubeObject,
): Promise<{ readonly job: string; readonly listing: Listing }> {
  const job = jobNameOf(session, object);
  const kind = session.ports.kinds.find(({ run }) => run.kind === object.kind);
  const listing = await session.store.list(POD, {
    namespaces: [workloadNamespace(kind ?? {}, object)],
    anyOf: { label: JOB_NAME_LABEL, values: [job] },
    optional: true,
    records: 'none',
  });
  return { job, listing };
}

/** Reads the end of the log of the order's failed container, if it has one. */
export async function readOrderLog(
  session: Session,
  object: KubeObject,
): Promise<{ readonly logTail?: LogTail | undefined; readonly diagnostics: readonly Diagnostic[] }> {
  if (session.store.readLog === undefined) return { diagnostics: [] };
  const { job, listing } = await readOrderPods(session, object);
  const log = jobCause(job, objectsIn(listing), [])?.failedLog;
  if (log === undefined) return { diagnostics: [] };
  const { tails, diagnostics } = await readLogs(session, [log]);
  return { logTail: tails.get(log.id), diagnostics };
}
