/** Keeps a wrong clock from moving anchors into the future, where they would stop their schedules. */

import type { Session } from '#app/session/load/session.ts';
import { MinutehandError, notice } from '#app/session/result.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';

/** A smaller lead only starts runs slightly early, which is better than starting none. */
const MAX_LEAD_SECONDS = 120;

/** Describes the lead of the tick's time, if it is too large. Nothing is known before the server's first response. */
function leadText({ store, now }: Session): string | undefined {
  const serverMs = store.serverClock?.()?.timeMs;
  if (serverMs === undefined) return undefined;
  const server = instant(serverMs / 1000);
  if (now - server <= MAX_LEAD_SECONDS) return undefined;
  return `${formatInstant(now)}, which is ${spanText(now - server)} ahead of the API server's ${formatInstant(server)}`;
}

/** Throws if the machine's clock puts the tick ahead of the API server. A time that the caller chose is accepted. */
export function assertClockIsNotAhead(session: Session): void {
  const { store, options } = session;
  const isMachineAhead = (store.serverClock?.()?.leadMs ?? 0) > MAX_LEAD_SECONDS * 1000;
  const lead = isMachineAhead && options.now === undefined ? leadText(session) : undefined;
  if (lead === undefined) return;
  throw new MinutehandError(
    'Unavailable',
    `the local clock shows ${lead}: nothing was written, because schedules would skip their slots until then; check the time synchronization of this machine and of the control plane`,
  );
}

export function warnIfTimeIsAhead(session: Session): void {
  const lead = session.options.dryRun ? undefined : leadText(session);
  if (lead === undefined) return;
  const message = `this tick runs as of ${lead}; a schedule that fires skips its earlier slots; if that was a mistake, run minutehand adopt --all --reset-anchor`;
  session.notices.push(notice(message, 'warning'));
}
