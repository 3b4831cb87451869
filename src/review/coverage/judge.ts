import { labelled } from '#core/mask/mask.ts';
import { keyText } from '#core/object/key.ts';
import { listed } from '#core/text/plural.ts';
import { type Instant, latestOf } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import type { BackupSettings } from './annotations.ts';
import {
  COVERAGE_BY_REASON,
  type CoverageReason,
  type CoverageRow,
  type CoveringSchedule,
  isCertainBackup,
  type MountingJob,
} from './coverage.ts';
import { hasExclusions, withoutExclusions } from './exclusions.ts';
import type { GapMeter } from './longest-gap.ts';
import type { TimedBackup } from './schedules.ts';

export interface CoverageEvidence {
  readonly backups: readonly TimedBackup[];
  readonly jobs: readonly MountingJob[];
  readonly settings: BackupSettings;
  /** Set if the object itself is not known. */
  readonly unknownData: CoverageReason | undefined;
  /** Set if the input may lack one of its backups. */
  readonly unknownBackups: CoverageReason | undefined;
}

export type Assessment = Omit<CoverageRow, 'key' | 'claims'>;

export function describeBackups(backups: readonly CoveringSchedule[]): string {
  return backups
    .map(({ schedule, obstacle, doubt }) => labelled(keyText(schedule), `${obstacle ?? doubt}`))
    .join('; ');
}

/** Advises the annotation for the job that looks most like a backup, and only names the others. */
function describeJobs(jobs: readonly MountingJob[]): string {
  const likeliest = jobs.filter(({ schedule }) => /backup|dump/.test(schedule.name));
  const [first, ...others] = new Set([...likeliest, ...jobs]);
  const names = others.map(({ schedule }) => schedule.name);
  return (
    describeBackups(first ? [first] : []) + (names.length > 0 ? ` (also mounted by ${listed(names)})` : '')
  );
}

/** Explains the coverage of data that has no certain backup. */
function judgeUnbacked({ backups, jobs, unknownBackups }: CoverageEvidence): CoverageReason {
  if (backups.some(({ obstacle }) => obstacle === undefined))
    return { reason: 'BackupUncertain', message: describeBackups(backups) };
  if (unknownBackups !== undefined)
    return {
      ...unknownBackups,
      message: [describeBackups(backups), unknownBackups.message].filter(Boolean).join('; '),
    };
  if (backups.length === 0 && jobs.length > 0)
    return { reason: 'BackupUncertain', message: describeJobs(jobs) };
  return backups.length > 0
    ? { reason: 'BackupInactive', message: describeBackups(backups) }
    : { reason: 'NoBackup', message: 'no backup selects it' };
}

/** Applies the rules in order: annotations, the gap, and then the backups. */
export function assessDataStore(evidence: CoverageEvidence, gapOf: GapMeter, now: Instant): Assessment {
  const { backups, settings, unknownData } = evidence;
  const { maxGapSeconds, problem } = settings;
  const possible = backups.filter(({ obstacle }) => obstacle === undefined);
  const certain = backups.filter(isCertainBackup);
  const counted = certain.length > 0 ? certain : possible;
  const triggers = counted.flatMap((backup) => backup.triggers);
  const gapSeconds = gapOf(triggers);
  const lastSuccess = latestOf((certain.length > 0 ? certain : backups).map((one) => one.lastSuccess));
  const exceeded = (what: string, seconds: number | undefined): CoverageReason | undefined =>
    maxGapSeconds !== undefined && seconds !== undefined && seconds > maxGapSeconds
      ? {
          reason: 'GapExceeded',
          message: `${what} is ${spanText(seconds)}, and the limit is ${spanText(maxGapSeconds)}`,
        }
      : undefined;
  const judge = (): CoverageReason => {
    if (settings.isExempt) return { reason: 'Exempt', message: 'an annotation exempts it' };
    if (problem !== undefined) return { reason: 'InvalidAnnotation', message: problem };
    return (
      exceeded('the longest gap', gapSeconds) ??
      exceeded('the age of the last success', lastSuccess && now - lastSuccess) ??
      unknownData ??
      (certain.length > 0 ? { reason: 'BackedUp', message: 'a backup selects it' } : judgeUnbacked(evidence))
    );
  };
  const judgement = judge();
  return {
    ...judgement,
    state: COVERAGE_BY_REASON[judgement.reason],
    backups: backups.map(({ triggers: _triggers, ...backup }) => backup),
    jobs: evidence.jobs,
    gapSeconds,
    ...(triggers.some(hasExclusions) && { usualGapSeconds: gapOf(triggers.map(withoutExclusions)) }),
    maxGapSeconds,
    lastSuccess,
  };
}
