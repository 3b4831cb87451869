import type { Fact } from '#cli/output/tick/verdict-text.ts';
import { verificationText } from '#core/kind/restore-evidence.ts';
import { listed, plural } from '#core/text/plural.ts';
import { sizeText } from '#core/text/size-text.ts';
import type { Instant } from '#core/time/instant.ts';
import { distanceText } from '#core/time/span-text.ts';
import type { BackupRow, PlanExplanation } from '#explain/explanation/plan-explanation.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { utcText } from '#render/text/moment-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { type Column, rowsText, table } from '#render/text/table.ts';

function testText({ verification, verifyingSince }: BackupRow, now: Instant, isBrief = false): string {
  if (verifyingSince !== undefined) return 'in progress';
  if (verification === undefined) return '-';
  return isBrief ? verification.result.toLowerCase() : verificationText(verification, now);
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

interface BackupColumn extends Column {
  /** The text before escaping. */
  readonly cell: (backup: BackupRow, now: Instant, isBrief?: boolean) => string;
}

const COLUMNS: readonly BackupColumn[] = [
  { title: 'NAMESPACE', cell: ({ key }) => key.namespace },
  { title: 'NAME', cell: ({ key }) => key.name },
  { title: 'APPLICATION', optional: 5, cell: ({ application }) => `${application.kind}/${application.name}` },
  { title: 'PLAN', isWide: true, cell: ({ plan }) => plan ?? '-' },
  {
    title: 'TAKEN (UTC)',
    optional: 4,
    cell: ({ takenAt }) => (takenAt === undefined ? '?' : utcText(takenAt).replace(/ UTC$/, '')),
  },
  { title: 'AGE', cell: ({ takenAt }, now) => (takenAt === undefined ? '?' : distanceText(takenAt - now)) },
  { title: 'PHASE', cell: backupPhaseText },
  { title: 'SIZE', optional: 2, cell: ({ sizeBytes }) => sizeText(sizeBytes) },
  { title: 'RESTORE TEST', optional: 1, cell: testText },
  { title: 'ARTIFACT', isWide: true, cell: ({ uri }) => uri ?? '-' },
  { title: 'DATABASES', isWide: true, cell: ({ contents }) => listed(contents?.databases ?? [], 4) || '-' },
  { title: 'VERDICT', cell: ({ verdict }) => verdict ?? '-' },
  { title: 'KEPT', optional: 3, cell: ({ keptFor }) => (keptFor ? keptFor.join(',') || 'expired' : '-') },
];

/**
 * Renders one row per Backup, in the given order.
 * @param isNamespaceGiven the user has named the namespace, so a terminal needs no column for it
 */
export function backupsText(
  backups: readonly BackupRow[],
  now: Instant,
  options: TextOptions,
  isNamespaceGiven = false,
): string {
  const rows = backups.map((backup) =>
    COLUMNS.map(({ cell }) => escapeText(cell(backup, now, options.isFitted))),
  );
  if (options.rowsOnly) return rowsText(rows);
  if (rows.length === 0)
    return 'No backups were found.\nIf the storage has Backups of an earlier cluster, run minutehand import backups.\n';
  const columns = COLUMNS.map((one) =>
    one.title === 'NAMESPACE' ? { ...one, isWide: isNamespaceGiven } : one,
  );
  return `${table(columns, rows, options).join('\n')}\n`;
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
