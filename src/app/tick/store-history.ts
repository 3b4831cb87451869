import type { LeaseName } from '#app/config/parsers.ts';
import type { StoredHistory } from '#app/history/open-history.ts';
import { type HistoryUpdates, saveHistory } from '#app/history/save-history.ts';
import { copyHistory } from '#app/history/tenant-history.ts';
import type { Session } from '#app/load/session.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Shard } from '#core/reconcile/shard.ts';

/** Roles of earlier releases do not allow the history, so a missing permission is only a note. */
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
  const failure = history.pages && (await saveHistory(session.store, history, updates, shard));
  const { problem, lease } = history;
  // Shards would overwrite each other's copies, so the first one writes them all.
  const copies = session.config.telemetry?.tenantHistory && !shard?.index && !problem;
  const uncopied = copies && (await copyHistory(session, history, updates));
  const problems: Diagnostic[] = [];
  if (problem) {
    const what = `${problem.message}; health is judged by the objects that exist`;
    problems.push(historyProblem(what, history.isDenied, lease));
  }
  if (failure) {
    const what = `the run history could not be stored: ${failure.message}`;
    problems.push(historyProblem(what, failure.isDenied, lease));
  }
  if (uncopied) {
    const what = `the run history could not be copied for tenants: ${uncopied}`;
    problems.push({ code: 'HistoryUnavailable', severity: 'warning', what });
  }
  return problems;
}
