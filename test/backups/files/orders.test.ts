/** The Jobs of the class files, and the orders that get none. */
import { expect, test } from 'vitest';
import { JOB_DRIVER } from '#backups/driver/index.ts';
import type { KubeObject } from '#core/object/object.ts';
import {
  backup,
  backupClass,
  backupJob,
  createdObject,
  DRIVER_GROUP,
  inputOf,
  restoreJob,
  strategy,
} from '#test/backups/driver/support/given.ts';
import { shippedStrategy } from '#tools/gen/strategies.ts';

const STRATEGY = { ...strategy(), spec: shippedStrategy('command-s3') } as KubeObject;
const FILES = { format: 'files', image: 'node:26', bucket: 'backups' };
const PLAIN_TAR = {
  image: 'debian:13',
  bucket: 'backups',
  dump: 'tar -cz -C "$DATA_PATH" .',
  restore: 'tar -xz -C "$DATA_PATH"',
};

const volume = (name: string, more = {}) => ({ name, persistentVolumeClaim: { claimName: name, ...more } });
const mount = (name: string, more = {}) => ({ name, mountPath: `/${name}`, ...more });
const container = (more = {}) => ({ name: 'wiki', volumeMounts: [mount('data')], ...more });
const mounting = (...volumeMounts: object[]) => ({ containers: [container({ volumeMounts })] });
const claim = (name: string, spec = {}) => ({ metadata: { name }, spec });
const podWith = (name: string, labels: object, claims: string[], phase = 'Running') => ({
  metadata: { name, labels },
  spec: { volumes: claims.map((one) => volume(one)) },
  status: { phase },
});

interface Given {
  readonly pod?: object;
  readonly spec?: object;
  readonly kind?: string;
  readonly parameters?: Record<string, string>;
  readonly ofClass?: Record<string, string>;
  readonly claims?: readonly object[];
  readonly pods?: readonly object[] | 'unreadable';
  readonly now?: string;
}

function plan(orders: (applicationRef: object) => readonly KubeObject[], given: Given) {
  const {
    kind = 'Deployment',
    ofClass = FILES,
    claims = ['data', 'logs'].map((one) => claim(one)),
    pods = [],
    now,
  } = given;
  const pod = { containers: [container()], volumes: [volume('data'), volume('logs')], ...given.pod };
  const template = { metadata: { labels: { app: 'wiki' } }, spec: pod };
  const spec = { replicas: 0, selector: { matchLabels: { app: 'wiki' } }, template, ...given.spec };
  const object = {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name: 'wiki', namespace: 'shop', uid: 'uid' },
    spec,
  };
  const objects = [
    ...orders({ apiGroup: 'apps', kind, name: 'wiki' }),
    backupClass({ application: { apiGroup: 'apps', kind }, parameters: ofClass }),
    STRATEGY,
  ];
  const input = inputOf({ objects, live: { state: 'found', object }, now });
  const labelled = ({ type }) => {
    if (type.kind === 'Pod' && pods === 'unreadable') return { state: 'unreadable', reason: 'forbidden' };
    return { state: 'read', objects: { Pod: pods, PersistentVolumeClaim: claims }[type.kind] ?? [] };
  };
  const work = JOB_DRIVER.works({ ...input, live: { ...input.live, labelled } }).find(
    ({ type }) => type.kind !== 'Backup',
  );
  const job = work.state === 'started' ? createdObject(work, 'Job') : undefined;
  const podSpec = job?.spec.template.spec;
  const containers =
    podSpec &&
    Object.fromEntries([...podSpec.initContainers, ...podSpec.containers].map((one) => [one.name, one]));
  const variable = (name: string) =>
    (containers.dump ?? containers.restore).env.find((one) => one.name === name).value;
  const place = () =>
    `${podSpec.volumes.find(({ name }) => name === 'data').persistentVolumeClaim.claimName}:${variable('PLAN_PATH')}`;
  return { job, pod: podSpec, containers, variable, text: job ? place() : `${work.state}: ${work.detail}` };
}

const prefixed = (prefix: string, parameters = {}) =>
  Object.fromEntries(Object.entries(parameters).map(([name, value]) => [prefix + name, value]));

function backUp(given: Given = {}) {
  const metadata = { annotations: prefixed('minutehand.dev/parameter.', given.parameters) };
  return plan(
    (applicationRef) => [backupJob({}, { metadata, spec: { applicationRef, backupClassName: 'silver' } })],
    given,
  );
}

function restore(given: Given = {}, recorded: object = FILES, status = {}, more = {}) {
  const driverMetadata = prefixed(`${DRIVER_GROUP}/parameter/`, { dataClaim: 'data', ...recorded });
  const spec = { backupRef: { name: 'nightly-1' }, ...more };
  const metadata = {
    annotations: { 'minutehand.dev/manual': 'true', 'minutehand.dev/confirm': 'uid-backup' },
  };
  return plan(
    (applicationRef) => [
      backup(undefined, { spec: { applicationRef, driverMetadata } }),
      restoreJob(status, { spec, metadata }),
    ],
    given,
  );
}

const ofTemplate = (replicas: number, claims: object[]): Given => ({
  kind: 'StatefulSet',
  pod: { volumes: [] },
  spec: { replicas, volumeClaimTemplates: [claim('data')] },
  claims,
});

test.each<[string, Given, RegExp]>([
  ['one written claim', {}, /^data:$/],
  [
    'a second claim that is read-only',
    { pod: mounting(mount('data'), mount('logs', { readOnly: true })) },
    /^data:$/,
  ],
  [
    'a claim of an init container',
    { pod: { initContainers: [container({ volumeMounts: [mount('logs')] })] } },
    /^data:$/,
  ],
  [
    'two claims',
    { pod: mounting(mount('data'), mount('logs')) },
    /^failed: .*claims data(,| and) logs; give each its own Plan/,
  ],
  [
    'two claims and dataClaim',
    { pod: mounting(mount('data'), mount('logs')), parameters: { dataClaim: ' logs' } },
    /^logs:$/,
  ],
  ['no claim', { pod: mounting() }, /^failed: Deployment wiki mounts no claim/],
  ['a subPath', { pod: mounting(mount('data', { subPath: 'wiki/' })) }, /^data:wiki$/],
  [
    'two subPaths',
    { pod: mounting(mount('data', { subPath: 'a/b' }), mount('data', { subPath: 'a/c' })) },
    /^data:a$/,
  ],
  ['a subPath and the root', { pod: mounting(mount('data', { subPath: 'a' }), mount('data')) }, /^data:$/],
  [
    'a subPath and the path .',
    { pod: mounting(mount('data', { subPath: 'a' })), parameters: { path: '.' } },
    /^data:\.$/,
  ],
  ['a template', ofTemplate(1, [claim('data-wiki-0')]), /^data-wiki-0:$/],
  ['a template of two replicas', ofTemplate(2, []), /^failed: .*data-wiki-0(,| and) data-wiki-1/],
  ['a template without its claim', ofTemplate(0, []), /^failed: .*start StatefulSet wiki once/],
  [
    'ReadWriteOncePod',
    { claims: [claim('data', { accessModes: ['ReadWriteOncePod'] })] },
    /^failed: .*is ReadWriteOncePod/,
  ],
  [
    'a Service',
    { kind: 'Service', spec: { template: null } },
    /^failed: .*needs a Deployment or a StatefulSet/,
  ],
  ['the stated user 0', { parameters: { runAsUser: '0' } }, /^failed: .*a user other than root/],
  [
    'exclude for SQLite',
    { ofClass: { ...FILES, format: 'sqlite' }, parameters: { exclude: 'a' } },
    /^failed: .*only for the built-in class/,
  ],
])('a backup with %s starts, waits or fails as expected', (_, given, expected) => {
  expect(backUp(given).text).toMatch(expected);
});

const ALL_FOUR = ['CHOWN', 'DAC_OVERRIDE', 'FOWNER', 'FSETID'];
const secured = (securityContext: object) => ({ containers: [container({ securityContext })] });

test.each<[string, Given, object, string[] | undefined, string]>([
  ['no setting', {}, { runAsUser: 999 }, ALL_FOUR, ''],
  [
    'root with one capability',
    { pod: secured({ runAsUser: 0, capabilities: { drop: ['ALL'], add: ['CHOWN', 'SYS_ADMIN'] } }) },
    { runAsUser: 999 },
    ['CHOWN'],
    '',
  ],
  ['no capabilities', { pod: secured({ capabilities: { drop: ['all'] } }) }, { runAsUser: 999 }, [], 'true'],
  ['runAsNonRoot alone', { pod: secured({ runAsNonRoot: true }) }, { runAsUser: 999 }, undefined, 'true'],
  [
    'a user and groups',
    {
      pod: {
        ...secured({ runAsUser: 33 }),
        securityContext: { runAsUser: 1, runAsGroup: 2, fsGroup: 3, supplementalGroups: [4] },
      },
    },
    { runAsUser: 33, runAsGroup: 2, fsGroup: 3, supplementalGroups: [4] },
    undefined,
    '',
  ],
  [
    'a first container without the claim',
    { pod: { containers: [{ name: 'proxy' }, container({ securityContext: { runAsUser: 33 } })] } },
    { runAsUser: 33 },
    undefined,
    '',
  ],
  [
    'a stated user',
    { parameters: { runAsUser: '1000:100' } },
    { runAsUser: 1000, runAsGroup: 100 },
    undefined,
    '',
  ],
  [
    "the cluster's choice",
    { ofClass: { ...FILES, 'minutehand.dev/job': '{"pod":{"securityContext":{"runAsUser":null}}}' } },
    {},
    undefined,
    '',
  ],
])(
  'with %s, the pod has the user of the application, and no more privileges',
  (_, given, context, capabilities, isGuessed) => {
    const { pod, containers, variable } = backUp(given);
    const { seccompProfile: _profile, ...own } = pod.securityContext;
    expect(own).toEqual({ runAsNonRoot: true, fsGroupChangePolicy: 'OnRootMismatch', ...context });
    const { runAsUser, capabilities: granted } = containers.dump.securityContext;
    expect([runAsUser, granted]).toEqual([capabilities && 0, { drop: ['ALL'], add: capabilities }]);
    expect(containers.upload.securityContext.runAsUser).toBeUndefined();
    expect(variable('IS_USER_GUESSED')).toBe(isGuessed);
  },
);

const LEVEL = { level: 's0:c1,c2' };
const OF_POD = { securityContext: { seLinuxOptions: { level: 's0:c7' }, seLinuxChangePolicy: 'Recursive' } };
const labelling = {
  ...FILES,
  'minutehand.dev/job': '{"pod":{"securityContext":{"seLinuxOptions":{"level":"s0:c9"}}}}',
};

test.each<[string, Given, object]>([
  ["the pod's", { pod: OF_POD }, OF_POD.securityContext],
  [
    "the container's",
    { pod: { ...OF_POD, ...secured({ seLinuxOptions: LEVEL }) } },
    { seLinuxOptions: LEVEL },
  ],
  [
    "the container's with a stated user",
    { pod: secured({ seLinuxOptions: LEVEL }), parameters: { runAsUser: '7' } },
    { seLinuxOptions: LEVEL },
  ],
  ["the application's, and not the class's", { pod: OF_POD, ofClass: labelling }, OF_POD.securityContext],
  [
    "the class's, if the application has none",
    { ofClass: labelling },
    { seLinuxOptions: { level: 's0:c9' } },
  ],
  [
    "the application's for SQLite too",
    { pod: OF_POD, ofClass: { ...FILES, format: 'sqlite' }, parameters: { dataClaim: 'data', path: 'a.db' } },
    OF_POD.securityContext,
  ],
])('the SELinux settings are %s', (_, given, expected) => {
  expect(backUp(given).pod.securityContext).toMatchObject(expected);
});

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';

test("the pods have the application's constraints, and a backup follows a running pod that mounts the claim", () => {
  const nodeAffinity = {
    [REQUIRED]: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'disk', operator: 'Exists' }] }] },
  };
  const constraints = {
    tolerations: [{ operator: 'Exists' }],
    nodeSelector: { zone: 'a' },
    affinity: { nodeAffinity },
  };
  const pods = [
    podWith('a', { app: 'old' }, ['data'], 'Succeeded'),
    podWith('b', { app: 'wiki', 'pod-template-hash': 'x' }, ['data']),
  ];
  const { pod } = backUp({ pod: constraints, pods });
  expect(pod.affinity.podAffinity[REQUIRED]).toEqual([
    { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'wiki' } } },
  ]);
  for (const one of [pod, restore({ pod: constraints }).pod]) expect(one).toMatchObject(constraints);
  expect(backUp({ spec: { replicas: 1 } }).pod.affinity).toEqual({});
});

test('the pods learn the mount points within the claim, and a backup learns where the claim is mounted', () => {
  const pod = mounting(mount('data'), { name: 'settings', mountPath: '/data/conf/$(app).ini' });
  const started = [backUp({ pod }), restore({ pod })];
  expect(started.map(({ variable }) => variable('MOUNT_POINTS'))).toEqual(
    Array(2).fill('["conf/$$(app).ini"]'),
  );
  expect(JSON.parse(started[0].variable('CLAIM_MOUNTS'))).toEqual([{ mountPath: '/data', subPath: '' }]);
});

test("the class's settings change neither the group of the files, nor the Plan's user, nor what a restore repels", () => {
  const own = {
    securityContext: { runAsUser: 5, fsGroup: 5 },
    tolerations: [{ key: 'backups' }],
    affinity: { podAntiAffinity: { [REQUIRED]: [] } },
  };
  const ofClass = { ...FILES, 'minutehand.dev/job': JSON.stringify({ pod: own }) };
  const { pod } = backUp({
    ofClass,
    pod: { tolerations: [{ key: 'wiki' }] },
    parameters: { runAsUser: '7' },
  });
  const { runAsUser, fsGroup } = pod.securityContext;
  expect([runAsUser, fsGroup, pod.tolerations]).toEqual([
    7,
    undefined,
    [{ key: 'wiki' }, { key: 'backups' }],
  ]);
  expect(restore({ ofClass }).pod.affinity.podAntiAffinity[REQUIRED]).toHaveLength(1);
});

test("a restore repels the application's pods, but not its database, which the selector matches too", () => {
  const { pod, job } = restore({ pods: [podWith('db-0', { app: 'wiki', component: 'db' }, [])] });
  const matchExpressions = [{ key: 'component', operator: 'NotIn', values: ['db'] }];
  const term = {
    topologyKey: 'kubernetes.io/os',
    labelSelector: { matchLabels: { app: 'wiki' }, matchExpressions },
  };
  expect(pod.affinity).toEqual({ podAntiAffinity: { [REQUIRED]: [term] } });
  expect(job.spec.activeDeadlineSeconds).toBe(14400);
});

const OF_SERVER = { ownerReferences: [{ kind: 'StatefulSet', name: 'db', controller: true }] };
const OF_WIKI = { ownerReferences: [{ kind: 'ReplicaSet', name: 'wiki-1f', controller: true }] };

test.each([
  ['a pending pod of its own', { 'pod-template-hash': '1f', mesh: 'on' }, OF_WIKI, undefined],
  [
    'a database with an injected label',
    { mesh: 'on', 'statefulset.kubernetes.io/pod-name': 'db-0' },
    OF_SERVER,
    ['statefulset.kubernetes.io/pod-name'],
  ],
])('with %s, a restore still repels every pod of the application', (_, labels, owner, keys) => {
  const other = podWith('other', { app: 'wiki', ...labels }, [], 'Pending');
  const { pod } = restore({ pods: [{ ...other, metadata: { ...other.metadata, ...owner } }] });
  const [{ labelSelector }] = pod.affinity.podAntiAffinity[REQUIRED];
  expect(labelSelector.matchExpressions?.map(({ key }) => key)).toEqual(keys);
});

test.each([
  ['high', undefined, 'high'],
  ['high', 'low', 'high'],
  [undefined, 'low', undefined],
])(
  "with the priority %s in the application and %s in the class, a restore has %s, and a backup the class's",
  (own, priorityClassName, expected) => {
    const ofClass = { ...FILES, 'minutehand.dev/job': JSON.stringify({ pod: { priorityClassName } }) };
    const given = { ofClass, pod: { priorityClassName: own } };
    expect([restore(given).pod.priorityClassName, backUp(given).pod.priorityClassName]).toEqual([
      expected,
      priorityClassName,
    ]);
  },
);

test.each([
  ['node', 'kubernetes.io/hostname'],
  ['none', undefined],
  ['zone', 'failed: the parameter antiAffinity is "zone", but must be cluster, node or none'],
])('a restore with antiAffinity=%s has %s', (antiAffinity, expected) => {
  const { pod, text } = restore({}, FILES, {}, { options: { parameters: { antiAffinity } } });
  expect(pod ? pod.affinity.podAntiAffinity?.[REQUIRED][0].topologyKey : text).toBe(expected);
});

const WAITED = {
  phase: 'Pending',
  conditions: [{ type: 'Ready', status: 'False', reason: 'ApplicationRunning' }],
};

test.each<[string, Given, RegExp, object?]>([
  [
    'replicas',
    { spec: { replicas: 2 } },
    /^pending: .*kubectl scale deployment\/wiki -n shop --replicas=0.*--replicas=2$/,
  ],
  [
    'replicas whose claims a stop would delete',
    {
      kind: 'StatefulSet',
      spec: { replicas: 2, persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } },
    },
    /^pending: (?!.*kubectl).*whenScaled to Retain$/,
  ],
  [
    'a pod on the claim',
    { pods: [podWith('shell', {}, ['data'], 'Pending')] },
    /^pending: .*mounted by the pod shell/,
  ],
  ['a finished pod', { pods: [podWith('shell', {}, ['data'], 'Failed')] }, /^data:$/],
  [
    'a pod of a backup',
    { pods: [podWith('own', { [`${DRIVER_GROUP}/mode`]: 'backup' }, ['data'])] },
    /^data:$/,
  ],
  ['pods that cannot be read', { pods: 'unreadable' }, /^unreadable/],
  ['replicas for 59 minutes', { spec: { replicas: 1 }, now: '2026-11-29T03:59:00Z' }, /^pending/, WAITED],
  [
    'replicas for 61 minutes',
    { spec: { replicas: 1 }, now: '2026-11-29T04:01:00Z' },
    /^failed: .*nothing was restored/,
    WAITED,
  ],
  [
    'a claim that is free after weeks',
    { now: '2026-12-29T03:00:00Z' },
    /^failed: .*nothing was restored/,
    WAITED,
  ],
  ['a claim that is free in time', { now: '2026-11-29T03:59:00Z' }, /^data:$/, WAITED],
])('a restore with %s starts, waits or fails as expected', (_, given, expected, status = {}) => {
  expect(restore(given, FILES, status).text).toMatch(expected);
});

test.each<[string, Given, RegExp, RegExp?]>([
  ['its own claim', { pod: mounting(mount('logs')) }, /^logs:$/, /^$/],
  [
    'another directory',
    { pod: mounting(mount('logs', { subPath: 'a' })) },
    /^logs:a$/,
    /would overwrite a on claim logs/,
  ],
  ["the Backup's claim", {}, /^failed: .*would overwrite the original/],
])(
  'a restore into another application with %s starts, waits or fails as expected',
  (_, given, expected, conflict) => {
    const targetApplicationRef = { apiGroup: 'apps', kind: 'Deployment', name: 'copy' };
    const { text, variable } = restore(given, FILES, {}, { targetApplicationRef });
    expect(text).toMatch(expected);
    if (conflict) expect(variable('CONFLICT')).toMatch(conflict);
  },
);

test.each([
  ['the built-in class', FILES, 'node:26', '/scripts/files/restore.sh'],
  ['the class that took it', PLAIN_TAR, 'debian:13', '/scripts/command/restore.sh'],
])('a Backup of plain tar is restored by %s if that is the class of today', (_, ofClass, image, script) => {
  const { containers } = restore({ ofClass }, PLAIN_TAR);
  expect([containers.restore.image, containers.restore.command.at(-1)]).toEqual([image, script]);
});
