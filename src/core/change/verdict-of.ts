import { ALL_EXCLUDED, isAllExcluded } from '#core/checks/timing-findings.ts';
import { groupHoldOf } from '#core/group/hold.ts';
import type { Decision, Firing } from '#core/kind/kind.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { Run } from '#core/run/phase.ts';
import type { UnmetTarget } from '#core/run/plan.ts';
import type { DueSlots } from '#core/slot/decide-slot.ts';
import type { Instant } from '#core/time/instant.ts';

function withNext(next: Instant | undefined): Pick<Verdict, 'next'> {
  return next === undefined ? {} : { next };
}

/** Returns the verdict's slot fields. The superseded and expired counts exclude the latest slot. */
function dueFields({ slot, oldest, count, lateSeconds, next, expired }: DueSlots): Omit<Verdict, 'code'> {
  const gone = expired === undefined ? 0 : expired.count - (expired.latest === slot ? 1 : 0);
  const older = count - 1 - gone;
  const first = gone > 0 ? expired?.next : oldest;
  return {
    slot,
    lateSeconds,
    ...(older > 0 && first !== undefined ? { superseded: { count: older, oldest: first } } : {}),
    ...(gone > 0 ? { expired: { count: gone, oldest } } : {}),
    ...withNext(next),
  };
}

/** Slots do not expire while the schedule is suspended. */
function withoutExpired({ expired: _expired, ...owed }: DueSlots): DueSlots {
  return owed;
}

function names(runs: readonly Run[]): readonly string[] {
  return runs.map((run) => run.object.metadata.name);
}

/** Returns the verdict for a decision, assuming that its writes succeed. */
export function verdictOf(decision: Decision): Verdict {
  switch (decision.state) {
    case 'deleting':
      return { code: 'deleting' };
    case 'badTiming':
      return { code: 'invalid', detail: decision.problem.what };
    case 'never':
      return {
        code: 'invalid',
        detail: isAllExcluded(decision.timing) ? ALL_EXCLUDED.what : 'the schedule never fires',
      };
    case 'suspended':
      return {
        code: 'suspended',
        ...(decision.owed ? dueFields(withoutExpired(decision.owed)) : withNext(decision.next)),
      };
    case 'resumed':
      return {
        code: 'suspended',
        ...dueFields(withoutExpired(decision.owed)),
        detail: 'the slot passed while the schedule was suspended',
      };
    case 'waiting':
      return { code: 'waiting', ...withNext(decision.next) };
    case 'expired':
      return { code: 'expired', ...dueFields(decision.owed) };
    case 'held':
      return { code: 'held', ...dueFields(decision.owed), runs: names(decision.by) };
    case 'blocked':
      return {
        code: decision.plan.blocked[0]?.code ?? 'held',
        ...dueFields(decision.owed),
        ...omitUndefined({ reason: decision.plan.blocked[0]?.reason, runs: groupHoldOf(decision)?.holders }),
        detail: sentences(decision.plan.blocked),
      };
    case 'empty':
      return { code: 'empty', ...dueFields(decision.owed), detail: sentences(decision.plan.omitted) };
    case 'done':
      return {
        code: 'fired',
        ...dueFields(decision.owed),
        runs: names(decision.runs),
        detail: decision.runs.length === 1 ? 'the run already exists' : 'the runs already exist',
      };
    case 'leaving':
      return {
        code: 'held',
        ...dueFields(decision.owed),
        runs: names([decision.run]),
        detail: 'the run of the slot is being deleted',
      };
    case 'taken':
      return { code: 'conflict', ...dueFields(decision.owed), runs: [decision.name] };
    case 'deferred':
      return { code: 'deferred', ...dueFields(decision.owed), detail: decision.budget };
    case 'fire':
      return firedVerdict(decision);
  }
}

function firedVerdict(decision: Firing): Verdict {
  const { creates, existing, unmet, plan, owed } = decision;
  const started = [...names(existing), ...creates.map(({ key }) => key.name)];
  const { runs = started, code } = unmetVerdict(unmet);
  const details = [...new Set([...unmet.map(unmetTargetText), ...plan.omitted.map(({ what }) => what)])];
  const detail = details.length === 0 ? {} : { detail: details.join('; ') };
  return { code, ...dueFields(owed), ...(runs.length === 0 ? {} : { runs }), ...detail };
}

/** A partly started slot takes its verdict from the remaining targets. */
function unmetVerdict(unmet: readonly UnmetTarget[]): Pick<Verdict, 'code' | 'runs'> {
  const taken = unmet.flatMap((one) => (one.state === 'taken' ? [one.name] : []));
  if (taken.length > 0) return { code: 'conflict', runs: taken };
  const blocked = unmet.find((one) => one.state === 'blocked');
  if (blocked !== undefined) return { code: blocked.blocker.code, runs: [] };
  const leaving = unmet.flatMap((one) => (one.state === 'leaving' ? [one.name] : []));
  if (leaving.length > 0) return { code: 'held', runs: leaving };
  return { code: unmet.length > 0 ? 'deferred' : 'fired' };
}

export function unmetTargetText(unmet: UnmetTarget): string {
  switch (unmet.state) {
    case 'taken':
      return `the name ${unmet.name} is taken`;
    case 'leaving':
      return `${unmet.name} is being deleted`;
    case 'deferred':
      return unmet.budget;
    case 'blocked':
      return unmet.blocker.what;
  }
}

function sentences(parts: readonly { readonly what: string }[]): string {
  return parts.map(({ what }) => what).join('; ');
}
