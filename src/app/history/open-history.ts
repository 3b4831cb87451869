import { unpackHistory } from '#analysis/history/encoding.ts';
import { MAX_PAGES, type Page, parsePage } from '#analysis/history/page.ts';
import { type HistoryState, type ScheduleHistory, shortUid } from '#analysis/history/records.ts';
import type { LeaseName } from '#app/config/parsers.ts';
import { incompleteReason } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';
import { LEASE } from '#core/object/resource.ts';
import type { Store } from '#store/port.ts';

export const HISTORY_ANNOTATION = 'minutehand.dev/history';
export const HISTORY_LABELS = {
  'app.kubernetes.io/managed-by': 'minutehand',
  'app.kubernetes.io/component': 'history',
};

export interface StoredPage {
  readonly lease: KubeObject;
  readonly content: ReturnType<typeof parsePage>;
}

/** The run history as it was when it was read. */
export interface StoredHistory {
  /** The pages are Leases that are named after this one. */
  readonly lease: LeaseName;
  /** By index. Undefined if they could not be listed. */
  readonly pages: ReadonlyMap<number, StoredPage> | undefined;
  /** The index of the page that has each `keyId`. */
  readonly homes: ReadonlyMap<string, number>;
  readonly get: (id: string, uid: string | undefined) => ScheduleHistory | undefined;
  /** Why all or part of it is unusable, as far as it has been read. */
  readonly problem: () => Required<HistoryState> | undefined;
}

export function pageName({ name }: LeaseName, index: number): string {
  return `${name}-history-${index}`;
}

export function storedPage(lease: KubeObject): StoredPage {
  return { lease, content: parsePage(lease.metadata.annotations?.[HISTORY_ANNOTATION]) };
}

export function entriesOf(page: StoredPage | undefined): Page {
  return typeof page?.content === 'object' ? page.content : new Map();
}

/** Never fails: a history that cannot be read has a problem and no entries. */
export async function openHistory(store: Store, lease: LeaseName): Promise<StoredHistory> {
  const { namespace } = lease;
  const listing = await store.listLabelled({ type: LEASE, namespace, labels: HISTORY_LABELS });
  const pages = new Map<number, StoredPage>();
  const homes = new Map<string, number>();
  for (let index = 0; listing.state === 'read' && index < MAX_PAGES; index++) {
    const found = listing.objects.find(({ object }) => object.metadata.name === pageName(lease, index));
    if (found !== undefined) pages.set(index, storedPage(found.object));
    for (const id of entriesOf(pages.get(index)).keys()) if (!homes.has(id)) homes.set(id, index);
  }
  const reason =
    listing.state === 'read'
      ? incompleteReason(listing, namespace)
      : listing.state === 'unreadable' && listing.reason;
  const unpacked = new Map<string, ScheduleHistory | undefined>();
  const get: StoredHistory['get'] = (id, uid) => {
    const home = homes.get(id);
    if (home !== undefined && !unpacked.has(id))
      unpacked.set(id, unpackHistory(entriesOf(pages.get(home)).get(id)));
    const history = unpacked.get(id);
    // A schedule that was created again does not inherit the results of the old one.
    return history?.uid === shortUid(uid) ? history : undefined;
  };
  const problem: StoredHistory['problem'] = () => {
    const contents = [...pages.values()].map(({ content }) => content);
    if (reason) return { state: 'unreadable', message: `the run history could not be read: ${reason}` };
    if (contents.includes('newer'))
      return { state: 'unreadable', message: 'part of the run history was written by a later release' };
    return contents.includes('damaged') || [...unpacked.values()].includes(undefined)
      ? { state: 'damaged', message: 'part of the run history is damaged' }
      : undefined;
  };
  return { lease, pages: reason && pages.size === 0 ? undefined : pages, homes, get, problem };
}
