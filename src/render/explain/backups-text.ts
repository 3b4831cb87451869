import type { BackupRow, PlanExplanation } from '#analysis/explain/plan-explanation.ts';
import { verificationText } from '#core/kind/restore-evidence.ts';
import { listed, plural } from '#core/text/plural.ts';
import { sizeText } from '#core/text/size-text.ts';
import { distanceText } from '#core/text/span-text.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Fact } from '#render/plan/verdict-text.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { utcText } from '#render/text/moment-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { headedTable, rowsText } from '#render/text/table.ts';

function testText({ verification, verifyingSince }: BackupRow, now: Instant): string {
  if (verifyingSince !== undefined) return 'in progress';
  return verification === undefined ? '-' : verificationText(verification, now);
}

/** For example `Ready,Incomplete`. The text is not escaped. */
function backupPhaseText({ phase, imported, observation, warnings, contents }: BackupRow): string {
  const state = observation?.state;
  return [
    phase || '-',
    imported && 'Imported',
    state !== 'Present' && state,
    warnings && 'Warning',
    contents?.missing && 'Incomplete',
    contents?.stale && 'Stale',
  ]
    .filter(Boolean)
    .join(',');
}

/** The text of each column, before escaping. */
const COLUMNS: Readonly<Record<string, (backup: BackupRow, now: Instant) => string>> = {
  NAMESPACE: ({ key }) => key.namespace,
  NAME: ({ key }) => key.name,
  APPLICATION: ({ application }) => `${application.kind}/${application.name}`,
  PLAN: ({ plan }) => plan ?? '-',
  'TAKEN (UTC)': ({ takenAt }) => (takenAt === undefined ? '?' : utcText(takenAt).replace(/ UTC$/, '')),
  AGE: ({ takenAt }, now) => (takenAt === undefined ? '?' : distanceText(takenAt - now)),
  PHASE: backupPhaseText,
  SIZE: ({ sizeBytes }) => sizeText(sizeBytes),
  'RESTORE TEST': testText,
  ARTIFACT: ({ uri }) => uri ?? '-',
  DATABASES: ({ contents }) => listed(contents?.databases ?? [], 4) || '-',
  VERDICT: ({ verdict }) => verdict ?? '-',
  KEPT: ({ keptFor }) => (keptFor ? keptFor.join(',') || 'expired' : '-'),
};

/** Renders one row per Backup, in the given order. */
export function backupsText(
  backups: readonly BackupRow[],
  now: Instant,
  { palette, rowsOnly }: TextOptions,
): string {
  const rows = backups.map((backup) => Object.values(COLUMNS).map((cell) => escapeText(cell(backup, now))));
  if (rowsOnly) return rowsText(rows);
  if (rows.length === 0)
    return 'No backups were found.\nIf the storage has Backups of an earlier cluster, run minutehand import backups.\n';
  return `${headedTable(Object.keys(COLUMNS), rows, palette).join('\n')}\n`;
}

function retentionText({ strategy, retention, retentionPaused }: PlanExplanation): string {
  if (strategy?.isJobDriver === false) return "left to the strategy's driver";
  if (retention === null)
    return 'all Backups; to delete old ones, add minutehand.dev/retention: daily=7,monthly=12';
  return retentionPaused ? `${retention}, but nothing is deleted, because ${retentionPaused}` : retention;
}

function verifyText({ strategy, verify }: PlanExplanation): string {
  if (strategy?.isJobDriver === false) return 'none; they need the Job driver';
  return verify === 'each' ? 'after each backup' : (verify ?? 'none; add minutehand.dev/verify: each');
}

export function backupFacts(plan: PlanExplanation): readonly Fact[] {
  const { application, parameters, className, strategy, destination, encryptionSecret } = plan;
  const unknown = strategy
    ? 'chosen by the strategy'
    : `unknown without a BackupClass ${className} for this application`;
  return [
    { label: 'application', text: `${application.kind} ${application.name}` },
    ...Object.entries(parameters).map(([name, value]) => ({ label: '', text: `${name}: ${value}` })),
    ...(plan.service
      ? [{ label: 'server', text: `Service ${plan.service}, unless a Secret has the host` }]
      : []),
    { label: 'class', text: strategy ? `${className}, with ${strategy.kind} ${strategy.name}` : className },
    { label: 'destination', text: destination ?? unknown },
    ...(encryptionSecret ? [{ label: 'encrypted', text: `with the Secret ${encryptionSecret}` }] : []),
    { label: 'keeps', text: retentionText(plan) },
    { label: 'restore tests', text: verifyText(plan) },
  ].map(({ label, text }) => ({ label, text: escapeText(text) }));
}

/** Leaves out a good verdict, and the lack of a rule, which the Plan's facts state once. */
function verdictParts({ verdict, keptFor }: BackupRow): readonly string[] {
  if (verdict === undefined || keptFor === undefined) return [];
  const doubt = verdict === 'good' ? [] : [verdict];
  if (keptFor.includes('no-rule')) return doubt;
  return [...doubt, keptFor.length > 0 ? `kept: ${listed(keptFor)}` : 'expired'];
}

export function latestBackupFacts({ count, latest }: PlanExplanation, now: Instant): readonly Fact[] {
  if (!count) return [{ label: 'Backups', text: count === null ? 'could not be read' : 'none found' }];
  const facts = latest.map((backup) => {
    const parts = [backup.key.name, backupPhaseText(backup)];
    if (backup.sizeBytes !== undefined) parts.push(sizeText(backup.sizeBytes));
    if (backup.verification || backup.verifyingSince) parts.push(`test ${testText(backup, now)}`);
    parts.push(...verdictParts(backup));
    const label = backup.takenAt ? distanceText(backup.takenAt - now) : '';
    return { label, text: escapeText(parts.join(', ')) };
  });
  const older = count - latest.length;
  return older === 0
    ? facts
    : [...facts, { label: '', text: `and ${plural(older, 'older one')}, which get backups lists` }];
}
