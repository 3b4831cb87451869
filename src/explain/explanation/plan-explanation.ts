import type { Verification } from '#core/kind/restore-evidence.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';

export interface ShownVerdict {
  readonly verdict: string;
  readonly objection: string | undefined;
  /** Empty if the Backup has expired. */
  readonly keptFor: readonly string[];
}

export interface BackupRow extends Partial<ShownVerdict> {
  readonly key: ObjectKey;
  readonly application: { readonly kind: string; readonly name: string };
  readonly plan: string | undefined;
  readonly takenAt: Instant | undefined;
  /** Empty if the Backup has no phase. */
  readonly phase: string;
  readonly uri: string | undefined;
  readonly sizeBytes: number | undefined;
  readonly imported?: boolean;
  readonly warnings?: string | undefined;
  readonly contents?:
    | Partial<Record<'databases' | 'missing' | 'stale', readonly string[] | undefined>>
    | undefined;
  /** The state in which the artifact was last found. */
  readonly observation?: { readonly state: string } | undefined;
  readonly verification?: Verification | undefined;
  readonly verifyingSince?: Instant | undefined;
}

export interface PlanExplanation<Backup = BackupRow> {
  readonly application: Readonly<Record<'apiGroup' | 'kind' | 'name', string>>;
  /** The Plan's own parameters, such as the databases to back up. */
  readonly parameters: Readonly<Record<string, string>>;
  readonly className: string;
  /** The Service to which the next backup connects, unless its Secret has a host. */
  readonly service?: string;
  /** Null if the class was not found, or has no entry for the application. */
  readonly strategy: { readonly kind: string; readonly name: string; readonly isJobDriver: boolean } | null;
  /** The start of the next Backup's URI, if the strategy has a template for it. */
  readonly destination: string | null;
  /** The Secret with the passphrase, if the class or the Plan requires encryption. */
  readonly encryptionSecret: string | null;
  /** As written in the annotation or the configuration. Null if all Backups are kept. */
  readonly retention: string | null;
  /** Why the retention deletes nothing at present. */
  readonly retentionPaused: string | null;
  /** The schedule of the restore tests. */
  readonly verify: string | null;
  /** The number of Backups. Null if they could not be read. */
  readonly count: number | null;
  /** Newest first. */
  readonly latest: readonly Backup[];
}
