import { instant } from '#core/time/instant.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { POLICY as DEFRAG_POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { SCHEDULE, POLICY as SNAPSHOT_POLICY } from '#schedules/snapshot-schedule/resources.ts';
import { cronJob, defragPolicy, snapshotPolicy, snapshotSchedule } from '#test/cluster/world/objects.ts';
import { DAILY } from '#test/cluster/world/times.ts';
import { at, createAll, FOURTH, stamp, type TestNamespace, THIRD, tickBefore } from './place.ts';

/** Creates one schedule of each kind, due on the third night. */
export async function createOneOfEachKind(place: TestNamespace): Promise<void> {
  const { namespace } = place;
  const spec = { schedule: DAILY };
  await createAll(place, [
    [SNAPSHOT_POLICY, snapshotPolicy(`${namespace}/pg`)],
    [SCHEDULE, snapshotSchedule(`${namespace}/nightly`, { cron: DAILY })],
  ]);
  // The SnapshotSchedule needs an earlier tick to pin its next slot.
  await tickBefore(place, instant(THIRD - 3600));
  await createAll(place, [
    [DEFRAG_POLICY, defragPolicy(`${namespace}/defrag`, { spec })],
    [CRON_JOB, cronJob(`${namespace}/rotate`, { spec })],
  ]);
}

/** The expected state after that night's tick if CronJobs are only observed. */
export const ONE_OF_EACH = {
  runs: [`EtcdDefrag defrag-${THIRD} of defrag`, `Snapshot nightly-${stamp(THIRD)}`],
  settled: [`defrag ${at(THIRD)}`, `nightly ${at(THIRD)} > ${at(FOURTH)}`, 'rotate never'],
  told: ['StampedRun defrag'],
};
