/** How the commands that only read use the run history. */

import { DEFAULT_LEASE } from '#app/session/config/parsers.ts';
import { installerIn } from '#app/session/load/install-advice.ts';
import { foundIn } from '#app/session/load/releases.ts';
import { type Session, seemsUninstalled } from '#app/session/load/session.ts';
import { keyId } from '#core/object/key.ts';
import { withInstallCommand } from '#core/text/install-advice.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import type { HistoryState } from '#health/history/records.ts';
import type { ScheduleHealth } from '#health/status/health.ts';
import { openHistory, type StoredHistory } from './open-history.ts';
import { openTenantHistory } from './tenant-history.ts';

/** Joins the histories of two installations, for reading only. */
function joinHistories(first: StoredHistory, second: StoredHistory): StoredHistory {
  return {
    ...first,
    homes: new Map([...second.homes, ...first.homes]),
    histories: new Map([...second.histories, ...first.histories]),
    get: (id, uid) => first.get(id, uid) ?? second.get(id, uid),
    problem: first.problem ?? second.problem,
  };
}

/** Adds the run history to the session of a command, if its store can have one. */
export async function withStoredHistory(session: Session): Promise<Session> {
  const { store, ref, origin, config, installation } = session;
  if (ref.kind === 'capture' || origin === 'manifests') return session;
  const releases =
    ref.kind === 'cluster' && installation.state === 'several' && !session.hasConfig
      ? foundIn(installation)
      : [];
  if (releases.length > 0) {
    const histories = await Promise.all(
      releases.map((one) => openHistory(store, one.config.lease ?? DEFAULT_LEASE)),
    );
    return { ...session, history: histories.reduce(joinHistories) };
  }
  const lease = (ref.kind === 'cluster' && config.lease) || DEFAULT_LEASE;
  const history = await openHistory(store, lease);
  const tenant = history.pages === undefined && installation.state === 'found' && installation.tenant;
  return { ...session, history: tenant ? await openTenantHistory(store, tenant.namespace) : history };
}

function problemOf(
  history: StoredHistory,
  rows: readonly ScheduleHealth[],
): Required<HistoryState> | undefined {
  if (!rows.some(({ key }) => history.homes.has(keyId(key))))
    return {
      state: 'missing',
      message: "no tick keeps a run history without the chart's value health.enabled",
    };
  const oldest = rows.reduce((at, { historyStaleSince = at }) => Math.min(at, historyStaleSince), Infinity);
  return oldest === Infinity
    ? undefined
    : { state: 'stale', message: `no tick has recorded the slots from ${formatInstant(instant(oldest))} on` };
}

/** Says whether the run history could be used for these rows. */
export function historyState(
  { history, installation }: Session,
  rows: readonly ScheduleHealth[],
): HistoryState | undefined {
  if (history === undefined || rows.length === 0) return undefined;
  const problem = history.problem ?? problemOf(history, rows);
  if (problem === undefined) return { state: 'current' };
  return { ...problem, message: withInstallCommand(problem.message, installerIn(installation)) };
}

/** Whether a reader needs to know that the run history is missing or unreadable. */
export function expectsHistory(session: Session): boolean {
  return Boolean(session.history?.pages?.size) || !seemsUninstalled(session);
}
