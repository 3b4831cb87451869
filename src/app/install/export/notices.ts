/** Builds the warnings and notes for an export, because `helm template` does not render NOTES.txt. */

import type { ReleaseSummary } from '#app/install/summary.ts';
import { type Notice, notice } from '#app/session/result.ts';
import { listed } from '#core/text/plural.ts';

const FIRST_EXPORT_NOTES: readonly Notice[] = [
  notice(
    'an export cannot see your cluster; on Cozystack or OpenShift, first set the values in docs/guides/export.md#platforms',
  ),
  notice('never run kubectl delete on kept.yaml or with -k: deleting its CRDs deletes all Plans and Backups'),
];

/**
 * The kinds, such as CronJob, whose handed-over schedules the ticks no longer run. A summary has two lists of kinds:
 * - `handovers`: the ticks run a schedule of this kind only if it is handed over.
 * - `schedules`: the ticks run the kind's schedules without a handover, so the handed-over ones keep running too.
 */
function kindsThatStop(after: ReleaseSummary, before: ReleaseSummary): readonly string[] {
  const stillRunning = [...after.handovers, ...after.schedules];
  return before.handovers.filter((kind) => !stillRunning.includes(kind));
}

function warningsOf(after: ReleaseSummary, before: ReleaseSummary | null): readonly string[] {
  const warnings: string[] = [];
  // `storedProgram` means that Minutehand's code is in ConfigMaps. Otherwise the user must build an image with it.
  const runsUsersImage = !after.storedProgram;
  if (runsUsersImage && after.image !== before?.image)
    warnings.push(`the ticks need the image ${after.image}; push it before you apply the export`);
  if (before === null) return warnings;
  if (before.backups.length > 0 && after.backups.length === 0)
    warnings.push(
      'backups are now off, which removes the strategies that restore and delete existing Backups; to keep them, set backups.bucket or backups.claim again',
    );
  for (const kind of kindsThatStop(after, before))
    warnings.push(
      `each handed-over ${kind} stops running; first hand back those that minutehand get handovers lists`,
    );
  return warnings;
}

function crdWarnings(kinds: readonly string[]): readonly string[] {
  if (kinds.length === 0) return [];
  return [
    `kept.yaml no longer has the CRDs of ${listed(kinds, kinds.length)}; Flux and Argo CD leave them in the cluster, and deleting them there deletes all objects of those kinds`,
  ];
}

/**
 * @param after the summary of the export that is being written
 * @param before the summary of the export that it replaces, or null for a first export
 * @param removedCrds the kinds whose CRDs only the replaced export has
 */
export function exportNotices(
  after: ReleaseSummary,
  before: ReleaseSummary | null,
  removedCrds: readonly string[],
): readonly Notice[] {
  const texts = [...warningsOf(after, before), ...crdWarnings(removedCrds)];
  const warnings = texts.map((one) => notice(one, 'warning'));
  return before === null ? [...warnings, ...FIRST_EXPORT_NOTES] : warnings;
}
