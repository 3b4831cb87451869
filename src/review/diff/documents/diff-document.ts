import { toObjectDocument } from '#core/change/change-document.ts';
import { toDiagnosticDocument } from '#core/change/diagnostic-document.ts';
import { toKeyDocument } from '#core/change/key-document.ts';
import { toVerdictDocument } from '#core/change/verdict-document.ts';
import { toUnresolved } from '#core/model/unresolved.ts';
import { omitUndefined, unlessEmpty } from '#core/object/omit-undefined.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { formatIfSet, formatInstant } from '#core/time/instant.ts';
import { toCoverageRowDocument } from '#review/coverage/coverage-document.ts';
import type { Firing } from '#review/diff/compare/firings/firings.ts';
import type { PeakMinute } from '#review/diff/compare/firings/peaks.ts';
import type { Diff, ReferentDiff, ScheduleDiff, Tripped } from '#review/diff/diff.ts';
import { isRelevant } from '#review/diff/relevance.ts';
import type { DiffDocument, ScheduleDiffDocument } from './diff-schema.ts';

const MAX_KEYS = 20;

function toFiring({ slot, until }: Firing): ScheduleDiffDocument['firings']['added'][number] {
  return omitUndefined({ slot: formatInstant(slot), until: formatIfSet(until) });
}

function toPeak(peak: PeakMinute | undefined): DiffDocument['peaks'][number]['before'] {
  return peak === undefined ? null : { at: formatInstant(peak.at), starts: peak.starts };
}

function toMerge({ firesNow, gap, ...merge }: ScheduleDiff['merge']): ScheduleDiffDocument['merge'] {
  return omitUndefined({
    firesNow:
      firesNow &&
      omitUndefined({
        slot: formatInstant(firesNow.slot),
        lateSeconds: firesNow.lateSeconds,
        cause: firesNow.cause,
        runs: firesNow.runs.map(toKeyDocument),
        extra: firesNow.extra,
        startsBy: formatIfSet(firesNow.startsBy),
        lapsesAt: formatIfSet(firesNow.lapsesAt),
      }),
    gap:
      gap &&
      omitUndefined({
        from: formatInstant(gap.from),
        to: formatInstant(gap.to),
        beforeSeconds: gap.beforeSeconds,
        ...gap.mistake,
      }),
    noLongerFires: formatIfSet(merge.noLongerFires),
    cancels: merge.cancels.map(toKeyDocument),
    prunes: merge.prunes.map(toKeyDocument),
    holds: formatIfSet(merge.holds),
    releases: formatIfSet(merge.releases),
  });
}

type Edits = Pick<ScheduleDiffDocument, 'target' | 'place' | 'broken' | 'mended' | 'fields'>;

function editsOf({ target, place, broken, fixed, fields }: ScheduleDiff | ReferentDiff): Edits {
  return omitUndefined({
    target,
    place,
    broken: broken.map(toDiagnosticDocument),
    mended: fixed.map(toDiagnosticDocument),
    fields: fields.map(({ namedPath: _namedPath, ...field }) => field),
  });
}

function toSchedule({
  firings,
  later,
  concurrencyGroup: group,
  ...one
}: ScheduleDiff): Omit<ScheduleDiffDocument, keyof Edits> {
  return omitUndefined({
    ...toObjectDocument(apiVersionOf(one.type), one.key),
    change: one.change,
    renamedFrom: one.renamedFrom && toKeyDocument(one.renamedFrom),
    renamedTo: one.renamedTo && toKeyDocument(one.renamedTo),
    unknown: one.unknown,
    undeployed: one.undeployed,
    condition: one.condition,
    before: one.before && toVerdictDocument(one.before),
    after: one.after && toVerdictDocument(one.after),
    runsBefore: one.runsBefore,
    runsAfter: one.runsAfter,
    firings: {
      ...firings,
      added: firings.added.map(toFiring),
      removed: firings.removed.map(toFiring),
      moved: firings.moved.map(({ from, to }) => ({ from: toFiring(from), to: toFiring(to) })),
    },
    later: later && {
      slot: formatInstant(later.slot),
      change: later.change,
      ...(later.oppositeSlot !== undefined && { oppositeSlot: formatInstant(later.oppositeSlot) }),
      before: later.before,
      after: later.after,
    },
    concurrencyGroup: group && { ...group, members: group.members.map(toKeyDocument) },
    first: one.predecessor,
    handover: one.handover,
    merge: toMerge(one.merge),
    clockChanges: one.clockChanges.map(({ at, ...rest }) =>
      omitUndefined({ at: formatInstant(at), ...rest }),
    ),
    neverFires: one.neverFires,
    acknowledged: one.acknowledged,
  });
}

export function toDiffDocument(comparison: Diff, tripped: readonly Tripped[]): DiffDocument {
  const { formatVersion, basis, base, head, totals, days, unresolved, now } = comparison;
  const { coverage = [], accepted = [], objects = [], blocked = [], deletions = [] } = comparison;
  return omitUndefined({
    formatVersion,
    basis,
    base,
    head,
    totals,
    days,
    relevant: isRelevant(comparison, tripped),
    unresolved: unresolved.map((one) => {
      const { change, versionOnly, values, keys, touchesSchedule } = one;
      const object = one.object && toKeyDocument(one.object);
      return omitUndefined({
        ...toUnresolved(one),
        change,
        versionOnly,
        values,
        keys: keys.slice(0, MAX_KEYS),
        touchesSchedule,
        object,
      });
    }),
    now: formatInstant(now),
    until: formatInstant(comparison.until),
    peaks: comparison.peaks.map(({ lane, before, after }) =>
      omitUndefined({ lane: lane && toKeyDocument(lane), before: toPeak(before), after: toPeak(after) }),
    ),
    schedules: comparison.schedules.map((one) => ({ ...toSchedule(one), ...editsOf(one) })),
    referents: comparison.referents.map((one) => ({
      ...toObjectDocument(apiVersionOf(one.type), one.key),
      change: one.change,
      prunes: one.prunes.map(toKeyDocument),
      ...editsOf(one),
    })),
    broken: comparison.broken.map(toDiagnosticDocument),
    coverage: unlessEmpty(coverage)?.map((one) => ({
      change: one.change,
      ...toCoverageRowDocument(one, now),
    })),
    objects: unlessEmpty(objects)?.map(({ apiVersion, key, isNew: _isNew, ...result }) =>
      omitUndefined({ ...toObjectDocument(apiVersion, key), ...result }),
    ),
    blocked: unlessEmpty(blocked)?.map(toKeyDocument),
    deletions: unlessEmpty(deletions)?.map(({ key, isCertain, isDeclared: _isDeclared, ...one }) =>
      omitUndefined({ object: toKeyDocument(key), certain: isCertain, ...one }),
    ),
    accepted: unlessEmpty(accepted)?.map(({ guard, schedules, commit }) => ({
      guard: guard.name,
      schedules: schedules.map(toKeyDocument),
      commit,
    })),
    tripped: tripped.map(({ guard, schedules, trailers }) => ({
      guard: guard.name,
      ...(guard.name === 'peak' && { above: guard.above }),
      schedules: schedules.map(toKeyDocument),
      trailers,
    })),
  });
}
