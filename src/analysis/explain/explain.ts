import { timingOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import { triggersOf } from '#core/forecast/entries.ts';
import { forecast, pastSlots } from '#core/forecast/forecast.ts';
import { isHandedOver } from '#core/kind/handover.ts';
import type { Schedule } from '#core/kind/kind.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { zoneInPrefix } from '#core/slot/prefix.ts';
import type { Timing } from '#core/slot/timing.ts';
import type { Instant } from '#core/time/instant.ts';
import { zoneNameProblem } from '#core/time/zone-name.ts';
import { withAbsences } from './explain-absence.ts';
import { dueSlots } from './explain-due.ts';
import { lastRun, lastSuccess, manualAndActiveRuns, withRuns } from './explain-runs.ts';
import type { Explanation, RulesExplanation, TimingExplanation, ZoneOrigin } from './explanation.ts';

const SLOTS = 5;

function zoneOrigin({ object, timing }: Schedule): ZoneOrigin {
  if (timing.zoneFrom !== undefined) return { from: 'referent', words: timing.zoneFrom };
  if (zoneInPrefix(timing.expression, timing.dialect) !== undefined) return { from: 'prefix' };
  const spec: JsonObject = object.spec === undefined ? {} : { spec: object.spec };
  const path = timing.zonePath;
  const written = path !== timing.expressionPath && typeof valueAt(spec, path) === 'string';
  return written ? { from: 'field', path } : { from: 'default' };
}

function explainTiming({ schedule, range }: Entry, timing: Timing | undefined): TimingExplanation {
  const {
    expression,
    dialect,
    zone,
    dst = 'clean',
    jitterSeconds = 0,
    jitterFrom,
    refused,
  } = schedule.timing;
  const isHashed = range === undefined && timing?.seeded === true && /(?:^|\s)H(?:\s|$)/.test(expression);
  const zoneName = timing?.zone.name ?? zoneInPrefix(expression, dialect) ?? zone;
  return {
    expression,
    resolved: isHashed ? timing.resolved : undefined,
    zone: timing?.zone,
    zoneName,
    zoneProblem: timing === undefined ? zoneNameProblem(zoneName)?.what : undefined,
    zoneOrigin: zoneOrigin(schedule),
    refused,
    dst: timing?.dst ?? dst,
    jitterSeconds,
    jitterFrom,
    provisional: range !== undefined,
  };
}

function explainRules({ kind, schedule }: Entry, graceSeconds: number): RulesExplanation {
  const { exactlyOnDeadline, suspendedSlots, heldSlots } = kind.rules;
  const { concurrency, deadlineSeconds, history } = schedule;
  return {
    concurrency,
    deadlineSeconds,
    graceSeconds,
    exactlyOnDeadline,
    suspendedSlots,
    heldSlots,
    history,
  };
}

/** Lists the runs and workloads that Replace would delete. */
function replaced({ decision }: Entry): readonly string[] {
  if (decision.state !== 'fire') return [];
  return decision.victims.map(({ key }) => `${key.kind} ${key.name}`);
}

/**
 * Explains a schedule's timing, runs and verdict.
 * @param graceSeconds the tick's grace period, which does not apply to observed schedules
 */
export function explain(entry: Entry, verdict: Verdict, now: Instant, graceSeconds: number): Explanation {
  const { schedule, runs, proved, decision } = entry;
  const timing = timingOf(entry.decision);
  const rules = explainRules(entry, verdict.code === 'observed' ? 0 : graceSeconds);
  const owed =
    timing === undefined ? undefined : dueSlots({ timing, schedule, runs, proved, verdict, now, rules });
  return {
    apiVersion: schedule.object.apiVersion,
    key: keyOf(schedule.object),
    now,
    suspended: schedule.suspended,
    ...(isHandedOver(entry.kind, schedule.object) && { handedOverFrom: entry.kind.rules.otherWriter }),
    timing: explainTiming(entry, timing),
    rules,
    retention: [],
    anchor: { at: schedule.pin?.at ?? schedule.anchor, from: schedule.anchorFrom },
    proved,
    lastRun: lastRun(runs),
    lastSuccess: lastSuccess(schedule.recordedSuccess, runs),
    failures: schedule.recordedFailures,
    ...manualAndActiveRuns(runs),
    owed,
    verdict,
    removed: [...replaced(entry), ...entry.removed.map(({ object }) => object.metadata.name)],
    events: [],
    previous: triggersOf(entry).flatMap((trigger) =>
      trigger.range
        ? []
        : withAbsences(withRuns(pastSlots(trigger, now, SLOTS), runs), { schedule, runs, owed }),
    ),
    next: forecast(triggersOf(entry), now, { count: SLOTS }),
    mayDiffer: verdict.code === 'observed' ? schedule.foretell(decision, now) : [],
  };
}
