/**
 * Saves the run history at the end of a tick, for after-tick.ts. The history is stored in Leases, called pages. With
 * `tenantHistory`, it is also copied for tenants, who may read only their own namespace. A failure is at most a
 * warning, because the tick has done its work.
 */

import type { LeaseName } from '#app/session/config/parsers.ts';
import type { StoredHistory } from '#app/session/history/open-history.ts';
import { type HistoryUpdates, saveHistory } from '#app/session/history/save-history.ts';
import { copyHistory } from '#app/session/history/tenant-history.ts';
import type { Session } from '#app/session/load/session.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Shard } from '#core/reconcile/shard.ts';

/**
 * A missing permission is only a note, because health works without the history.
 * The history has up to 32 pages, numbered from 0 to 31.
 */
function historyProblem(
  what: string,
  isDenied: boolean | undefined,
  { namespace, name }: LeaseName,
): Diagnostic {
  const code = 'HistoryUnavailable';
  if (!isDenied) return { code, severity: 'warning', what };
  const fix = `allow this account to list Leases in ${namespace}, and to get and patch ${name}-history-0 to -31; the Helm chart does that`;
  return { code, severity: 'note', what, fix };
}

/** Stores a tick's updates of the run history, and copies them for tenants. Returns the problems. */
export async function storeHistory(
  session: Session,
  shard: Shard | undefined,
  history: StoredHistory,
  updates: HistoryUpdates,
): Promise<readonly Diagnostic[]> {
  // `pages` is undefined if the stored history could not be listed. Nothing is saved then.
  const saveFailure = history.pages && (await saveHistory(session.store, history, updates, shard));
  const { problem: readProblem, lease } = history;
  // Shards would overwrite each other's copies, so the first one writes them all.
  const isFirstShard = shard === undefined || shard.index === 0;
  // A history that was not read in full is not copied, because the copies would lose entries.
  const shouldCopy = session.config.telemetry?.tenantHistory && isFirstShard && !readProblem;
  const copyFailure = shouldCopy && (await copyHistory(session, history, updates));
  const problems: Diagnostic[] = [];
  if (readProblem) {
    const what = `${readProblem.message}; health is judged by the objects that exist`;
    problems.push(historyProblem(what, history.isDenied, lease));
  }
  if (saveFailure) {
    const what = `the run history could not be stored: ${saveFailure.message}`;
    problems.push(historyProblem(what, saveFailure.isDenied, lease));
  }
  if (copyFailure) {
    const what = `the run history could not be copied for tenants: ${copyFailure}`;
    problems.push({ code: 'HistoryUnavailable', severity: 'warning', what });
  }
  return problems;
}
