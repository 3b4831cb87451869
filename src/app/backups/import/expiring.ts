/** Previews what retention does to the Backups that `import` takes over. */

import type { Session } from '#app/session/load/session.ts';
import { STORAGE_CHECK_ANNOTATION } from '#backups/api/annotations.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { expiredBackups } from '#backups/retention/verdict.ts';
import { settingsFor } from '#core/kind/settings-for.ts';
import { observedOf, referentsOf } from '#core/model/referents.ts';
import { SUSPEND_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatOrNull } from '#core/time/instant.ts';
import { annotated } from './annotated.ts';
import type { ExpiringRow } from './import-document.ts';

/** The objects of one namespace after the import. */
interface Imported {
  readonly plans: readonly KubeObject[];
  readonly backups: readonly KubeObject[];
  readonly restores: readonly KubeObject[];
}

/** Lists the Backups that retention deletes. A suspension or a running storage check only delays that. */
export function expiringBackups(
  { plans, backups, restores }: Imported,
  { settings, now }: Session,
): readonly ExpiringRow[] {
  const resumed = plans.map((plan) => annotated(plan, { [SUSPEND_ANNOTATION]: undefined }));
  const checked = backups.map((backup) => annotated(backup, { [STORAGE_CHECK_ANNOTATION]: undefined }));
  const sources = [...resumed, ...checked, ...restores].map((object) => ({ object }));
  const referents = referentsOf(observedOf(sources));
  return resumed.flatMap((plan) =>
    expiredBackups(plan, { referents, settings: settingsFor(settings, plan), now })
      .map(restorePointOf)
      .map(({ key: { namespace, name }, takenAt, sizeBytes = null }) => ({
        namespace,
        name,
        plan: plan.metadata.name,
        takenAt: formatOrNull(takenAt),
        sizeBytes,
      })),
  );
}
