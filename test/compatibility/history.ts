/** A run history with every outcome. A release writes it, and any build can continue from its Leases. */
import { keyOf } from '#core/object/key.ts';
import { every, HOUR, nativeCronJob, START, simulatedCluster } from '#test/app/reconcile/history/cluster.ts';
import { type Facts, valueFacts } from './interfaces.ts';

const END = START + 30 * HOUR + 10;

/** The recorded slots and figures of each schedule, before and after another tick. */
export async function historyFacts(objects: string[], simulate = simulatedCluster): Promise<Facts> {
  const cluster = simulate(objects.map((text) => JSON.parse(text)));
  const facts: Facts = {};
  const look = async (when: string) => {
    for (const { name, history, logTail = [] } of (await cluster.status()).schedules)
      facts[`${name} ${when}`] = valueFacts({ ...history, logTail, slots: { ...history?.slots } }).map(
        (fact) => fact.replace(/ = .* .*/, ' is a sentence'),
      );
  };
  cluster.advanceTo(END);
  await look('as stored');
  await cluster.tickAt(END + HOUR + 60);
  await look('an hour later');
  return facts;
}

function failedPod(schedule: string, slot: number) {
  const job = `${schedule}-${slot / 60}`;
  const state = { terminated: { exitCode: 1, reason: 'Error' } };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `${job}-abcde`, namespace: 'shop', labels: { 'batch.kubernetes.io/job-name': job } },
    status: { phase: 'Failed', containerStatuses: [{ name: 'main', state }] },
  };
}

export async function recordHistory(simulate: typeof simulatedCluster) {
  const report = nativeCronJob('report', '0 * * * *');
  const cluster = simulate([report, nativeCronJob('export', '0 0 * * *')], {
    ttl: 600,
    fate: (nth, { metadata }) => ({
      outcome: nth === 12 || metadata.name === 'export' ? 'failed' : 'succeeded',
      seconds: 20 + nth,
    }),
    config: { telemetry: { podLogs: true } },
    readLog: async () => ({ state: 'read', text: 'writing\nENOSPC\n' }),
  });
  cluster.store.put(failedPod('report', START + 13 * HOUR));
  cluster.store.put(failedPod('export', START + 24 * HOUR));
  const hours = (first: number, count: number) =>
    cluster.ticksAt(every(HOUR / 2, START + first * HOUR + 70, 2 * count));
  const set = (suspend: boolean, stopped: string) =>
    cluster.store.edit(keyOf(report), (one) => ({
      ...one,
      metadata: { ...one.metadata, annotations: { ...one.metadata.annotations, stopped } },
      spec: { ...(one.spec as object), suspend },
    }));
  await hours(0, 20);
  // No tick sees the next two runs.
  await hours(22, 2);
  set(true, '');
  await hours(24, 2);
  set(false, 'true');
  await hours(26, 2);
  set(false, '');
  await hours(28, 2);
  await cluster.tickAt(END);
  const kept = [...cluster.store.objects().filter(({ kind }) => kind.endsWith('Job')), ...cluster.pages()];
  const objects = kept.map((one) => JSON.stringify(one));
  return { objects, facts: await historyFacts(objects, simulate) };
}
