/** Finds a schedule by name in a tick's decision. */

import { withStoredHistory } from '#app/session/history/command-history.ts';
import type { Call, Loaded } from '#app/session/load/session.ts';
import type { CommonOptions, Optional } from '#app/session/options.ts';
import { didYouMean, MinutehandError, rejected, type UseCaseResult } from '#app/session/result.ts';
import type { EvaluateOptions, Evaluation, TickRequest } from '#app/tick/tick.ts';
import { withEvaluation } from '#app/tick/with-evaluation.ts';
import type { ChangeSet, ScheduleChanges } from '#core/change/change-set.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { diagnosticsForName, isError } from '#core/model/diagnostic.ts';
import { objectsOf, typeId } from '#core/model/observed.ts';
import { compareKeys, keyId, keyOf, keyText } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { configKeyOf } from '#core/text/config-key.ts';
import { plural } from '#core/text/plural.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { checkContextNamespace, preferContextNamespace } from './context-namespace.ts';
import { ambiguousName, kindNames, matchesRef, type ObjectRef, parseScheduleFilter } from './object-ref.ts';

export interface FoundSchedule {
  readonly kind: ScheduleKind;
  readonly source: SourcedObject;
  readonly changes: ScheduleChanges;
}

function notFoundMessage(
  { ports, tick, config, origin, changeSet: { schedules, diagnostics } }: Evaluation,
  ref: ObjectRef,
): string {
  const unselected = tick.leftOut.filter((key) => matchesRef(key, ref)).sort(compareKeys);
  const names = schedules
    .filter(({ key }) => ref.types.some(({ kind }) => kind === key.kind))
    .map(({ key }) => key.name);
  const isAbsent = ref.types.every((type) => tick.observed.get(typeId(type))?.state === 'absent');
  return [
    `no ${kindNames(ref)} named ${ref.name} was found`,
    diagnostics.some(({ code }) => code === 'ListUnreadable') ? ' in the lists that could be read' : '',
    schedules.length === 0 ? '' : ` (${plural(schedules.length, 'schedule')})`,
    unselected.length === 0
      ? didYouMean(ref.name, names)
      : `; excluded by the namespace or selector: ${unselected.map(keyText).join(', ')}`,
    isAbsent && origin === 'cluster' ? '; the cluster lacks its CRD' : '',
    ...ports.kinds
      .filter((kind) => ref.types.includes(kind.resource) && config.modes[kind.id] === 'off')
      .map(({ id }) => `; the configuration sets ${configKeyOf(id)}: off`),
  ].join('');
}

/** Narrows the change set and its diagnostics to the named schedules. Throws if there is none. */
export function findSchedules(evaluation: Evaluation, ref: ObjectRef | undefined): ChangeSet {
  const { changeSet } = evaluation;
  if (ref === undefined) return changeSet;
  const matches = changeSet.schedules.filter(({ key }) => matchesRef(key, ref));
  if (ref.name === '') {
    const diagnostics = changeSet.diagnostics.filter(({ object }) => !object || matchesRef(object, ref));
    return { ...changeSet, schedules: matches, diagnostics };
  }
  const schedules = preferContextNamespace(evaluation, matches);
  const related = diagnosticsForName(changeSet.diagnostics, ref.name);
  if (schedules.length === 0)
    throw new MinutehandError('NotFound', notFoundMessage(evaluation, ref), related);
  const ids = new Set(schedules.map(({ key }) => keyId(key)));
  const diagnostics = related.filter(({ object }) => object === undefined || ids.has(keyId(object)));
  return { ...changeSet, schedules, diagnostics };
}

function onlyMatch(evaluation: Evaluation, ref: ObjectRef): ScheduleChanges {
  const { schedules } = findSchedules(evaluation, ref);
  if (schedules[0] === undefined || schedules.length > 1) throw ambiguousName(schedules, 'schedules');
  return schedules[0];
}

/** Throws unless exactly one schedule matches. */
export function findSchedule(evaluation: Evaluation, ref: ObjectRef): ScheduleChanges {
  const schedule = onlyMatch(evaluation, ref);
  checkContextNamespace(evaluation, [schedule.key]);
  return schedule;
}

/** Like `findSchedule`, for all names of a call. It returns each schedule once. */
export function findEachSchedule(
  evaluation: Evaluation,
  refs: readonly ObjectRef[],
): readonly ScheduleChanges[] {
  const schedules = [...new Set(refs.map((ref) => onlyMatch(evaluation, ref)))];
  checkContextNamespace(
    evaluation,
    schedules.map(({ key }) => key),
  );
  return schedules;
}

/** Like `findSchedule`, and also returns the stored object. */
export function findStoredSchedule(evaluation: Evaluation, ref: ObjectRef): FoundSchedule {
  return storedSchedule(evaluation, findSchedule(evaluation, ref));
}

/** Throws if the stored object cannot be read. */
export function storedSchedule({ tick, diagnostics }: Evaluation, changes: ScheduleChanges): FoundSchedule {
  const kind = tick.kinds.find(({ resource }) => typeId(resource) === typeId(changes.type));
  const source =
    kind &&
    objectsOf(tick.observed, kind.resource).find(({ object }) => keyId(keyOf(object)) === keyId(changes.key));
  if (kind !== undefined && source !== undefined) return { kind, source, changes };
  throw rejected('the stored state of the schedule cannot be read', diagnostics.filter(isError));
}

interface ListingCall extends Call {
  /** `schedule` is `KIND/NAME`, and limits which forecast-only kinds are read. */
  readonly options: CommonOptions & Optional<{ schedule: string }>;
  readonly overrides?: (loaded: Loaded) => EvaluateOptions;
  /** Also reads the run history. */
  readonly readsHistory?: true;
}

/** Evaluates a store with its forecast-only kinds. The default scope is `forecast`. */
export async function withAllSchedules<R extends UseCaseResult>(
  { options: { schedule, ...options }, overrides, readsHistory, ...call }: ListingCall,
  use: (evaluation: Evaluation, changeSet: ChangeSet) => R | Promise<R>,
): Promise<R> {
  const refIn = ({ ports, forecastKinds }: Loaded): ObjectRef | undefined =>
    schedule === undefined ? undefined : parseScheduleFilter({ ...ports, forecastKinds }, schedule);
  return withEvaluation(
    { scope: 'forecast', ...call, options, focus: schedule?.split('/')[1] },
    (evaluation) => use(evaluation, findSchedules(evaluation, refIn(evaluation))),
    async (session) => [
      readsHistory ? await withStoredHistory(session) : session,
      { ...kindsFor(session, refIn(session)), ...overrides?.(session) },
    ],
  );
}

/** On a cluster, a named schedule needs only the lists of its own kind, so that others need not be readable. */
export function kindsFor(loaded: Loaded, ref: ObjectRef | undefined): EvaluateOptions {
  const forecasts = loaded.forecastKinds.filter(({ resource }) => ref?.types.includes(resource) !== false);
  // An operator may run its schedule through a CronJob, or inherit from the referents of its other kinds.
  const isRelated = ({ resource, run }: ScheduleKind): boolean =>
    ref?.types.includes(resource) === true ||
    forecasts.some((one) => run === JOB || one.resource.group === resource.group);
  const kinds = loaded.kinds.filter(isRelated);
  if (ref === undefined || loaded.ref.kind !== 'cluster' || kinds.length === 0) return { forecasts };
  const drivers = loaded.drivers.filter(({ orders }) => kinds.some(({ run }) => orders.includes(run)));
  return { forecasts, kinds, drivers };
}

/** Slots and health depend on schedules and runs alone, not on drivers, events, retention or budgets. */
export function scheduleOnlyTickOptions({
  settings,
  installation,
}: Loaded): Pick<TickRequest, 'drivers' | 'settings' | 'mayHaveBudget'> {
  const { maxCreates, maxCreatesPerLane, maxDeletes: _deletes, ...rest } = settings;
  const mayHaveBudget = (maxCreates ?? maxCreatesPerLane) !== undefined || installation.state === 'several';
  return { drivers: [], settings: { ...rest, events: 'off', retention: {} }, mayHaveBudget };
}
