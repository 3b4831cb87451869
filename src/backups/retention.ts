import type { DriverInput } from '#core/kind/driver.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { Referents } from '#core/model/referents.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import { memoized } from '#core/object/memoized.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type GfsRule, keptByGfs } from '#core/run/gfs.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { plural } from '#core/text/plural.ts';
import type { Instant } from '#core/time/instant.ts';
import { CHOSEN_BACKUP_ANNOTATION, intendedName, PINNED_ANNOTATION } from './annotations.ts';
import { isBeingChecked, isLost } from './artifact-state.ts';
import { isJobBackup, isMarkedDeleting } from './backup-status.ts';
import { storageKey } from './check-schedule.ts';
import {
  type DataLoss,
  dataLosses,
  type LossContext,
  listsAllDatabases,
  lossContext,
} from './data-losses.ts';
import { backupNameOf, openOrdersIn } from './open-restores.ts';
import { mayBeHalfRestored } from './past-restores.ts';
import { backupsIn, planNameOf, type ReadyBackup, readyBackups } from './plan-backups.ts';
import { type PlanSettings, planSettings } from './plan-settings.ts';
import { BACKUP_JOB, RESTORE_JOB } from './resources.ts';
import { compareRestorePoints, type RestorePoint } from './restore-point.ts';
import { isScheduledBackup } from './scheduled-slot.ts';

/** Matching a misspelling is slow, and most Backups have the same keys. */
const pinKeys = new Map<string, boolean>();

function isPin(key: string): boolean {
  if (key === PINNED_ANNOTATION) return true;
  const name = intendedName(key) ?? '';
  return /^(pin|keep)/.test(name) || nearestName(name, ['pinned']) !== undefined;
}

/**
 * Whether the Backup is pinned. To be safe, labels and misspelled keys count, and so does every value except
 * `false`.
 */
export function isPinnedBackup({ metadata: { annotations, labels } }: KubeObject): boolean {
  return [annotations, labels].some((marks) =>
    Object.entries(marks ?? {}).some(
      ([key, value]) => value !== 'false' && memoized(pinKeys, key, () => isPin(key)),
    ),
  );
}

/** The names of the Backups that unfinished orders use. Undefined if those could not be read. */
export function backupsInUse(referents: Referents, namespace: string): ReadonlySet<string> | undefined {
  const restores = openOrdersIn(referents, RESTORE_JOB, namespace);
  const backups = openOrdersIn(referents, BACKUP_JOB, namespace);
  if (restores.state !== 'read' || backups.state !== 'read') return undefined;
  return new Set([
    ...restores.objects.map(backupNameOf),
    ...backups.objects.map(({ metadata }) => metadata.name),
    ...backups.objects.flatMap(({ metadata }) => metadata.annotations?.[CHOSEN_BACKUP_ANNOTATION] ?? []),
  ]);
}

function keptByRule(rule: GfsRule, backups: readonly ReadyBackup[]): readonly (ReadyBackup | undefined)[] {
  // A tie goes to the lowest ID.
  const items = backups.map(({ takenAt }, rank) => ({ id: String(rank).padStart(9, '0'), endedAt: takenAt }));
  return [...keptByGfs(rule, items).keys()].map((id) => backups[Number(id)]);
}

export function isUnderRetention({ object, imported }: RestorePoint): boolean {
  return !imported && !isPinnedBackup(object);
}

export function isUsableBackup(backup: RestorePoint): boolean {
  return !isLost(backup) && backup.verification?.result !== 'Failed';
}

/**
 * The Backups that must be intact before this one is deleted: the newest usable one, the newest that passed a test,
 * and the next later one. One pod must be able to read them all. Empty if nothing replaces the Backup.
 * @param kept of the same application, newest first
 */
export function replacementsOf(backup: RestorePoint, kept: readonly ReadyBackup[]): readonly ReadyBackup[] {
  const intact = kept.filter((one) => !isLost(one) && !one.imported);
  const later = intact.filter((one) => compareRestorePoints(one, backup) < 0);
  const usable = (isUsableBackup(backup) ? later : intact).filter(isUsableBackup);
  const [newest] = usable.length > 0 || isUsableBackup(backup) ? usable : later;
  if (newest === undefined) return [];
  const others = [
    usable.find(({ verification }) => verification?.result === 'Passed'),
    later.findLast(isUsableBackup),
  ];
  const near = others
    .filter((one) => one !== undefined)
    .filter((one) => storageKey(one) === storageKey(newest));
  return [...new Set([newest, ...near])];
}

/** The Backups that the rule keeps of these, and the newest with each quality that later ones may lack. */
function keptAmong(
  backups: readonly ReadyBackup[],
  rule: GfsRule,
  { verify }: PlanSettings,
): readonly (ReadyBackup | undefined)[] {
  const own = backups.filter(isUnderRetention);
  return [
    ...keptByRule(rule, own),
    own.find(({ verification }) => verification?.result === 'Passed'),
    // Keep the latest test result, because the next test is scheduled from it.
    verify && own.find(({ verification }) => verification),
    // Keep the newest Backup with a known size, because one without a size cannot reveal a size collapse.
    own.find(({ sizeBytes }) => sizeBytes !== undefined),
    // The same holds for the list of databases.
    own.find(listsAllDatabases),
    // Later Backups with a warning, such as those from a stale standby, may have older or less data.
    own.find(({ warnings }) => !warnings),
  ];
}

const WEEK = 7 * 86_400;

/**
 * A backup of damaged data must not replace the one from before that day's release. So the recent manual Backups
 * expire by the rule's largest count, and not by its periods.
 */
function recentManualBackups(
  backups: readonly ReadyBackup[],
  rule: GfsRule,
  now: Instant,
): readonly ReadyBackup[] {
  const count = Math.max(...Object.values(rule).map((one) => one ?? 0));
  const recent = backups.filter((one) => now - one.takenAt < WEEK && !isScheduledBackup(one));
  return recent.filter(isUnderRetention).slice(0, count);
}

/** The Backup of each recent restore, and the last one before it. */
function keptForRestores(
  backups: readonly ReadyBackup[],
  { restores, now }: LossContext,
): readonly (ReadyBackup | undefined)[] {
  const recent = restores.filter(({ startedAt }) => now - startedAt < WEEK);
  return recent.flatMap(({ backup, startedAt }) => [
    backups.find(({ key }) => key.name === backup),
    backups.find(({ takenAt, imported }) => takenAt <= startedAt && !imported),
  ]);
}

/** Drops the lists that equal their predecessor. Each list must be a part of the one before it. */
function distinctLists<T>(lists: readonly (readonly T[])[]): readonly (readonly T[])[] {
  return lists.filter((list, index) => list.length !== lists[index - 1]?.length);
}

function withoutAffected(
  backups: readonly ReadyBackup[],
  losses: readonly DataLoss[],
): readonly ReadyBackup[] {
  const affected = new Set(losses.flatMap((loss) => loss.affected));
  return backups.filter((one) => !affected.has(one));
}

/**
 * Applies the rule to all Backups, and again to ever more trustworthy ones. A Backup stays if any pass keeps it, so
 * one that a pass leaves out displaces none of the others.
 */
function keptBackups(
  backups: readonly ReadyBackup[],
  rule: GfsRule,
  settings: PlanSettings,
  context: LossContext,
): ReadonlySet<ReadyBackup | undefined> {
  const usable = backups.filter(isUsableBackup);
  const undamaged = usable.filter((one) => !mayBeHalfRestored(one, context.restores));
  const compared = distinctLists([backups, usable, undamaged]);
  const losses = compared.flatMap((list) => dataLosses(list, context));
  const visibleLosses = losses.filter(({ kind }) => kind !== 'rebuild');
  const complete = withoutAffected(undamaged, visibleLosses);
  const trusted = withoutAffected(complete, losses);
  const passes = distinctLists([...compared, complete, trusted]).flatMap((list) =>
    distinctLists([list, list.filter(isScheduledBackup)]),
  );
  return new Set([
    ...passes.flatMap((list) => keptAmong(list, rule, settings)),
    ...passes.flatMap((list) => recentManualBackups(list, rule, context.now)),
    ...compared.flatMap((list) => keptForRestores(list, context)),
    ...losses.flatMap(({ kept }) => kept),
  ]);
}

/**
 * Returns the Backups that the rule does not keep.
 * @param backups the Backups of one application, newest first
 */
function notKept(
  backups: readonly ReadyBackup[],
  rule: GfsRule,
  settings: PlanSettings,
  input: Pick<DriverInput, 'referents' | 'now'>,
): readonly ReadyBackup[] {
  const kept = keptBackups(backups, rule, settings, lossContext(backups, settings, input));
  const { going = [], staying = [] } = Object.groupBy(backups, (one) =>
    isUnderRetention(one) && !kept.has(one) && one.verifyingSince === undefined && !isBeingChecked(one)
      ? 'going'
      : 'staying',
  );
  return going.filter((one) => isUsableBackup(one) || replacementsOf(one, staying).length > 0);
}

/**
 * Returns the Backups that a Plan's retention does not keep, oldest first. Returns none unless all Backups of the
 * namespace were read. Every valid rule keeps the newest Ready Backup of each application.
 * @param future additional Backups, for a forecast
 */
export function expiredBackups(
  plan: KubeObject,
  { referents, settings, now }: Omit<DriverInput, 'observed'>,
  future: readonly KubeObject[] = [],
): readonly KubeObject[] {
  const { name, namespace = '', deletionTimestamp } = plan.metadata;
  const own = planSettings(plan, settings);
  const { retention, suspend } = own;
  if (retention === undefined || suspend === 'true' || deletionTimestamp !== undefined) return [];
  const index = backupsIn(referents, namespace);
  const inUse = backupsInUse(referents, namespace);
  if (index === undefined || inUse === undefined) return [];
  const ready = readyBackups([...(index.byPlan.get(name) ?? []), ...future], referents, now);
  const expired = [...Map.groupBy(ready, ({ application }) => canonicalJson(application)).values()]
    .flatMap((backups) => notKept(backups, retention, own, { referents, now }))
    .filter(({ key }) => !inUse.has(key.name));
  // A strategy with a fixed key gives several Backups the same artifact.
  const going = Map.groupBy(expired, ({ uri }) => uri);
  return expired
    .filter(({ uri }) => uri === undefined || going.get(uri)?.length === index.uriUses.get(uri))
    .sort((a, b) => compareRestorePoints(b, a))
    .map(({ object }) => object);
}

/** Returns at most one warning for all Backups of a Plan that does not exist. */
export function orphanWarning(backups: readonly KubeObject[]): readonly (readonly [KubeObject, Finding])[] {
  const orphans = backups.filter((one) => isJobBackup(one) && !isPinnedBackup(one) && !isMarkedDeleting(one));
  return orphans.slice(-1).map((backup) => [
    backup,
    {
      code: 'PlanGone',
      severity: 'warning',
      path: ['spec', 'planRef', 'name'],
      what: `Plan ${planNameOf(backup)} does not exist, so no retention applies to its ${plural(orphans.length, 'Backup')}`,
      fix: `if the Plan was renamed, run minutehand import backups -n ${backup.metadata.namespace} --own; otherwise re-create it, annotate the Backups with ${PINNED_ANNOTATION}=true, or delete them and their artifacts`,
    },
  ]);
}
