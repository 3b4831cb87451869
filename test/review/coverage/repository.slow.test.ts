import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { inDirectory } from '#test/support/repository-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import {
  annotated,
  claim,
  cronJob,
  database,
  deployment,
  k8up,
  kopiur,
  longhorn,
  manifest,
  operator,
  release,
  scheduledBackup,
  secret,
  serverPod,
  storageClass,
  velero,
  volsync,
} from './objects.ts';

const FLUX = { namespace: 'flux-system', name: 'app' };

/** A Flux repository with one app. Its variables come from a Secret that is not in Git. */
function repository(objects: readonly object[], spec: object = {}): Record<string, string> {
  const kustomization = manifest(
    'kustomize.toolkit.fluxcd.io/v1',
    'Kustomization',
    'app',
    {
      path: './apps/app',
      prune: true,
      sourceRef: { kind: 'GitRepository', name: 'flux-system' },
      postBuild: { substituteFrom: [{ kind: 'Secret', name: 'settings' }] },
      ...spec,
    },
    FLUX,
  );
  return {
    'cluster/app.yaml': stringify(kustomization),
    'apps/app/all.yaml': [cronJob(), ...objects]
      .map((one) => stringify(one, { aliasDuplicateObjects: false }))
      .join('---\n'),
  };
}

async function run(files: Record<string, string>, ...argv: string[]) {
  const cwd = await temporaryFolder(files);
  const { code, stdout, stderr } = await runMinutehand([...argv, '-o', 'json'], { cwd, env: process.env });
  expect(stdout, stderr).not.toBe('');
  return { code, json: JSON.parse(stdout) };
}

const VARIABLE = `\${SETTING}`;
const KEPT = claim(annotated({ 'kustomize.toolkit.fluxcd.io/prune': 'disabled' }));
const OPERATOR = release({}, { name: 'volsync', namespace: 'volsync' });
const MOUNTING = release({ a: { existingClaim: 'data' } }, { name: 'data' });
const elsewhere = (name: string) =>
  manifest('argoproj.io/v1alpha1', 'Application', name, {
    source: { repoURL: 'https://git.example/other', path: name, targetRevision: 'HEAD' },
    destination: { server: 'https://kubernetes.default.svc', namespace: name },
  });
const FILES = [claim(), deployment(), storageClass('csi.example')];

test.each<[string, readonly object[], readonly string[]]>([
  ['a backup', [claim(), volsync()], ['BackedUp']],
  ['a database', [database()], ['NoBackup']],
  ['pods and classes', [...FILES, velero({ defaultVolumesToFsBackup: true })], ['BackedUp']],
  [
    'an unknown schedule',
    [claim(), claim({ name: 'other' }), volsync({}, VARIABLE)],
    ['NoBackup', 'BackupUncertain'],
  ],
  ['an unknown suspension', [claim(), volsync({ paused: VARIABLE })], ['BackupUncertain']],
  ['an unknown name', [claim({ name: VARIABLE }), volsync({ sourcePVC: VARIABLE })], ['NotRendered']],
  [
    'an unknown exclusion',
    [...FILES, velero({ defaultVolumesToFsBackup: true, excludedNamespaces: [VARIABLE] })],
    ['BackupUncertain'],
  ],
  ["a chart's claim", [release(), volsync({ sourcePVC: 'app-data' })], ['NotRendered']],
  ['backups in another repository', [claim(), elsewhere('longhorn-jobs')], ['NotRendered']],
  ['something else in another repository', [claim(), elsewhere('gateway')], ['NoBackup']],
  ['a source in another repository', [volsync(), elsewhere('shop')], ['NotRendered']],
])('coverage --repo gives the expected reasons with %s', async (_, objects, reasons) => {
  const { json } = await run(repository(objects), 'coverage', '--repo', '.');
  expect(json).toMatchObject({ data: reasons.map((reason) => ({ reason })), missingSources: [] });
});

test('an unrelated repository does not hide a missing source', async () => {
  const files = repository([volsync(), elsewhere('gateway')]);
  const { code, json } = await run(files, 'coverage', '--repo', '.', '--fail-on', 'missing-source');
  expect([code, json.missingSources]).toMatchObject([3, [{ source: { name: 'data' } }]]);
});

test.each<[string, Record<string, string>, Record<string, string>, string | undefined]>([
  ['a backup is removed', repository([claim(), volsync()]), repository([claim()]), 'lost'],
  ['a backup and its claim are pruned', repository([claim(), volsync()]), repository([]), undefined],
  ['only the backup is pruned', repository([KEPT, volsync()]), repository([]), 'lost'],
  [
    'nothing is pruned',
    repository([claim(), volsync()], { prune: false }),
    repository([], { prune: false }),
    undefined,
  ],
  [
    "the backup of a chart's claim is removed",
    repository([release(), volsync({ sourcePVC: 'app-data' })]),
    repository([release()]),
    'lost',
  ],
  [
    'a chart is removed with its backup',
    repository([release(), volsync({ sourcePVC: 'app-data' })]),
    repository([]),
    undefined,
  ],
  [
    'a chart still mounts a pruned claim',
    repository([claim(), volsync(), release({ a: { existingClaim: 'data' } })]),
    repository([release({ a: { existingClaim: 'data' } })]),
    'lost',
  ],
  [
    'the head cannot be rendered',
    repository([claim(), volsync()]),
    repository([claim(), volsync()], { path: VARIABLE }),
    undefined,
  ],
  [
    'the base cannot be rendered',
    repository([claim()], { path: VARIABLE }),
    repository([claim()]),
    undefined,
  ],
  [
    'the schedule becomes a variable',
    repository([claim(), volsync()]),
    repository([claim(), volsync({}, VARIABLE)]),
    undefined,
  ],
  [
    'a mounted claim is pruned without its backup',
    repository([claim(), volsync(), MOUNTING]),
    repository([volsync(), MOUNTING]),
    'source',
  ],
  [
    'a claim that is not pruned keeps its backup',
    repository([KEPT, volsync()]),
    repository([volsync()]),
    undefined,
  ],
  [
    'a backup is never pruned',
    repository([claim(), volsync()], { prune: false }),
    repository([claim()], { prune: false }),
    undefined,
  ],
  [
    'the chart of the operator is removed',
    repository([claim(), volsync(), OPERATOR]),
    repository([claim(), volsync()]),
    'lost',
  ],
  [
    'the chart of the operator is never pruned',
    repository([claim(), volsync(), OPERATOR], { prune: false }),
    repository([claim(), volsync()], { prune: false }),
    undefined,
  ],
  ['a database is added', repository([]), repository([database()]), 'new'],
])('diff --repo gives the expected coverage change when %s', async (_, base, head, change) => {
  const files = { ...inDirectory('base', base), ...inDirectory('head', head) };
  const { json, code } = await run(
    files,
    'diff',
    '--repo',
    'head',
    '--base',
    'base',
    '--entry',
    'cluster',
    '--fail-on',
    'unprotected',
  );
  expect(json.coverage).toEqual(change && [expect.objectContaining({ change })]);
  expect(code).toBe(change === 'lost' || change === 'source' ? 3 : 0);
});

const inLonghorn = { namespace: 'longhorn-system' };
const agentChart = (deployNodeAgent: boolean) =>
  release({ deployNodeAgent }, { name: 'velero', namespace: 'velero' });
const external = manifest('external-secrets.io/v1', 'ExternalSecret', 'other', { target: { name: 'r' } });
const location = manifest('velero.io/v1', 'BackupStorageLocation', 's3', {}, { namespace: 'velero' });
const targetIn = (url: string) => ({
  ...manifest('v1', 'ConfigMap', 'longhorn-default-resource', {}, inLonghorn),
  data: { 'default-resource.yaml': `backup-target: ${url}\nbackup-target-credential-secret: s3\n` },
});
const longhornChart = (backupTarget: string) =>
  release({ defaultBackupStore: { backupTarget } }, { name: 'longhorn', ...inLonghorn });
const veleroChart = (backupStorageLocation: object[]) =>
  release({ configuration: { backupStorageLocation } }, { name: 'velero', namespace: 'velero' });
const ON_LONGHORN = [claim(), storageClass('driver.longhorn.io'), longhorn()];
const ON_VELERO = [...FILES, velero({ defaultVolumesToFsBackup: true, storageLocation: 's3' })];
const PLUGIN = { name: 'barman-cloud.cloudnative-pg.io' };
const WITH_PLUGIN = [
  database({ plugins: [{ ...PLUGIN, parameters: { barmanObjectName: 's3' } }] }),
  scheduledBackup({ method: 'plugin', pluginConfiguration: PLUGIN }),
];
const store = manifest('barmancloud.cnpg.io/v1', 'ObjectStore', 's3', {});

test.each<readonly [string, object[], base: object[], head: object[], cause: string | undefined]>([
  ['the Secret of VolSync is removed', [claim(), volsync()], [external], [], 'its Secret r is removed'],
  [
    'VolSync names another Secret',
    [claim(), secret('r')],
    [volsync()],
    [volsync({ restic: { repository: 'typo' } })],
    'its Secret typo is not in the manifests',
  ],
  ['an ExternalSecret replaces the Secret', [claim(), volsync()], [secret('r')], [external], undefined],
  ['another Secret is removed', [claim(), volsync()], [secret('other')], [], undefined],
  [
    'the password of K8up is removed',
    [
      claim(annotated({ 'k8up.io/backup': 'true' })),
      k8up({}, { backend: { repoPasswordSecretRef: { name: 'r' } } }),
    ],
    [secret('r')],
    [],
    'its Secret r is removed',
  ],
  ['the ObjectStore is removed', WITH_PLUGIN, [store], [], 'the ObjectStore s3 of Cluster pg is removed'],
  [
    'the plugin is replaced by the built-in method',
    [],
    [...WITH_PLUGIN, store],
    [database(), scheduledBackup()],
    undefined,
  ],
  ['the location of Velero is removed', ON_VELERO, [location], [], 'BackupStorageLocation s3 is removed'],
  [
    'the Velero location is removed from the chart values',
    ON_VELERO,
    [veleroChart([{ bucket: 'b' }])],
    [veleroChart([])],
    'BackupStorageLocation s3 is removed',
  ],
  ['the location moves into the values', ON_VELERO, [location], [veleroChart([{ bucket: 'b' }])], undefined],
  [
    'the Longhorn target is removed from the chart values',
    ON_LONGHORN,
    [longhornChart('s3://b')],
    [longhornChart('')],
    'its backup target is removed',
  ],
  [
    'the Longhorn target is removed from the rendered chart',
    ON_LONGHORN,
    [targetIn('s3://b')],
    [targetIn('')],
    'its backup target is removed',
  ],
  [
    'the Longhorn target moves to a ConfigMap',
    ON_LONGHORN,
    [longhornChart('s3://b')],
    [longhornChart(''), targetIn('nfs://c')],
    undefined,
  ],
  [
    'the credentials of the location are removed',
    [...ON_VELERO, { ...location, spec: { credential: { name: 'keys' } } }],
    [secret('keys', 'velero')],
    [],
    'the Secret keys of BackupStorageLocation s3 is removed',
  ],
  [
    'a Secret of the same name in another namespace is removed',
    [...ON_VELERO, { ...location, spec: { credential: { name: 'keys' } } }],
    [secret('keys')],
    [],
    undefined,
  ],
  [
    'the location becomes read-only',
    ON_VELERO,
    [location],
    [{ ...location, spec: { accessMode: 'ReadOnly' } }],
    'BackupStorageLocation s3 is read-only',
  ],
  ['the node agent is turned off', ON_VELERO, [agentChart(true)], [agentChart(false)], 'its node agent'],
  [
    'the credentials of Longhorn are removed',
    [...ON_LONGHORN, targetIn('s3://b')],
    [secret('s3', 'longhorn-system')],
    [],
    'the Secret s3 of ConfigMap longhorn-system/longhorn-default-resource is removed',
  ],
  [
    'the plugin is removed',
    WITH_PLUGIN,
    [release({}, { name: 'plugin-barman-cloud' })],
    [],
    'its plugin barman-cloud',
  ],
  [
    'the plugin loses its parameter',
    [WITH_PLUGIN[1]],
    [WITH_PLUGIN[0]],
    [database({ plugins: [PLUGIN] })],
    'no parameter barmanObjectName',
  ],
  [
    'the operator is scaled to zero',
    [claim(), volsync()],
    [OPERATOR],
    [{ ...OPERATOR, spec: { ...OPERATOR.spec, values: { replicaCount: 0 } } }],
    'its operator volsync',
  ],
  [
    'the password of Kopiur is removed',
    [
      claim(),
      ...kopiur().slice(0, 2),
      { ...kopiur()[2], spec: { encryption: { passwordSecretRef: { name: 'r' } } } },
    ],
    [secret('r')],
    [],
    'the Secret r of Repository nas is removed',
  ],
  [
    'Longhorn moves out of the namespace of its job',
    ON_LONGHORN,
    [longhornChart('s3://b')],
    [{ ...longhornChart('s3://b'), metadata: { name: 'longhorn', namespace: 'longhorn' } }],
    'longhorn is installed in the namespace longhorn',
  ],
  [
    'the values of the operator are removed',
    [
      claim(),
      volsync(),
      { ...OPERATOR, spec: { ...OPERATOR.spec, valuesFrom: [{ kind: 'Secret', name: 'values' }] } },
    ],
    [secret('values', 'volsync')],
    [],
    'the Secret values of HelmRelease volsync/volsync is removed',
  ],
])('diff --repo reports whether the backup breaks when %s', async (_, both, base, head, storage) => {
  const files = {
    ...inDirectory('base', repository([...both, ...base])),
    ...inDirectory('head', repository([...both, ...head])),
  };
  const flags = ['--repo', 'head', '--base', 'base', '--entry', 'cluster', '--fail-on', 'unprotected'];
  const { json, code } = await run(files, 'diff', ...flags);
  expect(json.coverage).toEqual(
    storage && [expect.objectContaining({ change: 'lost', message: expect.stringContaining(storage) })],
  );
  expect(code).toBe(storage ? 3 : 0);
});

test('diff reports a broken backup whose data is not in the manifests', async () => {
  const schedule = velero({ storageLocation: 's3' });
  const files = {
    ...inDirectory('base', repository([schedule, location])),
    ...inDirectory('head', repository([schedule])),
  };
  const flags = ['--repo', 'head', '--base', 'base', '--entry', 'cluster', '--fail-on', 'unprotected'];
  const { json, code } = await run(files, 'diff', ...flags);
  expect([code, json.coverage]).toMatchObject([3, [{ change: 'broken', kind: 'Schedule', name: 'all' }]]);
  expect((await run(files, 'diff', ...flags, '-n', 'shop')).code).toBe(0);
});

test('diff does not report an operator as removed when only the head can render its chart', async () => {
  const local = {
    ...OPERATOR,
    spec: {
      chart: {
        spec: {
          chart: './chart',
          sourceRef: { kind: 'GitRepository', name: 'flux-system', namespace: 'flux-system' },
        },
      },
    },
  };
  const files = {
    ...inDirectory('base', repository([claim(), volsync(), OPERATOR])),
    ...inDirectory('head', {
      ...repository([claim(), volsync(), local]),
      'chart/Chart.yaml': 'apiVersion: v2\nname: volsync\nversion: 1.0.0\n',
      'chart/templates/all.yaml': stringify(operator('volsync', {})),
    }),
  };
  const flags = ['--repo', 'head', '--base', 'base', '--entry', 'cluster', '--fail-on', 'unprotected'];
  const { json, code } = await run(files, 'diff', ...flags);
  expect([code, json.coverage, json.broken]).toEqual([0, undefined, []]);
});

test('a lost backup names the removed schedule, although an unrendered object may define another', async () => {
  const cache = manifest('dragonflydb.io/v1alpha1', 'Dragonfly', 'cache', {
    snapshot: { cron: '0 * * * *' },
  });
  const files = {
    ...inDirectory('old', repository([claim(), cache, volsync()])),
    ...inDirectory('new', repository([claim(), cache])),
  };
  const { json } = await run(files, 'diff', '--repo', 'new', '--base', 'old');
  expect(JSON.stringify(json.coverage)).toMatch(
    /ReplicationSource shop\/\S+ no longer backs it up, although Dragonfly shop\/cache was not rendered/,
  );
});

test('diff --repo finds a new PGDATA in a ConfigMap', async () => {
  const container = { image: 'postgres:17', envFrom: [{ configMapRef: { name: 'env' } }] };
  const server = deployment({}, serverPod('/var/lib/postgresql/data', container));
  const withData = (data: object) => repository([server, { ...secret('env'), kind: 'ConfigMap', data }]);
  const files = {
    ...inDirectory('base', withData({ TZ: 'UTC' })),
    ...inDirectory('head', withData({ PGDATA: '/var/lib/postgresql/data/new' })),
  };
  const flags = ['--repo', 'head', '--base', 'base', '--entry', 'cluster', '--fail-on', 'likely-mistake'];
  const { json, code } = await run(files, 'diff', ...flags);
  expect([code, json.broken]).toMatchObject([3, [{ code: 'MovedDataDirectory' }]]);
});
