/** Limits `coverage -n` on a cluster to the namespaces whose CronJobs can back up its data. */

import { namespacesToRead } from '#app/session/load/select.ts';
import type { Session } from '#app/session/load/session.ts';
import { dataTypesOf } from '#core/kind/backup-rules.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import { type Observed, objectsOf } from '#core/model/observed.ts';
import { backupSettings } from '#review/coverage/annotations.ts';

/** Undefined unless the store lists runs only in the namespace of `-n`, and other types in all. */
export function namespacesToAssess({
  ref,
  options,
  config,
  hasConfig,
}: Session): readonly string[] | undefined {
  const { fallback } = namespacesToRead(options, hasConfig ? config : {});
  return ref.kind === 'cluster' && fallback.length > 0 ? fallback : undefined;
}

/**
 * An annotation can name a CronJob of another namespace as the backup. Makes the store read that namespace too.
 * @param namespaces those that were read, starting with that of `-n`
 * @returns the namespaces to read now, or undefined if none is missing
 */
export function widenToNamedJobs(
  { store }: Session,
  kinds: readonly BaseKind[],
  observed: Observed,
  namespaces: readonly string[],
): readonly string[] | undefined {
  const named = dataTypesOf(kinds)
    .flatMap((type) => objectsOf(observed, type))
    .filter(({ object }) => object.metadata.namespace === namespaces[0])
    .flatMap(({ object }) => backupSettings(object, undefined).cronJob?.namespace ?? []);
  const fallback = [...new Set([...namespaces, ...named])];
  if (fallback.length === namespaces.length) return undefined;
  store.limitTo?.({ namespaces: [], fallback });
  return fallback;
}
