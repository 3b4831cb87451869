import {
  compareDiagnostics,
  type Diagnostic,
  type DiagnosticCode,
  type Severity,
} from '#core/model/diagnostic.ts';
import { BACKUP_ANNOTATION } from '#core/object/annotations.ts';
import { keyId, keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { formatInstant } from '#core/time/instant.ts';
import { coverageSentence, isLoss } from '#review/coverage/changes.ts';
import type { FiresNow } from '#review/diff/compare/on-merge/fires-now.ts';
import { unresolvedSentence, valueChangeText } from '#review/diff/compare/unresolved/unresolved-changes.ts';
import type { Diff, GuardName, ScheduleDiff, Tripped } from '#review/diff/diff.ts';
import { type Acknowledgement, isGuardName, trailersFor } from '#review/diff/guards/acknowledgement.ts';
import { isAcknowledged, stopsFiring, turnsBackupsOff } from '#review/diff/guards/guard.ts';
import { isLikelyMistake } from '#review/diff/guards/likely-mistakes.ts';
import { firingSentence, gapSentence } from './firing-sentence.ts';

/** A schedule or a referent. Referents cannot acknowledge guards with an annotation. */
type Subject = Pick<ScheduleDiff, 'key' | 'place' | 'changedAt'> &
  Partial<Pick<ScheduleDiff, 'acknowledged'>>;

function named(keys: readonly ObjectKey[]): string {
  const [first] = keys;
  const rest = keys.length - 1;
  return `${first?.kind ?? ''} ${first?.name ?? ''}${rest > 0 ? ` and ${rest} more` : ''}`;
}

interface GuardFinding {
  readonly code: DiagnosticCode;
  readonly guard: Exclude<GuardName, 'peak' | 'invalid'>;
  readonly what: string;
}

function prunedBy(prunes: readonly ObjectKey[]): GuardFinding {
  return { code: 'RunsPruned', guard: 'prunes', what: `merging this deletes ${named(prunes)}` };
}

function dueRunText({ slot, startsBy, lapsesAt }: FiresNow): string {
  const run = `merging this runs the slot ${formatInstant(slot)}`;
  if (lapsesAt !== undefined) return `${run} only if the controller wakes before ${formatInstant(lapsesAt)}`;
  return startsBy === undefined ? `${run} at once` : `${run} by ${formatInstant(startsBy)}`;
}

/** Whether a guard tripped for an object, or for a finding without one. */
type TripTest = (guard: GuardName, key: ObjectKey | undefined) => boolean;

function tripTest(tripped: readonly Tripped[]): TripTest {
  const ids = new Map(tripped.map(({ guard, schedules }) => [guard.name, new Set(schedules.map(keyId))]));
  return (guard, key) => (key === undefined ? ids.has(guard) : ids.get(guard)?.has(keyId(key)) === true);
}

function stopText({ later, firings }: ScheduleDiff): string {
  const hasLastRuns = later?.isEnd && firings.after > 0;
  return `after this change it ${hasLastRuns ? 'reaches its last slot within the window' : 'no longer fires'}`;
}

function effectsOf(one: ScheduleDiff, trips: TripTest): readonly GuardFinding[] {
  const { merge, neverFires } = one;
  const { firesNow, gap, cancels, prunes } = merge;
  const found: GuardFinding[] = [];
  if (firesNow !== undefined) {
    const guard = firesNow.extra && !trips('fires-now', one.key) ? 'extra-run' : 'fires-now';
    found.push({ code: 'FiresOnMerge', guard, what: dueRunText(firesNow) });
  }
  if (gap?.mistake !== undefined) {
    const what = `merging this leaves ${gapSentence(gap)}; ${gap.mistake.fix}`;
    found.push({ code: 'RunMovedAcrossNow', guard: 'run-gap', what });
  }
  if (cancels.length > 0)
    found.push({ code: 'RunsCancelled', guard: 'cancels', what: `merging this cancels ${named(cancels)}` });
  if (prunes.length > 0) found.push(prunedBy(prunes));
  if (neverFires)
    found.push({
      code: 'NeverFires',
      guard: 'never-fires',
      what: 'after this change it has no future slots',
    });
  if (stopsFiring(one) && !neverFires && (!one.renamedTo || trips('stops', one.key)))
    found.push({
      code: 'StopsFiring',
      guard: 'stops',
      what: one.undeployed?.message ?? stopText(one),
    });
  return found;
}

function toDiagnostic(
  { key, changedAt, place }: Subject,
  { code, guard, what }: GuardFinding,
  severity: Severity,
): Diagnostic {
  const hint = `if this is intended, add the commit trailer "${trailersFor(guard, [key]).join('')}"`;
  const fix = severity === 'note' ? undefined : hint;
  return omitUndefined({ code, severity, object: key, place: changedAt ?? place, what, fix });
}

/** Converts a change's problems and effects to diagnostics. Those that trip a guard are errors. */
export function diffDiagnostics(
  comparison: Diff,
  tripped: readonly Tripped[],
  acknowledgements: readonly Acknowledgement[],
): readonly Diagnostic[] {
  const trips = tripTest(tripped);
  const severityOf = ({ key, acknowledged = [] }: Subject, { guard }: GuardFinding): Severity => {
    if (trips(guard, key)) return 'error';
    return isAcknowledged({ key, acknowledged }, guard, acknowledgements) ? 'note' : 'warning';
  };
  const toDiagnostics = (one: Subject, found: readonly GuardFinding[]): readonly Diagnostic[] =>
    found.map((each) => toDiagnostic(one, each, severityOf(one, each)));
  const effects = comparison.schedules.flatMap((one) => toDiagnostics(one, effectsOf(one, trips)));
  const pruned = comparison.referents
    .filter(({ prunes }) => prunes.length > 0)
    .flatMap((one) => toDiagnostics(one, [prunedBy(one.prunes)]));
  const data = (comparison.coverage ?? []).map((one): Diagnostic => {
    const guard = one.change === 'left-behind' ? one.change : 'unprotected';
    const found = { code: 'Unprotected', guard, what: coverageSentence(one) } as const;
    const diagnostic = toDiagnostic(one, found, severityOf(one, found));
    const fix = `add a backup, or the annotation ${BACKUP_ANNOTATION}: exempt`;
    return isLoss(one) || guard === 'left-behind'
      ? diagnostic
      : { ...diagnostic, severity: 'warning', ...(one.change === 'new' && { fix }) };
  });
  const deleted = (comparison.deletions ?? []).map(({ key, place, effect, message, fix }): Diagnostic => {
    const subject = { key, place };
    const guard = isGuardName(effect) ? effect : 'loses-data';
    const code = effect === 'overwrites-data' ? 'DataOverwritten' : 'ObjectDeleted';
    const found = { code, guard, what: message } as const;
    const isHarmless = effect === 'resets-schedule' || (effect === 'releases-volume' && !trips(guard, key));
    const severity = isHarmless ? 'note' : severityOf(subject, found);
    return { ...toDiagnostic(subject, found, severity), ...(fix && { fix }) };
  });
  const broken = [...comparison.schedules, ...comparison.referents, comparison]
    .flatMap((one) => one.broken)
    .map((one): Diagnostic => {
      const guard = turnsBackupsOff(one) ? 'stops' : isLikelyMistake(one) && 'likely-mistake';
      return guard && trips(guard, one.object) ? { ...one, severity: 'error' } : one;
    });
  const peak = tripped.flatMap(({ guard }): readonly Diagnostic[] => {
    const after = comparison.peaks[0]?.after;
    if (guard.name !== 'peak' || after === undefined) return [];
    const what = `${after.starts} runs start in the minute of ${formatInstant(after.at)}, more than ${guard.above}`;
    return [
      {
        code: 'ManyStarts',
        severity: 'error',
        what,
        fix: 'spread the schedules out, with H or jitter if the kind supports them',
      },
    ];
  });
  const unresolved = comparison.unresolved.map((one): Diagnostic => {
    const { object, file, line, values, touchesSchedule } = one;
    const isTripped =
      trips('unresolved', object) || (touchesSchedule && trips('unresolved-schedule', object));
    const sentence = unresolvedSentence(one, comparison.unresolved);
    return {
      code: 'Unresolved',
      severity: isTripped ? 'error' : 'warning',
      place: { file, line, column: 1 },
      what: [`not evaluated: ${sentence}`, ...values.map(valueChangeText)].join('; '),
      ...(object === undefined ? {} : { object }),
    };
  });
  return [...broken, ...unresolved, ...effects, ...pruned, ...deleted, ...data, ...peak].sort(
    compareDiagnostics,
  );
}

/** An informational note for a schedule whose firings change but continue. */
function noticeOf(one: ScheduleDiff): readonly Diagnostic[] {
  if (one.neverFires || stopsFiring(one)) return [];
  const renamed =
    one.renamedFrom && `merging this renames ${keyText(one.renamedFrom)}, and keeps its firings`;
  const what =
    one.undeployed?.message ?? renamed ?? (one.change === 'removed' ? undefined : firingSentence(one));
  if (what === undefined) return [];
  const place = one.changedAt ?? one.place;
  return [omitUndefined({ code: 'FiringsChanged', severity: 'note', object: one.key, place, what })];
}

export function diffNotices({ schedules }: Diff): readonly Diagnostic[] {
  return schedules.flatMap(noticeOf).sort(compareDiagnostics);
}
