/** Turns the losses of a Plan's application into its health. */

import { isDip, type LossReport, lossReports } from '#backups/data-loss/data-loss-findings.ts';
import { engineIn } from '#backups/database/engine.ts';
import type { Judgement } from '#backups/retention/verdict.ts';
import type { BackupProblem, RestoreEvidence } from '#core/kind/restore-evidence.ts';
import { plural } from '#core/text/plural.ts';

/** A server whose databases come and go has a loss for each one. */
const MAX_LISTED = 3;

const EXCLUSION_ADVICE =
  'a database was dropped or renamed; if that is routine, exclude such databases with a Plan annotation such as minutehand.dev/parameter.excludeDatabases: "pr_*"';

function textOf({ finding }: LossReport): string {
  return `${finding.what}; ${finding.fix}`;
}

function isUrgent({ losses }: LossReport): boolean {
  return losses.some(({ isSevere, wasRestored }) => isSevere && !wasRestored);
}

/** Only PostgreSQL's strategies have the parameter. */
function canBeExcluded({ last, losses }: LossReport): boolean {
  const severe = losses.filter(({ isSevere }) => isSevere);
  return engineIn(last.strategy.name) === 'postgres' && severe.every(({ kind }) => kind === 'database');
}

function problemOf(report: LossReport): BackupProblem {
  return {
    reason: 'DataLoss',
    message: textOf(report),
    since: report.losses.find(({ isSevere }) => isSevere)?.first?.takenAt,
    cause: canBeExcluded(report) ? EXCLUSION_ADVICE : undefined,
  };
}

export function lossEvidence(judgement: Judgement): RestoreEvidence {
  const open = lossReports(judgement).filter(({ finding }) => finding.severity === 'warning');
  const warnings = open.slice(0, MAX_LISTED).map(textOf);
  const unlisted = open.length - warnings.length;
  if (unlisted > 0) warnings.push(`get backups shows ${plural(unlisted, 'earlier loss', 'earlier losses')}`);
  const urgent = open.find(isUrgent);
  const hasOnlyDips = open.length > 0 && open.every(({ losses }) => losses.every(isDip));
  return {
    warnings,
    hasOnlyDips,
    problems: urgent ? [problemOf(urgent)] : [],
    latestLoss: open[0]?.last.takenAt,
  };
}
