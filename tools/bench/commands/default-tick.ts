/** Times the tick of `install --slack`, which only watches CronJobs. */

import { HISTORY_ANNOTATION } from '#app/session/history/open-history.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { LEASE } from '#core/object/resource.ts';
import { instant } from '#core/time/instant.ts';
import { MINUTE } from '#core/time/units.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import { listEverywhere } from '#test/cluster/network/finished-work.ts';
import { type Installation, numbered } from '#test/cluster/network/installation.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { create, createNamespace, mustRequest, SETUP_CONCURRENCY } from '#test/cluster/world/api.ts';
import { unseed } from '#tools/bench/etcd-seed.ts';
import { BUNDLE, type NamedBuild } from '#tools/bench/section.ts';
import { takeTurns } from '#tools/bench/turns.ts';
import { installWithSlack, seedCronJobs } from './cluster-world.ts';
import { liveCronJobs, SIZES } from './objects.ts';
import { requestCounter, type Sample, takeSample } from './sample.ts';
import type { Sink } from './sink.ts';

/** The first of these ticks cannot fill the whole run history. */
const FILLING_MINUTES = [16, 17, 18];

export const IDLE = 'nothing is due';

/** In minute 20, the five-minute CronJobs are due. `controllerAt` is how far Kubernetes has got by then, in seconds. */
const TICKS = [
  { title: IDLE, minute: 19 },
  { title: 'a tenth are due', minute: 20 },
  { title: 'a tenth have finished', minute: 21, controllerAt: 21 * MINUTE },
];

export interface TickSamples {
  readonly title: string;
  readonly build: NamedBuild;
  readonly samples: readonly Sample[];
}

const HOME = 'minutehand';

async function leasesOf(server: ApiServer): Promise<readonly KubeObject[]> {
  return (await listEverywhere(server, LEASE)).filter(({ metadata }) => metadata.namespace === HOME);
}

/** The Leases hold all state of the ticks, so each build then starts from the same. */
async function restoreLeases(server: ApiServer, leases: readonly KubeObject[]): Promise<void> {
  await mustRequest(server, 'DELETE', resourcePath(LEASE, { namespace: HOME }));
  for (const { metadata, ...lease } of leases) {
    const { resourceVersion: _version, uid: _uid, managedFields: _fields, ...kept } = metadata;
    await create(server, LEASE, { ...lease, metadata: kept });
  }
}

/** Stands in for the CronJob controller between two times. */
async function advance(
  { server, slot }: Installation,
  namespaces: number,
  from: number | undefined,
  to: number,
): Promise<void> {
  const at = (seconds: number) =>
    Array.from({ length: namespaces }, (_, place) =>
      liveCronJobs(place, SIZES.alone.cronJobs, slot + seconds),
    ).flat();
  const before = from === undefined ? [] : at(from);
  const after = at(to);
  const changed = after.filter(
    ({ cronJob }, index) => !sameValue(cronJob.status, before[index]?.cronJob.status),
  );
  await seedCronJobs(server, changed);
  const kept = new Set(after.flatMap(({ jobs }) => jobs.map(({ metadata }) => metadata.uid)));
  await unseed(
    server,
    JOB,
    before.flatMap(({ jobs }) => jobs).filter(({ metadata }) => !kept.has(metadata.uid)),
  );
}

/** Throws unless all builds send the same messages and store the same history. */
export async function timeDefaultTick(
  server: ApiServer,
  sink: Sink,
  options: { readonly cronJobs: number; readonly rounds: number; readonly builds: readonly NamedBuild[] },
): Promise<readonly TickSamples[]> {
  const site = await installWithSlack(server, sink.url);
  const namespaces = Math.ceil(options.cronJobs / SIZES.alone.cronJobs);
  await mapLimited(numbered('team', namespaces), SETUP_CONCURRENCY, async (name) => {
    await createNamespace(server, name);
    await mustRequest(server, 'POST', `/api/v1/namespaces/${name}/serviceaccounts`, {
      metadata: { name: 'default' },
    });
  });
  const start = 16 * MINUTE;
  await advance(site, namespaces, undefined, start);
  const asTick = { ...server, kubeconfig: await server.kubeconfigFor(site.token) };
  const tick = (bundle: string, minute: number): Promise<Sample> => {
    const place = { directory: server.folder, server: asTick, now: instant(site.slot + minute * MINUTE) };
    return takeSample(bundle, `reconcile --config ${site.config}`, place);
  };
  for (const minute of FILLING_MINUTES) await tick(BUNDLE, minute);

  const countRequests = requestCounter(server);
  const results: TickSamples[] = [];
  for (const { title, minute, controllerAt } of TICKS) {
    if (controllerAt !== undefined) await advance(site, namespaces, start, controllerAt);
    const leases = await leasesOf(server);
    const effects = new Set<string>();
    const turns = await takeTurns(options.builds, options.rounds, async ({ bundle }) => {
      await restoreLeases(server, leases);
      await countRequests();
      sink.takeMessages();
      const sample = { ...(await tick(bundle, minute)), requests: await countRequests() };
      const history = (await leasesOf(server)).map(
        ({ metadata }) => metadata.annotations?.[HISTORY_ANNOTATION],
      );
      effects.add(JSON.stringify([sink.takeMessages(), history]));
      return sample;
    });
    if (effects.size > 1) throw new Error(`the builds' messages or histories differ when ${title}`);
    results.push(...turns.map(([build, samples]) => ({ title, build, samples })));
  }
  return results;
}
