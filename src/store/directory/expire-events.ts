import type { KubeObject } from '#core/object/object.ts';
import { EVENT } from '#core/object/resource.ts';
import { parseInstant } from '#core/time/instant.ts';
import { kindDirectory } from './files/state-path.ts';
import { StoreFailure } from './files/store-failure.ts';
import type { Session } from './session.ts';

const MAX_AGE_SECONDS = 7 * 24 * 3600;
/** Events checked per tick. One schedule can leave 10,000 in a week, too many to check each time. */
const EVENTS_PER_TICK = 256;

function isExpired(object: KubeObject, now: number): boolean {
  const times = [object.eventTime, object.metadata.creationTimestamp];
  const seen = times.flatMap((time) => (typeof time === 'string' ? [parseInstant(time)] : []));
  const at = seen.find((time) => time !== undefined);
  return at !== undefined && now - at > MAX_AGE_SECONDS;
}

/** Selects a rotating subset, so that successive ticks cover all paths. */
function subsetForTurn(paths: readonly string[], turn: number): readonly string[] {
  const turns = Math.ceil(paths.length / EVENTS_PER_TICK);
  return turns <= 1 ? paths : paths.filter((_path, index) => index % turns === turn % turns);
}

/**
 * Deletes events older than a week. A failure here does not fail the tick.
 * @param turn increases with each tick and selects the events to check
 */
export async function expireEvents(session: Session, turn: number): Promise<void> {
  const { reader, writer } = session;
  if (writer === undefined) return;
  try {
    const paths = subsetForTurn(await reader.pathsOfKind(kindDirectory(EVENT.group, EVENT.kind)), turn);
    const stored = await reader.storedAt(paths);
    const expired = [...stored].flatMap(([path, file]) =>
      file.state === 'stored' && file.record.origin === 'store' && isExpired(file.record.object, session.now)
        ? [path]
        : [],
    );
    await writer.drop(expired);
  } catch (error) {
    if (!(error instanceof StoreFailure)) throw error;
  }
}
