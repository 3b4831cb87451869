/** Loads the stored run history from its Leases. */

import type { LeaseName } from '#app/session/config/parsers.ts';
import { incompleteReason } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';
import { LEASE } from '#core/object/resource.ts';
import { unpackHistory } from '#health/history/encoding.ts';
import { MAX_PAGES, parsePage } from '#health/history/page.ts';
import { type HistoryState, type ScheduleHistory, shortUid } from '#health/history/records.ts';
import type { Store } from '#store/port.ts';

export const HISTORY_ANNOTATION = 'minutehand.dev/history';
export const HISTORY_LABELS = {
  'app.kubernetes.io/managed-by': 'minutehand',
  'app.kubernetes.io/component': 'history',
};

export interface StoredPage {
  readonly lease: KubeObject;
  /** The `keyId` of each schedule. */
  readonly ids: readonly string[];
  /** `newer`: a later release wrote it. */
  readonly flaw: 'damaged' | 'newer' | undefined;
}

/** The run history as it was when it was read. */
export interface StoredHistory {
  /** The pages are Leases that are named after this one. */
  readonly lease: LeaseName;
  /** By index. Undefined if they could not be listed. */
  readonly pages: ReadonlyMap<number, StoredPage> | undefined;
  /** The index of the page that has each `keyId`. */
  readonly homes: ReadonlyMap<string, number>;
  /** By `keyId`. A damaged one is undefined. */
  readonly histories: ReadonlyMap<string, ScheduleHistory | undefined>;
  readonly get: (id: string, uid: string | undefined) => ScheduleHistory | undefined;
  /** Why all or part of it is unusable. */
  readonly problem: Required<HistoryState> | undefined;
  /** This account may not list the pages. */
  readonly isDenied?: boolean | undefined;
}

export function pageName({ name }: LeaseName, index: number): string {
  return `${name}-history-${index}`;
}

export function contentOf(lease: KubeObject): ReturnType<typeof parsePage> {
  return parsePage(lease.metadata.annotations?.[HISTORY_ANNOTATION]);
}

function problemOf(pages: readonly StoredPage[], reason: string | undefined): StoredHistory['problem'] {
  if (reason !== undefined)
    return { state: 'unreadable', message: `the run history could not be read: ${reason}` };
  if (pages.some(({ flaw }) => flaw === 'newer'))
    return { state: 'unreadable', message: 'part of the run history was written by a later release' };
  return pages.some(({ flaw }) => flaw)
    ? { state: 'damaged', message: 'part of the run history is damaged' }
    : undefined;
}

/** @param leases by index. @param reason why some or all could not be read */
export function historyOfPages(
  lease: LeaseName,
  leases: readonly (KubeObject | undefined)[],
  reason: string | undefined,
): StoredHistory {
  const pages = new Map<number, StoredPage>();
  const homes = new Map<string, number>();
  const histories = new Map<string, ScheduleHistory | undefined>();
  const readPage = (index: number, object: KubeObject): StoredPage => {
    const content = contentOf(object);
    if (typeof content === 'string') return { lease: object, ids: [], flaw: content };
    const ids = [...content.keys()];
    const own = ids.filter((id) => !homes.has(id));
    for (const id of own) {
      homes.set(id, index);
      histories.set(id, unpackHistory(content.get(id)));
    }
    return { lease: object, ids, flaw: own.every((id) => histories.get(id)) ? undefined : 'damaged' };
  };
  for (const [index, object] of leases.entries()) if (object) pages.set(index, readPage(index, object));
  return {
    lease,
    pages: reason !== undefined && leases.length === 0 ? undefined : pages,
    homes,
    histories,
    // A schedule that was created again does not inherit the results of the old one.
    get: (id, uid) => (histories.get(id)?.uid === shortUid(uid) ? histories.get(id) : undefined),
    problem: problemOf([...pages.values()], reason),
  };
}

/** Never fails: a history that cannot be read has a problem and no entries. */
export async function openHistory(store: Store, lease: LeaseName): Promise<StoredHistory> {
  const { namespace } = lease;
  const listing = await store.listLabelled({ type: LEASE, namespace, labels: HISTORY_LABELS });
  if (listing.state === 'absent') return historyOfPages(lease, [], undefined);
  if (listing.state === 'unreadable')
    return { ...historyOfPages(lease, [], listing.reason), isDenied: listing.fault?.denied };
  const byName = new Map(listing.objects.map(({ object }) => [object.metadata.name, object]));
  const leases = Array.from({ length: MAX_PAGES }, (_, index) => byName.get(pageName(lease, index)));
  return historyOfPages(lease, leases, incompleteReason(listing, namespace));
}
