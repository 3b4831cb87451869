import { keyId, keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';
import { spanText } from '#core/time/span-text.ts';
import { DAY, HOUR } from '#core/time/units.ts';
import { type BackupSchedule, type Coverage, type CoverageRow, idsOf, isCertainBackup } from './coverage.ts';
import { describeBackups } from './judge.ts';

/**
 * - `lost`: it loses its last backup.
 * - `source`: it is deleted, but a backup still names it.
 * - `broken`: a schedule lacks something that it needs, and no data row reports it. The key is the schedule's.
 * - `gap`: it exceeds its gap, or exceeds it further.
 * - `invalid`: one of its annotations becomes invalid.
 * - `longer`: its gap grows, but exceeds no limit.
 * - `new`: new data without a backup.
 * - `left-behind`: a workload moves to it, and a CronJob stays on the old claim.
 */
export const COVERAGE_CHANGES = [
  'lost',
  'source',
  'broken',
  'gap',
  'invalid',
  'longer',
  'new',
  'left-behind',
] as const;

export interface CoverageChange extends CoverageRow {
  readonly change: (typeof COVERAGE_CHANGES)[number];
}

/** Whether the change trips the `unprotected` guard. A job that is left behind has its own guard. */
export function isLoss({ change }: CoverageChange): boolean {
  return change !== 'new' && change !== 'longer' && change !== 'left-behind';
}

/** Scores a row's protection: 3 for a certain backup, 2 for a probable one, 1 for an unlikely one, 0 for none. */
function strength({ backups }: CoverageRow): number {
  if (backups.some(isCertainBackup)) return 3;
  return Math.max(0, ...backups.map(({ obstacle, isUnlikely }) => (obstacle ? 0 : isUnlikely ? 1 : 2)));
}

/** Whether a gap grew by more than jitter or a clock change can explain. */
function isMuchLonger(before: number, after: number): boolean {
  return after > before * 1.5 && after - before > HOUR;
}

/** Four days off, as at Easter, and a clock change. */
const HOLIDAY_SECONDS = 4 * DAY + HOUR;

/** Leaves out exclusions that skip a few days or a single slot, as holidays and maintenance windows do. */
function notableGap({ gapSeconds = 0, usualGapSeconds: usual = gapSeconds }: CoverageRow): number {
  return gapSeconds - usual > Math.max(usual, HOLIDAY_SECONDS) ? gapSeconds : usual;
}

/** Explains a lost backup. The row's own message is no use for an undeclared claim, which is always `unknown`. */
function whyLost(before: CoverageRow, { mentionedBy, message, backups, state }: CoverageRow): string {
  // An unrendered object that might define a backup is not the reason.
  const isGone = state === 'unknown' && backups.every(({ isUnlikely }) => isUnlikely);
  const former = before.backups.filter(isCertainBackup).map(({ schedule }) => keyText(schedule));
  if (mentionedBy === undefined)
    return isGone && former.length > 0
      ? `${former.join(', ')} no longer backs it up${backups.length > 0 ? ';' : ', although'} ${message}`
      : message;
  if (before.mentionedBy === undefined) return 'the claim is deleted, but an unrendered chart still uses it';
  return describeBackups(backups) || 'an unrendered chart may still use it';
}

function changeOf(before: CoverageRow, after: CoverageRow): CoverageChange | undefined {
  const isCovered = after.state === 'protected';
  if (!isCovered && strength(after) < strength(before))
    return { ...after, change: 'lost', message: whyLost(before, after) };
  if (after.reason === 'InvalidAnnotation' && after.message !== before.message)
    return { ...after, change: 'invalid' };
  if (strength(before) === 0) return before.state === 'exempt' ? asNew(after, []) : undefined;
  const [old = 0, gap = 0] = [before.gapSeconds, after.gapSeconds];
  if (after.reason === 'GapExceeded')
    return before.reason !== 'GapExceeded' || gap > old ? { ...after, change: 'gap' } : undefined;
  const [from, to] = [notableGap(before), notableGap(after)];
  return from > 0 && strength(after) === strength(before) && isMuchLonger(from, to)
    ? { ...after, change: 'longer', message: `from ${spanText(from)} to ${spanText(to)}` }
    : undefined;
}

/** Returns the first word of a name, without a trailing number. */
function stemOf(name: string): string {
  return name.replace(/\d*(?:-.*)?$/, '');
}

/** Classifies new unprotected data. It counts as `lost` if the change deletes protected data with a similar name. */
function asNew(row: CoverageRow, deleted: readonly CoverageRow[]): CoverageChange | undefined {
  if (row.state === 'protected' || row.mentionedBy !== undefined) return undefined;
  const former = deleted.find(
    ({ key, state }) =>
      state === 'protected' &&
      key.kind === row.key.kind &&
      key.namespace === row.key.namespace &&
      stemOf(key.name) === stemOf(row.key.name),
  );
  return former && strength(row) === 0
    ? { ...row, change: 'lost', message: `it replaces ${former.key.name}, which had one; ${row.message}` }
    : { ...row, change: 'new' };
}

/** Lists the data that is gone although one of its backups still names it. */
function lostSources(base: Coverage, head: Coverage): readonly CoverageChange[] {
  const wasMissing = new Set(base.missingSources.map(({ source }) => keyId(source)));
  const missing = Map.groupBy(head.missingSources, ({ source }) => keyId(source));
  return base.rows.flatMap((row): CoverageChange | [] => {
    const schedules = missing.get(keyId(row.key))?.map(({ schedule }) => schedule);
    if (!schedules || wasMissing.has(keyId(row.key)) || row.state === 'exempt' || strength(row) === 0)
      return [];
    return {
      ...row,
      change: 'source',
      state: 'unprotected',
      reason: 'BackupInactive',
      message: `it is deleted or renamed, but ${schedules.map(keyText).join(', ')} still names it`,
      backups: schedules.map((schedule) => ({ schedule, obstacle: 'its source is deleted' })),
      gapSeconds: undefined,
    };
  });
}

function asBroken({ key, placeOf, breakage: why }: BackupSchedule): CoverageChange | [] {
  if (why === undefined) return [];
  const backups = [{ schedule: key, obstacle: why }];
  return {
    key,
    place: placeOf?.([]),
    change: 'broken',
    state: 'unprotected',
    reason: 'BackupInactive',
    message: why,
    claims: [],
    backups,
  };
}

/** Reports the CronJobs that stay on a claim which their workloads have left, unless the new claim gets a new backup. */
function leftBehind(row: CoverageRow, former: CoverageRow, { rows }: Coverage): CoverageChange | undefined {
  const old = rows.find((one) => idsOf(one)[0] === idsOf(former)[0]);
  const usersOf = ({ backups, jobs = [] }: CoverageRow): readonly string[] =>
    [...backups, ...jobs].flatMap(({ schedule, obstacle }) => (obstacle ? [] : keyId(schedule)));
  if (old === undefined || usersOf(row).some((id) => !usersOf(former).includes(id))) return undefined;
  const isOn = ({ jobs = [] }: CoverageRow, job: ObjectKey): boolean =>
    jobs.some(({ schedule }) => keyId(schedule) === keyId(job));
  const isUsed = ({ mounts = [] }: CoverageRow, ids: readonly string[]): boolean =>
    ids.some((id) => mounts.includes(id));
  const names = (former.jobs ?? [])
    .filter(
      ({ schedule, serves }) =>
        isOn(old, schedule) && !isOn(row, schedule) && isUsed(row, serves) && !isUsed(old, serves),
    )
    .map(({ schedule }) => keyText(schedule));
  if (names.length === 0) return undefined;
  const message = `${listed(names)} still ${names.length > 1 ? 'mount' : 'mounts'} ${former.key.name}. Change the claimName there too, or suspend the CronJob.`;
  return { ...row, change: 'left-behind', message };
}

/** Returns a function that reports a claim which takes the place of a better served one in a workload. */
function replacementFinder(
  { rows }: Coverage,
  head: Coverage,
): (row: CoverageRow) => CoverageChange | undefined {
  const idsOfMounts = ({ key, mounts = [] }: CoverageRow): string[] =>
    mounts.map((id) => `${key.namespace} ${id}`);
  const byMount = Map.groupBy(
    rows.flatMap((row) => idsOfMounts(row).map((id) => ({ id, row }))),
    ({ id }) => id,
  );
  return (row) => {
    const formers = idsOfMounts(row)
      .flatMap((id) => byMount.get(id) ?? [])
      .map((one) => one.row);
    if (formers.some((one) => idsOf(one).some((id) => idsOf(row).includes(id)))) return undefined;
    const former = strength(row) <= 1 && formers.find((one) => one.state !== 'exempt' && strength(one) > 1);
    if (!former) return formers.map((one) => leftBehind(row, one, head)).find(Boolean);
    const why = describeBackups([...row.backups, ...(row.jobs ?? [])]) || 'no backup selects it';
    return {
      ...row,
      change: 'lost',
      message: `it is mounted in place of ${former.key.name}, which had one; ${why}`,
    };
  };
}

/**
 * Lists the data that is less protected in the head than in the base. A claim may move into or out of a
 * StatefulSet.
 */
export function coverageChanges(base: Coverage, head: Coverage): readonly CoverageChange[] {
  const old = new Map(base.rows.flatMap((row) => idsOf(row).map((id) => [id, row] as const)));
  const formerOf = (row: CoverageRow): CoverageRow | undefined =>
    idsOf(row)
      .map((id) => old.get(id))
      .find(Boolean);
  const sources = lostSources(base, head);
  const reported = new Set(sources.map(({ key }) => keyId(key)));
  const remaining = new Set([...head.rows, ...sources].flatMap(idsOf));
  const deleted = base.rows.filter((row) => !idsOf(row).some((id) => remaining.has(id)));
  const asReplacement = replacementFinder(base, head);
  const others = head.rows.flatMap((row) => {
    if (row.state === 'exempt' || reported.has(keyId(row.key))) return [];
    const before = formerOf(row);
    return asReplacement(row) ?? (before ? changeOf(before, row) : asNew(row, deleted)) ?? [];
  });
  const broken = new Map(head.schedules.flatMap(asBroken).map((one) => [keyId(one.key), one]));
  const shown = new Set<string>();
  // A schedule that no longer finds the data is the cause of the loss, so it is reported with it.
  const changes = [...sources, ...others].map((row) => {
    if (!isLoss(row)) return row;
    const own = row.backups.map(({ schedule }) => keyId(schedule));
    const causes = (formerOf(row)?.backups ?? [])
      .filter(({ schedule }) => !own.includes(keyId(schedule)))
      .flatMap(({ schedule }) => broken.get(keyId(schedule))?.backups ?? []);
    for (const { schedule } of [...row.backups, ...causes]) shown.add(keyId(schedule));
    return { ...row, message: [row.message, describeBackups(causes)].filter(Boolean).join('; ') };
  });
  return [...changes, ...[...broken].flatMap(([id, one]) => (shown.has(id) ? [] : one))];
}

const CHANGE_TEXTS: Readonly<Record<CoverageChange['change'], string>> = {
  lost: 'it loses its last backup',
  source: 'its backup loses its source',
  broken: 'its backups will fail',
  gap: 'it exceeds its backup gap',
  invalid: 'its backup can no longer be checked',
  longer: 'its longest backup gap grows',
  new: 'it is not protected',
  'left-behind': 'a workload moves to it without its CronJob',
};

/** Whether new data, or data that loses a backup, may have a backup that the manifests do not prove. */
export function mayBeProtected(one: CoverageChange): boolean {
  if (one.state !== 'unknown') return false;
  return one.change === 'new' || (one.change === 'lost' && strength(one) > 1);
}

export function coverageSentence(one: CoverageChange): string {
  const doubtful = one.change === 'new' ? 'it may not be protected' : 'it may lose its last backup';
  return `${mayBeProtected(one) ? doubtful : CHANGE_TEXTS[one.change]}: ${one.message}`;
}
