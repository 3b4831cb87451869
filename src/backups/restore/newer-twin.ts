/** Finds a Backup in another store that would bring back more recent data than the chosen one. */

import { slotOfBackup } from '#backups/api/scheduled-slot.ts';
import type { VerdictInput } from '#backups/retention/verdict.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textAt } from '#core/object/value-at.ts';
import { DIALECTS } from '#core/slot/dialect.ts';
import { firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import { compileTiming } from '#core/slot/timing.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { type ChoiceFilter, chooseBackup } from './restore-choice.ts';
import { compareRestorePoints, type RestorePoint } from './restore-point.ts';
import { survivalOf } from './survival.ts';
import { hasUnrelatedContents, twinsOf } from './twin-plans.ts';

/** Two Backups of one slot differ in the time that their pods took, so a scheduled one counts from its slot. */
function nominalTime(backup: RestorePoint): Instant {
  return slotOfBackup(backup) ?? backup.takenAt ?? instant(0);
}

/** The time between the Plan's two slots around an instant. Zero if it has no valid schedule. */
function slotSeconds({ spec = {}, metadata }: KubeObject, at: Instant): number {
  const expression = textAt(spec, 'schedule', 'cron') ?? '';
  const compiled = compileTiming({
    expression,
    dialect: DIALECTS.plan,
    zone: 'UTC',
    seed: metadata.uid ?? '',
  });
  if (!compiled.ok) return 0;
  const [previous, next] = [latestAtOrBefore(compiled.timing, at), firstAfter(compiled.timing, at)];
  return previous === undefined || next === undefined ? 0 : next - previous;
}

/**
 * The newest good Backup of the Plan's twins, if it is newer than the chosen one by at least a slot of either Plan.
 * Two Plans with different hours always have one Backup that is a little newer.
 */
export function newerTwinBackup(
  plan: KubeObject,
  chosen: RestorePoint,
  input: VerdictInput,
  filter: ChoiceFilter,
): RestorePoint | undefined {
  const from = nominalTime(chosen);
  const newer = twinsOf(plan, input.referents).flatMap((twin) => {
    const { backup, candidates } = chooseBackup(twin, input, filter);
    const best = backup ?? candidates[0]?.backup;
    if (best === undefined || hasUnrelatedContents(best, chosen)) return [];
    const gap = nominalTime(best) - from;
    if (gap <= 0 || gap < Math.min(slotSeconds(plan, from), slotSeconds(twin, from))) return [];
    // A twin that began after a loss has only Backups without the data, and takes them for good.
    return ['lost', 'shrunk'].includes(survivalOf(chosen, best).verdict) ? [] : [best];
  });
  return newer.sort(compareRestorePoints)[0];
}
