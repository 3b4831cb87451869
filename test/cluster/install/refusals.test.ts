import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { testOnSite, WITHOUT_TICKS } from './site.ts';

const URL = 'https://hooks.example/services/SECRET';

const REFUSALS = [
  ['--jobs-in shop,shpo', 64, 'the namespace shpo does not exist; did you mean shop?'],
  [
    '--set monitoring.kubeStateMetrics.enabled=true',
    64,
    'create it with kubectl create namespace monitoring',
  ],
  ['--bucket backups', 64, 'add --jobs-in NAMESPACE'],
  ['--jobs-in shop --set workloadNamespaces={default}', 64, 'permit Jobs in shop there'],
  ['--set handover={cronJob}', 64, 'no namespace is permitted'],
  ['--set shard=2', 64, 'shard'],
  ['--set extraArgs={--no-such-flag}', 64, 'unknown flag --no-such-flag'],
  ['--set resources.limits.memory=lots', 64, 'lots'],
  ['--set config.defaults.timeZone=Mars/Olympus', 64, 'Mars/Olympus'],
  [`--set heartbeat.url=${URL}#fragment`, 64, 'heartbeat.url is not valid'],
  [`--set notifications.type=${URL}`, 64, 'notifications'],
  ['--values missing.yaml', 64, '--values missing.yaml cannot be read'],
] as const;

testOnSite(
  'wrong values, a dry run and a missing confirmation change nothing, and show no secret URL',
  async (site) => {
    await site.createNamespace('shop');
    const before = await site.state();
    for (const [flags, code, message] of REFUSALS) {
      const result = await site.minutehand(`install --yes --slack ${URL} ${flags}`);
      expect.soft([result.code, result.output], flags).toEqual([code, expect.stringContaining(message)]);
      expect.soft(result.output, flags).not.toContain('SECRET');
    }
    const unconfirmed = await site.minutehand('install');
    expect([unconfirmed.code, unconfirmed.output]).toEqual([
      1,
      expect.stringContaining('confirm with --yes'),
    ]);
    const withoutHelm = await site.minutehand('install --yes', { env: { PATH: '/nowhere' } });
    expect([withoutHelm.code, withoutHelm.output]).toEqual([
      1,
      expect.stringContaining('helm was not found'),
    ]);

    const file = join(site.server.folder, 'values.yaml');
    await writeFile(file, 'handover: [cronJob]\nworkloadNamespaces: ["*"]\nhealth: { podLogs: true }\n');
    // This variable would send Helm to another server.
    const env = { HELM_KUBEAPISERVER: 'https://127.0.0.1:1' };
    const { stdout } = await site.minutehand(`install --dry-run --values ${file} -o json`, { env });
    expect(JSON.parse(stdout)).toMatchObject({
      dryRun: true,
      revision: null,
      summary: { schedules: ['Plan'], handovers: ['CronJob'], runsPodsIn: 'all', readsLogsIn: 'all' },
    });
    expect(await site.state()).toBe(before);
  },
  WITHOUT_TICKS,
);

testOnSite(
  'beside Cozystack and another installation, the first one warns and leaves Plans alone',
  async (site) => {
    await site.kubectl('create -f charts/minutehand/charts/backup-class-crd/crds/crd.yaml');
    await site.kubectl('label crd backupclasses.backups.cozystack.io app.kubernetes.io/part-of-');
    const crd = async () =>
      JSON.parse(await site.kubectl('get crd backupclasses.backups.cozystack.io -o json'));
    const { metadata } = await crd();
    await site.kubectl('create cronjob ticks --image=minutehand --schedule=@yearly -- minutehand reconcile');
    await site.kubectl('label cronjob ticks app.kubernetes.io/name=minutehand');

    const output = await site.install('--wait 0s');
    expect(output).toMatch(/Runs the schedules of +nothing\n/);
    expect(output).toContain('warning: the namespace default has another installation');
    expect((await crd()).metadata.resourceVersion).toBe(metadata.resourceVersion);

    await site.kubectl('label configmap minutehand -n minutehand helm.toolkit.fluxcd.io/name=minutehand');
    expect(await site.minutehand('install --yes')).toMatchObject({
      code: 1,
      output: expect.stringContaining('Flux manages'),
    });
    await site.mustHelm('uninstall minutehand');
    await site.kubectl('create configmap minutehand -n minutehand');
    expect((await site.minutehand('install --yes')).output).toContain(
      'an installation that is no Helm release',
    );
  },
  WITHOUT_TICKS,
);
