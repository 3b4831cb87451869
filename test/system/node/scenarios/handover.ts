import { afterAll, expect, test } from 'vitest';
import {
  apply,
  endOf,
  eventually,
  get,
  kubectl,
  list,
  SHOP,
  SYSTEM,
} from '#test/system/node/support/cluster.ts';
import { helm, minutehand, suspendTicks } from '#test/system/node/support/installation.ts';
import { cronJob, shell } from '#test/system/node/support/manifests.ts';

function applyReport(isHandedOver: boolean): Promise<void> {
  const annotations = isHandedOver ? { 'minutehand.dev/scheduler': 'minutehand' } : {};
  const spec = { schedule: '* * * * *', suspend: isHandedOver, successfulJobsHistoryLimit: 20 };
  const fieldRef = { fieldPath: "metadata.annotations['minutehand.dev/slot']" };
  const container = { ...shell('echo "reported $SLOT"'), env: [{ name: 'SLOT', valueFrom: { fieldRef } }] };
  return apply(cronJob({ name: 'report', annotations }, spec, container));
}

/** Returns the finished Jobs, oldest first. The name of each ends with its slot in minutes. */
async function runs(): Promise<{ name: string; minute: number; creator: string; end: string | undefined }[]> {
  const found = [];
  for (const job of await list('jobs --show-managed-fields')) {
    const { name, managedFields } = job.metadata;
    const { manager } = managedFields.find(({ fieldsV1 }: { fieldsV1: object }) => 'f:spec' in fieldsV1);
    found.push({ name, minute: Number(name.split('-').at(-1)), creator: manager, end: endOf(job)?.type });
  }
  return found.filter(({ end }) => end !== undefined);
}

export function defineHandover(): void {
  afterAll(async () => {
    await kubectl('delete cronjob/report --ignore-not-found');
    await suspendTicks(true);
  });

  test('runs each slot from the scheduled tick pods, and each pod reads its slot', async () => {
    await applyReport(true);
    await suspendTicks(false);
    await eventually('two slots have run', async () => (await runs()).length >= 2);
    expect(await minutehand(`status cronjob/report -n ${SHOP} -o json`)).not.toContain('NoScheduler');
    await suspendTicks(true);
    const all = await runs();
    const first = all[0]?.minute ?? 0;
    for (const [index, { name, ...run }] of all.entries()) {
      expect(run).toEqual({ minute: first + index, creator: 'minutehand', end: 'Complete' });
      const slot = new Date(run.minute * 60_000).toISOString().replace('.000', '');
      expect(await kubectl(`logs job/${name}`)).toBe(`reported ${slot}`);
    }
    const { status } = await get('cronjob/report');
    expect(status.lastSuccessfulTime).toBeDefined();
    // These pods ran under the chart's deadlines. The history limit keeps failed Jobs.
    for (const tick of await list(`jobs -n ${SYSTEM}`))
      expect(endOf(tick)?.type, tick.metadata.name).toBe('Complete');
  });

  test('blocks helm uninstall with an error that names it', async () => {
    await expect(helm('uninstall')).rejects.toThrow(new RegExp(`${SHOP} +CronJob +report`));
    expect(await kubectl(`get cronjob/minutehand -o name -n ${SYSTEM}`)).toBe('cronjob.batch/minutehand');
    // The documented way to keep the release. Until then, an upgrade fails.
    const { version } = JSON.parse(await helm('status', '--output=json'));
    await helm('rollback', String(version));
    await suspendTicks(true);
  });

  test('continues under the CronJob controller after a hand-back', async () => {
    await applyReport(false);
    const isNative = ({ creator }: { creator: string }) => creator === 'kube-controller-manager';
    await eventually('the controller has run a slot', async () => (await runs()).some(isNative));
    const all = await runs();
    expect(all.map(({ creator, end }) => `${creator} ${end}`).join(', ')).toMatch(
      /^(minutehand Complete, ){2,}(kube-controller-manager Complete(, |$))+$/,
    );
    for (const { name } of all) expect(await list(`pods -l job-name=${name}`)).toHaveLength(1);
  });
}
