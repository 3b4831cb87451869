import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyId } from '#core/object/key.ts';
import { type ChangeSet, countChanges, type ScheduleChanges } from './change-set.ts';
import { findViolations, violationDiagnostic } from './check.ts';
import type { SelfCheckInput } from './check-facts.ts';

export interface SafeChanges {
  /** Undefined if nothing may be applied. */
  readonly changeSet: ChangeSet | undefined;
  readonly problems: readonly Diagnostic[];
}

const OTHERS_GO_ON =
  'this is a bug in Minutehand; the changes for this object are skipped, and other objects are not affected';

/** Drops the schedule's changes and marks its verdict as failed. */
function withoutChanges(schedule: ScheduleChanges): ScheduleChanges {
  return {
    ...schedule,
    verdict: { code: 'failed', detail: 'its changes failed the self-check' },
    changes: [],
  };
}

/**
 * Drops the changes of the blamed objects. It also drops all retention deletes, because a run may be the only
 * evidence of a slot that was not recorded.
 */
function withoutBlamed(set: ChangeSet, blamed: ReadonlySet<string>): ChangeSet {
  const schedules = set.schedules.map((one) => (blamed.has(keyId(one.key)) ? withoutChanges(one) : one));
  const works = set.works.filter(({ key }) => !blamed.has(keyId(key)));
  const { failedEarlier } = set.counts.works ?? {};
  return {
    ...set,
    schedules,
    retention: [],
    works,
    counts: countChanges(schedules, [], works, failedEarlier),
  };
}

/**
 * Removes the schedules and orders that fail the self-check, so that the others can proceed. Nothing is
 * applied if a problem has no owner or the remainder still fails.
 */
export function dropUnsafeChanges(set: ChangeSet, input: SelfCheckInput): SafeChanges {
  const problems = findViolations(set, input);
  if (problems.length === 0) return { changeSet: set, problems: [] };
  const blamed = new Set(problems.flatMap(({ owners = [] }) => owners));
  const rest = withoutBlamed(set, blamed);
  const isApart =
    problems.every(({ owners }) => owners !== undefined) && findViolations(rest, input).length === 0;
  return isApart
    ? { changeSet: rest, problems: problems.map((one) => violationDiagnostic(one, OTHERS_GO_ON)) }
    : { changeSet: undefined, problems: problems.map((one) => violationDiagnostic(one)) };
}
