/** Ordinary changes that stop a working CronJob, and set-ups that only look broken. Each gets its own namespace. */

const core = (kind: string, name: string, fields: object = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name },
  ...fields,
});
const settings = (data: object = { url: 'a' }) => core('ConfigMap', 'settings', { data });
const quota = (hard: object, more = {}) => core('ResourceQuota', 'team', { spec: { hard, ...more } });
const range = (limit: object) =>
  core('LimitRange', 'sizes', { spec: { limits: [{ type: 'Container', ...limit }] } });
const CLAIM = core('PersistentVolumeClaim', 'data', {
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
});
const ACCOUNT = core('ServiceAccount', 'runner');
const PRIORITY = { ...core('PriorityClass', 'batch', { value: 1 }), apiVersion: 'scheduling.k8s.io/v1' };
const RUNTIME = { ...core('RuntimeClass', 'sandbox', { handler: 'runsc' }), apiVersion: 'node.k8s.io/v1' };
const MAIN = { name: 'main', image: 'registry.example/app:1' };

const container = (fields: object) => ({ containers: [{ ...MAIN, ...fields }] });
const mounting = (volume: object, mount: object = {}) => ({
  ...container({ volumeMounts: [{ name: 'files', mountPath: '/files', ...mount }] }),
  volumes: [{ name: 'files', ...volume }],
});
const variable = (more = {}) =>
  container({
    env: [{ name: 'URL', valueFrom: { configMapKeyRef: { name: 'settings', key: 'url', ...more } } }],
  });
const memory = (side: string, amount: string) => container({ resources: { [side]: { memory: amount } } });
const FROM_SETTINGS = { configMap: { name: 'settings' } };
const ON_CLAIM = mounting({ persistentVolumeClaim: { claimName: 'data' } });
const FROM_SECRET = { envFrom: [{ secretRef: { name: 'login' } }] };

export interface Situation {
  readonly pod?: object;
  /** The objects that exist while the CronJob works, and after the change. */
  readonly before?: readonly object[];
  readonly after?: readonly object[];
  /** The Pod Security level that the namespace enforces after the change. */
  readonly level?: string;
}

const renamedKey = (pod: object): Situation => ({
  pod,
  before: [settings()],
  after: [settings({ uri: 'a' })],
});

export const STOPPING_CHANGES: readonly (readonly [name: string, message: string, situation: Situation])[] = [
  [
    'account-deleted',
    'no ServiceAccount runner',
    { pod: { serviceAccountName: 'runner' }, before: [ACCOUNT] },
  ],
  [
    'variables-deleted',
    'no ConfigMap settings',
    { pod: container({ envFrom: [{ configMapRef: { name: 'settings' } }] }), before: [settings()] },
  ],
  [
    'projected-deleted',
    'no ConfigMap settings',
    { pod: mounting({ projected: { sources: [FROM_SETTINGS] } }), before: [settings()] },
  ],
  ['variable-key-renamed', 'ConfigMap settings has no key url', renamedKey(variable())],
  [
    'item-key-renamed',
    'ConfigMap settings has no key url',
    renamedKey(mounting({ configMap: { name: 'settings', items: [{ key: 'url', path: 'a' }] } })),
  ],
  [
    'sub-path-renamed',
    'would be an empty directory',
    renamedKey(mounting(FROM_SETTINGS, { subPath: 'url' })),
  ],
  ['claim-deleted', 'PersistentVolumeClaim data', { pod: ON_CLAIM, before: [CLAIM] }],
  ['priority-deleted', 'no PriorityClass batch', { pod: { priorityClassName: 'batch' }, before: [PRIORITY] }],
  ['runtime-deleted', 'no RuntimeClass sandbox', { pod: { runtimeClassName: 'sandbox' }, before: [RUNTIME] }],
  ['quota-without-pods', 'pods=1, but ResourceQuota team allows 0', { after: [quota({ pods: '0' })] }],
  [
    'quota-below-sum',
    'requests.memory=600Mi+600Mi',
    {
      pod: {
        containers: ['a', 'b'].map((name) => ({
          ...MAIN,
          name,
          resources: { requests: { memory: '600Mi' } },
        })),
      },
      after: [quota({ 'requests.memory': '1Gi' })],
    },
  ],
  ['quota-needs-limits', 'does not set limits.memory', { after: [quota({ 'limits.memory': '9Gi' })] }],
  [
    'range-maximum',
    'LimitRange sizes allows 1Gi',
    { pod: memory('limits', '2Gi'), after: [range({ max: { memory: '1Gi' } })] },
  ],
  [
    'range-minimum',
    'requires at least 1Gi',
    { pod: memory('requests', '64Mi'), after: [range({ min: { memory: '1Gi' } })] },
  ],
  [
    'range-default',
    'sets the limit to 1Gi',
    { pod: memory('requests', '2Gi'), after: [range({ default: { memory: '1Gi' } })] },
  ],
  ['restricted', 'level restricted, which requires runAsNonRoot', { level: 'restricted' }],
  ['baseline', 'forbids hostPath', { pod: mounting({ hostPath: { path: '/var' } }), level: 'baseline' }],
];

export const LOOK_ALIKES: readonly (readonly [name: string, situation: Situation])[] = [
  ['default-account', { pod: { serviceAccountName: 'default' } }],
  ['root-ca', { pod: mounting({ configMap: { name: 'kube-root-ca.crt' } }) }],
  [
    'optional-object',
    { pod: mounting({ configMap: { name: 'settings', optional: true } }, { subPath: 'a' }) },
  ],
  ['optional-key', renamedKey(variable({ optional: true }))],
  [
    'binary-key',
    { pod: variable(), after: [core('ConfigMap', 'settings', { binaryData: { url: 'YQ==' } })] },
  ],
  [
    'sub-path-of-item',
    {
      pod: mounting(
        { configMap: { name: 'settings', items: [{ key: 'url', path: 'a' }] } },
        { subPath: 'a' },
      ),
      after: [settings()],
    },
  ],
  ['unmounted-volume', { pod: { volumes: [{ name: 'files', ...FROM_SETTINGS }] } }],
  ['unbound-claim', { pod: ON_CLAIM, after: [CLAIM] }],
  ['missing-pull-secret', { pod: { imagePullSecrets: [{ name: 'registry' }] } }],
  ['no-such-node', { pod: { nodeSelector: { pool: 'scaled-to-zero' } } }],
  [
    'secrets-store',
    {
      pod: {
        ...container({ ...FROM_SECRET, volumeMounts: [{ name: 'vault', mountPath: '/vault' }] }),
        volumes: [{ name: 'vault', csi: { driver: 'secrets-store.csi.k8s.io' } }],
      },
    },
  ],
  [
    'created-by-init',
    {
      pod: { ...variable(), serviceAccountName: 'runner', initContainers: [{ ...MAIN, name: 'create' }] },
      after: [ACCOUNT],
    },
  ],
  [
    'quota-with-defaults',
    { after: [quota({ 'limits.memory': '9Gi' }), range({ default: { memory: '1Gi' } })] },
  ],
  ['quota-just-enough', { pod: memory('limits', '1Gi'), after: [quota({ memory: '1024Mi' })] }],
  ['quota-of-others', { after: [quota({ pods: '0' }, { scopes: ['Terminating'] })] }],
  ['baseline-met', { level: 'baseline' }],
  [
    'restricted-met',
    {
      pod: {
        ...container({
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
        }),
        securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
      },
      level: 'restricted',
    },
  ],
];

export function inNamespace(namespace: string, objects: readonly object[] = []) {
  return objects.map((one) =>
    one.kind.endsWith('Class') ? one : { ...one, metadata: { ...one.metadata, namespace } },
  );
}

/** A CronJob that the built-in controller runs. */
export function cronJobOf(name: string, { pod }: Situation, schedule = '0 3 * * *') {
  const template = { spec: { restartPolicy: 'Never', containers: [MAIN], ...pod } };
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name, namespace: name },
    spec: { schedule, jobTemplate: { spec: { template } } },
  };
}

export function namespaceOf(name: string, level?: string) {
  const labels = level ? { 'pod-security.kubernetes.io/enforce': level } : {};
  return { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels } };
}
