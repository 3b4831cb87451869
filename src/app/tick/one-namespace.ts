import { namespaceOf } from '#app/session/load/select.ts';
import type { Session } from '#app/session/load/session.ts';
import { allObjects } from '#core/model/observed.ts';
import { type EvaluateOptions, type Evaluation, evaluate } from './tick.ts';

/** The message for a missing schedule says what other namespaces have. */
function lacksSubject({ changeSet, tick, focus, names = [] }: Evaluation, namespace: string): boolean {
  const wanted = focus ? [focus] : names.map((name) => name.split('/')[1]);
  if (wanted.length === 0) return changeSet.schedules.length + changeSet.works.length === 0;
  const local = allObjects(tick.observed).filter(({ object }) => object.metadata.namespace === namespace);
  return wanted.some((name) => !local.some(({ object }) => object.metadata.name === name));
}

/** Has the result of `evaluate`, but lists the schedules of all namespaces if the one that the call is about is missing. */
export async function evaluateForNamespace(session: Session, options?: EvaluateOptions): Promise<Evaluation> {
  const namespace = namespaceOf(session.options);
  const evaluation = await evaluate(session, options);
  if (session.ref.kind !== 'cluster' || namespace === undefined || !lacksSubject(evaluation, namespace))
    return evaluation;
  const clusterWide = session.kinds.map(({ resource }) => resource);
  return evaluate(session, { ...options, reads: { ...session.reads, ...options?.reads, clusterWide } });
}
