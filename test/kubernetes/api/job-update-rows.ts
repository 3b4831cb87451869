import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { EMPTY_ROWS } from './job-update-empty.ts';
import { type JobOverrides, TEMPLATE_IMMUTABLE, type UpdateCase, type UpdateRow } from './job-update-row.ts';
import { VOLUME_ROWS } from './job-update-volumes.ts';

const POD = 'spec.template.spec: Invalid value: field is immutable';
const MAIN = { name: 'main', image: 'busybox:1.37' };
const INDEXED = { completionMode: 'Indexed', completions: 4, parallelism: 4 };
const ON_42 = { action: 'FailJob', onExitCodes: { operator: 'In', values: [42] } };
const ON_DISRUPTION = { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] };
const STARTED = { startTime: '2026-01-01T00:00:00Z' };
const SUSPENDED = {
  type: 'Suspended',
  status: 'True',
  lastTransitionTime: '2026-01-01T00:00:00Z',
  lastProbeTime: '2026-01-01T00:00:00Z',
};

function spec(fields: JsonObject): JobOverrides {
  return { spec: fields };
}

function pod(fields: JsonObject): JobOverrides {
  return { pod: fields };
}

function main(fields: JsonObject): JobOverrides {
  return { main: fields };
}

function zone(operator: string): JsonObject {
  const matchExpressions = [{ key: 'zone', operator, values: ['a'] }];
  const terms = { nodeSelectorTerms: [{ matchExpressions }] };
  return { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms } };
}

const APART = {
  podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { topologyKey: 'zone', labelSelector: { matchLabels: { a: 'b' } } },
    ],
  },
};

const suspended = (part: JobOverrides): JobOverrides => ({ ...part, spec: { suspend: true, ...part.spec } });

const DIRECTIVES: readonly UpdateCase[] = [
  ['a node selector of a suspended Job', suspended({}), suspended(pod({ nodeSelector: { zone: 'a' } }))],
  [
    'tolerations of a suspended Job',
    suspended({}),
    suspended(pod({ tolerations: [{ operator: 'Exists' }] })),
  ],
  [
    'scheduling gates of a suspended Job',
    suspended({}),
    suspended(pod({ schedulingGates: [{ name: 'a.b/c' }] })),
  ],
  ['adding node affinity while suspended', suspended({}), suspended(pod({ affinity: zone('In') }))],
  [
    'changing node affinity while suspended',
    suspended(pod({ affinity: zone('In') })),
    suspended(pod({ affinity: zone('NotIn') })),
  ],
  ['removing node affinity while suspended', suspended(pod({ affinity: zone('In') })), suspended({})],
  [
    'adding pod labels while suspended',
    suspended({}),
    suspended({ template: { labels: { a: 'b' }, annotations: { a: 'b' } } }),
  ],
];

const mounted = (mount: JsonObject): JobOverrides => ({
  pod: { volumes: [{ name: 'a' }] },
  main: { volumeMounts: [mount] },
});

const limitInEnv = (fields: JsonObject): JsonObject => ({
  env: [{ name: 'A', valueFrom: { resourceFieldRef: { resource: 'limits.cpu', ...fields } } }],
});
const LIMIT_IN_ENV = limitInEnv({});

const GIVEN: readonly UpdateCase[] = [
  ['no change', {}, {}],
  [
    'changing mutable fields',
    spec({ parallelism: 1, backoffLimit: 1 }),
    spec({
      parallelism: 3,
      backoffLimit: 9,
      suspend: true,
      activeDeadlineSeconds: 5,
      ttlSecondsAfterFinished: 7,
      podReplacementPolicy: 'Failed',
    }),
  ],
  // Completions.
  [
    'changing completions',
    spec({ completions: 2 }),
    spec({ completions: 3 }),
    ['spec.completions: Invalid value: 3: field is immutable'],
  ],
  ['setting completions to the default', {}, spec({ completions: 1 })],
  [
    'omitting completions, which makes it a work queue',
    spec({ completions: 1 }),
    {},
    ['spec.completions: Invalid value: null: field is immutable'],
  ],
  [
    'omitting completions and parallelism',
    spec({ completions: 2, parallelism: 2 }),
    {},
    ['spec.completions: Invalid value: 1: field is immutable'],
  ],
  ['changing parallelism with defaulted completions', {}, spec({ parallelism: 2 })],
  [
    'a work queue that gets completions',
    spec({ parallelism: 2 }),
    spec({ parallelism: 2, completions: 2 }),
    ['spec.completions: Invalid value: 2: field is immutable'],
  ],
  [
    'a work queue that loses its parallelism',
    spec({ parallelism: 2 }),
    {},
    ['spec.completions: Invalid value: 1: field is immutable'],
  ],
  [
    'a Job that becomes a work queue',
    spec({ completions: 2, parallelism: 2 }),
    spec({ parallelism: 2 }),
    ['spec.completions: Invalid value: null: field is immutable'],
  ],
  [
    'changing Indexed completions together with parallelism',
    spec(INDEXED),
    spec({ ...INDEXED, completions: 6, parallelism: 6 }),
  ],
  [
    'changing Indexed completions without parallelism',
    spec(INDEXED),
    spec({ ...INDEXED, completions: 6 }),
    ['spec.completions: Invalid value: 6: can only be modified in tandem with spec.parallelism'],
  ],
  ['changing the parallelism of an Indexed Job', spec(INDEXED), spec({ ...INDEXED, parallelism: 1 })],
  // Fields that never change.
  [
    'changing completionMode',
    spec({ completions: 2, parallelism: 2 }),
    spec({ ...INDEXED, completions: 2, parallelism: 2 }),
    ['spec.completionMode: Invalid value: "Indexed": field is immutable'],
  ],
  [
    'omitting completionMode',
    spec(INDEXED),
    spec({ completions: 4, parallelism: 4 }),
    ['spec.completionMode: Invalid value: "NonIndexed": field is immutable'],
  ],
  ['setting the default completionMode', {}, spec({ completionMode: 'NonIndexed' })],
  [
    'adding a failure policy',
    spec({ podReplacementPolicy: 'Failed' }),
    spec({ podReplacementPolicy: 'Failed', podFailurePolicy: { rules: [ON_42] } }),
    ['spec.podFailurePolicy: Invalid value: field is immutable'],
  ],
  [
    'removing a failure policy',
    spec({ podFailurePolicy: { rules: [ON_42] } }),
    {},
    ['spec.podFailurePolicy: Invalid value: null: field is immutable'],
  ],
  [
    'a failure policy with another rule',
    spec({ podFailurePolicy: { rules: [ON_42] } }),
    spec({ podFailurePolicy: { rules: [ON_DISRUPTION, ON_42] } }),
    ['spec.podFailurePolicy: Invalid value: field is immutable'],
  ],
  [
    'setting the defaults of a failure policy',
    spec({ podFailurePolicy: { rules: [ON_DISRUPTION] } }),
    spec({
      podFailurePolicy: {
        rules: [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] }],
      },
    }),
  ],
  [
    'changing backoffLimitPerIndex',
    spec({ ...INDEXED, backoffLimitPerIndex: 1 }),
    spec({ ...INDEXED, backoffLimitPerIndex: 2 }),
    ['spec.backoffLimitPerIndex: Invalid value: 2: field is immutable'],
  ],
  [
    'changing maxFailedIndexes',
    spec({ ...INDEXED, backoffLimitPerIndex: 1, maxFailedIndexes: 1 }),
    spec({ ...INDEXED, backoffLimitPerIndex: 1, maxFailedIndexes: 2 }),
  ],
  [
    'adding managedBy',
    {},
    spec({ managedBy: 'minutehand.dev/job' }),
    ['spec.managedBy: Invalid value: "minutehand.dev/job": field is immutable'],
  ],
  [
    'removing managedBy',
    spec({ managedBy: 'minutehand.dev/job' }),
    {},
    ['spec.managedBy: Invalid value: null: field is immutable'],
  ],
  [
    'changing the success policy',
    spec({ ...INDEXED, successPolicy: { rules: [{ succeededCount: 1 }] } }),
    spec({ ...INDEXED, successPolicy: { rules: [{ succeededCount: 2 }] } }),
    ['spec.successPolicy: Invalid value: field is immutable'],
  ],
  [
    'changing the selector',
    {
      spec: { manualSelector: true, selector: { matchLabels: { a: 'b' } } },
      template: { labels: { a: 'b', c: 'd' } },
    },
    {
      spec: { manualSelector: true, selector: { matchLabels: { c: 'd' } } },
      template: { labels: { a: 'b', c: 'd' } },
    },
    ['spec.selector: Invalid value: field is immutable'],
  ],
  // The template.
  ['changing the image', {}, main({ image: 'busybox:1.38' }), [TEMPLATE_IMMUTABLE]],
  ['adding a pod label', {}, { template: { labels: { a: 'b' } } }, [TEMPLATE_IMMUTABLE]],
  ['adding a node selector', {}, pod({ nodeSelector: { zone: 'a' } }), [TEMPLATE_IMMUTABLE]],
  [
    'changing the termination grace period',
    {},
    pod({ terminationGracePeriodSeconds: 0 }),
    [TEMPLATE_IMMUTABLE],
  ],
  ['no service account token', {}, pod({ automountServiceAccountToken: false }), [TEMPLATE_IMMUTABLE]],
  ['changing the restart policy', {}, pod({ restartPolicy: 'OnFailure' }), [TEMPLATE_IMMUTABLE]],
  ['an argument that is empty', main({ args: ['a'] }), main({ args: ['a', ''] }), [TEMPLATE_IMMUTABLE]],
  [
    'adding a container',
    {},
    pod({ containers: [MAIN, { name: 'more', image: 'busybox:1.37' }] }),
    [TEMPLATE_IMMUTABLE],
  ],
  [
    'containers in another order',
    pod({ containers: [MAIN, { ...MAIN, name: 'more' }] }),
    pod({ containers: [{ ...MAIN, name: 'more' }, MAIN] }),
    [TEMPLATE_IMMUTABLE],
  ],
  ['removing an environment variable', main({ env: [{ name: 'A', value: '1' }] }), {}, [TEMPLATE_IMMUTABLE]],
  ['changing the pull policy', {}, main({ imagePullPolicy: 'Always' }), [TEMPLATE_IMMUTABLE]],
  ['setting the default pull policy', {}, main({ imagePullPolicy: 'IfNotPresent' })],
  [
    'setting the default pull policy of an untagged image',
    main({ image: 'registry:5000/busybox' }),
    main({ image: 'registry:5000/busybox', imagePullPolicy: 'Always' }),
  ],
  [
    'the pull policy of a digest',
    main({ image: `busybox@sha256:${'0'.repeat(64)}` }),
    main({ image: `busybox@sha256:${'0'.repeat(64)}`, imagePullPolicy: 'IfNotPresent' }),
  ],
  [
    'equal quantities in other units',
    main({ resources: { limits: { cpu: '1', memory: '1024Mi' } } }),
    main({ resources: { limits: { cpu: '1000m', memory: '1Gi' } } }),
  ],
  [
    'changing a quantity',
    main({ resources: { limits: { cpu: '1' } } }),
    main({ resources: { limits: { cpu: '2' } } }),
    [TEMPLATE_IMMUTABLE],
  ],
  [
    'setting all defaults explicitly',
    {
      main: {
        ports: [{ containerPort: 80 }],
        env: [{ name: 'A', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }, { name: 'B' }],
        livenessProbe: { httpGet: { port: 80 } },
        startupProbe: { grpc: { port: 81 } },
        lifecycle: { preStop: { httpGet: { port: 80 } } },
      },
      pod: {
        volumes: [
          { name: 'a' },
          { name: 'b', secret: { secretName: 'b' } },
          { name: 'c', configMap: { name: 'c' } },
          { name: 'd', hostPath: { path: '/' } },
          { name: 'e', projected: { sources: [{ serviceAccountToken: { path: 'e' } }] } },
          { name: 'f', downwardAPI: { items: [{ path: 'f', fieldRef: { fieldPath: 'metadata.name' } }] } },
        ],
        serviceAccountName: 'robot',
      },
    },
    {
      main: {
        ports: [{ containerPort: 80, protocol: 'TCP' }],
        env: [
          { name: 'A', valueFrom: { fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.name' } } },
          { name: 'B', value: '' },
        ],
        livenessProbe: {
          httpGet: { port: 80, path: '/', scheme: 'HTTP' },
          initialDelaySeconds: 0,
          timeoutSeconds: 1,
          periodSeconds: 10,
          successThreshold: 1,
          failureThreshold: 3,
        },
        startupProbe: { grpc: { port: 81, service: '' } },
        lifecycle: { preStop: { httpGet: { port: 80, path: '/', scheme: 'HTTP' } } },
        imagePullPolicy: 'IfNotPresent',
        terminationMessagePath: '/dev/termination-log',
        terminationMessagePolicy: 'File',
        stdin: false,
        tty: false,
        resources: {},
      },
      pod: {
        volumes: [
          { name: 'a', emptyDir: {} },
          { name: 'b', secret: { secretName: 'b', defaultMode: 420 } },
          { name: 'c', configMap: { name: 'c', defaultMode: 420 } },
          { name: 'd', hostPath: { path: '/', type: '' } },
          {
            name: 'e',
            projected: {
              defaultMode: 420,
              sources: [{ serviceAccountToken: { path: 'e', expirationSeconds: 3600 } }],
            },
          },
          {
            name: 'f',
            downwardAPI: {
              defaultMode: 420,
              items: [{ path: 'f', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.name' } }],
            },
          },
        ],
        serviceAccountName: 'robot',
        serviceAccount: 'robot',
        dnsPolicy: 'ClusterFirst',
        schedulerName: 'default-scheduler',
        terminationGracePeriodSeconds: 30,
        securityContext: {},
        hostNetwork: false,
        hostPID: false,
        hostIPC: false,
        nodeSelector: {},
        tolerations: [],
      },
    },
  ],
  ...VOLUME_ROWS,
  [
    'quantities that round up to the same value',
    main({ resources: { requests: { cpu: '0.0001' } } }),
    main({ resources: { requests: { cpu: '1m' } } }),
  ],
  [
    'quantities that round up to different values',
    main({ resources: { requests: { cpu: '0.0011' } } }),
    main({ resources: { requests: { cpu: '1m' } } }),
    [TEMPLATE_IMMUTABLE],
  ],
  ['adding a divisor of zero', main(LIMIT_IN_ENV), main(limitInEnv({ divisor: '0' }))],
  ['adding a divisor of one', main(LIMIT_IN_ENV), main(limitInEnv({ divisor: '1' })), [TEMPLATE_IMMUTABLE]],
  // Removed fields.
  [
    'removing readOnly from a mount',
    mounted({ name: 'a', mountPath: '/a', readOnly: true }),
    mounted({ name: 'a', mountPath: '/a' }),
    [TEMPLATE_IMMUTABLE],
  ],
  [
    'a port that loses its name',
    main({ ports: [{ containerPort: 80, name: 'web' }] }),
    main({ ports: [{ containerPort: 80 }] }),
    [TEMPLATE_IMMUTABLE],
  ],
  [
    'removing the name of the UDP port that shares a TCP port number',
    main({
      ports: [
        { containerPort: 53, name: 'a' },
        { containerPort: 53, protocol: 'UDP', name: 'b' },
      ],
    }),
    main({
      ports: [
        { containerPort: 53, name: 'a' },
        { containerPort: 53, protocol: 'UDP' },
      ],
    }),
    [TEMPLATE_IMMUTABLE],
  ],
  [
    'setting the default protocol of a port that UDP also uses',
    main({ ports: [{ containerPort: 53 }, { containerPort: 53, protocol: 'UDP' }] }),
    main({
      ports: [
        { containerPort: 53, protocol: 'TCP' },
        { containerPort: 53, protocol: 'UDP' },
      ],
    }),
  ],
  [
    'removing a key from the node selector',
    pod({ nodeSelector: { zone: 'a', disk: 'b' } }),
    pod({ nodeSelector: { zone: 'a' } }),
    [TEMPLATE_IMMUTABLE],
  ],
  [
    'a secret that is no longer optional',
    main({ env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'a', key: 'b', optional: true } } }] }),
    main({ env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'a', key: 'b' } } }] }),
    [TEMPLATE_IMMUTABLE],
  ],
  [
    'removing the hostnames of a host alias',
    pod({ hostAliases: [{ ip: '10.0.0.1', hostnames: ['a', 'b'] }] }),
    pod({ hostAliases: [{ ip: '10.0.0.1' }] }),
    [TEMPLATE_IMMUTABLE],
  ],
  [
    'removing a resource limit',
    main({ resources: { limits: { cpu: '1', memory: '1Gi' } } }),
    main({ resources: { limits: { cpu: '1' } } }),
    [TEMPLATE_IMMUTABLE],
  ],
  [
    'completions that are null',
    spec({ completions: 2, parallelism: 2 }),
    spec({ completions: null, parallelism: 2 }),
    ['spec.completions: Invalid value: null: field is immutable'],
  ],
  [
    'setting managedBy to null',
    spec({ managedBy: 'minutehand.dev/job' }),
    spec({ managedBy: null }),
    ['spec.managedBy: Invalid value: null: field is immutable'],
  ],
  [
    'setting the termination grace period to null',
    pod({ terminationGracePeriodSeconds: 5 }),
    pod({ terminationGracePeriodSeconds: null }),
    [TEMPLATE_IMMUTABLE],
  ],
  ...EMPTY_ROWS,
  // A suspended Job.
  ...DIRECTIVES,
  [
    'changing resources while suspended',
    suspended({}),
    suspended(main({ resources: { limits: { cpu: '1' } } })),
  ],
  ['changing the image while suspended', suspended({}), suspended(main({ image: 'busybox:1.38' })), [POD]],
  [
    'adding a container while suspended',
    suspended({}),
    suspended(pod({ containers: [MAIN, { ...MAIN, name: 'more' }] })),
    [POD],
  ],
  ['adding pod anti-affinity while suspended', suspended({}), suspended(pod({ affinity: APART })), [POD]],
  [
    'adding node affinity to pod anti-affinity while suspended',
    suspended(pod({ affinity: APART })),
    suspended(pod({ affinity: { ...APART, ...zone('In') } })),
  ],
  [
    'removing pod anti-affinity and node affinity while suspended',
    suspended(pod({ affinity: { ...APART, ...zone('In') } })),
    suspended({}),
    [POD],
  ],
  ['changing the image while resuming', suspended({}), main({ image: 'busybox:1.38' }), [POD]],
  ['adding a node selector while resuming', suspended({}), pod({ nodeSelector: { zone: 'a' } })],
  [
    'adding a node selector while suspending',
    {},
    suspended(pod({ nodeSelector: { zone: 'a' } })),
    [TEMPLATE_IMMUTABLE],
  ],
  [
    'adding a node selector to a started, suspended Job',
    suspended({}),
    suspended(pod({ nodeSelector: { zone: 'a' } })),
    [TEMPLATE_IMMUTABLE],
    STARTED,
  ],
  [
    'adding a node selector to a started Job with the Suspended condition',
    suspended({}),
    suspended(pod({ nodeSelector: { zone: 'a' } })),
    [],
    { ...STARTED, conditions: [SUSPENDED] },
  ],
  [
    'changing resources of a suspended Job with active pods',
    suspended({}),
    suspended(main({ resources: { limits: { cpu: '1' } } })),
    [TEMPLATE_IMMUTABLE],
    { active: 1, ready: 0, terminating: 0 },
  ],
];

export const UPDATE_ROWS: readonly UpdateRow[] = GIVEN.map(([what, old, fresh, says = [], status]) => ({
  what,
  old,
  fresh,
  says,
  ...(status === undefined ? {} : { status }),
}));

export function jobWith(
  { spec: fields, pod: podFields, main: mainFields, template }: JobOverrides,
  name: string,
): KubeObject {
  const containers = [{ ...MAIN, ...mainFields }];
  const metadata = template === undefined ? {} : { metadata: template };
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name, namespace: 'default' },
    spec: {
      template: { ...metadata, spec: { restartPolicy: 'Never', containers, ...podFields } },
      ...fields,
    },
  };
}
