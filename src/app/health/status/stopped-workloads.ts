/** Finds the workloads that `restore` has stopped and not started again, as after a closed terminal. */

import { listTypes, lookUp, objectsIn } from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import { RESTORE_JOB } from '#backups/api/resources.ts';
import { restoreOutcomeOf } from '#backups/restore/restore-outcome.ts';
import {
  type JobOutcomes,
  progressOf,
  type RecordedPart,
  restoreArguments,
  STOPPED_KEY,
  stopRecordOf,
} from '#backups/stop/stop-record.ts';
import { scaleCommand, WORKLOAD_TYPES, workloadText } from '#backups/stop/workload.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { shellQuote } from '#core/text/shell-quote.ts';

/**
 * An account that may not list workloads finds none.
 * @param namespaces undefined for all
 */
export async function listStoppedWorkloads(
  session: Session,
  namespaces: readonly string[] | undefined,
): Promise<readonly KubeObject[]> {
  if (namespaces?.length === 0) return [];
  const anyOf = { label: STOPPED_KEY, values: ['true'] };
  const options = { optional: true, anyOf, ...(namespaces && { namespaces: [...new Set(namespaces)] }) };
  const lists = await listTypes(session, WORKLOAD_TYPES, () => options);
  return [...lists.values()].flatMap(objectsIn).filter(stopRecordOf);
}

/** A RestoreJob that cannot be read is left out, like a deleted one, so that it starts nothing. */
export async function readJobOutcomes(
  session: Session,
  namespace: string,
  parts: readonly RecordedPart[],
): Promise<JobOutcomes> {
  const entries = parts
    .flatMap(({ jobs }) => jobs)
    .map(async (name) => {
      const read = await lookUp(session, { type: RESTORE_JOB, namespace, name });
      return read.state === 'found' ? [[name, restoreOutcomeOf(read.object) ?? 'unfinished'] as const] : [];
    });
  return new Map((await Promise.all(entries)).flat());
}

async function describe(session: Session, workload: KubeObject): Promise<Diagnostic> {
  const object = keyOf(workload);
  const { replicas = 1, parts = [] } = stopRecordOf(workload) ?? {};
  const { data, text, unrestored } = progressOf(
    parts,
    await readJobOutcomes(session, object.namespace, parts),
  );
  const start = scaleCommand(workload, replicas);
  const finish = restoreArguments(unrestored)
    .map((words) => ['minutehand', ...words, '-n', object.namespace].map(shellQuote).join(' '))
    .join(' and ');
  const fixes = {
    unchanged: `repeat the restore, or start it with ${start}`,
    restored: `start it with ${start}`,
    mixed: `finish the restore with ${finish}, or start it as it is with ${start}`,
    unfinished: finish
      ? `wait for that RestoreJob, and finish the restore with ${finish}; that command starts it, as does ${start}`
      : `wait until that RestoreJob has succeeded, and start it with ${start}`,
  };
  return {
    code: 'WorkloadStopped',
    severity: 'warning',
    object,
    what: `a restore has stopped ${workloadText(workload)}, and ${text}`,
    fix: `unless that command is still running, ${fixes[data]}`,
  };
}

export async function stoppedWorkloadWarnings(
  session: Session,
  namespaces: readonly string[] | undefined,
): Promise<readonly Diagnostic[]> {
  return Promise.all((await listStoppedWorkloads(session, namespaces)).map((one) => describe(session, one)));
}
