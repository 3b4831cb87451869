import { compactEdit, isEdit } from '#core/kind/edited-at.ts';
import { FIELD_MANAGER } from '#core/kind/writer.ts';
import { TOO_LARGE } from '#core/model/observed.ts';
import { isObject } from '#core/object/canonical.ts';
import type { FieldValue } from '#core/object/field-value.ts';
import type { KubeObject, ManagedFieldsEntry } from '#core/object/object.ts';
import {
  COMPLETED_EVENT,
  CORE_WARNING_EVENT,
  EVENT,
  type ResourceType,
  WARNING_EVENT,
} from '#core/object/resource.ts';
import { textAt } from '#core/object/value-at.ts';
import type { ApiClient, Rejection } from '#store/cluster/http/client.ts';
import type { FailureCause } from '#store/cluster/http/http.ts';
import { readObject } from '#store/cluster/http/read-object.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { isBuiltIn } from '#store/cluster/http/served-kind.ts';
import type { ListOptions } from '#store/port.ts';
import type { Allowance } from './allowance.ts';
import { type PagingState, type PendingPage, requestPage } from './page-prefetch.ts';
import { deduplicateInPlace } from './share-values.ts';

const PAGE = 500;
/** The first page of a list that may be abandoned. Without a selector, it already tells the length of the list. */
const PROBE_PAGE = 100;
/** The number of times to restart an expired list. */
const MAX_RESTARTS = 3;

export type PagedListResult =
  /** `without`: the filter that the server applied. */
  | { readonly state: 'read'; readonly objects: readonly KubeObject[]; readonly without?: FieldValue }
  | { readonly state: 'absent' }
  | { readonly state: 'forbidden'; readonly message: string }
  | { readonly state: 'unreadable'; readonly reason: string; readonly cause?: FailureCause | undefined };

/** `unselectable`: the server does not support the field selector. */
type Outcome = PagedListResult | { readonly state: 'unselectable' };

export interface PagedListRequest extends Omit<ListOptions, 'without'> {
  readonly type: ResourceType;
  /** Empty means all namespaces. */
  readonly namespace: string;
  /** A label selector. */
  readonly labels?: Readonly<Record<string, string>> | undefined;
  /** Excludes objects with this field value, if the server supports it. */
  readonly without?: FieldValue | undefined;
  readonly allowance?: Allowance | undefined;
}

/** Events are limited to Minutehand's own, because a cluster has many. */
function selectorOf({ type, without, name }: PagedListRequest): string | undefined {
  if (name !== undefined) return `metadata.name=${name}`;
  if (type === EVENT) return `reportingController=${FIELD_MANAGER}`;
  if (type === WARNING_EVENT || type === CORE_WARNING_EVENT) return 'type=Warning';
  if (type === COMPLETED_EVENT) return 'reason=Completed';
  if (without === undefined) return undefined;
  return `${without.path.join('.')}!=${without.value.replace(/[\\,=]/g, '\\$&')}`;
}

function labelSelectorOf({ labels = {}, anyOf, withoutLabel }: PagedListRequest): string | undefined {
  const terms = Object.entries(labels).map(([name, value]) => `${name}=${value}`);
  if (anyOf !== undefined) terms.push(`${anyOf.label} in (${anyOf.values.join(',')})`);
  if (withoutLabel !== undefined) terms.push(`!${withoutLabel}`);
  return terms.join(',') || undefined;
}

const NOT_AN_API_SERVER: PagedListResult = {
  state: 'unreadable',
  reason: 'the server does not serve this resource; is this the address of an API server?',
};

function toListFailure(answer: Rejection, type: ResourceType, isFirstPage: boolean): PagedListResult {
  if (answer.state === 'failed') return { state: 'unreadable', reason: answer.message, cause: answer.cause };
  const { status, message } = answer;
  // The type cannot be absent if earlier pages were served.
  if (status === 404) return isBuiltIn(type) || !isFirstPage ? NOT_AN_API_SERVER : { state: 'absent' };
  if (status === 403) return { state: 'forbidden', message };
  const reason = status === 401 ? `the server does not accept the credentials (${message})` : message;
  return { state: 'unreadable', reason };
}

/** Drops the managedFields that the caller does not need. Mutating the object saves memory. */
function trimRecords(object: KubeObject, records: PagedListRequest['records']): KubeObject {
  const { managedFields } = object.metadata;
  if (!records || !managedFields) return object;
  const trim = (entry: ManagedFieldsEntry) =>
    records === 'edits' && isEdit(entry) ? compactEdit(entry) : statusOwner(entry, records !== 'owners');
  Object.assign(object.metadata, { managedFields: records === 'none' ? undefined : managedFields.map(trim) });
  return object;
}

/** Without their times, the entries of neighbouring objects are equal and share their memory. */
function statusOwner(entry: ManagedFieldsEntry, isTimed: boolean): object {
  const { manager, operation, subresource, fieldsV1 } = entry;
  const time = isTimed ? entry.time : undefined;
  const status = fieldsV1?.['f:status'];
  return { manager, operation, subresource, time, fieldsV1: status && { 'f:status': status } };
}

interface Page {
  readonly objects: readonly KubeObject[];
  /** The continue token. Undefined on the last page. */
  readonly next: string | undefined;
}

function pathOf(request: PagedListRequest): (token: string | undefined) => string {
  const { type, namespace } = request;
  const selectors = { fieldSelector: selectorOf(request), labelSelector: labelSelectorOf(request) };
  const hasSelector = Boolean(selectors.fieldSelector ?? selectors.labelSelector);
  // A speculative list exists to save round trips.
  const isProbe = request.allowance !== undefined && !hasSelector && !request.isSpeculative;
  return (token) => {
    const limit = isProbe && token === undefined ? PROBE_PAGE : PAGE;
    return resourcePath(type, { namespace }, { limit, ...selectors, continue: token });
  };
}

/** The number of objects on later pages. The server reports it only for a list without a selector. */
function remainingCount(metadata: unknown): number {
  return isObject(metadata) ? Number(metadata['remainingItemCount'] ?? 0) : 0;
}

function shrink(
  page: readonly KubeObject[],
  { records, reduce, compact = (object) => trimRecords(object, records) }: PagedListRequest,
): readonly KubeObject[] {
  const objects = (reduce?.(page) ?? page).map(compact);
  if (records !== undefined)
    for (const [index, object] of objects.entries()) deduplicateInPlace(object, objects[index - 1]);
  return objects;
}

/** Reads one page. `expired` means that the list must restart. */
async function readPage(
  { answer: sent, token }: PendingPage,
  request: PagedListRequest,
): Promise<Page | Outcome | 'expired'> {
  const { type, without, allowance } = request;
  const answer = await sent;
  if (answer.state === 'refused' && answer.status === 410) return 'expired';
  if (answer.state === 'refused' && answer.status === 400 && without !== undefined)
    return { state: 'unselectable' };
  if (answer.state !== 'ok') return toListFailure(answer, type, token === undefined);
  const { items, metadata } = answer.body;
  if (!Array.isArray(items)) return { state: 'unreadable', reason: 'the response is not a list' };
  allowance?.charge(items.length, remainingCount(metadata));
  if (allowance?.isExceeded()) return TOO_LARGE;
  const read = items.map((item) => readObject(item, type));
  if (!read.every((object) => object !== undefined))
    return { state: 'unreadable', reason: 'a listed object has no metadata' };
  return { objects: shrink(read, request), next: textAt(metadata, 'continue') || undefined };
}

/**
 * Lists all pages with a consistent read (no resourceVersion). An expired list restarts. An interrupted list
 * is unreadable, never partial.
 */
export async function listPages(client: ApiClient, request: PagedListRequest): Promise<PagedListResult> {
  const { without, ...whole } = request;
  const pages = await listOnce(client, request);
  if (pages.state === 'read' && without !== undefined) return { ...pages, without };
  if (pages.state !== 'unselectable') return pages;
  // Fall back to a full list if the CRD does not make the field selectable.
  const all = await listOnce(client, whole);
  return all.state === 'unselectable' ? NOT_AN_API_SERVER : all;
}

async function listOnce(client: ApiClient, request: PagedListRequest): Promise<Outcome> {
  if (request.allowance?.isExceeded()) return TOO_LARGE;
  // A list that may be abandoned does not prefetch.
  const reading: PagingState = { client, pathOf: pathOf(request), isOver: request.allowance !== undefined };
  try {
    return await readPages(reading, request);
  } finally {
    reading.isOver = true;
  }
}

async function readPages(reading: PagingState, request: PagedListRequest): Promise<Outcome> {
  let objects: KubeObject[] = [];
  const tokens = new Set<string>();
  let sent = requestPage(reading, undefined);
  for (let restarts = 0; restarts <= MAX_RESTARTS;) {
    const page = await readPage(sent, request);
    if (page === 'expired') {
      restarts += 1;
      objects = [];
      tokens.clear();
      sent = requestPage(reading, undefined);
      continue;
    }
    if ('state' in page) return page;
    for (const object of page.objects) objects.push(object);
    const { next } = page;
    if (next === undefined) return { state: 'read', objects };
    if (tokens.has(next)) return { state: 'unreadable', reason: 'the server repeated a continue token' };
    tokens.add(next);
    if (request.isCancelled?.()) return { state: 'unreadable', reason: 'the list was cancelled' };
    const ahead = sent.ahead();
    sent = ahead?.token === next ? ahead : requestPage(reading, next);
  }
  return { state: 'unreadable', reason: 'the list expired while it was read' };
}
