import { toCoverageRowDocument } from '#analysis/coverage/coverage-document.ts';
import { toObjectDocument } from '#core/change/change-document.ts';
import { toDiagnosticDocument } from '#core/change/diagnostic-document.ts';
import { toKeyDocument } from '#core/change/key-document.ts';
import type { ObjectDocument } from '#core/change/schema-parts.ts';
import { toVerdictDocument } from '#core/change/verdict-document.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { Diff, ReferentDiff, ScheduleDiff, Tripped } from './diff.ts';
import type { DiffDocument, ScheduleDiffDocument } from './diff-schema.ts';
import type { Firing } from './firings.ts';
import type { PeakMinute } from './peaks.ts';

function toFiring({ slot, until }: Firing): ScheduleDiffDocument['firings']['added'][number] {
  return { slot: formatInstant(slot), ...(until === undefined ? {} : { until: formatInstant(until) }) };
}

function toPeak(peak: PeakMinute | undefined): DiffDocument['peaks'][number]['before'] {
  return peak === undefined ? null : { at: formatInstant(peak.at), starts: peak.starts };
}

function optional<K extends string>(name: K, at: Instant | undefined): Partial<Record<K, string>> {
  return at === undefined ? {} : ({ [name]: formatInstant(at) } as Partial<Record<K, string>>);
}

function toMerge({
  firesNow,
  noLongerFires,
  cancels,
  prunes,
  holds,
  releases,
}: ScheduleDiff['merge']): ScheduleDiffDocument['merge'] {
  return {
    ...(firesNow && {
      firesNow: {
        slot: formatInstant(firesNow.slot),
        lateSeconds: firesNow.lateSeconds,
        cause: firesNow.cause,
        runs: firesNow.runs.map(toKeyDocument),
        extra: firesNow.extra,
        ...optional('startsBy', firesNow.startsBy),
        ...optional('lapsesAt', firesNow.lapsesAt),
      },
    }),
    ...optional('noLongerFires', noLongerFires),
    cancels: cancels.map(toKeyDocument),
    prunes: prunes.map(toKeyDocument),
    ...optional('holds', holds),
    ...optional('releases', releases),
  };
}

function editsOf({
  target,
  place,
  broken,
  mended,
  fields,
}: ScheduleDiff | ReferentDiff): Pick<
  ScheduleDiffDocument,
  'target' | 'place' | 'broken' | 'mended' | 'fields'
> {
  return {
    ...(target === undefined ? {} : { target }),
    ...(place === undefined ? {} : { place }),
    broken: broken.map(toDiagnosticDocument),
    mended: mended.map(toDiagnosticDocument),
    fields: fields.map(({ namedPath: _namedPath, ...field }) => field),
  };
}

function defined<T extends object>(value: T): { [K in keyof T]: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(value).filter(([, one]) => one !== undefined)) as never;
}

function named(type: ReferentDiff['type'], key: ObjectKey): ObjectDocument {
  return toObjectDocument(apiVersionOf(type), key);
}

function toSchedule(one: ScheduleDiff): ScheduleDiffDocument {
  const {
    type,
    key,
    change,
    unknown,
    before,
    after,
    runsBefore,
    runsAfter,
    firings,
    merge,
    clockChanges,
    neverFires,
    acknowledged,
  } = one;
  return {
    ...named(type, key),
    change,
    ...(one.renamedFrom && { renamedFrom: toKeyDocument(one.renamedFrom) }),
    ...(one.renamedTo && { renamedTo: toKeyDocument(one.renamedTo) }),
    ...(unknown === undefined ? {} : { unknown }),
    ...(one.undeployed === undefined ? {} : { undeployed: one.undeployed }),
    ...(one.condition === undefined ? {} : { condition: one.condition }),
    ...(before === undefined ? {} : { before: toVerdictDocument(before) }),
    ...(after === undefined ? {} : { after: toVerdictDocument(after) }),
    runsBefore,
    runsAfter,
    firings: {
      ...firings,
      added: firings.added.map(toFiring),
      removed: firings.removed.map(toFiring),
      moved: firings.moved.map(({ from, to }) => ({ from: toFiring(from), to: toFiring(to) })),
    },
    merge: toMerge(merge),
    clockChanges: clockChanges.map(({ at, ...rest }) => ({ at: formatInstant(at), ...rest })),
    neverFires,
    acknowledged,
    ...editsOf(one),
  };
}

export function toDiffDocument(comparison: Diff, tripped: readonly Tripped[]): DiffDocument {
  const {
    now,
    until,
    schedules,
    referents,
    peaks,
    broken,
    coverage = [],
    accepted = [],
    objects = [],
    blocked = [],
    deletions = [],
    ...rest
  } = comparison;
  return {
    ...rest,
    now: formatInstant(now),
    until: formatInstant(until),
    peaks: peaks.map(({ lane, before, after }) => ({
      ...(lane === undefined ? {} : { lane: toKeyDocument(lane) }),
      before: toPeak(before),
      after: toPeak(after),
    })),
    schedules: schedules.map(toSchedule),
    referents: referents.map((one) => ({
      ...named(one.type, one.key),
      change: one.change,
      prunes: one.prunes.map(toKeyDocument),
      ...editsOf(one),
    })),
    broken: broken.map(toDiagnosticDocument),
    unresolved: comparison.unresolved.map(({ object, ...entry }) => ({
      ...entry,
      ...(object === undefined ? {} : { object: toKeyDocument(object) }),
    })),
    ...(coverage.length > 0 && {
      coverage: coverage.map((one) => ({ change: one.change, ...toCoverageRowDocument(one, now) })),
    }),
    ...(objects.length > 0 && {
      objects: objects.map(({ apiVersion, key, isNew: _isNew, ...result }) => ({
        ...toObjectDocument(apiVersion, key),
        ...defined(result),
      })),
    }),
    ...(blocked.length > 0 && { blocked: blocked.map(toKeyDocument) }),
    ...(deletions.length > 0 && {
      deletions: deletions.map(({ key, isCertain, isDeclared: _isDeclared, ...one }) => ({
        object: toKeyDocument(key),
        certain: isCertain,
        ...defined(one),
      })),
    }),
    ...(accepted.length > 0 && {
      accepted: accepted.map(({ guard, schedules: keys, commit }) => ({
        guard: guard.name,
        schedules: keys.map(toKeyDocument),
        commit,
      })),
    }),
    tripped: tripped.map(({ guard, schedules: keys, trailers }) => ({
      guard: guard.name,
      ...(guard.name === 'peak' ? { above: guard.above } : {}),
      schedules: keys.map(toKeyDocument),
      trailers,
    })),
  };
}
