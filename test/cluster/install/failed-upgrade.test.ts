import { expect } from 'vitest';
import { failingInstall, provide, runPrinted } from './printed.ts';
import { HELMS, type Site, testOnSite } from './site.ts';

/** Only the API server rejects this, and Helm writes the CronJob after the roles. */
const INVALID = '--set priorityClassName=Not_A_Name';

const pause = (site: Site) =>
  site.kubectl('patch cronjob minutehand -n minutehand -p {"spec":{"suspend":true}}');
const isPaused = async (site: Site) => (await site.cronJob()).spec.suspend;

testOnSite(
  "with paused ticks, the printed rollback resumes them, and a plain install drops a failed upgrade's values",
  async (site, major) => {
    await site.install('--set heartbeat.url=https://ping.example/a --wait 0s');
    const values = await site.values();
    // Helm 3 knows no conflicts. It has its own trouble with an upgrade that removes an object, here a Secret.
    const change = `--set health.podLogs=true,heartbeat.url=null${major === 3 ? ` ${INVALID}` : ''}`;

    await pause(site);
    const failed = await failingInstall(site, change, 1);
    expect(failed).toContain(major === 3 ? 'fix: correct that' : 'repeat the command with --force-conflicts');
    expect(failed).toContain('resumes paused ticks');
    await runPrinted(site, failed, 'to undo');
    expect([await isPaused(site), await site.values()]).toEqual([false, values]);
    expect(await site.kubectl('get secrets -n minutehand -o name')).toContain('minutehand-heartbeat');

    // A rollback without the printed additions fails, and marks the failed upgrade as superseded.
    await pause(site);
    await site.createNamespace('bank');
    await failingInstall(site, `${change} --jobs-in bank`, 1);
    expect((await site.helm('rollback minutehand 3')).code).toBe(1);
    const plain = await site.install('--force-conflicts --wait 0s');
    expect([await isPaused(site), await site.values()]).toEqual([false, values]);
    const bindings = () => site.kubectl('get rolebindings -n bank -o name');
    expect(await bindings()).toContain('workloads');
    await runPrinted(site, plain, 'to remove them');
    expect(await bindings()).toBe('');
  },
);

testOnSite(
  'on a release that Helm 3 has made, --force-conflicts and the printed rollback work',
  async (site, major) => {
    await provide(site, 'helm', HELMS[3]);
    await site.install('--wait 0s');
    const values = await site.values();
    await provide(site, 'helm', HELMS[major]);

    await pause(site);
    const upgrade = await failingInstall(site, '--force-conflicts --set health.podLogs=true --wait 1s', 3);
    expect([await isPaused(site), (await site.values()).health.podLogs]).toEqual([false, true]);
    await pause(site);
    await runPrinted(site, upgrade, 'to undo');
    expect([await isPaused(site), await site.values()]).toEqual([false, values]);
  },
  { needsHelm3: true },
);
