import type { TickSettings } from '#app/config/settings.ts';
import { findInstallation } from '#app/load/cluster-installation.ts';
import type { Installation } from '#app/load/installation.ts';
import { usableFor } from '#app/load/installed-settings.ts';
import { type ClusterStoreRef, connectCluster } from '#app/load/session.ts';
import type { CommonOptions } from '#app/options.ts';
import type { Ports } from '#app/ports.ts';
import { diagnosticError } from '#app/result.ts';
import { observeForecastKinds } from '#app/tick/read-forecast-kinds.ts';
import { listTypes } from '#app/tick/staged-read.ts';
import { typesOf } from '#core/kind/types-of.ts';
import type { Observed } from '#core/model/observed.ts';
import { unreadLists } from '#core/reconcile/unread-lists.ts';

/** The cluster or capture that supplies the statuses. */
export interface Live {
  readonly observed: Observed;
  readonly installation?: Installation;
}

export async function readCluster(
  ports: Ports,
  ref: ClusterStoreRef,
  options: CommonOptions,
  { config, kinds, drivers, forecastKinds }: TickSettings,
): Promise<Live> {
  const store = await connectCluster(ports, ref, options, config);
  try {
    const observed = await listTypes(store, typesOf(kinds, drivers));
    if ([...observed.values()].every(({ state }) => state === 'unreadable'))
      throw diagnosticError('Unavailable', [
        ...store.diagnostics(),
        ...unreadLists(observed, kinds, drivers),
      ]);
    const optional = await observeForecastKinds(store, forecastKinds, observed);
    return {
      // A kind that is not installed yet is compared from its manifests.
      observed: new Map([...observed, ...[...optional].filter(([, { state }]) => state !== 'absent')]),
      installation: usableFor(await findInstallation(ports, store, options.namespace), 'forecast'),
    };
  } finally {
    await store.close();
  }
}
