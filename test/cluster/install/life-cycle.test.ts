import { expect } from 'vitest';
import { VERSION } from '#app/session/version.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { NEXT_VERSION, testOnSite, WITHOUT_COLLECTOR } from './site.ts';

const names = (objects) => objects.map(({ metadata }) => metadata.name);

testOnSite(
  'a release keeps its values through a rerun and a failed upgrade, and helm test reaches its sink',
  async (site, major) => {
    const { url, received } = await startReceiver();
    await site.createNamespace('shop');
    await site.createNamespace('bank');

    const first = await site.install('--slack -', { input: `${url}/services/SECRET\n` });
    expect(first).toMatch(
      /^In the cluster .*https:\/\/127\.0\.0\.1.* \(context .+\):\n\nInstall Minutehand /,
    );
    expect(first).toMatch(/Can run any pod in +no namespace\n/);
    expect(first).toMatch(/\nA tick has succeeded\.\nThe test message was sent to default \(slack\)\.$/);
    expect(first).toContain('minutehand install --set health.podLogs=true');
    expect(await site.mustHelm('test minutehand --logs')).toContain('default (slack): sent');
    expect(received.map(({ path }) => path)).toEqual(['/services/SECRET', '/services/SECRET']);

    const second = await site.install(
      '--jobs-in shop --bucket backups/production --wait 0s --set notifications.excludeNamespaces={pr-*}',
    );
    expect(second).toMatch(/Can run any pod in +shop \(was: no namespace\)\n/);
    expect(second).toMatch(
      /Backups +backups\/production \(was: off\)\n +Alerts +default: slack, after the default wait, except for the namespaces pr-\* \(was: default: slack, after the default wait\)\n.*\n\nThe default wait is 35 min /,
    );
    expect(second).toContain('Set heartbeat.url in a file, and run minutehand install --values FILE');

    // Only the API server knows that this label is invalid.
    const failed = await site.minutehand(
      'install --yes --jobs-in bank --set monitoring.dashboard.enabled=true,monitoring.dashboard.labels.a=-',
    );
    expect(failed.code, failed.output).toBe(1);
    expect(failed.output).toContain('to undo it, run helm rollback minutehand 2 -n minutehand');

    const third = await site.minutehand(`install --yes --set heartbeat.url=${url}/SECRET -o json --wait 0s`);
    expect(third.code, third.output).toBe(0);
    expect(JSON.parse(third.stdout)).toMatchObject({
      revision: 4,
      summary: {
        runsPodsIn: ['shop'],
        backups: ['backups/production'],
        alerts: [{ type: 'slack' }],
        heartbeat: true,
      },
      earlierSummary: { heartbeat: false },
    });
    expect(await site.values()).not.toHaveProperty('monitoring');
    expect(first + second + failed.output + third.output).not.toContain('SECRET');

    await site.kubectl('patch cronjob minutehand -n minutehand -p {"spec":{"suspend":true}}');
    if (major === 4) {
      const conflict = await site.minutehand('install --yes');
      expect([conflict.code, conflict.output]).toEqual([
        1,
        expect.stringContaining('with --force-conflicts'),
      ]);
    }
    const fourth = await site.install('--force-conflicts --set heartbeat.url=null');
    expect(fourth).toMatch(/Heartbeat +off \(was: on\)/);
    expect((await site.cronJob()).spec.suspend).toBe(false);

    // A plain upgrade keeps the program only with the earlier values.
    await site.mustHelm('upgrade minutehand charts/minutehand --reuse-values --set shards=1');
    expect(await site.tick()).toContain('1 schedule');
    expect((await site.helm('upgrade minutehand charts/minutehand --set shards=1')).output).toContain(
      'run minutehand install',
    );
  },
  WITHOUT_COLLECTOR,
);

testOnSite(
  'the program survives damage, an upgrade in several parts and a rollback, and an uninstall removes it',
  async (site) => {
    await site.createNamespace('shop');
    await site.install('--jobs-in shop --wait 0s');
    const original = await site.parts();
    const [{ metadata, binaryData }] = original;

    await site.kubectl(`delete configmap ${metadata.name} -n minutehand`);
    const changed = { 0: Buffer.from(binaryData[0], 'base64').reverse().toString('base64') };
    const impostor = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: metadata.name },
      binaryData: changed,
    };
    await site.kubectl('create -n minutehand -f -', impostor);
    await site.kubectl('create job damaged --from=cronjob/minutehand -n minutehand');
    await site.logOf('damaged', 'Failed');
    const { stdout } = await site.minutehand('status cronjob/minutehand -n minutehand -o json');
    expect(JSON.parse(stdout).schedules[0].cause).toMatch(/64.*missing or changed; run minutehand install/);
    expect(await site.install()).toContain('A tick has succeeded.');

    const bundle = await site.buildNextVersion();
    const plain = await site.helm(
      `upgrade minutehand ${bundle.replace('minutehand.mjs', 'chart')} --reuse-values`,
    );
    expect(plain.output).toContain(`the stored program is ${VERSION}, but this chart is ${NEXT_VERSION}`);
    const upgrade = await site.install('', { bundle });
    expect(upgrade).toContain(`Upgrade Minutehand ${VERSION} to ${NEXT_VERSION}`);
    expect(upgrade).toContain('A tick has succeeded.');
    expect((await site.values()).program.parts).toBeGreaterThan(2);
    const downgrade = await site.minutehand('install --yes');
    expect([downgrade.code, downgrade.output]).toEqual([
      1,
      expect.stringContaining(`has Minutehand ${NEXT_VERSION}`),
    ]);

    await site.mustHelm('rollback minutehand 2');
    expect(await site.tick()).toContain('1 schedule');
    expect((await site.values()).program.version).toBe(VERSION);

    // The newer program stays for as long as a revision names it.
    await site.install('--wait 0s');
    expect((await site.parts()).length).toBeGreaterThan(original.length);
    await site.install('--wait 0s', { env: { HELM_MAX_HISTORY: '2' } });
    expect(names(await site.parts())).toEqual(names(original));

    const cronJob = JSON.parse(
      await site.kubectl(
        'create cronjob payouts --image=busybox --schedule=@yearly --dry-run=client -o json',
      ),
    );
    cronJob.metadata.annotations = { 'minutehand.dev/scheduler': 'minutehand' };
    cronJob.spec.suspend = true;
    await site.kubectl('create -n shop -f -', cronJob);
    expect((await site.helm('uninstall minutehand')).code).toBe(1);
    const blocked = await site.minutehand('install --yes');
    expect(blocked.output).toContain('to keep the release, run helm rollback minutehand 6 -n minutehand');
    await site.kubectl('delete cronjob payouts -n shop');
    await site.mustHelm('uninstall minutehand');
    await expect.poll(site.parts, { timeout: 60_000, interval: 250 }).toEqual([]);
  },
);
