import { lastSuccessOf } from '#analysis/history/summary.ts';
import { type Decided, latenessRuleOf } from '#analysis/past/due-slots.ts';
import type { PastSource } from '#analysis/past/past-slots.ts';
import { timingOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import { triggersOf } from '#core/forecast/entries.ts';
import { forecast } from '#core/forecast/forecast.ts';
import { isHandedOver } from '#core/kind/handover.ts';
import type { Schedule } from '#core/kind/kind.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import type { Run } from '#core/run/phase.ts';
import { zoneInPrefix } from '#core/slot/prefix.ts';
import type { Timing } from '#core/slot/timing.ts';
import { zoneNameProblem } from '#core/time/zone-name.ts';
import { lastRun, lastSuccess, manualAndActiveRuns } from './explain-runs.ts';
import { explainDue, explainPrevious } from './explain-slots.ts';
import type { Explanation, RulesExplanation, TimingExplanation, ZoneOrigin } from './explanation.ts';

const SLOTS = 5;
const EVENTS = 5;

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

function explainRules(decided: Decided): RulesExplanation {
  const { suspendedSlots, heldSlots } = decided.entry.kind.rules;
  const { concurrency, history } = decided.entry.schedule;
  return { concurrency, ...latenessRuleOf(decided), suspendedSlots, heldSlots, history };
}

/** Lists the runs and workloads that Replace would delete. */
function replaced({ decision }: Entry): readonly string[] {
  if (decision.state !== 'fire') return [];
  return decision.victims.map(({ key }) => `${key.kind} ${key.name}`);
}

/**
 * Explains a schedule's timing, runs and verdict.
 * @param manualRuns those that the schedule does not own, and that do not affect its decision
 */
export function explain(source: PastSource<Entry>, manualRuns: readonly Run[] = []): Explanation {
  const { entry, verdict, now, history, events = [] } = source;
  const { schedule, runs, proved, decision } = entry;
  const timing = timingOf(decision);
  return {
    apiVersion: schedule.object.apiVersion,
    key: keyOf(schedule.object),
    now,
    suspended: schedule.suspended,
    ...(isHandedOver(entry.kind, schedule.object) && { handedOverFrom: entry.kind.rules.otherWriter }),
    timing: explainTiming(entry, timing),
    rules: explainRules(source),
    retention: [],
    anchor: { at: schedule.pin?.at ?? schedule.anchor, from: schedule.anchorFrom },
    proved,
    lastRun: lastRun(runs),
    lastSuccess: lastSuccess((history && lastSuccessOf(history)) ?? schedule.recordedSuccess, runs),
    failures: schedule.recordedFailures,
    ...manualAndActiveRuns([...runs, ...manualRuns]),
    owed: explainDue(source),
    verdict,
    removed: [...replaced(entry), ...entry.removed.map(({ object }) => object.metadata.name)],
    events: events.slice(0, EVENTS),
    previous: explainPrevious(source),
    next: forecast(triggersOf(entry), now, { count: SLOTS }),
    mayDiffer: verdict.code === 'observed' ? schedule.foretell(decision, now) : [],
  };
}
