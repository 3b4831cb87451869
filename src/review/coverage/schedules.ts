import type { ScheduleChanges } from '#core/change/change-set.ts';
import { type AnyEntry, type EntryList, triggersOf } from '#core/forecast/entries.ts';
import type { CompiledTrigger } from '#core/forecast/triggers.ts';
import type { BackupCaveat, BackupSource } from '#core/kind/backup-rules.ts';
import { editedAt } from '#core/kind/edited-at.ts';
import { effectiveVerdict } from '#core/model/verdict.ts';
import { keyId } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { countBetween } from '#core/slot/search.ts';
import { withoutLowerBound } from '#core/slot/timing.ts';
import { type Instant, instant, parseInstant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import { HOUR } from '#core/time/units.ts';
import type { StartProblems } from '#health/next-run/next-run.ts';
import { startObstacle, suspectedObstacle } from '#health/next-run/next-run.ts';
import { isUnhealthy, type ScheduleHealth } from '#health/status/health.ts';
import type { CoveringSchedule } from './coverage.ts';
import { hasExclusions, withoutExclusions } from './exclusions.ts';
import type { GapMeter } from './longest-gap.ts';

/** The evaluated schedules, as input for the coverage check. */
export interface EvaluatedSchedules extends EntryList {
  readonly schedules: readonly ScheduleChanges[];
  /** Set only if the input is a live cluster. */
  readonly health?: readonly ScheduleHealth[] | undefined;
  /** Returns the reason why a change stops a schedule that is itself valid, such as a pending prune. */
  readonly whyStopped?: (schedule: ObjectKey) => string | undefined;
  readonly startProblems?: StartProblems | undefined;
  readonly now: Instant;
}

export interface TimedBackup extends CoveringSchedule {
  readonly triggers: readonly CompiledTrigger[];
}

export interface BackupLink extends BackupSource {
  readonly schedule: ObjectKey;
  readonly trigger?: string | undefined;
}

/** Allows for the duration of a run. */
const RUN_SECONDS = HOUR;
const DOUBTFUL_REASONS: readonly ScheduleHealth['reason'][] = [
  'BackupWarning',
  'SharedStorage',
  'NextRunUncertain',
  'Unreadable',
];
const NOT_INCLUDED = 'its successful runs did not include this data';

function lastSuccessOf(
  { lastSuccess, includedAt }: BackupLink,
  row: ScheduleHealth | undefined,
): Instant | undefined {
  if (includedAt === null) return undefined;
  return (
    lastSuccess ??
    (row?.lastSuccess && includedAt && includedAt < row.lastSuccess ? includedAt : row?.lastSuccess)
  );
}

/** If no run records its source, only the time of the last edit shows that the source was the same. */
function editDoubt(
  { isNamed, includedAt }: BackupLink,
  entry: AnyEntry | undefined,
  { lastSuccess }: Pick<CoveringSchedule, 'lastSuccess'>,
  now: Instant,
): string | undefined {
  const fields = entry?.kind.backups?.sourceFields ?? [];
  if (!entry || !isNamed || includedAt !== undefined || fields.length === 0) return undefined;
  const { object } = entry.schedule;
  const isEdited =
    object.metadata.generation !== 1 && (editedAt(object, now, fields) ?? 0) > (lastSuccess ?? now);
  return isEdited ? `spec.${fields[0]} may have changed since its last success` : undefined;
}

/** Whether a success is more than two gaps old. Exclusions excuse only the slots that they have removed. */
function isStale(
  success: Instant,
  triggers: readonly CompiledTrigger[],
  gapOf: GapMeter,
  now: Instant,
): boolean {
  const usualGap = gapOf(triggers.map(withoutExclusions)) ?? 0;
  if (now - success <= 2 * usualGap + RUN_SECONDS) return false;
  if (!triggers.some(hasExclusions)) return true;
  const upTo = instant(now - RUN_SECONDS);
  return triggers.some(({ compiled }) => countBetween(withoutLowerBound(compiled), success, upTo, 2) >= 2);
}

/** Returns a reason to doubt the backup, unless it has a recent success that is newer than the claim. */
function healthDoubt(
  { lastSuccess, triggers }: Pick<TimedBackup, 'lastSuccess' | 'triggers'>,
  gapOf: GapMeter,
  health: ScheduleHealth | undefined,
  claim: KubeObject | undefined,
  now: Instant,
): string | undefined {
  if (health && isUnhealthy(health.state)) return `it is ${health.state}: ${health.message}`;
  if (health && DOUBTFUL_REASONS.includes(health.reason)) return health.message;
  if (lastSuccess === undefined) return 'no success is recorded';
  if (lastSuccess < (parseInstant(claim?.metadata.creationTimestamp ?? '') ?? 0))
    return 'its last success is older than the data';
  return isStale(lastSuccess, triggers, gapOf, now)
    ? `its last success was ${spanText(now - lastSuccess)} ago`
    : undefined;
}

function suspensionText(entry: AnyEntry): string {
  const because = entry.decision ? undefined : entry.schedule.suspendedBecause;
  return because ? `it is suspended, because ${because}` : 'it is suspended';
}

/** Returns a function that adds a schedule's timing and health to its link with an object. */
export function backupLinkEvaluator(
  { entries, schedules, health, whyStopped, startProblems, now }: EvaluatedSchedules,
  gapOf: GapMeter,
): (link: BackupLink, object: KubeObject | undefined) => TimedBackup {
  const verdicts = new Map(schedules.map(({ key, verdict }) => [keyId(key), effectiveVerdict(verdict)]));
  const healthById = new Map(health?.map((row) => [keyId(row.key), row]));
  const stateOf = (id: string, hasSlots: boolean, link: BackupLink): BackupCaveat => {
    const { code, detail } = verdicts.get(id) ?? {};
    if (code === 'invalid') return { obstacle: ['it is invalid', detail].filter(Boolean).join(': ') };
    if (code === 'deleting') return { obstacle: 'it is being deleted' };
    const entry = entries.get(id);
    if (entry?.schedule.suspended) return { obstacle: suspensionText(entry) };
    if (entry === undefined) return { doubt: detail ?? link.doubt ?? 'its schedule could not be evaluated' };
    if (code === undefined) return { doubt: 'it has no cron expression' };
    return hasSlots ? {} : { obstacle: 'it never fires' };
  };
  return (link, object) => {
    const id = keyId(link.schedule);
    const triggers = triggersOf(entries.get(id)).filter(({ name }) => name === (link.trigger ?? name));
    const gap = gapOf(triggers);
    const state = stateOf(id, gap !== undefined, link);
    const obstacle =
      whyStopped?.(link.schedule) ??
      state.obstacle ??
      link.obstacle ??
      startObstacle(startProblems, link.schedule);
    // A source with its own success record ignores the schedule's health, which another source may have caused.
    const row = link.lastSuccess === undefined ? healthById.get(id) : undefined;
    const facts = {
      triggers,
      gapSeconds: obstacle === undefined ? gap : undefined,
      lastSuccess: health && link.obstacle === undefined ? lastSuccessOf(link, row) : undefined,
    };
    const doubt =
      state.doubt ??
      link.doubt ??
      suspectedObstacle(startProblems, link.schedule) ??
      (link.includedAt === null ? NOT_INCLUDED : undefined) ??
      (health &&
        (healthDoubt(facts, gapOf, row, object, now) ?? editDoubt(link, entries.get(id), facts, now)));
    return {
      schedule: link.schedule,
      ...facts,
      ...(obstacle === undefined ? { doubt, isUnlikely: link.isUnlikely } : { obstacle }),
    };
  };
}
