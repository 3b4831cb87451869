import { JOB } from '#api/resources.ts';
import type { OrderPlan } from '#core/kind/driver.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { recordedFacts } from './facts.ts';
import { finishedJobOutcome, rejectedState } from './order-plan.ts';
import { hasEnded } from './ttl.ts';

/** Reports a Job in observe mode, from its status alone. */
export function planObserved(source: SourcedObject): OrderPlan {
  const { object } = source;
  const base = { type: JOB, source, steps: [], events: [], findings: [], facts: recordedFacts(object) };
  if (hasEnded(object)) return { ...base, state: 'finished', ...finishedJobOutcome(object.status) };
  const rejected = rejectedState(object);
  if (rejected !== undefined) return { ...base, ...rejected };
  return {
    ...base,
    state: 'observed',
    detail: 'set managedJobs: manage in the configuration to run it',
  };
}
