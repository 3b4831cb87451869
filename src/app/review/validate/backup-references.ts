/** The part of `validate` that checks the objects that a backup needs. */

import type { ReferenceCheck } from '#app/health/next-run/reference-check.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { allObjects } from '#core/model/observed.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import { diagnosticOf } from '#core/reconcile/reconcile.ts';

/** Warns about each object that a backup needs, and that is unusable or seems to be missing by mistake. */
export function backupReferenceWarnings({ backups, backupObjects }: ReferenceCheck): readonly Diagnostic[] {
  const byId = new Map(allObjects(backupObjects()).map((source) => [keyId(keyOf(source.object)), source]));
  const warnings = backups()
    .flatMap(({ references }) => references)
    // The kinds that have a policy report a missing one themselves.
    .filter(({ role, mistake, obstacle }) => role !== 'policy' && (mistake || obstacle))
    .flatMap(({ via, path, obstacle, doubt, mistake }) => {
      const [holder] = via.slice(-1).flatMap((key) => byId.get(keyId(key)) ?? []);
      if (holder === undefined) return [];
      return diagnosticOf(holder, {
        code: 'ReferentUnusable',
        severity: 'warning',
        path,
        what: obstacle ?? doubt ?? '',
        why: 'the backups that need it fail',
        ...(mistake && { fix: mistake.fix }),
      });
    });
  return distinctBy(warnings, (one) => JSON.stringify([one.object, one.what]));
}
