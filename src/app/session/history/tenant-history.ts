/** Each namespace gets a copy of its own run history. Its tenants can edit the copy, so no tick uses the content. */

import type { Session } from '#app/session/load/session.ts';
import { compareText, keyIn } from '#core/object/key.ts';
import { LEASE } from '#core/object/resource.ts';
import { packHistory } from '#health/history/encoding.ts';
import { isGone } from '#health/history/gone.ts';
import { fitPage, pageText } from '#health/history/page.ts';
import { keyOfId } from '#health/notify/alerts.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { Store } from '#store/port.ts';
import { historyOfPages, type StoredHistory } from './open-history.ts';
import { type HistoryUpdates, writePage } from './save-history.ts';

const NAME = 'minutehand-history';

/** Writes the copies that differ from the updated history. @returns the first failure */
export async function copyHistory(
  { store, config }: Pick<Session, 'store' | 'config'>,
  { histories }: StoredHistory,
  updates: HistoryUpdates,
): Promise<string | undefined> {
  const listing = await store.list(LEASE, { name: NAME, optional: true, records: 'none' });
  if (listing.state !== 'read') return listing.state === 'unreadable' ? listing.reason : undefined;
  const leases = listing.objects.map(({ object }) => object).filter(({ metadata }) => metadata.name === NAME);
  const copies = new Map(leases.map((lease) => [lease.metadata.namespace ?? '', lease]));
  // A deleted schedule's namespace may be gone too.
  const entries = [...new Map([...histories, ...updates])]
    .flatMap(([id, history]) => (history && !isGone(history) ? [[id, packHistory(history)] as const] : []))
    .sort(([a], [b]) => compareText(a, b));
  const byNamespace = Map.groupBy(entries, ([id]) => keyOfId(id).namespace);
  const namespaces = [...new Set([...byNamespace.keys(), ...copies.keys()])].filter(
    (one) => one !== '' && config.namespaces?.includes(one) !== false,
  );
  const failures = await mapLimited(namespaces, store.writesAtOnce, (namespace) => {
    const text = pageText(fitPage(new Map(byNamespace.get(namespace))));
    return writePage(store, keyIn(LEASE, namespace, NAME), copies.get(namespace), text);
  });
  // The next tick repairs a copy that changed meanwhile.
  return failures.find((one) => one && ['forbidden', 'invalid', 'transient'].includes(one.kind))?.message;
}

export async function openTenantHistory(store: Store, namespace: string): Promise<StoredHistory> {
  const read = await store.get(LEASE, keyIn(LEASE, namespace, NAME));
  const pages = read.state === 'found' ? [read.object] : [];
  return historyOfPages({ namespace, name: NAME }, pages, read.state === 'failed' ? read.message : undefined);
}
