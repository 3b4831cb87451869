/** Saves the run history in its Leases. */

import { preconditionOf } from '#core/model/change.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyIn } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { apiVersionOf, LEASE } from '#core/object/resource.ts';
import type { Shard } from '#core/reconcile/shard.ts';
import { packHistory, unpackHistory } from '#health/history/encoding.ts';
import { mergeHistories } from '#health/history/merge.ts';
import { choosePage, fitPage, MAX_PAGES, type Page, pageText } from '#health/history/page.ts';
import type { ScheduleHistory } from '#health/history/records.ts';
import { writeFailureOf } from '#store/failed-read.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { Store, WriteFailure } from '#store/port.ts';
import {
  contentOf,
  HISTORY_ANNOTATION,
  HISTORY_LABELS,
  pageName,
  type StoredHistory,
} from './open-history.ts';

/** New histories by `keyId`. Undefined removes one. */
export type HistoryUpdates = ReadonlyMap<string, ScheduleHistory | undefined>;

const ATTEMPTS = 4;
const WRITES_AT_ONCE = 4;

/** The sizes of the pages for new schedules. Each shard has its own, so that their writes rarely conflict. */
function ownPages(
  { pages }: StoredHistory,
  { index: own, count }: Shard = { index: 0, count: 1 },
): Map<number, number> {
  const sizes = new Map<number, number>();
  for (let index = own % MAX_PAGES; index < MAX_PAGES; index += count)
    if (pages?.get(index)?.flaw !== 'newer') sizes.set(index, pages?.get(index)?.ids.length ?? 0);
  return sizes;
}

function updatesByPage(
  history: StoredHistory,
  updates: HistoryUpdates,
  shard: Shard | undefined,
): ReadonlyMap<number, HistoryUpdates> {
  const { pages = [], homes } = history;
  const sizes = ownPages(history, shard);
  const byPage = new Map<number, Map<string, ScheduleHistory | undefined>>();
  for (const [index, page] of pages) {
    // Overlapping ticks may have put a new schedule on two pages.
    const copies = page.ids.filter((id) => homes.get(id) !== index);
    if (page.flaw === 'damaged' || copies.length > 0)
      byPage.set(index, new Map(copies.map((id) => [id, undefined])));
  }
  for (const [id, own] of updates) {
    const index = homes.get(id) ?? choosePage(sizes);
    if (index === undefined) continue;
    if (!homes.has(id)) sizes.set(index, (sizes.get(index) ?? 0) + 1);
    byPage.set(index, (byPage.get(index) ?? new Map()).set(id, own));
  }
  return byPage;
}

function entriesOf(lease: KubeObject | undefined): Page | 'newer' {
  const content = lease && contentOf(lease);
  return content === undefined || content === 'damaged' ? new Map() : content;
}

/** @param read the page from which the updates were computed. @returns undefined if a later release owns the page */
function updatedText(
  read: KubeObject | undefined,
  current: KubeObject | undefined,
  updates: HistoryUpdates,
): string | undefined {
  const stored = entriesOf(current);
  const before = current === read ? stored : entriesOf(read);
  if (stored === 'newer' || before === 'newer') return undefined;
  const page = new Map([...stored].filter(([, packed]) => unpackHistory(packed)));
  for (const [id, own] of updates) {
    const theirs = sameValue(stored.get(id), before.get(id)) ? undefined : unpackHistory(stored.get(id));
    if (own !== undefined) page.set(id, packHistory(theirs ? mergeHistories(theirs, own) : own));
    else if (theirs === undefined) page.delete(id);
  }
  return pageText(fitPage(page));
}

/** Writes a page if it changes. */
export async function writePage(
  store: Store,
  key: ObjectKey,
  current: KubeObject | undefined,
  text: string,
): Promise<WriteFailure | undefined> {
  if (text === current?.metadata.annotations?.[HISTORY_ANNOTATION]) return undefined;
  const annotations = { [HISTORY_ANNOTATION]: text };
  const metadata = { namespace: key.namespace, name: key.name, labels: HISTORY_LABELS, annotations };
  const result = await (current === undefined
    ? store.create(LEASE, { apiVersion: apiVersionOf(LEASE), kind: LEASE.kind, metadata })
    : store.annotate(LEASE, key, preconditionOf(current), annotations));
  return result.ok ? undefined : result.failure;
}

/** If another tick wrote the page first, applies the updates to that version. */
async function savePage(
  store: Store,
  { lease, pages }: StoredHistory,
  index: number,
  updates: HistoryUpdates,
): Promise<WriteFailure | undefined> {
  const key = keyIn(LEASE, lease.namespace, pageName(lease, index));
  const read = pages?.get(index)?.lease;
  for (let [current, attempt] = [read, 1]; ; attempt++) {
    const text = updatedText(read, current, updates);
    const failure = text === undefined ? undefined : await writePage(store, key, current, text);
    if (!failure || attempt === ATTEMPTS || !['conflict', 'exists', 'gone'].includes(failure.kind))
      return failure;
    const fresh = await store.get(LEASE, key);
    if (fresh.state === 'failed') return writeFailureOf(fresh);
    current = fresh.state === 'found' ? fresh.object : undefined;
  }
}

/** Each page is one write, so a killed tick leaves every schedule's history whole. @returns the first failure */
export async function saveHistory(
  store: Store,
  history: StoredHistory,
  updates: HistoryUpdates,
  shard: Shard | undefined,
): Promise<WriteFailure | undefined> {
  const byPage = [...updatesByPage(history, updates, shard)];
  const failures = await mapLimited(byPage, WRITES_AT_ONCE, ([index, own]) =>
    savePage(store, history, index, own),
  );
  return failures.find((failure) => failure !== undefined);
}
