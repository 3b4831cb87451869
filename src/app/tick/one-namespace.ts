/** Makes the cost of a command with `-n` follow that namespace's CronJobs, Jobs and events, and not the cluster's. */

import { namespaceOf } from '#app/session/load/select.ts';
import type { Session } from '#app/session/load/session.ts';
import { allObjects } from '#core/model/observed.ts';
import { EVENT } from '#core/object/resource.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { type EvaluateOptions, type Evaluation, evaluate } from './tick.ts';

/** The message for a missing schedule says what other namespaces have. */
function lacksSubject({ changeSet, tick, focus, names = [] }: Evaluation, namespace: string): boolean {
  const wanted = focus ? [focus] : names.map((name) => name.split('/')[1]);
  if (wanted.length === 0) return changeSet.schedules.length === 0;
  const local = allObjects(tick.observed).filter(({ object }) => object.metadata.namespace === namespace);
  return wanted.some((name) => !local.some(({ object }) => object.metadata.name === name));
}

/** Has the result of `evaluate`. Other types stay cluster-wide, because their objects can refer to other namespaces. */
export async function evaluateForNamespace(session: Session, options?: EvaluateOptions): Promise<Evaluation> {
  const namespace = namespaceOf(session.options);
  if (session.ref.kind !== 'cluster' || namespace === undefined) return evaluate(session, options);

  const schedules = session.kinds.filter(({ run }) => run === JOB).map(({ resource }) => resource);
  // A plan must read the same runs as the tick that applies it.
  const types = session.scope === 'tick' ? schedules : [...schedules, JOB, EVENT];
  const reads = { ...session.reads, local: { types, namespace } };
  const evaluation = await evaluate({ ...session, reads }, options);
  return lacksSubject(evaluation, namespace) ? evaluate(session, options) : evaluation;
}
