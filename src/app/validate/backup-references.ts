import { resolveBackups } from '#analysis/coverage/resolve-backups.ts';
import { observeManifests } from '#app/coverage/objects.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { allObjects, objectsOf } from '#core/model/observed.ts';
import type { UnresolvedInput } from '#core/model/unresolved.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { diagnosticOf } from '#core/reconcile/reconcile.ts';

/** Warns about each object that a backup needs, and that is unusable or seems to be missing by mistake. */
export function backupReferenceWarnings(
  kinds: readonly BaseKind[],
  objects: readonly SourcedObject[],
  unresolved: () => readonly UnresolvedInput[],
): readonly Diagnostic[] {
  const observed = observeManifests(objects, kinds);
  if (!kinds.some(({ backups, resource }) => backups && objectsOf(observed, resource).length > 0)) return [];
  const { schedules } = resolveBackups({ kinds, observed, unresolved: unresolved(), isLive: false });
  const byId = new Map(allObjects(observed).map((source) => [keyId(keyOf(source.object)), source]));
  const warnings = schedules
    .flatMap(({ references }) => references)
    // The kinds that have a policy report a missing one themselves.
    .filter(({ role, isSuspect, obstacle }) => role !== 'policy' && (isSuspect || obstacle))
    .flatMap(({ via, path, obstacle, doubt, suggestion }) => {
      const [holder] = via.slice(-1).flatMap((key) => byId.get(keyId(key)) ?? []);
      if (holder === undefined) return [];
      return diagnosticOf(holder, {
        code: 'ReferentUnusable',
        severity: 'warning',
        path,
        what: obstacle ?? doubt ?? '',
        why: 'the backups that need it fail',
        ...(suggestion !== undefined && { fix: `did you mean ${suggestion}?` }),
      });
    });
  return distinctBy(warnings, (one) => JSON.stringify([one.object, one.what]));
}
