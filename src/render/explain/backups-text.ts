import type { BackupRow } from '#analysis/explain/plan-explanation.ts';
import { verificationText } from '#core/kind/restore-evidence.ts';
import { listed } from '#core/text/plural.ts';
import { distanceText } from '#core/text/span-text.ts';
import type { Instant } from '#core/time/instant.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { utcText } from '#render/text/moment-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { table } from '#render/text/table.ts';

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

/** Omits sizes that are negative, fractional or too large to be exact. */
export function sizeText(bytes: number | undefined): string {
  if (bytes === undefined || !Number.isSafeInteger(bytes) || bytes < 0) return '-';
  const power = Math.min(UNITS.length - 1, bytes < 1 ? 0 : Math.floor(Math.log2(bytes) / 10));
  const value = bytes / 1024 ** power;
  return `${power === 0 ? value : value.toFixed(1)} ${UNITS[power] ?? ''}`;
}

export function testText({ verification, verifyingSince }: BackupRow, now: Instant): string {
  if (verifyingSince !== undefined) return 'in progress';
  return verification === undefined ? '-' : verificationText(verification, now);
}

/** For example `Ready,Incomplete`. The text is not escaped. */
export function backupPhaseText({ phase, imported, observation, warnings, contents }: BackupRow): string {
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

function cells(backup: BackupRow, now: Instant): readonly string[] {
  const { key, application, plan, takenAt, uri, sizeBytes, contents } = backup;
  return [
    key.namespace,
    key.name,
    `${application.kind}/${application.name}`,
    plan ?? '-',
    takenAt === undefined ? '?' : utcText(takenAt).replace(/ UTC$/, ''),
    takenAt === undefined ? '?' : distanceText(takenAt - now),
    backupPhaseText(backup),
    sizeText(sizeBytes),
    testText(backup, now),
    uri ?? '-',
    listed(contents?.databases ?? [], 4) || '-',
  ].map(escapeText);
}

/** Renders one row per Backup, in the given order. */
export function backupsText(backups: readonly BackupRow[], now: Instant, { palette }: TextOptions): string {
  if (backups.length === 0) return 'No backups were found.\n';
  const [head = '', ...lines] = table(
    [
      'NAMESPACE',
      'NAME',
      'APPLICATION',
      'PLAN',
      'TAKEN (UTC)',
      'AGE',
      'PHASE',
      'SIZE',
      'RESTORE TEST',
      'ARTIFACT',
      'DATABASES',
    ],
    backups.map((backup) => cells(backup, now)),
  );
  return `${[palette.faint(head), ...lines].join('\n')}\n`;
}
