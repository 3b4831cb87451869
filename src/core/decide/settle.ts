import type { Predecessor } from '#core/after/predecessor.ts';
import { eventChange } from '#core/change/event.ts';
import { verdictOf } from '#core/change/verdict-of.ts';
import type { ConcurrencyGroup } from '#core/group/group.ts';
import { writableFields } from '#core/kind/handover.ts';
import type { Decision, Finding, Outcomes, Schedule, ScheduleKind, Settled } from '#core/kind/kind.ts';
import { leftoverUnrecordedRuns, markRecordedChange } from '#core/kind/unrecorded.ts';
import {
  type AnnotateChange,
  type ApplyChange,
  type Change,
  type DeleteChange,
  preconditionOf,
} from '#core/model/change.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import type { Run } from '#core/run/phase.ts';
import type { SlotRange } from '#core/slot/range.ts';
import type { Instant } from '#core/time/instant.ts';
import { warnIfStuck } from './stuck-run.ts';

/** A schedule's state within a tick. */
export interface Entry {
  readonly kind: ScheduleKind;
  readonly schedule: Schedule;
  readonly runs: readonly Run[];
  /** The latest slot after the anchor that already has a run. */
  readonly proved: Instant | undefined;
  readonly decision: Decision;
  readonly group?: ConcurrencyGroup;
  /** The schedule whose success its slots wait for. */
  readonly predecessor?: Predecessor;
  /** The configuration leaves the schedule to another controller, so it cannot be adopted. */
  readonly isLeftToOthers?: boolean;
  /** The possible slot times, if they depend on a uid that is not assigned yet. */
  readonly range: SlotRange | undefined;
  /** History and TTL deletes that fit the budget. */
  readonly removals: readonly DeleteChange[];
  readonly removed: readonly Run[];
  /** Removes the markers that an earlier tick left on runs. */
  readonly cleanups: readonly AnnotateChange[];
}

/** The status and events to write after the creates and replacement deletes. */
export interface Settlement {
  readonly verdict: Verdict;
  readonly status: ApplyChange | undefined;
  readonly events: readonly Change[];
  readonly findings: readonly Finding[];
}

const NOTHING_TO_DO: Outcomes = { creates: [], victims: [], removals: [] };

/** The outcomes that a plan assumes: every write succeeds. */
export function plannedOutcomes({ decision, removals }: Entry): Outcomes {
  if (decision.state !== 'fire' && removals.length === 0) return NOTHING_TO_DO;
  const removed = removals.map(() => ({ state: 'deleted' }) as const);
  if (decision.state !== 'fire') return { creates: [], victims: [], removals: removed };
  return {
    creates: decision.creates.map(({ object }) => ({ state: 'created', object })),
    victims: decision.victims.map(() => ({ state: 'deleted' })),
    removals: removed,
  };
}

function pick(status: Json | undefined, fields: readonly string[]): JsonObject {
  if (!isObject(status)) return {};
  const picked: Record<string, Json> = {};
  for (const field of fields) {
    const value = status[field];
    if (value !== undefined) picked[field] = value;
  }
  return picked;
}

function statusChange(kind: ScheduleKind, object: KubeObject, fields: JsonObject): ApplyChange | undefined {
  const before = pick(object.status, writableFields(kind, object));
  if (sameValue(before, fields)) return undefined;
  return {
    verb: 'apply',
    type: kind.resource,
    key: keyOf(object),
    reason: 'StatusChanged',
    precondition: preconditionOf(object),
    fields,
    before,
  };
}

function finalVerdict(decision: Decision, { code, reason, detail }: Settled): Verdict {
  const base = verdictOf(decision);
  return {
    ...base,
    ...(code !== undefined && { code }),
    ...(reason !== undefined && { reason }),
    ...(detail !== undefined && { detail: base.detail === undefined ? detail : `${base.detail}; ${detail}` }),
  };
}

/** Computes the status write and events for these outcomes, if anything changed. */
export function settle(entry: Entry, outcomes: Outcomes, now: Instant, emitsEvents = true): Settlement {
  const { kind, schedule, decision, runs, proved, removed } = entry;
  const input = {
    now,
    decision,
    outcomes,
    runs,
    removed,
    emitsEvents,
    ...(proved !== undefined && { proved }),
  };
  const settled = warnIfStuck(schedule.settle(input), schedule.object, input);
  return {
    verdict: finalVerdict(decision, settled),
    status: statusChange(kind, schedule.object, settled.status),
    events: emitsEvents ? settled.events.map((draft) => eventChange(schedule.object, draft, now)) : [],
    findings: settled.findings,
  };
}

/**
 * Plans the status write and marker removals that were still pending when a schedule was handed back to its native
 * controller. A controller with an `activeField` stalls on a run that it did not create until the status records
 * it.
 */
export function finishHandBack(entry: Entry, now: Instant): readonly Change[] {
  const { kind, decision, runs, proved } = entry;
  const { handover } = kind.rules;
  if (handover === undefined) return [];
  const isStalled = decision.state === 'done' && proved !== undefined && handover.activeField !== undefined;
  const status = isStalled ? settle(entry, plannedOutcomes(entry), now).status : undefined;
  const left = leftoverUnrecordedRuns(runs, status === undefined ? proved : undefined);
  return [...(status === undefined ? [] : [status]), ...left.map((run) => markRecordedChange(kind, run))];
}
