import { backupsIn, planNameOf, type ReadyBackup, readyBackups } from '#backups/api/plan-backups.ts';
import { type PlanSettings, planSettings } from '#backups/api/plan-settings.ts';
import { PLAN } from '#backups/api/resources.ts';
import { isPinnedBackup } from '#backups/retention/protected-backups.ts';
import { isLost } from '#backups/storage/artifact-state.ts';
import type { DriverInput } from '#core/kind/driver.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { GfsRule } from '#core/run/gfs.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { DAY, HOUR, WEEK } from '#core/time/units.ts';

/** 5 January 1970, the first Monday after the epoch. */
const FIRST_MONDAY = 4 * DAY;

type PeriodField = Exclude<keyof GfsRule, 'keepLatest'>;
const PERIODS: Readonly<Record<PeriodField, (at: Instant) => string | number>> = {
  keepHourly: (at) => Math.floor(at / HOUR),
  keepDaily: (at) => Math.floor(at / DAY),
  keepWeekly: (at) => Math.floor((at - FIRST_MONDAY) / WEEK),
  keepMonthly: (at) => formatInstant(at).slice(0, 7),
  keepAnnual: (at) => formatInstant(at).slice(0, 4),
};

function isWithinRule({ takenAt }: ReadyBackup, newer: readonly ReadyBackup[], rule: GfsRule): boolean {
  return (
    newer.length < (rule.keepLatest ?? 0) ||
    (Object.keys(PERIODS) as PeriodField[]).some((field) => {
      const periodOf = PERIODS[field];
      const periods = new Set(newer.map((one) => periodOf(one.takenAt)));
      return !periods.has(periodOf(takenAt)) && periods.size < (rule[field] ?? 0);
    })
  );
}

/**
 * Returns the reason why a Backup must not be deleted, if there is one.
 * @param newer the later Backups of the application that remain after the tick
 */
function reasonToKeep(
  backup: ReadyBackup,
  newer: readonly ReadyBackup[],
  { retention, suspend }: PlanSettings,
): string | undefined {
  const hasPassed = (one: ReadyBackup): boolean => one.verification?.result === 'Passed';
  if (retention === undefined || suspend === 'true') return 'a Backup without an active retention';
  if (backup.imported || isPinnedBackup(backup.object)) return 'a pinned or imported Backup';
  if (newer.length === 0) return 'the newest Backup';
  if (hasPassed(backup) && !newer.some(hasPassed)) return 'the newest verified Backup';
  return isWithinRule(backup, newer, retention) ? 'a Backup that its retention keeps' : undefined;
}

/**
 * Self-check: reports expiring Backups that later ones do not replace. It is deliberately independent of
 * retention's code.
 */
export function checkExpiry(
  expiring: readonly KubeObject[],
  { referents, settings, now }: Omit<DriverInput, 'observed'>,
): ReadonlyMap<KubeObject, string> {
  const problems = new Map(
    expiring.map((one) => [one, 'a Backup that is not a Ready one of an existing Plan']),
  );
  const going = new Set(expiring);
  for (const id of new Set(expiring.map((one) => `${one.metadata.namespace}/${planNameOf(one) ?? ''}`))) {
    const [namespace = '', name = ''] = id.split('/');
    const plan = referents.find(PLAN, namespace, name);
    if (plan.state !== 'found') continue;
    const own = planSettings(plan.object, settings);
    const ready = readyBackups(backupsIn(referents, namespace)?.byPlan.get(name) ?? [], referents, now);
    for (const backup of ready.filter(({ object }) => going.has(object))) {
      const newer = ready
        .slice(0, ready.indexOf(backup))
        .filter((one) => !going.has(one.object) && sameValue(one.application, backup.application))
        .filter((one) => isLost(backup) || backup.verification?.result === 'Failed' || !isLost(one));
      const reason = reasonToKeep(backup, newer, own);
      if (reason === undefined) problems.delete(backup.object);
      else problems.set(backup.object, reason);
    }
  }
  return problems;
}
