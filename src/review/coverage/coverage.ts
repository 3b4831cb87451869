import type { BackupCaveat, BackupReference, KeepRule } from '#core/kind/backup-rules.ts';
import type { Unresolved } from '#core/model/unresolved.ts';
import { keyId } from '#core/object/key.ts';
import type { KubeObject, ObjectKey, Place, SourcedObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Mistake } from '#review/references/absence.ts';

/** Worst first. */
export const COVERAGE_STATES = ['unprotected', 'unknown', 'exempt', 'protected'] as const;
export type CoverageState = (typeof COVERAGE_STATES)[number];

/** The reason codes are a public interface. */
export const COVERAGE_BY_REASON = {
  NoBackup: 'unprotected',
  BackupInactive: 'unprotected',
  GapExceeded: 'unprotected',
  BackupUncertain: 'unknown',
  NotRendered: 'unknown',
  Unreadable: 'unknown',
  InvalidAnnotation: 'unknown',
  Exempt: 'exempt',
  BackedUp: 'protected',
} as const satisfies Record<string, CoverageState>;

export interface CoverageReason {
  readonly reason: keyof typeof COVERAGE_BY_REASON;
  readonly message: string;
}

/** A schedule that selects the data. It protects the data if it has neither an obstacle nor a doubt. */
export interface CoveringSchedule extends BackupCaveat {
  readonly schedule: ObjectKey;
  readonly gapSeconds?: number | undefined;
  readonly lastSuccess?: Instant | undefined;
}

export interface MountingJob extends CoveringSchedule {
  /** The `mounts` of the row whose files the job works on. */
  readonly serves: readonly string[];
}

export interface CoverageRow extends CoverageReason {
  readonly key: ObjectKey;
  /** The name of a StatefulSet's claim template, or the path of a chart's storage values. */
  readonly volume?: string | undefined;
  /** The cluster or overlay, in a repository that has several. */
  readonly target?: string | undefined;
  readonly place?: Place | undefined;
  readonly claims: readonly string[];
  /** A row for each claim of a StatefulSet or database that has a manifest of its own. */
  readonly declaredClaims?: readonly CoverageRow[];
  /** Set if the object is not in the input: the IDs of the unrendered inputs that mention it. */
  readonly mentionedBy?: readonly string[] | undefined;
  /** Identifies each volume of a workload or chart that mounts the data. */
  readonly mounts?: readonly string[] | undefined;
  /** The PersistentVolume or StorageClass that keeps the data if its claims are deleted. */
  readonly retainedBy?: ObjectKey | undefined;
  /** It is not selected itself, but one of its backup schedules is. */
  readonly isFollowed?: boolean;
  readonly state: CoverageState;
  readonly backups: readonly CoveringSchedule[];
  /** The running CronJobs that mount the data. Each may be a backup. */
  readonly jobs?: readonly MountingJob[] | undefined;
  /** The longest time between two slots of the backups that can run. */
  readonly gapSeconds?: number | undefined;
  /** The longest gap without the exclusions. Set only if a backup has some. */
  readonly usualGapSeconds?: number | undefined;
  readonly maxGapSeconds?: number | undefined;
  readonly lastSuccess?: Instant | undefined;
}

/** A backup whose source does not exist. */
export interface MissingSource {
  readonly schedule: ObjectKey;
  readonly source: ObjectKey;
  readonly target?: string | undefined;
  readonly place?: Place | undefined;
}

/** A reference with a caveat if its target is missing or unusable. */
export interface JudgedReference extends BackupReference {
  /** The base of a diff did not have the obstacle. */
  readonly isNew?: boolean;
  /** Set if the manifests suggest that the absent target belongs in them. */
  readonly mistake?: Mistake | undefined;
}

/** A retention rule, with the object that holds it. */
export interface DeclaredRetention {
  readonly key: ObjectKey;
  readonly place: Place | undefined;
  readonly rule: KeepRule;
  /** The time between two backups of its schedule. */
  readonly gapSeconds: number | undefined;
}

/** A backup schedule with everything that it needs. */
export interface BackupSchedule extends SourcedObject {
  readonly key: ObjectKey;
  readonly references: readonly JudgedReference[];
  /** Why its backups will fail after a change. */
  readonly breakage?: string | undefined;
  readonly keeps?: readonly DeclaredRetention[] | undefined;
}

export interface Coverage {
  readonly schedules: readonly BackupSchedule[];
  /** Worst first. */
  readonly rows: readonly CoverageRow[];
  readonly missingSources: readonly MissingSource[];
  /** The inputs that were not rendered and may declare more data. */
  readonly unresolved: readonly Unresolved[];
}

/** A Plan, or the reason why there is none. */
export interface Suggestion {
  /** Empty if it is about the whole cluster, or if the input states no namespace. */
  readonly namespace: string;
  /** The cluster or overlay, in a repository that has several. */
  readonly target?: string | undefined;
  readonly comments: readonly string[];
  readonly plan?: KubeObject | undefined;
}

export interface CoverageReport extends Omit<Coverage, 'schedules'> {
  readonly now: Instant;
  readonly isLive: boolean;
  /** If false, data may be missing from the rows. */
  readonly complete: boolean;
  /** Set with the option `suggest`. */
  readonly suggestions?: readonly Suggestion[] | undefined;
}

/** The row's own ID and those of its claims, by which the other side of a diff finds the same data. */
export function idsOf({ key, volume = '', claims }: CoverageRow): readonly string[] {
  return [`${keyId(key)} ${volume}`, ...claims.map((name) => `${key.namespace}/${name}`)];
}

export function isCertainBackup({ obstacle, doubt }: BackupCaveat): boolean {
  return obstacle === undefined && doubt === undefined;
}

/** Whether no backup selects the data, and only a CronJob that mounts it may be one. */
export function awaitsAnnotation({ reason, backups }: CoverageRow): boolean {
  return reason === 'BackupUncertain' && backups.length === 0;
}

export function worstCoverageFirst<Row extends Pick<CoverageRow, 'state'>>(rows: readonly Row[]): Row[] {
  return rows.toSorted((a, b) => COVERAGE_STATES.indexOf(a.state) - COVERAGE_STATES.indexOf(b.state));
}

export function countCoverage(rows: readonly CoverageRow[]): Readonly<Record<CoverageState, number>> {
  const counts = { unprotected: 0, unknown: 0, exempt: 0, protected: 0 };
  for (const { state } of rows) counts[state] += 1;
  return counts;
}
