import type { PlanExplanation } from '#analysis/explain/plan-explanation.ts';
import { plural } from '#core/text/plural.ts';
import { distanceText } from '#core/text/span-text.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Fact } from '#render/plan/verdict-text.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { backupPhaseText, sizeText, testText } from './backups-text.ts';

function retentionText({ strategy, retention, retentionPaused }: PlanExplanation): string {
  if (strategy?.isJobDriver === false) return "left to the strategy's driver";
  if (retention === null) return 'all Backups; set minutehand.dev/retention to delete old ones';
  return retentionPaused ? `${retention}, but nothing is deleted, because ${retentionPaused}` : retention;
}

function verifyText({ strategy, verify }: PlanExplanation): string {
  if (strategy?.isJobDriver === false) return 'none; they need the Job driver';
  return verify === 'each' ? 'after each backup' : (verify ?? 'none; set minutehand.dev/verify');
}

export function backupFacts(plan: PlanExplanation): readonly Fact[] {
  const { application, parameters, className, strategy, destination, encryptionSecret } = plan;
  const unknown = strategy
    ? 'chosen by the strategy'
    : `unknown without a BackupClass ${className} for this application`;
  return [
    { label: 'application', text: `${application.kind} ${application.name}` },
    ...Object.entries(parameters).map(([name, value]) => ({ label: '', text: `${name}: ${value}` })),
    { label: 'class', text: strategy ? `${className}, with ${strategy.kind} ${strategy.name}` : className },
    { label: 'destination', text: destination ?? unknown },
    ...(encryptionSecret ? [{ label: 'encrypted', text: `with the Secret ${encryptionSecret}` }] : []),
    { label: 'keeps', text: retentionText(plan) },
    { label: 'restore tests', text: verifyText(plan) },
  ].map(({ label, text }) => ({ label, text: escapeText(text) }));
}

export function latestBackupFacts({ count, latest }: PlanExplanation, now: Instant): readonly Fact[] {
  if (!count) return [{ label: 'Backups', text: count === null ? 'could not be read' : 'none found' }];
  const facts = latest.map((backup) => {
    const parts = [backup.key.name, backupPhaseText(backup)];
    if (backup.sizeBytes !== undefined) parts.push(sizeText(backup.sizeBytes));
    if (backup.verification || backup.verifyingSince) parts.push(`test ${testText(backup, now)}`);
    return {
      label: backup.takenAt ? distanceText(backup.takenAt - now) : '',
      text: escapeText(parts.join(', ')),
    };
  });
  const older = count - latest.length;
  return older === 0
    ? facts
    : [...facts, { label: '', text: `and ${plural(older, 'older one')}, which get backups lists` }];
}
