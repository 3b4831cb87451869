import type { LiveObject } from '#core/kind/driver.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type ListError, type Listing, typeId } from '#core/model/observed.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { Json, KubeObject, ManagedFieldsEntry, SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { EVENT } from '#core/object/resource.ts';
import { textMember } from '#core/object/value-at.ts';
import { formatInstant } from '#core/time/instant.ts';
import {
  CAPTURE_FORMAT,
  CAPTURE_KIND,
  type Capture,
  type CapturedList,
  type CapturedObject,
  type CapturedSearch,
  type Origin,
} from './capture.ts';
import { type PlacesDocument, toPlacesDocument } from './places.ts';
import { newRedactor, type Redactor } from './redact.ts';

interface SourcedDocument {
  readonly object: KubeObject;
  readonly places?: PlacesDocument;
  readonly provisional?: true;
  readonly assumedCreation?: true;
  /** Set for the objects in `unreadable`. */
  readonly reason?: string;
}

/** A serialised `Listing`. It keeps absent, unreadable and empty lists distinct. */
type ListingDocument =
  | {
      readonly state: 'read';
      readonly objects: readonly SourcedDocument[];
      readonly incomplete?: Readonly<Record<string, string>>;
      readonly scope?: { readonly namespaces: readonly string[]; readonly reason: string };
      readonly unreadable?: readonly SourcedDocument[];
    }
  | { readonly state: 'absent' }
  | Extract<Listing, { state: 'unreadable' }>;

/** The JSON format of a capture file. */
export interface CaptureDocument {
  readonly kind: typeof CAPTURE_KIND;
  readonly formatVersion: typeof CAPTURE_FORMAT;
  readonly program: string;
  readonly now: string;
  readonly origin: Origin;
  readonly config: Capture['config'];
  readonly findings: Capture['findings'];
  readonly failedReads: boolean;
  readonly lists: readonly (ListingDocument & { readonly group: string; readonly kind: string })[];
  readonly found: readonly (LiveObject & CapturedObject['reference'])[];
  readonly labelled: readonly (ListingDocument & Omit<CapturedSearch, 'listing'>)[];
}

/** Reduces a managedFields entry to the top-level status fields that it owns. */
function trimEntry(entry: ManagedFieldsEntry): ManagedFieldsEntry {
  const { manager, operation, subresource, time } = entry;
  const status = entry.fieldsV1?.['f:status'];
  const fieldsV1 = isObject(status)
    ? { 'f:status': Object.fromEntries(Object.keys(status).map((field) => [field, {}])) }
    : undefined;
  return omitUndefined({ manager, operation, subresource, time, fieldsV1 });
}

function trimManagedFields(object: KubeObject): KubeObject {
  const { managedFields, ...metadata } = object.metadata;
  if (managedFields === undefined) return object;
  return { ...object, metadata: { ...metadata, managedFields: managedFields.map(trimEntry) } };
}

/** The suffix that `eventName` appends to the owner's name. */
const SUFFIX = /\.[0-9a-f]{16}$/;

/** Matches events about the owners, and events whose names could collide with theirs. */
function eventFilter(owners: readonly KubeObject[]): (source: SourcedObject) => boolean {
  const uids = new Set(owners.map(({ metadata }) => metadata.uid));
  const names = new Set(owners.map(({ metadata }) => metadata.name));
  const longNames = [...names].filter((name) => name.length > 200);
  return ({ object }) => {
    const uid = textMember(object.regarding as Json, 'uid');
    const { name } = object.metadata;
    const stem = name.replace(SUFFIX, '');
    return (
      (uid !== undefined && uids.has(uid)) ||
      names.has(stem) ||
      longNames.some((long) => stem !== name && long.startsWith(stem))
    );
  };
}

/**
 * Drops events about objects for which a tick emits none.
 * @param owners the `typeId`s of objects that get events
 */
function dropUnrelatedEvents(
  lists: readonly CapturedList[],
  owners: ReadonlySet<string>,
): readonly CapturedList[] {
  const eventOwners = lists.flatMap((list) =>
    owners.has(typeId(list)) && list.listing.state === 'read'
      ? list.listing.objects.map(({ object }) => object)
      : [],
  );
  const isWanted = eventFilter(eventOwners);
  return lists.map((list) => {
    const { listing } = list;
    if (typeId(list) !== typeId(EVENT) || listing.state !== 'read') return list;
    return { ...list, listing: { ...listing, objects: listing.objects.filter(isWanted) } };
  });
}

/** Whether the object is a core Secret. Captures never include one. */
function isSecret(object: KubeObject): boolean {
  const { group, kind } = keyOf(object);
  return group === '' && kind === 'Secret';
}

function sourcedDocument(source: SourcedObject, redactor: Redactor): SourcedDocument {
  const { provisional, assumedCreation } = source;
  const object = redactor.object(trimManagedFields(source.object));
  return omitUndefined({ object, places: toPlacesDocument(source), provisional, assumedCreation });
}

function faultOf({ reason, server, fix, denied }: ListError, text: Redactor['text']): ListError {
  return omitUndefined({
    reason: text(reason),
    server: server && text(server),
    fix: fix && text(fix),
    denied,
  });
}

function listingDocument(listing: Listing, redactor: Redactor): ListingDocument {
  if (listing.state === 'absent') return listing;
  const { text } = redactor;
  if (listing.state === 'unreadable') {
    const { state, reason, fault } = listing;
    return omitUndefined({ state, reason: text(reason), fault: fault && faultOf(fault, text) });
  }
  const { state, objects, incomplete, scope, unreadable } = listing;
  return omitUndefined({
    state,
    objects: objects.map((source) => sourcedDocument(source, redactor)),
    incomplete:
      incomplete && Object.fromEntries([...incomplete].map(([name, reason]) => [name, text(reason)])),
    scope: scope && { namespaces: [...scope.namespaces], reason: text(scope.reason) },
    unreadable: unreadable?.map(({ source, reason }) => ({
      ...sourcedDocument(source, redactor),
      reason: text(reason),
    })),
  });
}

function answerDocument(answer: LiveObject, redactor: Redactor): LiveObject {
  switch (answer.state) {
    case 'found':
      return isSecret(answer.object)
        ? { state: 'failed', reason: 'captures do not include Secrets' }
        : { state: 'found', object: redactor.object(trimManagedFields(answer.object)) };
    case 'failed':
      return { state: 'failed', reason: redactor.text(answer.reason) };
    case 'missing':
    case 'unserved':
      return answer;
  }
}

function objectsOf(listing: Listing): readonly KubeObject[] {
  if (listing.state !== 'read') return [];
  return [...listing.objects, ...(listing.unreadable ?? []).map(({ source }) => source)].map(
    ({ object }) => object,
  );
}

export interface RedactedCapture {
  readonly document: CaptureDocument;
  /** How many different values were masked. */
  readonly masked: number;
}

export interface SecretRules {
  /** Finds the passwords that have neither the name nor the form of a secret. */
  readonly passwordsIn: (object: KubeObject) => readonly string[];
  /** Leaves out the variables and commands of users' jobs and applications. */
  readonly removeInputs: (object: KubeObject) => KubeObject;
}

/**
 * Serialises a capture with secrets redacted and unused data removed.
 * @param owners the `typeId`s of objects that get events
 */
export function toCaptureDocument(
  capture: Capture,
  owners: ReadonlySet<string>,
  { passwordsIn, removeInputs }: SecretRules,
): RedactedCapture {
  const { program, now, origin, config, findings, failedReads, found, labelled } = capture;
  const lists = dropUnrelatedEvents(capture.lists, owners);
  const objects = [
    ...[...lists, ...labelled].flatMap(({ listing }) => objectsOf(listing)),
    ...found.flatMap(({ answer }) => (answer.state === 'found' ? [answer.object] : [])),
  ];
  const redactor = newRedactor(objects, objects.flatMap(passwordsIn), removeInputs);
  const redactAll = (diagnostics: readonly Diagnostic[]) => diagnostics.map(redactor.diagnostic);
  const document: CaptureDocument = {
    kind: CAPTURE_KIND,
    formatVersion: CAPTURE_FORMAT,
    program,
    now: formatInstant(now),
    origin,
    config,
    findings: { input: redactAll(findings.input), store: redactAll(findings.store) },
    failedReads,
    lists: lists.map(({ group, kind, listing }) => ({ group, kind, ...listingDocument(listing, redactor) })),
    found: found.map(({ reference, answer }) => ({ ...reference, ...answerDocument(answer, redactor) })),
    labelled: labelled.map(({ group, kind, namespace, labels, listing }) => ({
      group,
      kind,
      namespace,
      labels,
      ...listingDocument(listing, redactor),
    })),
  };
  return { document, masked: redactor.count() };
}
