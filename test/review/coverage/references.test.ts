import { describe, expect, test } from 'vitest';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import {
  annotated,
  claim,
  clusterScoped,
  cronJob,
  database,
  deployment,
  k8up,
  kopiur,
  longhorn,
  manifest,
  operator,
  plan,
  release,
  scheduledBackup,
  secret,
  statefulSet,
  storageClass,
  velero,
  volsync,
} from './objects.ts';
import { diffObjects } from './run.ts';

const now = '2026-11-29T12:00:00Z';
const KOPIUR = 'kopiur.home-operations.com/v1alpha1';

async function diff(base: readonly object[], head: readonly object[]) {
  const { code, json, stderr } = await diffObjects([cronJob(), ...base], [cronJob(), ...head]);
  expect(json, stderr).toBeDefined();
  const losses = (json.coverage ?? []).filter(({ change }: { change: string }) => change !== 'new');
  return { code, text: losses.map(({ message }: { message: string }) => message).join('\n') };
}

const named = (name: string) => claim({ name });
const service = (name: string, spec = {}) => manifest('v1', 'Service', name, spec, { namespace: 'storage' });
const url = (name: string) => `http://${name}.storage.svc:9000`;
const fast = (name: string) =>
  clusterScoped('storage.k8s.io/v1', 'StorageClass', name, { provisioner: 'csi.example' });
const snapshots = (name: string) =>
  clusterScoped('snapshot.storage.k8s.io/v1', 'VolumeSnapshotClass', name, { driver: 'csi.example' });
const inVelero = (kind: string, name: string, spec = {}) =>
  manifest('velero.io/v1', kind, name, spec, { namespace: 'velero' });
const restic = (fields: object) => [
  claim(),
  volsync({ restic: { repository: 'r', copyMethod: 'Snapshot', ...fields } }),
];
const withRepository = (spec: object) => [
  claim(),
  ...kopiur().slice(0, 2),
  manifest(KOPIUR, 'Repository', 'nas', { ...spec }),
];
const withBackend = (backend: object) => [
  claim(annotated({ 'k8up.io/backup': 'true' })),
  k8up({}, { backend }),
];
const withBarman = (barmanObjectStore: object) => [
  database({ backup: { barmanObjectStore } }),
  scheduledBackup(),
];
const PLUGIN = { name: 'barman-cloud.cloudnative-pg.io' };
const withPlugin = (barmanObjectName: string) => [
  database({ plugins: [{ ...PLUGIN, parameters: { barmanObjectName } }] }),
  scheduledBackup({ method: 'plugin', pluginConfiguration: PLUGIN }),
];
const store = (name: string, configuration = {}) =>
  manifest('barmancloud.cnpg.io/v1', 'ObjectStore', name, { configuration });
const FILES = [claim(), deployment(), storageClass('csi.example')];
const copying = (template = {}) => [...FILES, velero({ defaultVolumesToFsBackup: true, ...template })];
const withLocation = (spec: object) => [...copying(), inVelero('BackupStorageLocation', 'default', spec)];
const ON_LONGHORN = [claim(), storageClass('driver.longhorn.io'), longhorn()];
const target = (spec: object) =>
  manifest(
    'longhorn.io/v1beta2',
    'BackupTarget',
    'default',
    { backupTargetURL: 's3://b@us/', ...spec },
    { namespace: 'longhorn-system' },
  );
const [PLAN = {}, CLASS = {}] = plan();

/** Each row builds a backup that names a target, and that target. */
const REFERENCES: Record<
  string,
  readonly (readonly [string, (name: string) => object[], (name: string) => object])[]
> = {
  VolSync: [
    [
      "ExternalSecret's store",
      (name) => [
        ...restic({}),
        manifest('external-secrets.io/v1', 'ExternalSecret', 'r', {
          secretStoreRef: { kind: 'ClusterSecretStore', name },
        }),
      ],
      (name) => clusterScoped('external-secrets.io/v1', 'ClusterSecretStore', name, {}),
    ],
    ['claim', (sourcePVC) => [volsync({ sourcePVC })], named],
    ['Secret', (repository) => restic({ repository }), secret],
    ['snapshot class', (volumeSnapshotClassName) => restic({ volumeSnapshotClassName }), snapshots],
    ['storage class', (storageClassName) => restic({ storageClassName }), fast],
    ['cache class', (cacheStorageClassName) => restic({ cacheStorageClassName }), fast],
  ],
  Kopiur: [
    ['claim', (name) => kopiur({ sources: [{ pvc: { name } }] }), named],
    [
      'policy',
      (name) => [
        claim(),
        { ...kopiur()[0], spec: { ...kopiur()[0]?.spec, policyRef: { name } } },
        ...kopiur().slice(2),
      ],
      (name) => manifest(KOPIUR, 'SnapshotPolicy', name, { ...kopiur()[1]?.spec }),
    ],
    [
      'Repository',
      (name) => [claim(), ...kopiur({ repository: { name } }).slice(0, 2)],
      (name) => manifest(KOPIUR, 'Repository', name, {}),
    ],
    [
      'ClusterRepository',
      (name) => [claim(), ...kopiur({ repository: { kind: 'ClusterRepository', name } }).slice(0, 2)],
      (name) => clusterScoped(KOPIUR, 'ClusterRepository', name, { spec: {} }),
    ],
    ['password', (name) => withRepository({ encryption: { passwordSecretRef: { name } } }), secret],
    ['credentials', (name) => withRepository({ backend: { s3: { auth: { secretRef: { name } } } } }), secret],
    [
      'endpoint',
      (name) => withRepository({ backend: { s3: { endpoint: `${name}.storage.svc:9000` } } }),
      service,
    ],
    [
      'snapshot class',
      (volumeSnapshotClassName) => [claim(), ...kopiur({ volumeSnapshotClassName })],
      snapshots,
    ],
    ['storage class', (storageClassName) => [claim(), ...kopiur({ staging: { storageClassName } })], fast],
  ],
  CloudNativePG: [
    ['Cluster', (name) => [scheduledBackup({ cluster: { name } })], (name) => database(undefined, { name })],
    ['Secret', (name) => withBarman({ s3Credentials: { accessKeyId: { name } } }), secret],
    ['endpoint', (name) => withBarman({ endpointURL: url(name) }), service],
    ['ObjectStore', withPlugin, store],
    [
      "ObjectStore's Secret",
      (name) => [...withPlugin('s3'), store('s3', { s3Credentials: { secretAccessKey: { name } } })],
      secret,
    ],
    [
      'snapshot class',
      (className) => [
        database({ backup: { volumeSnapshot: { className } } }),
        scheduledBackup({ method: 'volumeSnapshot' }),
      ],
      snapshots,
    ],
  ],
  K8up: [
    ['password', (name) => withBackend({ repoPasswordSecretRef: { name } }), secret],
    ['credentials', (name) => withBackend({ s3: { accessKeyIDSecretRef: { name } } }), secret],
    ['endpoint', (name) => withBackend({ s3: { endpoint: url(name) } }), service],
  ],
  Velero: [
    [
      'snapshot class',
      (name) => [
        ...FILES,
        {
          ...velero(),
          metadata: {
            ...velero().metadata,
            annotations: { 'velero.io/csi-volumesnapshot-class_csi.example': name },
          },
        },
      ],
      snapshots,
    ],
    [
      'storage location',
      (storageLocation) => copying({ storageLocation }),
      (name) => inVelero('BackupStorageLocation', name),
    ],
    [
      'snapshot location',
      (name) => [...FILES, velero({ volumeSnapshotLocations: [name] })],
      (name) => inVelero('VolumeSnapshotLocation', name),
    ],
    ['credentials', (name) => withLocation({ credential: { name } }), (name) => secret(name, 'velero')],
    ['endpoint', (name) => withLocation({ config: { s3Url: url(name) } }), service],
  ],
  Longhorn: [
    [
      'credentials',
      (credentialSecret) => [...ON_LONGHORN, target({ credentialSecret })],
      (name) => secret(name, 'longhorn-system'),
    ],
    [
      'endpoint',
      (name) => [...ON_LONGHORN, target({ backupTargetURL: `nfs://${name}.storage.svc:/data` })],
      service,
    ],
  ],
  Plan: [
    [
      'application',
      (name) => plan({ apiGroup: 'apps', kind: 'StatefulSet', name }),
      (name) => statefulSet(1, {}, { name }),
    ],
    [
      'BackupClass',
      (backupClassName) => [statefulSet(1), { ...PLAN, spec: { ...plan()[0]?.spec, backupClassName } }],
      (name) => ({ ...CLASS, metadata: { name } }),
    ],
  ],
};

describe.each(Object.entries(REFERENCES))('diff --fail-on unprotected with %s', (_, rows) => {
  describe.each(rows)('and its %s', (_role, backup, provide) => {
    const [right, wrong] = [backup('vault'), backup('valut')];
    const declared = provide('vault');

    test.each<[string, object[], object[], RegExp]>([
      ['it is removed', [...right, declared], right, /vault|deleted/],
      ['it is renamed', [...right, declared], [...right, provide('other')], /vault|deleted/],
      ['an edit misspells it', [...right, declared], [...wrong, declared], /valut/],
      ['a new backup misspells it', [], [...wrong, declared], /valut/],
    ])('fails if %s', async (_title, base, head, cause) => {
      expect(await diff(base, head)).toEqual({ code: 3, text: expect.stringMatching(cause) });
    });

    test.each<[string, object[], object[]]>([
      ['a new backup names it', [], [...right, declared]],
      ['it is renamed with its reference', [...right, declared], [...wrong, provide('valut')]],
      ['it is outside Git on both sides', right, [...right, secret('unrelated', 'other')]],
      ['it is outside Git for a new backup', [], right],
    ])('passes if %s', async (_title, base, head) => {
      expect(await diff(base, head)).toEqual({ code: 0, text: '' });
    });
  });
});

const FIRST = [claim(), volsync(), secret('r')];
const second = (fields = {}) => [
  named('wiki'),
  volsync(
    { sourcePVC: 'wiki', restic: { repository: 'wiki-restic', copyMethod: 'Snapshot', ...fields } },
    '0 4 * * *',
    'wiki',
  ),
];
const SECOND = [...FIRST, secret('wiki-restic')];
const elsewhere = (annotations: object) => ({
  ...secret('x'),
  metadata: { name: 'wiki-restic', namespace: 'ops', annotations },
});

test.each<[string, object, number]>([
  [
    'an ExternalSecret',
    manifest('external-secrets.io/v1', 'ExternalSecret', 'x', { target: { name: 'wiki-restic' } }),
    0,
  ],
  ['a SealedSecret', manifest('bitnami.com/v1alpha1', 'SealedSecret', 'wiki-restic', {}), 0],
  ['a OnePasswordItem', manifest('onepassword.com/v1', 'OnePasswordItem', 'wiki-restic', {}), 0],
  [
    'a SopsSecret',
    manifest('isindir.github.com/v1alpha3', 'SopsSecret', 'x', {
      secretTemplates: [{ name: 'wiki-restic' }],
    }),
    0,
  ],
  [
    'a ClusterExternalSecret',
    clusterScoped('external-secrets.io/v1', 'ClusterExternalSecret', 'wiki-restic', {}),
    0,
  ],
  ['a reflected Secret', elsewhere({ 'reflector.v1.k8s.emberstack.com/reflection-auto-enabled': 'true' }), 0],
  ['the values of a chart', release({ extraObjects: [{ metadata: { name: 'wiki-restic' } }] }), 0],
  ['a chart that uses it too', release({ existingSecret: 'wiki-restic' }), 0],
  ['only a Secret in another namespace', elsewhere({}), 3],
  ["only the app's chart", release({}, { name: 'wiki' }), 3],
])('a second backup whose Secret comes from %s exits with the expected code', async (_, source, code) => {
  expect((await diff(FIRST, [...FIRST, ...second(), source])).code).toBe(code);
});

const inChart = (name: string, values = {}) => release(values, { name, namespace: 'storage' });
const ROOK = inChart('rook', { snapshotClass: { name: 'rook-blocks' } });
const BARMAN = withBarman({ endpointURL: url('objects') });
const OBJECTS = service('objects', { selector: { app: 'objects' } });
const SERVER = {
  ...deployment({ labels: { app: 'objects' } }),
  metadata: { name: 'objects', namespace: 'storage' },
};
const RESTIC_URL = `s3:${url('objects')}/backups`;
const shared = (spec: object, policy: object = {}) => [
  claim(),
  ...kopiur({ repository: { kind: 'ClusterRepository', name: 'nas' }, ...policy }).slice(0, 2),
  clusterScoped(KOPIUR, 'ClusterRepository', 'nas', {
    spec: { encryption: { passwordSecretRef: { name: 'kopia', namespace: 'backups' } }, ...spec },
  }),
  secret('kopia', 'backups'),
];
const PROJECTED = { credentialProjection: { enabled: true } };
const ALLOWED = { credentialProjection: { allowed: true } };
const only = (allowedNamespaces: object) => shared({ ...ALLOWED, allowedNamespaces }, PROJECTED);
const shop = (labels: object) => clusterScoped('v1', 'Namespace', 'shop', {}, { labels });
const BY_LABEL = only({ selector: { matchLabels: { backup: 'yes' } } });
const server = (...args: string[]) => operator('velero', { args: ['server', ...args] });
const AGENT = { ...operator('velero', { args: ['node-agent', 'server'] }), kind: 'DaemonSet' };
const veleroChart = (values: object) => release({ ...values }, { name: 'velero', namespace: 'velero' });
const BY_FLAG = [...FILES, velero(), server('--default-volumes-to-fs-backup')];
const OPTED_IN = [
  claim(),
  deployment(annotated({ 'backup.velero.io/backup-volumes': 'files' })),
  velero(),
  server(),
];
const BY_CSI = [...FILES, velero(), server('--features=EnableCSI'), snapshots('csi')];
const TWO = kopiur({ repository: undefined, repositories: [{ name: 'nas' }, { name: 'cloud' }] });

test.each<[string, object[], object[], cause: string]>([
  [
    'a new backup names a claim that does not exist',
    FIRST,
    [...SECOND, named('notes'), ...second().slice(1)],
    'PersistentVolumeClaim wiki is not in',
  ],
  ['a new backup names a claim that a pod mounts', [], [deployment(), named('other'), volsync()], ''],
  [
    'a new backup names a class in the values of a chart',
    [ROOK],
    [ROOK, ...second({ volumeSnapshotClassName: 'rook-blocks' })],
    '',
  ],
  [
    'a new backup misses the class of a chart',
    [ROOK],
    [ROOK, ...second({ volumeSnapshotClassName: 'csi-rook-blocks' })],
    'VolumeSnapshotClass csi-rook-blocks',
  ],
  [
    'a new backup names a default class of a chart',
    [],
    [fast('a'), inChart('openebs'), ...second({ storageClassName: 'openebs-zfs' })],
    '',
  ],
  [
    'a new backup names a class of the distribution',
    [],
    [fast('a'), ...second({ storageClassName: 'local-path' })],
    '',
  ],
  [
    'a class is removed that a direct copy ignores',
    [...restic({ copyMethod: 'Direct', storageClassName: 'a' }), fast('a')],
    restic({ copyMethod: 'Direct', storageClassName: 'a' }),
    '',
  ],
  [
    'the chart of the endpoint is removed',
    [...BARMAN, inChart('objects')],
    BARMAN,
    'Service storage/objects is removed',
  ],
  [
    'a new backup misspells a class that a chart could have created',
    [],
    [snapshots('nfs-csi'), inChart('nfs'), ...second({ volumeSnapshotClassName: 'nfs-ci' })],
    'nfs-ci',
  ],
  [
    'a new backup omits the suffix of its claim',
    [volsync()],
    [volsync(), named('wiki-config'), ...second().slice(1)],
    'PersistentVolumeClaim wiki',
  ],
  [
    'the first backup of another kind lacks its Secret',
    FIRST,
    [...FIRST, ...withBarman({ s3Credentials: { region: { name: 'keys' } } })],
    'Secret keys',
  ],
  ...(['csi-rook-block', 'rook-files'] as const).map((name, index): [string, object[], object[], string] => {
    const base = [...restic({ volumeSnapshotClassName: 'rook-block' }), inChart('rook')];
    const head = [...base, ...second({ volumeSnapshotClassName: name })];
    return [
      `a new backup names ${name} next to the default class rook-block`,
      base,
      head,
      index === 0 ? name : '',
    ];
  }),
  [
    'a change of the mover renames the class',
    [...restic({ volumeSnapshotClassName: 'rook-blocks' }), ROOK],
    [
      claim(),
      ROOK,
      volsync({ restic: undefined, kopia: { copyMethod: 'Snapshot', volumeSnapshotClassName: 'pool' } }),
    ],
    'VolumeSnapshotClass pool',
  ],
  ['the endpoint moves into a chart', [...BARMAN, OBJECTS, SERVER], [...BARMAN, inChart('objects')], ''],
  [
    'the workload of the endpoint is removed',
    [...BARMAN, OBJECTS, SERVER],
    [...BARMAN, OBJECTS],
    'the workload of',
  ],
  [
    'the backup moves to an outside host',
    [...BARMAN, OBJECTS],
    withBarman({ endpointURL: 'https://example.com' }),
    '',
  ],
  ...[
    { stringData: { RESTIC_REPOSITORY: RESTIC_URL } },
    { data: { RESTIC_REPOSITORY: btoa(RESTIC_URL) } },
  ].map((content): [string, object[], object[], string] => [
    `the endpoint in the ${Object.keys(content)} of a Secret is removed`,
    [claim(), volsync(), { ...secret('r'), ...content }, OBJECTS],
    [claim(), volsync(), { ...secret('r'), ...content }],
    'Service storage/objects is removed',
  ]),
  ['Kopiur stops copying the password', shared(ALLOWED, PROJECTED), shared(ALLOWED), 'Secret shop/kopia'],
  ['the repository forbids the copy', shared(ALLOWED, PROJECTED), shared({}, PROJECTED), 'Secret shop/kopia'],
  [
    'a local password replaces the copy',
    shared(ALLOWED, PROJECTED),
    [...shared(ALLOWED), secret('kopia')],
    '',
  ],
  [
    'the namespace leaves the list',
    only({ list: ['shop'] }),
    only({ list: ['a'] }),
    'does not allow the namespace shop',
  ],
  ['a new backup is not in the list', [], only({ list: ['a'] }), 'does not allow the namespace shop'],
  [
    'the namespace loses its label',
    [...BY_LABEL, shop({ backup: 'yes' })],
    [...BY_LABEL, shop({})],
    'does not allow',
  ],
  ['a label replaces the list', only({ list: ['shop'] }), [...BY_LABEL, shop({ backup: 'yes' })], ''],
  [
    'a second repository is added',
    [claim(), ...kopiur()],
    [claim(), ...TWO, manifest(KOPIUR, 'Repository', 'cloud', {})],
    '',
  ],
  [
    "the node agent is removed, with the server's flag",
    [...BY_FLAG, AGENT],
    BY_FLAG,
    'its node agent is removed',
  ],
  [
    'the node agent is removed, with a pod annotation',
    [...OPTED_IN, AGENT],
    OPTED_IN,
    'its node agent is removed',
  ],
  ['the node agent is removed, with snapshots', [...BY_CSI, AGENT], BY_CSI, ''],
  [
    'the server is removed, and the node agent stays',
    [...copying(), server(), AGENT],
    [...copying(), AGENT],
    'its operator velero',
  ],
  [
    'a new file backup has no node agent',
    [veleroChart({})],
    [...copying(), veleroChart({})],
    'its node agent is not in',
  ],
  ['a new file backup has its node agent', [], [...copying(), veleroChart({ deployNodeAgent: true })], ''],
])('diff --fail-on unprotected gives the expected cause when %s', async (_, base, head, cause) => {
  expect(await diff(base, head)).toEqual({
    code: cause ? 3 : 0,
    text: cause && expect.stringContaining(cause),
  });
});

test('coverage and validate report the same misspelled Secret', async () => {
  const objects = [...second(), secret('wiki-restik')];
  const what = 'its Secret wiki-restic is not in the manifests';
  expect((await runOnObjects(['coverage'], objects, { now })).json.data).toMatchObject([
    { coverage: 'unknown', message: expect.stringContaining(what) },
  ]);
  const { code, json } = await runOnObjects(['validate'], objects, { now });
  expect([code, json.diagnostics]).toMatchObject([
    0,
    [{ code: 'ReferentUnusable', severity: 'warning', what, fix: 'did you mean wiki-restik?' }],
  ]);
});

test.each([
  [7, ['InvalidField']],
  ['7', []],
])('validate reports %j as a Longhorn parameter with the codes %j', async (value, codes) => {
  const job = longhorn({ parameters: { 'full-backup-interval': value } });
  expect((await runOnObjects(['validate'], [job], { now })).json.diagnostics).toMatchObject(
    codes.map((code) => ({ code })),
  );
});

test('validate accepts a backup whose Secret may be outside Git', async () => {
  expect((await runOnObjects(['validate'], second(), { now })).json.diagnostics).toEqual([]);
});

test.each<[string, object[], string]>([
  ['a repository that does not allow the namespace', only({ list: ['billing'] }), 'unprotected'],
  ['a namespace whose labels are not known', BY_LABEL, 'unknown'],
  ['one of two repositories', [claim(), ...TWO], 'protected'],
])('coverage rates a Kopiur backup with %s', async (_, objects, coverage) => {
  expect((await runOnObjects(['coverage'], objects, { now })).json.data).toMatchObject([{ coverage }]);
});
