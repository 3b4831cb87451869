import { Ajv2020 } from 'ajv/dist/2020.js';
import { describe, expect, test } from 'vitest';
import type { CoverageDocument } from '#review/coverage/coverage-schema.ts';
import { coverageJsonSchema } from '#review/coverage/coverage-schema.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import {
  annotated,
  backupBy,
  centralKopiur,
  claim,
  clusterScoped,
  cronJob,
  database,
  deployment,
  k8up,
  kopiur,
  longhorn,
  manifest,
  maxGap,
  mounting,
  mountingJob,
  operator,
  plan,
  release,
  scheduledBackup,
  statefulSet,
  storageClass,
  velero,
  volsync,
} from './objects.ts';

const HOUR = 3600;
const DAY = 24 * HOUR;
const matchesSchema = new Ajv2020().compile(coverageJsonSchema());

async function run(objects: readonly object[], ...flags: string[]) {
  const cwd = await temporaryFolder({
    'all.yaml': objects
      .flat()
      .map((one) => JSON.stringify(one, null, 1))
      .join('\n---\n'),
  });
  return runMinutehand(['coverage', '-f', 'all.yaml', '--now', '2026-11-29T12:00:00Z', ...flags], { cwd });
}

async function report(objects: readonly object[], ...flags: string[]): Promise<CoverageDocument> {
  const { stdout, stderr } = await run(objects, '-o', 'json', ...flags);
  expect(stdout, stderr).not.toBe('');
  const document = JSON.parse(stdout);
  matchesSchema(document);
  expect(matchesSchema.errors).toBeNull();
  return document;
}

const HANDED_OVER = annotated({ 'minutehand.dev/scheduler': 'minutehand' });
const LABELLED = { labels: { tier: 'gold' } };
const GOLD = { matchLabels: { tier: 'gold' } };
const BY_LABEL = { pvcSelector: { labelSelector: GOLD } };
const FILES = { defaultVolumesToFsBackup: true };
const CSI = storageClass('csi.example');
const LONGHORN = storageClass('driver.longhorn.io');
const MOUNTED = [claim(), deployment(), CSI];
const SNAPSHOT_CLASS = clusterScoped('snapshot.storage.k8s.io/v1', 'VolumeSnapshotClass', 'csi', {
  driver: 'csi.example',
});
const EXCLUDED = { labels: { 'velero.io/exclude-from-backup': 'true' } };
const PLUGIN = { method: 'plugin', pluginConfiguration: { name: 'barman' } };
const k8upOperator = (value: string) =>
  operator('k8up', { args: ['operator'], env: [{ name: 'BACKUP_SKIP_WITHOUT_ANNOTATION', value }] });
const veleroServer = (...args: string[]) => operator('velero', { args: ['server', ...args] });
const veleroPod = (name: string, args: string[], image = 'velero/velero:v1.17.1') =>
  manifest('v1', 'Pod', name, { containers: [{ name, image, args }] }, { namespace: 'velero' });
const FINISHED = { ...manifest('v1', 'Pod', 'dump-1', mounting()), status: { phase: 'Succeeded' } };
const WITH_CSI = [claim(), CSI, SNAPSHOT_CLASS, veleroServer('--features=EnableCSI'), velero(FILES)];
const ONLY_FILES = { ...FILES, snapshotVolumes: false };
const BY_CLAIM_LABEL = [claim(LABELLED), deployment(), CSI, velero({ ...ONLY_FILES, labelSelector: GOLD })];
const systemBackup = (policy: string) =>
  longhorn({ task: 'system-backup', groups: [], parameters: { 'volume-backup-policy': policy } });
const DETACHED = {
  ...manifest('longhorn.io/v1beta2', 'Setting', 'allow-recurring-job-while-volume-detached', {}),
  value: 'true',
};
const inGroup = (group: string, source: string) => ({
  labels: {
    [`recurring-job-group.longhorn.io/${group}`]: 'enabled',
    'recurring-job.longhorn.io/source': source,
  },
});

/** Each case produces exactly one row in the report. */
const CASES: Record<
  string,
  readonly (readonly [title: string, reason: string, objects: readonly object[]])[]
> = {
  annotations: [
    ['a claim without annotations', 'NoBackup', [claim()]],
    ['an exempt claim', 'Exempt', [claim(backupBy('exempt'))]],
    ['an exempt StatefulSet', 'Exempt', [statefulSet(2, {}, backupBy('exempt'))]],
    ['an exempt template', 'Exempt', [statefulSet(2, backupBy('exempt'))]],
    ['an unknown value of the backup annotation', 'InvalidAnnotation', [claim(backupBy('no')), volsync()]],
    [
      'an annotation that names a dump CronJob',
      'BackedUp',
      [database({}, backupBy('cronjob/dump')), cronJob()],
    ],
    [
      'a dump in another namespace',
      'BackedUp',
      [claim(backupBy('cronjob/ops/dump')), cronJob({}, { namespace: 'ops' })],
    ],
    ['a missing dump', 'BackupInactive', [claim(backupBy('cronjob/dump'))]],
    ['a dump that a chart may create', 'BackupUncertain', [claim(backupBy('cronjob/app-dump')), release()]],
    ['a suspended dump', 'BackupInactive', [claim(backupBy('cronjob/dump')), cronJob({ suspend: true })]],
    [
      'a handed-over dump',
      'BackedUp',
      [claim(backupBy('cronjob/dump')), cronJob({ suspend: true }, HANDED_OVER)],
    ],
    ['a gap at the limit', 'BackedUp', [claim(maxGap('24h')), volsync()]],
    ['a gap over the limit', 'GapExceeded', [claim(maxGap('24h')), volsync({}, '0 3 * * 1-5')]],
    ['a limit without a unit', 'InvalidAnnotation', [claim(maxGap('24')), volsync()]],
    [
      'an uncertain backup does not close a gap',
      'GapExceeded',
      [claim(maxGap('2h')), volsync(), velero({}, { schedule: '0 * * * *' })],
    ],
  ],
  VolSync: [
    ['a restic mover', 'BackedUp', [claim(), volsync()]],
    ['another namespace', 'NoBackup', [claim({ namespace: 'other' }), volsync()]],
    ['a paused source', 'BackupInactive', [claim(), volsync({ paused: true })]],
    [
      'a manual trigger',
      'BackupInactive',
      [claim(), volsync({ trigger: { schedule: '0 3 * * *', manual: 'once' } })],
    ],
    ['an invalid cron expression', 'BackupInactive', [claim(), volsync({}, '0 25 * * *')]],
    ['a schedule for 30 February', 'BackupInactive', [claim(), volsync({}, '0 3 30 2 *')]],
    ['no trigger', 'BackupUncertain', [claim(), volsync({ trigger: undefined })]],
    ['an rclone mirror', 'BackupUncertain', [claim(), volsync({ restic: undefined, rclone: {} })]],
    ['no mover', 'BackupInactive', [claim(), volsync({ restic: undefined })]],
    ['a backup of the only replica', 'BackedUp', [statefulSet(1), volsync({ sourcePVC: 'data-db-0' })]],
    ['a backup of one of two replicas', 'NoBackup', [statefulSet(2), volsync({ sourcePVC: 'data-db-0' })]],
  ],
  Kopiur: [
    ['a policy that names the claim', 'BackedUp', [claim(), kopiur()]],
    ['no schedule', 'NoBackup', [claim(), kopiur().slice(1)]],
    ['an invalid policy', 'BackupInactive', [claim(), kopiur({ suspend: 'no' })]],
    ['a policy with a variable', 'BackupUncertain', [claim(), kopiur({ suspend: `\${OFF}` })]],
    ['no repository', 'BackupUncertain', [claim(), kopiur().slice(0, 2)]],
    ['suspended', 'BackupInactive', [claim(), kopiur({}, { suspend: true })]],
    ['a handed-over schedule', 'BackedUp', [claim(), kopiur({}, { suspend: true }, HANDED_OVER)]],
    ['a suspended policy', 'BackupInactive', [claim(), kopiur({ suspend: true })]],
    [
      'a claim listed as the second source',
      'BackupInactive',
      [claim(), kopiur({ sources: [{ nfs: {} }, { pvc: { name: 'data' } }] })],
    ],
    ['a suspended repository', 'BackedUp', [claim(), kopiur({}, {}, {}, { suspend: true })]],
    ['a read-only repository', 'BackupInactive', [claim(), kopiur({}, {}, {}, { mode: 'ReadOnly' })]],
    ['central movers and a snapshot copy', 'BackedUp', [claim(), centralKopiur('Snapshot')]],
    ['central movers and a direct copy', 'BackupInactive', [claim(), centralKopiur('Direct')]],
    ['central movers and a clone', 'BackupInactive', [claim(), centralKopiur('Clone')]],
    ['a matching selector', 'BackedUp', [claim(LABELLED), kopiur({ sources: [BY_LABEL] })]],
    ['another label', 'NoBackup', [claim(), kopiur({ sources: [BY_LABEL] })]],
    [
      'a name next to a selector',
      'BackupUncertain',
      [claim(), kopiur({ sources: [BY_LABEL, { pvc: { name: 'data' } }] })],
    ],
    [
      'a selector for another namespace',
      'BackupInactive',
      [claim(), kopiur({ sources: [{ pvcSelector: { namespaceSelector: { matchNames: ['x'] } } }] })],
    ],
    [
      "the labels of a StatefulSet's selector",
      'BackedUp',
      [
        statefulSet(3),
        kopiur({ sources: [{ pvcSelector: { labelSelector: { matchLabels: { app: 'db' } } } }] }),
      ],
    ],
  ],
  CloudNativePG: [
    ['an object store', 'BackedUp', [database(), scheduledBackup()]],
    ['no schedule', 'NoBackup', [database()]],
    ['no backup section', 'BackupInactive', [database({}), scheduledBackup()]],
    ['a plugin', 'BackedUp', [database({ plugins: [{ name: 'barman' }] }), scheduledBackup(PLUGIN)]],
    [
      'a disabled plugin',
      'BackupInactive',
      [database({ plugins: [{ name: 'barman', enabled: false }] }), scheduledBackup(PLUGIN)],
    ],
    [
      'a hibernated cluster',
      'BackupInactive',
      [database(undefined, annotated({ 'cnpg.io/hibernation': 'on' })), scheduledBackup()],
    ],
    [
      'a backed-up cluster with its own claim',
      'BackedUp',
      [database(), scheduledBackup(), claim({ labels: { 'cnpg.io/cluster': 'pg' } })],
    ],
    ['only a Longhorn backup of its volumes', 'BackupUncertain', [database(), longhorn(), LONGHORN]],
  ],
  K8up: [
    ['a claim annotated for backup', 'BackedUp', [claim(annotated({ 'k8up.io/backup': 'true' })), k8up()]],
    [
      'a claim excluded by annotation',
      'BackupInactive',
      [claim(annotated({ 'k8up.io/backup': 'no' })), k8up()],
    ],
    ['an unknown operator', 'BackupUncertain', [claim(), k8up()]],
    ['an operator that backs up unannotated claims', 'BackedUp', [claim(), k8up(), k8upOperator('false')]],
    ['an operator that skips unannotated claims', 'BackupInactive', [claim(), k8up(), k8upOperator('true')]],
    [
      'ReadWriteOncePod',
      'BackupInactive',
      [claim({}, { accessModes: ['ReadWriteOncePod'] }), k8up(), k8upOperator('false')],
    ],
    ['another label', 'NoBackup', [claim(), k8up({ labelSelectors: [GOLD] }), k8upOperator('false')]],
    [
      'a schedule with only checks',
      'NoBackup',
      [claim(), k8up({}, { backup: undefined, check: { schedule: '@daily' } })],
    ],
  ],
  Longhorn: [
    ['the default group', 'BackedUp', [claim(), longhorn(), LONGHORN]],
    ['a claim that only a CronJob mounts', 'BackupUncertain', [claim(), longhorn(), LONGHORN, mountingJob()]],
    ['a CronJob and a Deployment', 'BackedUp', [claim(), longhorn(), LONGHORN, mountingJob(), deployment()]],
    [
      'the setting for detached volumes',
      'BackedUp',
      [claim(), longhorn(), LONGHORN, mountingJob(), DETACHED],
    ],
    ['a system backup of all volumes', 'BackedUp', [claim(), systemBackup('always'), LONGHORN]],
    [
      'a system backup of some volumes',
      'BackupUncertain',
      [claim(), systemBackup('if-not-present'), LONGHORN],
    ],
    ['a system backup without volumes', 'NoBackup', [claim(), systemBackup('disabled'), LONGHORN]],
    ['a system backup and another driver', 'NoBackup', [claim(), systemBackup('always'), CSI]],
    ['no group', 'NoBackup', [claim(), longhorn({ groups: [] }), LONGHORN]],
    ['another driver', 'NoBackup', [claim(), longhorn(), CSI]],
    ['an unknown class', 'BackupUncertain', [claim({}, { storageClassName: 'longhorn' }), longhorn()]],
    ['a snapshot task', 'BackupInactive', [claim(), longhorn({ task: 'snapshot' }), LONGHORN]],
    ['a filesystem-trim task', 'NoBackup', [claim(), longhorn({ task: 'filesystem-trim' }), LONGHORN]],
    [
      'a job in the group of the claim',
      'BackedUp',
      [claim(inGroup('gold', 'enabled')), longhorn({ groups: ['gold'] }), LONGHORN],
    ],
    [
      'a group without the source label',
      'NoBackup',
      [claim(inGroup('gold', 'ignored')), longhorn({ groups: ['gold'] }), LONGHORN],
    ],
    [
      'a claim whose group replaces the default group',
      'NoBackup',
      [claim(inGroup('gold', 'enabled')), longhorn(), LONGHORN],
    ],
    [
      'a job selected by the StorageClass',
      'BackedUp',
      [
        claim(),
        longhorn({ groups: [] }),
        storageClass('driver.longhorn.io', { recurringJobSelector: '[{"name":"nightly","isGroup":false}]' }),
      ],
    ],
  ],
  Velero: [
    ['a file system backup', 'BackedUp', [MOUNTED, velero(FILES)]],
    ['a paused schedule', 'BackupInactive', [MOUNTED, velero(FILES, { paused: true })]],
    ['a namespace glob', 'BackedUp', [MOUNTED, velero({ ...FILES, includedNamespaces: ['s*[o-q]?'] })]],
    ['another namespace', 'NoBackup', [MOUNTED, velero({ ...FILES, includedNamespaces: ['sho', 'shop?'] })]],
    ['an excluded namespace', 'NoBackup', [MOUNTED, velero({ ...FILES, excludedNamespaces: ['sh*'] })]],
    [
      'a namespace labelled exclude-from-backup',
      'BackupInactive',
      [MOUNTED, velero(FILES), clusterScoped('v1', 'Namespace', 'shop', {}, EXCLUDED)],
    ],
    [
      'a claim labelled exclude-from-backup',
      'BackupInactive',
      [claim(EXCLUDED), deployment(), velero(FILES)],
    ],
    [
      'includedResources without volumes',
      'NoBackup',
      [MOUNTED, velero({ ...FILES, includedResources: ['secrets'] })],
    ],
    [
      'excluding pods from a file system backup',
      'BackupInactive',
      [MOUNTED, velero({ ...FILES, excludedResources: ['pods'], snapshotVolumes: false })],
    ],
    [
      'a selector that matches the pod',
      'BackedUp',
      [claim(), deployment(LABELLED), CSI, velero({ ...FILES, orLabelSelectors: [GOLD] })],
    ],
    ['another label', 'NoBackup', [MOUNTED, velero({ ...FILES, labelSelector: GOLD })]],
    [
      'a volume opted in by pod annotation',
      'BackedUp',
      [claim(), CSI, deployment(annotated({ 'backup.velero.io/backup-volumes': 'a,files' })), velero()],
    ],
    [
      'a volume opted out by pod annotation',
      'BackupInactive',
      [
        claim(),
        deployment(annotated({ 'backup.velero.io/backup-volumes-excludes': 'files' })),
        velero({ ...FILES, snapshotVolumes: false }),
      ],
    ],
    [
      '--default-volumes-to-fs-backup on the server',
      'BackedUp',
      [MOUNTED, velero(), veleroServer('--default-volumes-to-fs-backup')],
    ],
    [
      'a node agent that is listed before the server',
      'BackedUp',
      [
        MOUNTED,
        velero({ snapshotVolumes: false }),
        veleroPod('node-agent', ['node-agent', 'server']),
        veleroPod('velero', ['server', '--default-volumes-to-fs-backup']),
      ],
    ],
    [
      "file system backup in the values of Velero's chart",
      'BackedUp',
      [
        MOUNTED,
        velero(),
        release(
          { configuration: { defaultVolumesToFsBackup: true } },
          { name: 'velero', namespace: 'velero' },
        ),
      ],
    ],
    [
      'a volume that no container mounts',
      'BackupInactive',
      [claim(), CSI, deployment({}, { ...mounting(), containers: [] }), velero(ONLY_FILES)],
    ],
    ['a finished pod that prevents the snapshot', 'BackupInactive', [WITH_CSI, mountingJob(), FINISHED]],
    ['a claim that only a CronJob mounts', 'BackupUncertain', [WITH_CSI, mountingJob()]],
    ['a workload without replicas, and snapshots', 'BackedUp', [WITH_CSI, deployment({}, mounting(), 0)]],
    ['a label on the claim, and 1.17', 'BackedUp', [BY_CLAIM_LABEL, veleroPod('velero', ['server'])]],
    [
      'a label on the claim, and 1.14',
      'BackupInactive',
      [BY_CLAIM_LABEL, veleroPod('velero', ['server'], 'velero/velero:v1.14.1')],
    ],
    ['a label on the claim, and an unknown version', 'BackupUncertain', BY_CLAIM_LABEL],
    ['an unknown server', 'BackupUncertain', [MOUNTED, velero({ snapshotVolumes: false })]],
    ['an unknown pod', 'BackupUncertain', [claim(), CSI, velero(FILES)]],
    [
      'a local-path volume',
      'BackupUncertain',
      [claim(), deployment(), storageClass('rancher.io/local-path'), velero(FILES)],
    ],
    ['CSI snapshots', 'BackedUp', [MOUNTED, velero(), veleroServer('--features=EnableCSI'), SNAPSHOT_CLASS]],
    ['no CSI feature', 'BackupUncertain', [MOUNTED, velero(), veleroServer(), SNAPSHOT_CLASS]],
    ['no snapshot class', 'BackupUncertain', [MOUNTED, velero(), veleroServer('--features=EnableCSI')]],
    ['volume policies', 'BackupUncertain', [MOUNTED, velero({ ...FILES, resourcePolicy: { name: 'p' } })]],
    [
      'a variable in excludedNamespaces',
      'BackupUncertain',
      [MOUNTED, velero({ ...FILES, excludedNamespaces: [`\${SKIP}`] })],
    ],
  ],
  Plan: [
    ['a StatefulSet', 'BackedUp', [statefulSet(3), plan()]],
    [
      'suspended',
      'BackupInactive',
      [statefulSet(1), plan(undefined, annotated({ 'minutehand.dev/suspend': 'true' }))],
    ],
    [
      'the parameter dataClaim',
      'BackedUp',
      [claim(), plan(undefined, annotated({ 'minutehand.dev/parameter.dataClaim': 'data' }))],
    ],
    ['dataClaim in the class', 'BackedUp', [claim(), plan(undefined, {}, { dataClaim: 'data' })]],
    [
      'dataClaim in the Plan and another in the class',
      'BackedUp',
      [
        claim(),
        plan(undefined, annotated({ 'minutehand.dev/parameter.dataClaim': 'data' }), { dataClaim: 'other' }),
      ],
    ],
    ['no class', 'BackupUncertain', [statefulSet(1), plan().slice(0, 1)]],
    [
      'no strategy',
      'BackupInactive',
      [database(), plan({ apiGroup: 'postgresql.cnpg.io', kind: 'Cluster', name: 'pg' })],
    ],
    [
      'an application named like the claim',
      'BackupUncertain',
      [claim(), plan({ kind: 'Redis', name: 'data' })],
    ],
    [
      "Cozystack's labels",
      'BackedUp',
      [
        claim({
          labels: {
            'apps.cozystack.io/application.group': 'apps.cozystack.io',
            'apps.cozystack.io/application.kind': 'Redis',
            'apps.cozystack.io/application.name': 'r',
          },
        }),
        plan({ kind: 'Redis', name: 'r' }),
      ],
    ],
  ],
  'unrendered charts': [
    ['an unrelated chart', 'NoBackup', [claim(), release({ replicas: 2 })]],
    [
      'a database and a dump CronJob in chart values',
      'NotRendered',
      [database(), release({ backup: { cronjob: { schedule: '@daily' } } })],
    ],
    [
      'a claim and a dump CronJob in chart values',
      'NoBackup',
      [claim(), release({ backup: { cronjob: { schedule: '@daily' } } })],
    ],
    ['a source that a chart may create', 'NotRendered', [volsync({ sourcePVC: 'app-data' }), release()]],
    [
      'a claim that a chart mounts',
      'NotRendered',
      [release({ persistence: { config: { existingClaim: 'data', size: '1Gi' } } })],
    ],
    [
      'storage in the values',
      'NotRendered',
      [release({ persistence: { config: { size: '1Gi' }, old: { enabled: false, size: '1Gi' } } })],
    ],
    ['a backup in the values', 'NotRendered', [claim(), release({ backup: { schedule: '@daily' } })]],
    [
      'a backup in another namespace',
      'NoBackup',
      [claim(), release({ backup: { schedule: '@daily' } }, { namespace: 'other' })],
    ],
    [
      "Velero's chart",
      'NotRendered',
      [
        claim(),
        release({ schedules: { all: { schedule: '@daily' } } }, { name: 'velero', namespace: 'velero' }),
      ],
    ],
    [
      'a source with a variable',
      'NotRendered',
      [claim({ name: 'other' }), volsync({ sourcePVC: `\${APP}` })],
    ],
  ],
};

describe.each(Object.entries(CASES))('backup coverage with %s', (_, cases) => {
  test.each(cases)('%s gives the reason %s', async (_title, reason, objects) => {
    const { data } = await report(objects);
    const rows = data.filter(({ name }) => !name.includes('$'));
    expect(
      rows.map((row) => row.reason),
      JSON.stringify(data),
    ).toEqual([reason]);
  });
});

test.each<[string, readonly object[], number]>([
  ['uneven hours', [volsync({}, '0 1,3 * * *')], 22 * HOUR],
  ['a weekend', [volsync({}, '*/5 * * * 1-5')], 2 * DAY + 300],
  ['a month without slots', [volsync({}, '* * * 2-12 *')], 31 * DAY + 60],
  ['29 February', [volsync({}, '0 0 29 2 *')], 1461 * DAY],
  ['two backups together', [volsync(), volsync({}, '0 15 * * *', 'second')], 12 * HOUR],
  ['a suspended second backup', [volsync(), volsync({ paused: true }, '0 15 * * *', 'second')], DAY],
  ['a clock change', kopiur({}, { cron: '0 4 * * *', timezone: 'Europe/Berlin' }), 25 * HOUR],
  ['H', kopiur({}, { cron: 'H * * * *' }), HOUR],
  ['jitter', kopiur({}, { jitter: '30m' }), DAY + 1800],
  ["K8up's checks", [k8up({}, { check: { schedule: '@hourly' } })], DAY],
])('computes the longest gap between backups with %s', async (_, objects, seconds) => {
  expect((await report([claim(), ...objects])).data).toMatchObject([{ longestGapSeconds: seconds }]);
});

test.each<[string, readonly object[], readonly string[]]>([
  ['a missing claim', [volsync()], ['PersistentVolumeClaim']],
  ['a missing database', [scheduledBackup()], ['Cluster']],
  ['a missing SnapshotPolicy', kopiur().slice(0, 1), ['SnapshotPolicy']],
  ['a missing StatefulSet', plan(), ['StatefulSet']],
  ['a missing replica', [statefulSet(1), volsync({ sourcePVC: 'data-db-1' })], ['PersistentVolumeClaim']],
  ['a claim named after a chart (none)', [volsync({ sourcePVC: 'app-data' }), release()], []],
  ['a claim that an operator may create (none)', [volsync({ sourcePVC: 'data-0-broker-0' }), release()], []],
  [
    'sources unrelated to the only chart',
    [volsync(), scheduledBackup(), release()],
    ['PersistentVolumeClaim', 'Cluster'],
  ],
  [
    'a claim that a chart only mounts',
    [volsync({ sourcePVC: 'app' }), release({ a: { existingClaim: 'app' } })],
    ['PersistentVolumeClaim'],
  ],
  [
    'a claim with a chart in another namespace',
    [volsync(), release({}, { namespace: 'other' })],
    ['PersistentVolumeClaim'],
  ],
])('lists the expected missing backup sources for %s', async (_, objects, kinds) => {
  expect((await report(objects)).missingSources.map(({ source }) => source.kind).sort()).toEqual(
    kinds.toSorted(),
  );
});

test('-n filters the data, but backups from other namespaces still count', async () => {
  const { data } = await report([MOUNTED, claim({ namespace: 'other' }), velero(FILES)], '-n', 'shop');
  expect(data).toMatchObject([{ namespace: 'shop', coverage: 'protected' }]);
});

test.each<[string, readonly object[], number]>([
  ['unprotected,unknown,missing-source', [claim(), volsync()], 0],
  ['unprotected', [claim()], 3],
  ['unknown', [claim()], 0],
  ['unknown', [claim(), volsync(), release()], 3],
  ['missing-source', [volsync()], 3],
])('coverage --fail-on %s sets the expected exit code (case %#)', async (words, objects, code) => {
  expect((await run(objects, '--fail-on', words)).code).toBe(code);
});

test.each(['text', 'markdown'])(
  '%s output says that an unrendered chart leaves the list incomplete',
  async (format) => {
    const { stdout } = await run([claim(), volsync(), release()], '-o', format);
    expect(stdout).toContain(
      '1 protected. The list is incomplete: 1 unrendered input may declare more data.',
    );
  },
);

test("Markdown escapes a user's text", async () => {
  const { stdout } = await run([claim(backupBy('a|<b>'))], '-o', 'markdown');
  expect(stdout).toContain('| unknown |');
  expect(stdout).not.toContain('a|<b>');
});

test.each(['max-backup-gab', 'max-gap'])('the misspelled annotation %s is reported', async (name) => {
  const object = manifest(
    'v1',
    'PersistentVolumeClaim',
    'data',
    {},
    annotated({ [`minutehand.dev/${name}`]: '1h' }),
  );
  expect((await run([object])).stderr).toContain('did you mean minutehand.dev/max-backup-gap?');
});
