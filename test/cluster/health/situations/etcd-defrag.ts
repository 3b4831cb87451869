import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { condition, writeOperatorStatus } from '#test/cluster/health/operators.ts';
import type { Site } from '#test/cluster/health/site.ts';
import { DAY, HOUR, MINUTE, type Situation } from '#test/cluster/health/situation.ts';
import { tick } from '#test/cluster/health/tick.ts';

type Result = readonly [phase: string, reason: string, message?: string];
const COMPLETE: Result = ['Complete', 'Complete'];
const MEMBER_FAILED: Result = ['Failed', 'MemberFailed', 'member kv-1: context deadline exceeded'];

/** Ticks through one slot a day, up to the site's slot, and writes each result as etcd-operator would. */
async function defrags(site: Site, results: readonly Result[], spec: { ttlSecondsAfterFinished?: 0 } = {}) {
  const first = (1 - results.length) * DAY;
  await site.createAt(first - HOUR, POLICY, {
    spec: { clusterRef: { name: 'kv' }, schedule: site.daily(), ...spec },
  });
  for (const [day, [phase, reason, message]] of results.entries()) {
    const slot = first + day * DAY;
    await tick(site, slot + 10);
    const name = (await site.list(DEFRAG)).find(({ status }) => status === undefined)?.metadata.name;
    if (name === undefined) throw new Error('the tick created no EtcdDefrag');
    const end = site.time(slot + MINUTE);
    await writeOperatorStatus(site, slot + MINUTE, DEFRAG, name, {
      phase,
      ...(phase !== 'Pending' && { startedAt: site.time(slot + 20), completedAt: end }),
      conditions: [condition(end, 'DefragChecked', phase === 'Complete' ? 'True' : 'False', reason, message)],
    });
    if (spec.ttlSecondsAfterFinished === 0) await site.remove(DEFRAG, name);
    await tick(site, slot + 2 * MINUTE);
  }
}

export const ETCD_DEFRAG: readonly Situation[] = [
  {
    title: 'the defragmentation of a member timed out',
    source: 'etcd-io/etcd#8260',
    plant: (site) => defrags(site, [COMPLETE, MEMBER_FAILED]),
    after: HOUR,
    cause: ['context deadline exceeded'],
  },
  {
    title: 'the run waits for an unhealthy cluster',
    source: 'gardener/etcd-backup-restore#515',
    plant: (site) =>
      defrags(site, [COMPLETE, ['Pending', 'ClusterNotHealthy', 'member kv-2 is unreachable']]),
    after: 40 * MINUTE,
    cause: ['kv-2 is unreachable'],
  },
  {
    title: 'the expression has an hour that does not exist',
    source: 'model-written',
    plant: (site) =>
      site.createAt(-DAY, POLICY, { spec: { clusterRef: { name: 'kv' }, schedule: '0 25 * * *' } }),
    after: HOUR,
    cause: ['25'],
  },
  {
    title: 'a run succeeded after a failure',
    source: 'model-written',
    plant: (site) => defrags(site, [MEMBER_FAILED, COMPLETE]),
    after: HOUR,
    expected: 'healthy',
  },
  {
    title: 'a time to live of 0 removes each success before a tick sees it',
    source: 'operator source',
    plant: (site) => defrags(site, [COMPLETE, COMPLETE, COMPLETE], { ttlSecondsAfterFinished: 0 }),
    after: HOUR,
    expected: 'no alarm',
  },
];
