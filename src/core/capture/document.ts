import type { LiveObject } from '#core/kind/driver.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { ListError, Listing } from '#core/model/observed.ts';
import type { KubeObject, SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { formatInstant } from '#core/time/instant.ts';
import { CAPTURE_FORMAT, CAPTURE_KIND, type Capture, type CapturedObject, type Origin } from './capture.ts';
import { type PlacesDocument, toPlacesDocument } from './places.ts';
import { newRedactor, type Redactor } from './redact.ts';
import { dropUnrelatedEvents, isSecret, trimManagedFields } from './trim.ts';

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
  readonly labelled: readonly (ListingDocument & {
    readonly group: string;
    readonly kind: string;
    readonly namespace: string;
    readonly labels: Readonly<Record<string, string>>;
  })[];
}

function sourcedDocument(source: SourcedObject, redactor: Redactor): SourcedDocument {
  const { object, provisional, assumedCreation } = source;
  const places = toPlacesDocument(source);
  return omitUndefined({
    object: redactor.object(trimManagedFields(object)),
    places,
    provisional,
    assumedCreation,
  });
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

/**
 * Serialises a capture with secrets redacted and unused data removed.
 * @param owners the `typeId`s of objects that get events
 */
export function toCaptureDocument(capture: Capture, owners: ReadonlySet<string>): RedactedCapture {
  const { program, now, origin, config, findings, failedReads, found, labelled } = capture;
  const lists = dropUnrelatedEvents(capture.lists, owners);
  const redactor = newRedactor([
    ...[...lists, ...labelled].flatMap(({ listing }) => objectsOf(listing)),
    ...found.flatMap(({ answer }) => (answer.state === 'found' ? [answer.object] : [])),
  ]);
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
    lists: lists.map(({ group, kind, listing }) => ({
      group,
      kind,
      ...listingDocument(listing, redactor),
    })),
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
