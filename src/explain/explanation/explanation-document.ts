import { toObjectDocument } from '#core/change/change-document.ts';
import { toVerdictDocument } from '#core/change/verdict-document.ts';
import { forecast } from '#core/forecast/forecast.ts';
import { toForecastSlotDocument } from '#core/forecast/forecast-document.ts';
import type { ForecastEntry } from '#core/forecast/forecast-entry.ts';
import { keyOf } from '#core/object/key.ts';
import { omitUndefined, unlessEmpty } from '#core/object/omit-undefined.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import type { PlannedOrder } from '#core/reconcile/orders.ts';
import { formatIfSet, formatInstant, formatOrNull, type Instant } from '#core/time/instant.ts';
import type { DueSlot } from '#health/past/due-slots.ts';
import {
  EXPLAINED_SLOTS,
  type Explanation,
  type LastRun,
  type ManualRun,
  type PreviousSlot,
  type RetentionExplanation,
  type TimingExplanation,
} from './explanation.ts';
import type { MissingRunReason } from './missing-run.ts';
import type { PredecessorExplanation } from './predecessor-explanation.ts';
import { recordedState } from './recorded-state.ts';

function toDueSlot({ slot, code, lateSeconds, by, runs, wantedUntil }: DueSlot) {
  return omitUndefined({
    slot: formatInstant(slot),
    code,
    lateSeconds,
    by: formatIfSet(by),
    runs,
    wantedUntil: formatIfSet(wantedUntil),
  });
}

function toTiming({ zoneOrigin, ...timing }: TimingExplanation) {
  return omitUndefined({
    expression: timing.expression,
    /** The expression with `H` resolved, if that differs. */
    resolved: timing.resolved,
    timeZone: timing.zoneName,
    /** Set if the time zone is invalid. */
    timeZoneProblem: timing.zoneProblem,
    timeZoneFrom: zoneOrigin.from,
    timeZonePath: zoneOrigin.from === 'field' ? zoneOrigin.path : undefined,
    timeZoneSource: zoneOrigin.from === 'referent' ? zoneOrigin.words : undefined,
    dst: timing.dst,
    jitterSeconds: timing.jitterSeconds,
    jitterSource: timing.jitterFrom,
  });
}

/** `keeps` is null if all runs are kept. */
function toRetention({ kind, name, keeps, keeper, surplus }: RetentionExplanation) {
  return omitUndefined({ kind, name, keeps: keeps ?? null, keeper, surplus });
}

function toLastRun({ name, phase, phaseText, terminating, slot, finishedAt }: LastRun) {
  const times = { slot: formatInstant(slot), finishedAt: formatOrNull(finishedAt) };
  return omitUndefined({ name, phase, phaseText, terminating, ...times });
}

function toManualRun({ name, phase, phaseText, terminating, madeAt, finishedAt }: ManualRun) {
  const times = { madeAt: formatOrNull(madeAt), finishedAt: formatOrNull(finishedAt) };
  return omitUndefined({ name, phase, phaseText, terminating, ...times });
}

function toDue({ count, oldest, latest, fates }: NonNullable<Explanation['owed']>) {
  return omitUndefined({
    count,
    oldest: formatInstant(oldest),
    latest: formatInstant(latest),
    fates: fates.map(toDueSlot),
  });
}

function toAbsence(absence: MissingRunReason) {
  const owed = absence.code === 'owed' ? absence : undefined;
  const told = absence.code === 'told' ? absence : undefined;
  return omitUndefined({
    code: absence.code,
    fate: owed?.fate,
    by: formatIfSet(owed?.by),
    reason: told?.reason,
    note: told?.note,
  });
}

function toPastSlot({ runs, absence, record, ...slot }: PreviousSlot) {
  return omitUndefined({
    ...toForecastSlotDocument(slot),
    runs: unlessEmpty(runs),
    /** From the run history, which outlasts the runs. */
    outcome: record?.outcome,
    cause: record?.cause || undefined,
    /** Set if none of the slot's runs exists. */
    absence: absence && toAbsence(absence),
  });
}

function toPredecessor({ kind, name, slot, needed, problem }: PredecessorExplanation) {
  return {
    kind,
    name,
    /** The follower's due slot, or else its next one. */
    slot: formatOrNull(slot),
    needed: needed ? { slot: formatInstant(needed.slot), state: needed.state } : null,
    problem: problem ?? null,
  };
}

/** The JSON output of `explain`. Missing values are null. */
export function toExplanationDocument(explanation: Explanation) {
  const { apiVersion, key, anchor, lastRun, owed } = explanation;
  const { after, ...rules } = explanation.rules;
  return omitUndefined({
    formatVersion: 1,
    ...toObjectDocument(apiVersion, key),
    now: formatInstant(explanation.now),
    suspended: explanation.suspended,
    /** The native scheduler, if the schedule is handed over. */
    handedOverFrom: explanation.handedOverFrom || undefined,
    /** Set if no tick seems to run for a handed-over schedule. */
    unscheduled: explanation.unscheduled,
    timing: toTiming(explanation.timing),
    rules: {
      ...rules,
      deadlineSeconds: rules.deadlineSeconds ?? null,
      ...(after && { after: toPredecessor(after) }),
    },
    retention: explanation.retention.map(toRetention),
    anchor: { at: formatInstant(anchor.at), from: anchor.from },
    proved: formatOrNull(explanation.proved),
    lastRun: lastRun ? toLastRun(lastRun) : null,
    byHand: explanation.byHand.map(toManualRun),
    lastSuccess: formatOrNull(explanation.lastSuccess),
    failures: explanation.failures,
    active: explanation.active,
    owed: owed ? toDue(owed) : null,
    verdict: toVerdictDocument(explanation.verdict),
    removed: explanation.removed,
    events: explanation.events,
    previous: explanation.previous.map(toPastSlot),
    next: explanation.next.map(toForecastSlotDocument),
    mayDiffer: explanation.mayDiffer,
  });
}

export type ForecastOnlyDocument = ReturnType<typeof toForecastOnlyDocument>;

/** The explanation of a forecast-only schedule. */
export function toForecastOnlyDocument(external: ForecastEntry, now: Instant) {
  return omitUndefined({
    forecastOnly: true,
    operator: external.kind.operator,
    suspended: external.schedule.suspended,
    expressions: external.triggers.map(({ name, written, timing, compiled, progress }) => ({
      name,
      field: timing.expressionPath.join('.'),
      expression: written,
      timeZone: compiled.zone.name,
      jitterSeconds: timing.jitterSeconds ?? 0,
      handledUntil: formatOrNull(progress?.anchor),
      lastSuccess: formatOrNull(progress?.lastSuccess),
    })),
    next: forecast(external.triggers, now, EXPLAINED_SLOTS).map(toForecastSlotDocument),
  });
}

export function toOrderDocument({ driver, work }: PlannedOrder, now: Instant) {
  const { type, source, state, outcome, reason, detail, facts } = work;
  return omitUndefined({
    formatVersion: 1,
    ...toObjectDocument(apiVersionOf(type), keyOf(source.object)),
    now: formatInstant(now),
    driver: driver.id,
    /** Set if the fields below are a forecast. */
    recorded: recordedState(work),
    state,
    /** Set if the order is finished. */
    outcome,
    reason,
    detail,
    facts,
  });
}
