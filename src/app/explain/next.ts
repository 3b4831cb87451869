/** The use case of `next`: forecasts the upcoming slots. */

import { readSettings } from '#app/session/config/settings.ts';
import type { Input } from '#app/session/load/input.ts';
import type { RepositorySource } from '#app/session/load/manifest-source.ts';
import { loadRepository, toSource } from '#app/session/load/repository.ts';
import { distinctDiagnostics } from '#app/session/load/repository-diagnostics.ts';
import { type Call, type Loaded, resolveNow } from '#app/session/load/session.ts';
import { targetsWith } from '#app/session/load/targets.ts';
import type { CommonOptions, Optional } from '#app/session/options.ts';
import {
  distinctNotices,
  invalidOptions,
  type Notice,
  notice,
  type UseCaseResult,
} from '#app/session/result.ts';
import { openDisplayZone } from '#app/tick/select/display-zone.ts';
import { scheduleOnlyTickOptions, withAllSchedules } from '#app/tick/select/find-schedule.ts';
import { matchesRef, parseScheduleFilter } from '#app/tick/select/object-ref.ts';
import { type EvaluateOptions, resultStatusOfReads } from '#app/tick/tick.ts';
import { hashNamespaceNotes } from '#core/checks/hash-namespace.ts';
import { type ForecastWindow, forecastSchedules, type ScheduleForecast } from '#core/forecast/forecast.ts';
import { toForecastDocument } from '#core/forecast/forecast-document.ts';
import { type Diagnostic, isError } from '#core/model/diagnostic.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { formatLocal, offsetAt, type Zone } from '#core/time/zone.ts';

/** One week of a schedule that fires every minute. */
export const MAX_SLOTS_IN_WINDOW = 10_080;

/** Each listed slot takes about 2 KiB of memory. */
const MAX_LISTED_SLOTS = 250_000;

export type NextOptions = CommonOptions &
  Optional<{
    /** `KIND/NAME`. Default: all schedules. */
    schedule: string;
    /** Slots per schedule. Default: 5, or all slots in the window. */
    count: number;
    windowSeconds: number;
    /** The zone of each slot's `local` and `offset`. It moves no slot. Default: the schedule's zone. */
    timeZone: string;
  }>;

export interface NextResult extends UseCaseResult<ReturnType<typeof toForecastDocument>> {
  readonly forecasts: ReturnType<typeof forecastSchedules>;
  readonly now: Instant;
}

export function windowOf({ count, windowSeconds }: NextOptions, now: Instant): ForecastWindow {
  // One slot over the limit is enough to reject the list.
  const most = count === undefined ? undefined : Math.min(count, MAX_LISTED_SLOTS + 1);
  if (windowSeconds === undefined) return { count: most ?? 5 };
  return { count: most ?? MAX_SLOTS_IN_WINDOW, upTo: instant(now + windowSeconds) };
}

export function checkListedSlots(slots: number): void {
  if (slots > MAX_LISTED_SLOTS)
    throw invalidOptions(
      `the list would have more than ${MAX_LISTED_SLOTS} slots: ask for a lower count, a shorter period or fewer schedules`,
    );
}

/** Forecasts each cluster or overlay by itself, and lists them together. */
async function nextInRepository(
  { ports, options }: Call<NextOptions>,
  source: RepositorySource,
): Promise<NextResult> {
  const settings = await readSettings(ports, options, 'manifests');
  const registry = { ...ports, forecastKinds: settings.forecastKinds };
  const ref = options.schedule === undefined ? undefined : parseScheduleFilter(registry, options.schedule);
  const { targets, unresolved, diagnostics } = await loadRepository(ports, source, settings, options);
  const now = resolveNow(ports, options);
  const named = targets.filter(
    ({ objects }) => ref && objects.some(({ object }) => matchesRef(keyOf(object), ref)),
  );
  const atOneTime = { ...options, now: new Date(now * 1000) };
  const results: NextResult[] = [];
  for (const target of targetsWith(named.length > 0 ? named : targets, ref?.name || undefined, options)) {
    const manifests = toSource(target, results.length === 0 ? diagnostics : [], true);
    const result = await next({ ports, ref: { kind: 'directory', manifests }, options: atOneTime });
    results.push({ ...result, forecasts: result.forecasts.map((one) => ({ ...one, target: target.name })) });
  }
  const forecasts = results.flatMap((result) => result.forecasts);
  const failedReads = results.some((result) => result.failedReads);
  const failure = forecasts.length === 0 ? 'failed' : 'partial';
  return {
    status: failedReads ? failure : 'complete',
    failedReads,
    diagnostics: distinctDiagnostics(results.flatMap((result) => result.diagnostics)),
    notices:
      forecasts.length === 0
        ? (results[0]?.notices ?? [])
        : distinctNotices(results.filter((one) => one.forecasts.length > 0)),
    forecasts,
    now,
    document: () => ({ ...toForecastDocument(forecasts, now), unresolved }),
  };
}

function shownIn(zone: Zone, schedule: ScheduleForecast): ScheduleForecast {
  const slots = schedule.slots.map((one) => ({
    ...one,
    local: formatLocal(zone, one.slot),
    offset: offsetAt(zone, one.slot),
  }));
  return { ...schedule, slots, displayZone: zone };
}

/** Reads the manifests, because the store has already given its objects a namespace. */
function guessedHashNotices({ objects }: Input, forecasts: readonly ScheduleForecast[]): readonly Notice[] {
  const shown = new Set(forecasts.map(({ key }) => key.name));
  const [note] = objects.flatMap(({ object }) =>
    shown.has(object.metadata.name) ? hashNamespaceNotes(object) : [],
  );
  return note === undefined ? [] : [notice(`${note.what}; ${note.fix}`)];
}

/** An unknown key that stops its schedule has an error, which includes the text of its warning. */
function withoutRepeatedKeys(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const errors = diagnostics.filter(isError);
  return diagnostics.filter(
    ({ code, object, what }) =>
      code !== 'UnknownKey' ||
      !errors.some((one) => one.what.includes(`${what};`) && sameValue(one.object, object)),
  );
}

/** Forecasts upcoming slots. */
export async function next(call: Call<NextOptions>): Promise<NextResult> {
  const { ref: store, options } = call;
  const zone = options.timeZone === undefined ? undefined : openDisplayZone(options.timeZone);
  if (store.kind === 'directory' && store.manifests.kind === 'repository' && store.state === undefined)
    return nextInRepository(call, store.manifests);
  const overrides = (loaded: Loaded): EvaluateOptions => ({
    ...scheduleOnlyTickOptions(loaded),
    // Future slots need no more runs than a tick reads, and no sweep.
    ...(store.kind === 'cluster' && { reading: 'needed', postponedSweeps: new Set() }),
  });
  return withAllSchedules({ ...call, overrides }, (evaluation, changeSet) => {
    const { tick, now } = evaluation;
    let listed = 0;
    const own = changeSet.schedules.flatMap((schedule) => {
      const one = { ...tick.reconciliation, changeSet: { ...changeSet, schedules: [schedule] } };
      const found = forecastSchedules(one, windowOf(options, now));
      listed += found[0]?.slots.length ?? 0;
      checkListedSlots(listed);
      return found;
    });
    evaluation.notices.push(...guessedHashNotices(evaluation.input, own));
    const forecasts = zone === undefined ? own : own.map((schedule) => shownIn(zone, schedule));
    return {
      status: resultStatusOfReads(evaluation),
      diagnostics: withoutRepeatedKeys(changeSet.diagnostics),
      forecasts,
      now,
      document: () => toForecastDocument(forecasts, now),
    };
  });
}
