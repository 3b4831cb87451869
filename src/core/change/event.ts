import type { EventDraft } from '#core/kind/kind.ts';
import { FIELD_MANAGER } from '#core/kind/writer.ts';
import type { EventChange } from '#core/model/change.ts';
import { fnv1a32 } from '#core/object/hash.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { apiVersionOf, EVENT } from '#core/object/resource.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';

/** Limits of events.k8s.io/v1, in bytes. */
const MAX_NOTE = 1024;
const MAX_NAME = 253;

/** Truncates to `most` UTF-8 bytes at a character boundary. */
function cutBytes(text: string, most: number): string {
  // A UTF-16 code unit takes at most three bytes.
  if (text.length * 3 <= most) return text;
  return text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(most)).read);
}

/** The name is deterministic, so a repeated event is stored only once. */
function eventName(owner: KubeObject, draft: EventDraft): string {
  const identity = `${owner.metadata.uid ?? ''}/${draft.reason}/${draft.identity}`;
  const suffix = `.${fnv1a32(identity)}${fnv1a32(`${identity}/`)}`;
  const name = owner.metadata.name.slice(0, MAX_NAME - suffix.length).replace(/[^A-Za-z0-9]+$/, '');
  return name + suffix;
}

/** Builds an events.k8s.io/v1 Event. Events for cluster-scoped objects go in the `default` namespace. */
export function eventChange(owner: KubeObject, draft: EventDraft, now: Instant): EventChange {
  const { name, namespace, uid } = owner.metadata;
  const regarding = omitUndefined({ apiVersion: owner.apiVersion, kind: owner.kind, name, namespace, uid });
  const object: KubeObject = {
    apiVersion: apiVersionOf(EVENT),
    kind: EVENT.kind,
    metadata: { name: eventName(owner, draft), namespace: namespace ?? 'default' },
    action: draft.action,
    eventTime: formatInstant(now).replace('Z', '.000000Z'),
    note: cutBytes(draft.note, MAX_NOTE),
    reason: draft.reason,
    regarding,
    reportingController: FIELD_MANAGER,
    reportingInstance: FIELD_MANAGER,
    type: draft.type,
  };
  const change: EventChange = { verb: 'event', key: keyOf(object), reason: 'Transition', object };
  return draft.slot === undefined ? change : { ...change, slot: draft.slot };
}
