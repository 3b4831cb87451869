import { expect, test } from 'vitest';
import { NODE_DISK_ADVICE } from '#backups/driver/job/work-volume.ts';
import { keyOf } from '#core/object/key.ts';
import { controllerReference } from '#core/object/owner.ts';
import { formatInstant } from '#core/time/instant.ts';
import { DISK_ADVICE_ANNOTATION } from '#kubernetes/pods/disk-advice.ts';
import { WatchedCluster } from './support/watched-site.ts';

function evicted(kibibytes: number) {
  const message = `The node was low on resource: ephemeral-storage. Threshold quantity: 10120387530, available: ${kibibytes}Ki. Container dump was using 52Ki, request is 0, has larger consumption of ephemeral-storage.`;
  return { phase: 'Failed', reason: 'Evicted', message };
}

function exited(message: string) {
  return {
    phase: 'Failed',
    containerStatuses: [{ name: 'main', state: { terminated: { exitCode: 1, message } } }],
  };
}

/** Fails a backup's Job as Kubernetes would, and lets the driver word the cause. */
async function failBackup(condition: object, podStatuses: readonly object[]) {
  const site = new WatchedCluster({});
  site.policy = { ...site.policy, remindSeconds: 3600 };
  site.nextDay();
  await site.tick();
  await site.tick();
  const job = site.first('Job');
  for (const [index, status] of podStatuses.entries()) {
    const metadata = {
      name: `${job.metadata.name}-bcdf${index}`,
      namespace: 'shop',
      labels: { ...job.spec.template.metadata.labels, 'batch.kubernetes.io/job-name': job.metadata.name },
      annotations: { [DISK_ADVICE_ANNOTATION]: NODE_DISK_ADVICE },
      ownerReferences: [controllerReference(job)],
    };
    site.put({ apiVersion: 'v1', kind: 'Pod', metadata, status });
  }
  const conditions = [
    { type: 'Failed', status: 'True', lastTransitionTime: formatInstant(site.now), ...condition },
  ];
  site.store.edit(keyOf(job), (old) => ({ ...old, status: { conditions } }));
  await site.settle();
  return site;
}

const DEADLINE = { reason: 'DeadlineExceeded', message: 'Job was active longer than specified deadline' };
const RETRIES = { reason: 'BackoffLimitExceeded', message: 'Job has reached the specified backoff limit' };
const LONG_ERROR = `${'The dump has begun. '.repeat(8)}permission denied. ${'It ends here. '.repeat(16)}Grant SELECT.`;

test.each([
  ['a deadline', DEADLINE, [], /DeadlineExceeded.*backups\.pods\.activeDeadlineSeconds/],
  ['an eviction', RETRIES, [evicted(1)], /low on resource.*backups\.pods\.workStorageClass/],
  ['three evictions', RETRIES, [1, 2, 3].map(evicted), /low on resource.*backups\.pods\.workStorageClass/],
  ['a long error', RETRIES, [exited(LONG_ERROR)], /permission denied.*Grant SELECT\./],
])(
  'after %s, status, the alert and its reminder have the error and the remedy',
  async (_title, condition, pods, text) => {
    const site = await failBackup(condition, pods);
    expect((await site.health()).cause).toMatch(new RegExp(`${text.source}$`));
    site.now += 3600;
    await site.notify();
    expect(site.messages).toHaveLength(2);
    for (const message of site.messages) {
      expect(message).toMatch(text);
      expect(message).toContain('Rerun: `minutehand run plan/nightly -n shop`');
    }
  },
);

test("after a drain, status says that the backup's pod was removed", async () => {
  const site = await failBackup(RETRIES, []);
  expect((await site.health()).cause).toMatch(/backoff limit; its pod is gone: .*removed from its node/);
});
