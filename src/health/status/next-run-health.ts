/** Applies the problems of a schedule's next run to its health. A success settles only the doubts before it. */

import { editedAt } from '#core/kind/edited-at.ts';
import { hash32 } from '#core/object/hash.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type StartProblem, startProblemText } from '#core/run/start-problem.ts';
import { type Instant, latestOf } from '#core/time/instant.ts';
import type { DoubtRecord } from '#health/history/records.ts';
import { joinCauses } from '#kubernetes/pods/cause.ts';
import {
  type Diagnosis,
  isUnhealthyReason,
  type RunFacts,
  STATE_BY_REASON,
  withProblem,
  withProblemAndCause,
} from './health.ts';

type Health = Diagnosis & RunFacts;

export interface NextRunFacts {
  readonly schedule: KubeObject;
  readonly problems: readonly StartProblem[];
  /** When ticks first saw each doubt. */
  readonly doubts: readonly DoubtRecord[] | undefined;
  readonly now: Instant;
}

/** Operators retry, so an outage with a time gets this long to pass. */
const TRANSIENT_SECONDS = 300;

function textOf(problems: readonly StartProblem[], ...effects: StartProblem['effect'][]): string {
  return startProblemText(problems.filter(({ effect }) => effects.includes(effect)));
}

interface DoubtCheck {
  /** The tick has checked everything, so the other doubts are gone. */
  readonly isComplete: boolean;
  /** A doubt that an earlier check lacked counts as new, because it may be about an absent object, which has no time. */
  readonly marksAsNew: boolean;
  readonly now: Instant;
}

/** Adds the doubts that a tick sees for the first time. */
export function recordDoubts(
  stored: readonly DoubtRecord[] | undefined,
  problems: readonly StartProblem[],
  { isComplete, marksAsNew, now }: DoubtCheck,
): readonly DoubtRecord[] | undefined {
  if (stored === undefined && !isComplete) return undefined;
  const ids = problems.filter(({ effect }) => effect === 'doubt').map(({ what }) => hash32(what));
  const kept = (stored ?? []).filter(({ id }) => !isComplete || ids.includes(id));
  const added = [...new Set(ids)]
    .filter((id) => !kept.some((one) => one.id === id))
    .map((id) => ({ id, seenAt: now, isNew: marksAsNew && stored !== undefined }));
  return added.length === 0 && kept.length === stored?.length ? stored : [...kept, ...added];
}

/** `new`: it appeared after the last success. `undated`: it may have. `settled`: a run has succeeded despite it. */
type DoubtAge = 'new' | 'undated' | 'settled';

function ageOf(doubt: StartProblem, lastSuccess: Instant, { schedule, doubts, now }: NextRunFacts): DoubtAge {
  const record = doubts?.find(({ id }) => id === hash32(doubt.what));
  if (record !== undefined && record.seenAt <= lastSuccess) return 'settled';
  if (record?.isNew) return 'new';
  if (doubt.since === undefined) return record || doubt.isLikely ? 'undated' : 'settled';
  if (doubt.since > lastSuccess) return 'new';
  // Most edits, such as a new image, have nothing to do with the doubt.
  const edited = latestOf([doubt.editedAt, editedAt(schedule, now)]) ?? 0;
  return edited > lastSuccess ? 'undated' : 'settled';
}

function outageDiagnosis({ what, since, cause }: StartProblem, now: Instant): Diagnosis {
  const isLasting = now - (since ?? 0) > TRANSIENT_SECONDS;
  return {
    reason: isLasting ? 'StorageCheckFailed' : 'BackupWarning',
    message: what,
    since,
    cause: joinCauses(cause),
  };
}

/** Earlier successes do not make a schedule healthy if its next run cannot start. */
export function withBlockedStart(health: Health, { problems, now }: NextRunFacts): Health {
  if (problems.length === 0) return health;
  const blocking = problems.filter(({ effect }) => effect === 'fails' || effect === 'ignored');
  const reason = blocking.every(({ isOfStorage }) => isOfStorage) ? 'StorageCheckFailed' : 'Misconfigured';
  const message = startProblemText(blocking);
  const blocked = withProblem(health, message ? { reason, message } : undefined);
  const outages = problems
    .filter(({ effect }) => effect === 'outage')
    .map((one) => outageDiagnosis(one, now));
  const outage = outages.find(isUnhealthyReason) ?? outages[0];
  return { ...health, ...(outage ? withProblemAndCause(blocked, outage) : blocked) };
}

function withRemark(health: Health, doubts: readonly StartProblem[]): Health {
  if (doubts.length === 0) return health;
  return { ...health, message: `${health.message}; ${startProblemText(doubts)}` };
}

/** A schedule that has never succeeded is misconfigured once a tick sees a likely doubt appear. */
function beforeFirstSuccess(health: Health, doubts: readonly StartProblem[], facts: NextRunFacts): Health {
  const hasAppeared = ({ isLikely, what }: StartProblem): boolean =>
    Boolean(isLikely && facts.doubts?.some(({ id, isNew }) => isNew && id === hash32(what)));
  if (!doubts.some(hasAppeared)) return withRemark(health, doubts);
  return {
    ...health,
    ...withProblem(health, { reason: 'Misconfigured', message: startProblemText(doubts) }),
  };
}

/** Only the run history can show that a Service was already absent during the last success. */
function historyAdvice(doubts: readonly StartProblem[], facts: NextRunFacts): string {
  const lacksService = doubts.some(({ missing }) => missing?.kind === 'Service');
  if (!lacksService || facts.doubts !== undefined) return '';
  return "; with the chart's value health.enabled, the next success clears this";
}

function withDoubts(health: Health, facts: NextRunFacts): Health {
  const doubts = facts.problems.filter(({ effect }) => effect === 'doubt');
  // A doubt can explain a failed run. After a loss of data, the run has succeeded.
  if (health.reason === 'DataLoss') return health;
  const { lastSuccess } = health;
  const open = doubts.filter(
    (one) => lastSuccess === undefined || ageOf(one, lastSuccess, facts) !== 'settled',
  );
  const isExplained = facts.problems.some(({ effect }) => effect === 'fails');
  if (isUnhealthyReason(health)) return withRemark(health, isExplained ? open : doubts);
  if (lastSuccess === undefined) return beforeFirstSuccess(health, doubts, facts);
  const likely = open.filter(({ isLikely }) => isLikely);
  const message = startProblemText(open);
  if (likely.some((one) => ageOf(one, lastSuccess, facts) === 'new'))
    return { ...health, ...withProblem(health, { reason: 'Misconfigured', message }) };
  if (likely.length > 0 && health.reason === 'Succeeded')
    return { ...health, reason: 'NextRunUncertain', message: message + historyAdvice(likely, facts) };
  return withRemark(health, open);
}

function whyUnscheduled(problems: readonly StartProblem[]): RunFacts['unscheduled'] {
  const found = problems.filter(({ effect }) => effect === 'ignored' || effect === 'stopped');
  if (found.length === 0) return undefined;
  const fixes = found.map(
    ({ effect, fix }) => fix ?? (effect === 'stopped' ? 'run Minutehand again' : 'change that configuration'),
  );
  return { why: found.map(({ what }) => what).join('; '), fix: fixes.join('; ') };
}

/** Adds stopped ticks, and the doubts that no success has settled. */
export function withUncertainStart(health: Health, facts: NextRunFacts): Health {
  const { problems } = facts;
  if (problems.length === 0) return health;
  const row = { ...health, unscheduled: whyUnscheduled(problems) };
  if (STATE_BY_REASON[health.reason] === 'suspended') return row;
  const idle = textOf(problems, 'stopped', 'late');
  if (!idle) return withDoubts(row, facts);
  if (isUnhealthyReason(health)) return withDoubts({ ...row, message: `${health.message}; ${idle}` }, facts);
  return withDoubts({ ...row, reason: 'NoScheduler', message: idle }, facts);
}
