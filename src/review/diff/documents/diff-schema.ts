import * as z from 'zod/mini';
import {
  count,
  type DocumentOf,
  described,
  diagnostic,
  fieldDiff,
  objectKey,
  objectRef,
  place,
  published,
  time,
  verdict,
} from '#core/change/schema-parts.ts';
import { UNDEPLOYED_REASONS } from '#core/model/undeployed.ts';
import { UNRESOLVED_REASONS } from '#core/model/unresolved.ts';
import { COVERAGE_CHANGES } from '#review/coverage/changes.ts';
import { coverageRowShape } from '#review/coverage/coverage-schema.ts';
import { DELETION_EFFECTS } from '#review/diff/compare/data-loss/deleted-objects.ts';
import { FIRES_NOW_CAUSES } from '#review/diff/compare/on-merge/fires-now.ts';
import { GAP_EFFECTS } from '#review/diff/compare/on-merge/run-gap.ts';
import { GUARD_NAMES, OBJECT_CHANGES, STATUS_BASES, TOTAL_NAMES } from '#review/diff/diff.ts';
import { OUTCOMES } from '#review/merge/outcomes.ts';

function firstName() {
  return z.strictObject({ kind: z.enum(['CronJob', 'Plan']), name: z.string() });
}

function days() {
  return z.array(z.strictObject({ day: z.iso.date(), before: count(), after: count() }));
}

function firings() {
  const firing = z.strictObject({ slot: time(), until: z.optional(time()) });
  return z.strictObject({
    before: count(),
    after: count(),
    added: z.array(firing),
    removed: z.array(firing),
    moved: z.array(z.strictObject({ from: firing, to: firing })),
    days: days(),
  });
}

function merge() {
  const firesNow = z.strictObject({
    slot: time(),
    lateSeconds: count(),
    cause: z.enum(FIRES_NOW_CAUSES),
    runs: z.array(objectKey()),
    extra: z.boolean(),
    startsBy: z.optional(time()),
    lapsesAt: z.optional(time()),
  });
  const gap = z.strictObject({
    from: time(),
    to: time(),
    beforeSeconds: count(),
    effect: z.optional(z.enum(GAP_EFFECTS)),
    fix: z.optional(z.string()),
  });
  return z.strictObject({
    firesNow: z.optional(firesNow),
    gap: z.optional(gap),
    noLongerFires: z.optional(time()),
    cancels: z.array(objectKey()),
    prunes: z.array(objectKey()),
    holds: z.optional(time()),
    releases: z.optional(time()),
  });
}

function unresolved() {
  const scalar = z.optional(z.union([z.string(), z.number(), z.boolean(), z.null()]));
  return z.strictObject({
    reason: z.enum(UNRESOLVED_REASONS),
    message: z.string(),
    file: z.string(),
    line: count(),
    object: z.optional(objectKey()),
    target: z.optional(z.string()),
    change: z.enum(['added', 'removed', 'changed', 'unknown']),
    versionOnly: z.boolean(),
    touchesSchedule: z.boolean(),
    keys: z.array(z.string()),
    values: z.array(z.strictObject({ path: z.string(), before: scalar, after: scalar })),
  });
}

/** The source of `examples/comparison.schema.json`. */
function diffSchema() {
  const common = {
    ...objectRef(),
    change: z.enum(OBJECT_CHANGES),
    place: z.optional(place()),
    target: z.optional(z.string()),
    broken: z.array(diagnostic()),
    mended: z.array(diagnostic()),
    fields: z.array(fieldDiff()),
  };
  const undeployed = z.optional(z.strictObject({ reason: z.enum(UNDEPLOYED_REASONS), message: z.string() }));
  const schedule = z.strictObject({
    ...common,
    renamedFrom: z.optional(objectKey()),
    renamedTo: z.optional(objectKey()),
    undeployed,
    condition: z.optional(z.string()),
    unknown: z.optional(z.enum(['unreadable', 'unselected'])),
    before: z.optional(verdict()),
    after: z.optional(verdict()),
    runsBefore: count(),
    runsAfter: count(),
    firings: firings(),
    later: z.optional(
      z.strictObject({
        slot: time(),
        change: z.enum(['added', 'removed']),
        oppositeSlot: z.optional(time()),
        before: count(),
        after: count(),
      }),
    ),
    concurrencyGroup: z.optional(
      z.strictObject({
        before: z.optional(z.string()),
        after: z.optional(z.string()),
        members: z.array(objectKey()),
      }),
    ),
    first: z.optional(z.strictObject({ before: z.optional(firstName()), after: z.optional(firstName()) })),
    handover: z.optional(
      z.strictObject({ direction: z.enum(['over', 'back']), lacksInstallation: z.optional(z.literal(true)) }),
    ),
    merge: merge(),
    clockChanges: z.array(
      z.strictObject({ at: time(), before: z.optional(z.string()), after: z.optional(z.string()) }),
    ),
    neverFires: z.boolean(),
    acknowledged: z.array(z.string()),
  });
  const peak = z.nullable(z.strictObject({ at: time(), starts: count() }));
  return z.strictObject({
    formatVersion: z.literal(1),
    now: time(),
    until: time(),
    basis: z.enum(STATUS_BASES),
    base: z.string(),
    head: z.string(),
    totals: z.record(z.enum(TOTAL_NAMES), count()),
    days: days(),
    peaks: z.array(z.strictObject({ lane: z.optional(objectKey()), before: peak, after: peak })),
    schedules: z.array(schedule),
    referents: z.array(z.strictObject({ ...common, prunes: z.array(objectKey()) })),
    broken: z.array(diagnostic()),
    unresolved: z.array(unresolved()),
    relevant: described(z.boolean(), 'The change concerns a schedule or data, or a guard has matched'),
    coverage: z.optional(
      z.array(z.strictObject({ change: z.enum(COVERAGE_CHANGES), ...coverageRowShape() })),
    ),
    accepted: z.optional(
      z.array(
        z.strictObject({ guard: z.enum(GUARD_NAMES), schedules: z.array(objectKey()), commit: z.string() }),
      ),
    ),
    objects: z.optional(
      z.array(
        z.strictObject({
          ...objectRef(),
          target: z.optional(z.string()),
          outcome: z.enum(OUTCOMES),
          otherwise: z.array(z.enum(OUTCOMES)),
          afterwards: z.optional(z.enum(OUTCOMES)),
          undeployed,
          condition: z.optional(z.string()),
          cause: z.optional(z.string()),
        }),
      ),
    ),
    blocked: z.optional(z.array(objectKey())),
    deletions: z.optional(
      z.array(
        z.strictObject({
          object: objectKey(),
          target: z.optional(z.string()),
          place: z.optional(place()),
          effect: z.enum(DELETION_EFFECTS),
          certain: z.boolean(),
          message: z.string(),
          fix: z.optional(z.string()),
        }),
      ),
    ),
    tripped: z.array(
      z.strictObject({
        guard: z.enum(GUARD_NAMES),
        above: z.optional(count()),
        schedules: z.array(objectKey()),
        trailers: z.array(z.string()),
      }),
    ),
  });
}

export function diffJsonSchema(): object {
  return published(diffSchema(), 'comparison');
}

export type DiffDocument = DocumentOf<typeof diffSchema>;
export type ScheduleDiffDocument = DiffDocument['schedules'][number];
