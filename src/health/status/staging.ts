/** Explains a run that waits for an object which its schedule has created, such as a VolumeSnapshot. */

import type { AnyEntry } from '#core/forecast/entries.ts';
import { labelled } from '#core/mask/mask.ts';
import type { Referents } from '#core/model/referents.ts';
import { isControlledBy } from '#core/object/owner.ts';
import { plainCause } from '#kubernetes/pods/cause.ts';
import { excerpt } from '#kubernetes/pods/pod-cause.ts';
import { type Diagnosis, type ScheduleHealth, STATE_BY_REASON, withProblemAndCause } from './health.ts';

const WAITING_REASONS: readonly Diagnosis['reason'][] = ['RunNotReady', 'PodCannotStart', 'RunTooLong'];

/** Whether the schedule's active run may be waiting for a staging object. */
export function mayAwaitStaging({ reason, logs }: Diagnosis): boolean {
  return WAITING_REASONS.includes(reason) && logs === undefined;
}

export function withStagingProblem(
  row: ScheduleHealth,
  { kind, schedule }: AnyEntry,
  { known }: Referents,
): ScheduleHealth {
  const { staging } = kind.backups?.storage ?? {};
  if (staging === undefined || !mayAwaitStaging(row)) return row;
  const { namespace = '', uid } = schedule.object.metadata;
  const failed = known(staging.type, namespace).find(
    (one) => isControlledBy(one, uid) && staging.errorOf(one),
  );
  if (failed === undefined) return row;
  const cause = labelled(`${failed.kind} ${failed.metadata.name}`, excerpt(staging.errorOf(failed) ?? ''));
  const message = `its ${failed.kind} has failed`;
  const merged = withProblemAndCause(row, { reason: 'PodCannotStart', message, cause: plainCause(cause) });
  return { ...row, ...merged, state: STATE_BY_REASON[merged.reason] };
}
