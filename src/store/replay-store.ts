import type { Capture } from '#core/capture/capture.ts';
import { labelledId, liveId } from '#core/kind/driver.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { objectsIfRead, restrictToNamespaces, typeId } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { Listing, Store, WriteResult } from './port.ts';

export interface ReplayStore extends Store {
  readonly diagnostics: () => readonly Diagnostic[];
}

const READ_ONLY = 'a capture is read-only';

async function rejectWrite(): Promise<WriteResult> {
  return { ok: false, failure: { kind: 'invalid', message: READ_ONLY } };
}

/** Data that the capture lacks is unreadable, not empty. */
function notCaptured(what: string): string {
  return `${what} not in the capture`;
}

/** A read-only store that serves a capture. */
export function replayStore(capture: Capture, description: string): ReplayStore {
  const lists = new Map<string, Listing>(capture.lists.map((list) => [typeId(list), list.listing] as const));
  const found = new Map(capture.found.map(({ reference, answer }) => [liveId(reference), answer] as const));
  const labelled = new Map(capture.labelled.map((search) => [labelledId(search), search.listing] as const));
  return {
    description,
    writesAtOnce: 1,
    diagnostics: () => capture.findings.store,
    prepare: async () => ({
      ok: false,
      diagnostic: { code: 'InvalidCapture', severity: 'error', what: READ_ONLY },
    }),
    list: async (type, narrowing) => {
      const listing = lists.get(typeId(type));
      if (listing === undefined && narrowing?.optional) return { state: 'absent' };
      if (listing === undefined) return { state: 'unreadable', reason: notCaptured(`${type.plural} are`) };
      return type.namespaced ? restrictToNamespaces(listing, narrowing?.namespaces) : listing;
    },
    get: async (type, key) => {
      const listing = lists.get(typeId(type));
      if (listing === undefined) return { state: 'failed', message: notCaptured(`${type.plural} are`) };
      if (listing.state === 'unreadable') return { state: 'failed', message: listing.reason };
      const objects = objectsIfRead(listing);
      const source = objects.find(({ object }) => keyId(keyOf(object)) === keyId(key));
      return source === undefined ? { state: 'missing' } : { state: 'found', object: source.object };
    },
    find: async (reference) =>
      found.get(liveId(reference)) ?? {
        state: 'failed',
        reason: notCaptured(`${reference.kind} ${reference.namespace}/${reference.name} is`),
      },
    listLabelled: async (reference) => {
      const { type, namespace, labels } = reference;
      const listing = labelled.get(labelledId({ group: type.group, kind: type.kind, namespace, labels }));
      return listing ?? { state: 'unreadable', reason: notCaptured(`these ${type.plural} are`) };
    },
    create: rejectWrite,
    applyStatus: rejectWrite,
    annotate: rejectWrite,
    removeFinalizers: rejectWrite,
    setSpecField: rejectWrite,
    delete: rejectWrite,
    close: async () => undefined,
  };
}
