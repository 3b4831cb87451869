import { textMember } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';

export interface EventSummary {
  /** RFC 3339. */
  readonly at: string;
  readonly type: string;
  readonly reason: string;
  readonly note: string;
}

/** Returns the events about an object, the latest first. */
export type EventIndex = (object: KubeObject) => readonly EventSummary[];

function summarise(event: KubeObject): EventSummary {
  const text = (member: string): string => (typeof event[member] === 'string' ? event[member] : '');
  return {
    at: text('eventTime') || text('deprecatedLastTimestamp'),
    type: text('type'),
    reason: text('reason'),
    note: text('note'),
  };
}

/** @param events may contain an event twice */
export function indexEvents(events: readonly KubeObject[]): EventIndex {
  const byName = new Map(events.map((one) => [`${one.metadata.namespace}/${one.metadata.name}`, one]));
  const byObject = Map.groupBy(
    byName.values(),
    ({ metadata, regarding }) => `${metadata.namespace}/${textMember(regarding as Json, 'uid') ?? ''}`,
  );
  return ({ metadata: { namespace, uid } }) =>
    (byObject.get(`${namespace}/${uid}`) ?? [])
      .map(summarise)
      .sort((a, b) => compareText(b.at, a.at) || compareText(a.reason, b.reason));
}
