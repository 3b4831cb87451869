/** Chooses the Backup from which to restore a Plan's application. */

import type { DriverInput } from '#core/kind/driver.ts';
import { distinctBy } from '#core/object/distinct.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { lossText } from './artifact-state.ts';
import { isJobBackup } from './backup-status.ts';
import { lacksDatabase } from './contents.ts';
import { type DataLoss, dataLosses, type LossContext, lossContext } from './data-losses.ts';
import { mayBeHalfRestored } from './past-restores.ts';
import { isOfSameApplication, knownBackupsOf, type ReadyBackup, readyBackups } from './plan-backups.ts';
import { planSettings } from './plan-settings.ts';
import { compareRestorePoints, type RestorePoint, restorePointOf } from './restore-point.ts';
import { hasGrown } from './sizes.ts';
import { clashingBackups, concurrentWriters, NO_WRITER } from './writers.ts';

export interface JudgedBackup {
  readonly backup: RestorePoint;
  readonly reason: string;
}

export interface RestoreChoice {
  /** Undefined if no Backup is fit, or if a person must choose. */
  readonly backup: RestorePoint | undefined;
  /** The Backups between which a person must choose. */
  readonly candidates: readonly JudgedBackup[];
  /** The later Backups that are not fit, newest first. */
  readonly passedOver: readonly JudgedBackup[];
}

export interface ChoiceFilter {
  readonly before?: Instant | undefined;
  readonly writer?: string | undefined;
  /** The only database that is to be restored. */
  readonly database?: string | undefined;
}

/** What is known about the Ready Backups of a Plan's application. */
interface History {
  /** Newest first. */
  readonly backups: readonly ReadyBackup[];
  readonly context: LossContext;
  readonly losses: readonly DataLoss[];
  /** The clusters that wrote at the same time as another, and whose Backups this cluster does not own. */
  readonly otherWriters: ReadonlySet<string | undefined>;
}

type Input = Omit<DriverInput, 'observed'>;

function historyOf(plan: KubeObject, objects: readonly KubeObject[], input: Input): History {
  const { referents, settings, now } = input;
  const own = objects.filter((one) => isOfSameApplication(one, plan));
  const ofOtherDrivers = own
    .filter((one) => !isJobBackup(one) && one.metadata.deletionTimestamp === undefined)
    .map(restorePointOf)
    .filter((one): one is ReadyBackup => one.phase === 'Ready' && (one.takenAt ?? Infinity) <= now);
  const backups = [...readyBackups(own, referents, now), ...ofOtherDrivers].sort(
    (a, b) => b.takenAt - a.takenAt,
  );
  const context = lossContext(backups, planSettings(plan, settings), input);
  const owned = new Set(backups.filter(({ imported }) => !imported).map(({ writer }) => writer));
  const others = [...concurrentWriters(backups)].filter((writer) => !owned.has(writer));
  const series = [backups, ...others.map((writer) => backups.filter((one) => one.writer === writer))];
  const losses = series.flatMap((list) => dataLosses(list, context));
  return { backups, context, losses, otherWriters: new Set(others) };
}

function whyNotReady({ object, application, phase }: RestorePoint, plan: KubeObject): string {
  if (!isOfSameApplication(object, plan))
    return `is of the Plan's earlier application ${application.kind} ${application.name}`;
  if (object.metadata.deletionTimestamp !== undefined) return 'is being deleted';
  if (phase === 'Ready') return 'has no time, or one in the future';
  return phase === '' ? 'has no phase' : `has the phase ${phase}`;
}

function lossReason({ kind, last, database }: DataLoss): string {
  if (kind === 'rebuild') return 'was taken after a rebuild and before any restore';
  if (kind === 'database') return `lacks the database ${database}`;
  return `is less than half as large as ${last.key.name}`;
}

/** Why a Backup cannot be trusted, whatever has happened to the application. */
function defectOf(backup: ReadyBackup, { context }: History): string | undefined {
  const loss = lossText(backup);
  if (loss !== undefined) return `is lost: ${loss}`;
  if (backup.verification?.result === 'Failed') return 'failed its restore test';
  if (mayBeHalfRestored(backup, context.restores)) return 'was taken after a restore had failed halfway';
  return undefined;
}

function lossesOf(backup: ReadyBackup, { losses }: History): readonly DataLoss[] {
  return losses.filter(({ affected }) => affected.includes(backup));
}

function whyUnfit(backup: ReadyBackup, history: History): string | undefined {
  const [loss] = lossesOf(backup, history);
  return defectOf(backup, history) ?? (loss && lossReason(loss));
}

/**
 * Only a person knows whether a loss was intended, unless they have already restored the data. After a rebuild, an
 * application that has outgrown its old Backup has probably kept its data.
 */
function laterAlternative(
  best: ReadyBackup,
  later: readonly ReadyBackup[],
  history: History,
): JudgedBackup[] {
  const backup = later.find((one) => defectOf(one, history) === undefined);
  if (backup === undefined) return [];
  const losses = lossesOf(backup, history);
  const rebuild = losses.find(({ kind }) => kind === 'rebuild');
  if (rebuild === undefined) {
    const loss = losses.find(({ wasRestored }) => !wasRestored);
    return loss ? [{ backup, reason: `is newer, but ${lossReason(loss)}` }] : [];
  }
  if (hasGrown(backup, best) && rebuild.isOpen)
    return [{ backup, reason: `is newer and larger, but ${lossReason(rebuild)}` }];
  // The lost cluster may have had a loss of its own.
  const inherited = later.filter((one) => !rebuild.affected.includes(one));
  return laterAlternative(best, inherited, history);
}

/** After a restore of an older Backup, the newest one has the data that the user wanted to be rid of. */
function restoredAlternative(
  best: ReadyBackup,
  fit: readonly ReadyBackup[],
  { context }: History,
): JudgedBackup[] {
  const [latest] = context.restores;
  if (latest === undefined || latest.startedAt < best.takenAt) return [];
  const backup = fit.find((one) => one !== best && one.key.name === latest.backup);
  return backup ? [{ backup, reason: 'is older, but the last restore went back to it' }] : [];
}

function isComplete({ contents }: ReadyBackup): boolean {
  return !contents?.missing?.length && !contents?.stale?.length;
}

function completeAlternative(best: ReadyBackup, fit: readonly ReadyBackup[]): JudgedBackup[] {
  const backup = fit.find(isComplete);
  if (backup === undefined || backup === best) return [];
  return [
    { backup, reason: 'is older, but the later ones are incomplete or from a replica that was behind' },
  ];
}

/** The newest Backup of each other cluster that could be the one to recover. */
function writerAlternatives(
  best: ReadyBackup,
  fit: readonly ReadyBackup[],
  history: History,
): JudgedBackup[] {
  if (!best.imported) return [];
  const isShared = history.otherWriters.has(best.writer);
  const byWriter = Map.groupBy(isShared ? fit : [], ({ writer }) => writer);
  const named = [...byWriter.values()].flatMap((backups) => backups.slice(0, 1));
  // Records without a writer show a second cluster only by two Backups of one slot.
  const unnamed = best.writer === undefined ? clashingBackups(fit).slice(0, 2) : [];
  const rivals = [...named, ...unnamed].filter((one) => one !== best);
  return rivals.map((backup) => ({
    backup,
    reason: 'may be from another cluster that used the same storage',
  }));
}

/** A cluster that has written alongside this one may hold other data, and need not be its predecessor. */
function ownAlternative(best: ReadyBackup, wanted: readonly ReadyBackup[]): JudgedBackup[] {
  if (!best.imported) return [];
  const both = wanted.filter((one) => !one.imported || one.writer === best.writer);
  const backup = both.find((one) => one.writer !== best.writer);
  if (backup === undefined || !concurrentWriters(both).has(best.writer ?? NO_WRITER)) return [];
  return [{ backup, reason: "is this cluster's own, but may be empty" }];
}

/** Returns the reason why each Backup is not fit. A cluster that owns fit Backups uses no other writer's. */
function objectionsTo(backups: readonly ReadyBackup[], history: History): Map<RestorePoint, string> {
  const ownsFitBackup = backups.some((one) => !one.imported && whyUnfit(one, history) === undefined);
  const objections = new Map<RestorePoint, string>();
  for (const backup of backups) {
    const isForeign = ownsFitBackup && history.otherWriters.has(backup.writer);
    const reason = isForeign ? `was written by the cluster ${backup.writer}` : whyUnfit(backup, history);
    if (reason !== undefined) objections.set(backup, reason);
  }
  return objections;
}

/** The losses of a Plan's application that are neither restored nor accepted. */
export function unresolvedLosses(plan: KubeObject, input: Input): readonly DataLoss[] {
  const objects = knownBackupsOf(input.referents, plan.metadata.namespace ?? '', plan.metadata.name);
  return historyOf(plan, objects, input).losses.filter(({ isOpen, wasRestored }) => isOpen && !wasRestored);
}

/** The input must have all Backups and RestoreJobs of the Plan's namespace. */
export function chooseBackup(
  plan: KubeObject,
  input: Input,
  { before, writer, database }: ChoiceFilter,
): RestoreChoice {
  const isWanted = (one: RestorePoint): boolean =>
    (database === undefined || !lacksDatabase(database, one.contents)) &&
    (one.takenAt ?? 0) < (before ?? Infinity) &&
    (writer === undefined || (one.writer ?? NO_WRITER) === writer);
  const objects = knownBackupsOf(input.referents, plan.metadata.namespace ?? '', plan.metadata.name);
  const history = historyOf(plan, objects, input);
  const wanted = history.backups.filter(isWanted);
  const objections = objectionsTo(wanted, history);
  const ready = new Set(history.backups.map(({ object }) => object));
  const notReady = objects.filter((one) => !ready.has(one)).map(restorePointOf);
  for (const backup of notReady.filter(isWanted)) objections.set(backup, whyNotReady(backup, plan));

  const fit = wanted.filter((one) => !objections.has(one));
  const [best] = fit;
  const passedOver = [...objections]
    .map(([backup, reason]) => ({ backup, reason }))
    .filter(({ backup }) => (backup.takenAt ?? 0) >= (best?.takenAt ?? 0))
    .sort((a, b) => compareRestorePoints(a.backup, b.backup));
  if (best === undefined) return { backup: undefined, candidates: [], passedOver };

  const later = wanted
    .slice(0, wanted.indexOf(best))
    .filter((one) => one.writer === best.writer || !history.otherWriters.has(one.writer));
  const found = [
    ...laterAlternative(best, later, history),
    ...writerAlternatives(best, fit, history),
    ...ownAlternative(best, wanted),
    ...completeAlternative(best, fit),
    ...(before === undefined ? restoredAlternative(best, fit, history) : []),
  ];
  const alternatives = distinctBy(found, ({ backup }) => backup.key.name);
  if (alternatives.length === 0) return { backup: best, candidates: [], passedOver };
  const candidates = [{ backup: best, reason: 'is the newest that is fit to restore' }, ...alternatives];
  const others = passedOver.filter(({ backup }) => !candidates.some((one) => one.backup === backup));
  return { backup: undefined, candidates, passedOver: others };
}
