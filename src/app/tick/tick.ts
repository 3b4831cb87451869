import type { TickPhase } from '#analysis/telemetry/tick-record.ts';
import type { Input } from '#app/load/input.ts';
import type { Installation } from '#app/load/installation.ts';
import { hasFilters, type Selection, selectSchedules, unselectedSchedules } from '#app/load/select.ts';
import { orderFilter } from '#app/load/select-orders.ts';
import type { OpenedStore } from '#app/ports.ts';
import type { ChangeSet, ScheduleChanges } from '#core/change/change-set.ts';
import { maskText, newMask } from '#core/change/mask.ts';
import type { Driver } from '#core/kind/driver.ts';
import type { ForecastKind } from '#core/kind/forecast-kind.ts';
import type { ScheduleKind, Settings } from '#core/kind/kind.ts';
import { typesOf } from '#core/kind/types-of.ts';
import { compareDiagnostics, type Diagnostic, diagnosticsByObject } from '#core/model/diagnostic.ts';
import { type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { keyId } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { EVENT, type ResourceType } from '#core/object/resource.ts';
import { eventNamespaces } from '#core/read-plan/reading.ts';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { withForecastEntries } from '#core/reconcile/forecast-entries.ts';
import {
  type ReconcileInput,
  type Reconciliation,
  reconcile,
  withoutKnownEvents,
} from '#core/reconcile/reconcile.ts';
import { isOfShard, isOrderOfShard, type Shard } from '#core/reconcile/shard.ts';
import type { Instant } from '#core/time/instant.ts';
import { readForDrivers } from './read-for-drivers.ts';
import {
  evaluateForecastSchedules,
  observeForecastKinds,
  unreadForecastKinds,
} from './read-forecast-kinds.ts';
import type { IsSweepDue } from './read-large.ts';
import type { HistoryReading } from './read-unrecorded-runs.ts';
import { listTypes, readRelevantRuns, readSchedulesAndReferents } from './staged-read.ts';

/** A tick's decision and its input. */
export interface Tick {
  readonly observed: Observed;
  /** The objects that drivers requested by label. The self-check needs them. */
  readonly besides: readonly KubeObject[];
  readonly settings: Settings;
  readonly kinds: readonly ScheduleKind[];
  readonly drivers: readonly Driver[];
  readonly reconciliation: Reconciliation;
  readonly isSelected: (object: KubeObject) => boolean;
  /** Problems that the store found while reading. */
  readonly diagnostics: readonly Diagnostic[];
  /** A list or stored object could not be read. */
  readonly failedReads: boolean;
  /** No list could be read. */
  readonly unreachable: boolean;
  /** Schedules that were read, and not selected. */
  readonly leftOut: readonly ObjectKey[];
}

/**
 * How much a tick reads. `whole`: everything. `needed`: only the runs and events that can affect this tick.
 * `health`: trimmed copies of the latest runs. `history`: like `health`, with more runs.
 */
export type ReadMode = 'whole' | 'needed' | 'health' | 'history';

export interface TickRequest extends HistoryReading {
  readonly settings: Settings;
  readonly kinds: readonly ScheduleKind[];
  readonly drivers: readonly Driver[];
  readonly selection: Selection;
  readonly now: Instant;
  readonly installation?: Installation;
  readonly reading?: ReadMode;
  /** If given, sweeps of large lists are skipped, and their namespaces are added here. */
  readonly postponedSweeps?: Set<string>;
  /** The forecast-only kinds to include. Commands that write include none. */
  readonly forecasts?: readonly ForecastKind[];
  /** Default: all schedules. */
  readonly shard?: Shard | undefined;
  readonly onPhaseEnd?: ((phase: TickPhase) => void) | undefined;
  /** Names the schedules that need no decision, given what was read. */
  readonly skip?: (observed: Observed) => { readonly has: (schedule: KubeObject) => boolean };
  /** Additional types to read as referents. */
  readonly besides?: readonly ResourceType[];
}

function sweepsOf({ now, postponedSweeps }: TickRequest): IsSweepDue {
  return (namespace) => {
    if (!isSweepDue(namespace, now)) return false;
    postponedSweeps?.add(namespace);
    return postponedSweeps === undefined;
  };
}

/** Reads all lists, or only stage 1 if the read mode is `needed`. */
async function observe(store: OpenedStore, request: TickRequest): Promise<Observed> {
  const { kinds, drivers, settings, besides = [], reading } = request;
  if (reading === 'health' || reading === 'history')
    return (await import('./read-for-health.ts')).observeForHealth(store, request);
  if (reading === 'needed')
    return readSchedulesAndReferents(store, { kinds, drivers, sweeps: sweepsOf(request) }, settings, besides);
  const events = settings.events === 'off' ? [] : [EVENT];
  const observed = await listTypes(store, [...typesOf(kinds, drivers), ...besides, ...events]);
  if (request.installation?.state !== 'found' || !request.installation.tenant) return observed;
  // A tenant may not read every cluster-scoped referent, and needs none for a kind that it does not use.
  const unused = typesOf(kinds.filter(({ resource }) => objectsOf(observed, resource).length === 0));
  const spare = new Set(unused.filter(({ namespaced }) => !namespaced).map(typeId));
  return new Map([...observed].filter(([id, { state }]) => state !== 'unreadable' || !spare.has(id)));
}

type TickInput = ReconcileInput &
  Omit<Tick, 'reconciliation' | 'diagnostics' | 'failedReads' | 'unreachable'>;

/** Reads everything that the decision needs. */
async function readInput(store: OpenedStore, request: TickRequest): Promise<TickInput> {
  const { settings, kinds, drivers, selection, now, reading, shard } = request;
  const all = await observe(store, request);
  const first = selectSchedules(all, kinds, selection);
  const isSelected = orderFilter(all, request, selection);
  const skipped = request.skip?.(first);
  const isOwn = (object: KubeObject): boolean => isOfShard(object, shard) && !skipped?.has(object);
  const base = {
    settings,
    now,
    drivers,
    kinds,
    isSelected: (object: KubeObject) => isSelected(object) && isOrderOfShard(object, shard),
    isPartial: hasFilters(selection),
    ...((shard ?? skipped) && { isOwn }),
  };
  const needed =
    reading === 'needed'
      ? await readRelevantRuns(store, { ...base, observed: first }, sweepsOf(request))
      : { observed: first };
  const seen = { ...base, ...needed, referents: referentsOf(needed.observed) };
  return {
    ...seen,
    besides: [],
    ...(await readForDrivers(store, seen)),
    leftOut: unselectedSchedules(all, kinds, selection),
  };
}

/** Reads the store and decides. */
export async function decideTick(store: OpenedStore, request: TickRequest): Promise<Tick> {
  const input = await readInput(store, request);
  request.onPhaseEnd?.('read');
  let reconciliation = reconcile(input);
  request.onPhaseEnd?.('decide');
  const namespaces = request.reading === 'needed' ? [...eventNamespaces(reconciliation)].sort() : [];
  if (namespaces.length > 0)
    reconciliation = withoutKnownEvents(
      reconciliation,
      await store.list(EVENT, { namespaces, records: 'none' }),
    );
  request.onPhaseEnd?.('read');
  const { observed, besides, settings, kinds, drivers, isSelected, leftOut } = input;
  const diagnostics = store.diagnostics();
  const { changeSet } = reconciliation;
  const unreadable =
    changeSet.diagnostics.some(({ code }) => code === 'ListUnreadable') ||
    changeSet.schedules.some(({ verdict }) => verdict.code === 'unreadable') ||
    changeSet.works.some(({ state }) => state === 'unreadable');
  const failedReads = unreadable || diagnostics.some(({ severity }) => severity === 'error');
  const unreachable = [...observed.values()].every(({ state }) => state === 'unreadable');
  const read = { observed, besides, settings, kinds, drivers, isSelected, leftOut };
  const tick: Tick = { ...read, reconciliation, diagnostics, failedReads, unreachable };
  return unreachable && observed.size > 0 ? tick : withForecasts(tick, store, request);
}

/** Adds the requested forecast-only kinds. A list of them that cannot be read is not a failed read. */
async function withForecasts(
  tick: Tick,
  store: OpenedStore,
  { forecasts = [], selection, settings, now }: TickRequest,
): Promise<Tick> {
  if (forecasts.length === 0) return tick;
  const lists = await observeForecastKinds(store, forecasts, tick.observed);
  const observed = new Map([...tick.observed, ...lists]);
  const selectable = forecasts.filter(({ resource }) => resource.namespaced || !selection.namespaces);
  const context = { settings, now, referents: referentsOf(observed) };
  const entries = evaluateForecastSchedules(
    forecasts,
    selectSchedules(observed, forecasts, selection),
    context,
  );
  return {
    ...tick,
    observed,
    reconciliation: withForecastEntries(tick.reconciliation, entries),
    diagnostics: [...tick.diagnostics, ...unreadForecastKinds(selectable, lists)],
    unreachable: [...observed.values()].every(({ state }) => state === 'unreadable'),
    leftOut: [...tick.leftOut, ...unselectedSchedules(lists, forecasts, selection)],
  };
}

/** The change set, with the diagnostics of the manifests and the store in a stable order. */
export function wholeChangeSet({ reconciliation, diagnostics }: Tick, input: Input): ChangeSet {
  const { changeSet } = reconciliation;
  const all = [...input.diagnostics, ...diagnostics, ...changeSet.diagnostics];
  return withReasons({ ...changeSet, diagnostics: all.sort(compareDiagnostics) });
}

export function unreachableDiagnostics({ reconciliation, diagnostics }: Tick): readonly Diagnostic[] {
  return [...diagnostics, ...reconciliation.changeSet.diagnostics];
}

function isUnexplained({ verdict }: ScheduleChanges): boolean {
  return verdict.code === 'invalid' && verdict.detail === undefined;
}

/** Sets the detail of each `invalid` verdict to the object's first error. */
function withReasons(changeSet: ChangeSet): ChangeSet {
  if (!changeSet.schedules.some(isUnexplained)) return changeSet;
  const errors = diagnosticsByObject(changeSet.diagnostics.filter(({ severity }) => severity === 'error'));
  const schedules = changeSet.schedules.map((schedule): ScheduleChanges => {
    const [first, ...others] = isUnexplained(schedule) ? (errors.get(keyId(schedule.key)) ?? []) : [];
    if (first === undefined) return schedule;
    const more = others.length === 0 ? '' : `; and ${others.length} more`;
    const detail = maskText(first.what, newMask()) + more;
    return { ...schedule, verdict: { ...schedule.verdict, detail } };
  });
  return { ...changeSet, schedules };
}
