import * as z from 'zod/mini';
import { valueAt } from '#core/object/value-at.ts';
import { type ObjectField, report } from '#kubernetes/api/field.ts';
import {
  checkLabels,
  dnsLabelProblem,
  dnsSubdomainProblem,
  labelValueProblem,
  qualifiedNameProblem,
} from '#kubernetes/api/metadata.ts';
import {
  choice,
  forbidden,
  format,
  forNested,
  isSet,
  notEmpty,
  pattern,
  type Rule,
  range,
  required,
  union,
  uniqueNames,
  when,
} from './rule.ts';

/** The schema marks these as required, but the server accepts their zero value. */
export const MAY_BE_OMITTED: ReadonlySet<string> = new Set([
  'HTTPHeader.value',
  'ISCSIVolumeSource.lun',
  'PodFailurePolicy.rules',
  'PreferredSchedulingTerm.preference',
  'SleepAction.seconds',
  'Sysctl.value',
]);

function fileMode(key: string): Rule {
  return range(key, 0, 0o777, 'use an octal mode with a leading zero, such as 0644');
}

function relativePath(key: string): Rule {
  return pattern(key, /^(?!\/|(?:.*\/)?\.\.(?:\/|$))/, "must be a relative path without '..'");
}

function portName(key: string): Rule {
  const detail =
    'a port name has at most 15 lowercase letters, digits or hyphens, with at least one letter; write a port number without quotes';
  return pattern(key, /^(?=.{1,15}$)(?=.*[a-z])[a-z0-9]+(?:-[a-z0-9]+)*$/, detail);
}

const IpAddress = z.union([z.ipv4(), z.ipv6()]);

function ipProblem(text: string): string | undefined {
  return IpAddress.safeParse(text).success ? undefined : 'must be a valid IP address';
}

/** @param others further names that are permitted in this place */
function resourceNames(...others: readonly string[]): Rule {
  return (amounts) => {
    for (const name of Object.keys(amounts.value)) {
      if (/^(?:cpu|memory|ephemeral-storage|hugepages-.+|.+\/.+)$/.test(name) || others.includes(name))
        continue;
      const detail = 'must be cpu, memory, ephemeral-storage, hugepages-SIZE or a name with a domain prefix';
      report(amounts, [name], { kind: 'invalid', value: name, detail });
    }
  };
}

/** Resources with a domain prefix, such as GPUs, cannot be overcommitted and so need a limit. */
function checkExtendedLimits(resources: ObjectField): void {
  for (const name of Object.keys(resources.value.requests ?? {})) {
    const isExtended = name.includes('/') && !name.includes('kubernetes.io/');
    if (!isExtended || valueAt(resources.value, ['limits', name]) !== undefined) continue;
    report(resources, ['limits', name], {
      kind: 'required',
      detail: 'this resource cannot be overcommitted',
    });
  }
}

const PORT = [range('port', 1, 65_535), portName('port')];
const IDS = [range('runAsUser', 0), range('runAsGroup', 0)];
const KEY_REFERENCE = [
  required('name'),
  format('name', dnsSubdomainProblem),
  pattern('key', /^[-._a-zA-Z0-9]+$/, "must consist of alphanumeric characters, '-', '_' or '.'"),
];
// The server validates these names as prefixes, which may end in a hyphen.
const ENV_SOURCE = [required('name'), format('name', (name) => dnsSubdomainProblem(name.replace(/-$/, 'a')))];
const PROFILE_TYPES = ['Localhost', 'RuntimeDefault', 'Unconfined'];
const LOCALHOST_PROFILE = [
  when(({ type }) => type === 'Localhost', required('localhostProfile')),
  when(({ type }) => type !== 'Localhost', forbidden('localhostProfile', 'requires type Localhost')),
];
const REQUIREMENT = [
  format('key', qualifiedNameProblem),
  when(({ operator }) => ['In', 'NotIn', 'Gt', 'Lt'].some((one) => one === operator), required('values')),
  when(
    ({ operator }) => operator === 'Exists' || operator === 'DoesNotExist',
    forbidden('values', 'this operator takes no values'),
  ),
];
const SIDECAR_ONLY = ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'].map((key) =>
  forbidden(key, 'may not be set for init containers without restartPolicy=Always'),
);
const ENV_FIELD_PATH =
  /^(?:metadata\.(?:name|namespace|uid|(?:labels|annotations)\['.+'\])|spec\.(?:nodeName|host|serviceAccountName)|status\.(?:host|pod)IPs?)$/;

/**
 * Constraints that the API server enforces in code and the published schema does not express, by schema type.
 * test/cluster/validate.test.ts compares them with a real server.
 */
export const POD_RULES: Readonly<Record<string, readonly Rule[]>> = {
  PodSpec: [
    choice('dnsPolicy', 'ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'),
    when(
      ({ dnsPolicy }) => dnsPolicy === 'None',
      required('dnsConfig'),
      forNested('dnsConfig', required('nameservers')),
    ),
    notEmpty('preemptionPolicy'),
    choice('preemptionPolicy', 'PreemptLowerPriority', 'Never'),
    format('serviceAccountName', dnsSubdomainProblem),
    when(
      ({ serviceAccountName }) => !isSet(serviceAccountName),
      format('serviceAccount', dnsSubdomainProblem),
    ),
    format('priorityClassName', dnsSubdomainProblem),
    notEmpty('runtimeClassName'),
    format('runtimeClassName', dnsSubdomainProblem),
    format('nodeName', dnsSubdomainProblem),
    format('hostname', dnsLabelProblem),
    format('subdomain', dnsLabelProblem),
    forNested(
      'initContainers',
      when(({ restartPolicy }) => restartPolicy !== 'Always', ...SIDECAR_ONLY),
    ),
  ],
  PodOS: [choice('name', 'linux', 'windows')],
  PodDNSConfig: [format('nameservers', ipProblem), forNested('options', required('name'))],
  HostAlias: [format('ip', ipProblem), format('hostnames', dnsSubdomainProblem)],

  Container: [
    choice('terminationMessagePolicy', 'File', 'FallbackToLogsOnError'),
    notEmpty('restartPolicy'),
    choice('restartPolicy', 'Always', 'Never', 'OnFailure'),
    uniqueNames('ports'),
    forNested('resources', forNested('limits', forbidden('pids', 'may be set only for the whole pod'))),
    forNested('livenessProbe', range('successThreshold', 0, 1)),
    forNested('startupProbe', range('successThreshold', 0, 1)),
  ],
  ContainerPort: [
    range('containerPort', 1, 65_535),
    range('hostPort', 0, 65_535),
    portName('name'),
    choice('protocol', 'SCTP', 'TCP', 'UDP'),
  ],
  ResourceRequirements: [
    // These two need feature gates.
    forNested('limits', resourceNames('swap', 'pids')),
    forNested('requests', resourceNames()),
    checkExtendedLimits,
  ],
  Probe: [
    union('Probe', 'exactly one'),
    ...['initialDelaySeconds', 'timeoutSeconds', 'periodSeconds', 'failureThreshold'].map((key) =>
      range(key, 0),
    ),
  ],
  LifecycleHandler: [union('LifecycleHandler', 'exactly one')],
  ExecAction: [required('command')],
  HTTPGetAction: [...PORT, choice('scheme', 'HTTP', 'HTTPS')],
  TCPSocketAction: PORT,

  EnvVarSource: [
    union('EnvVarSource', 'exactly one'),
    forNested(
      'fieldRef',
      pattern('fieldPath', ENV_FIELD_PATH, 'the downward API does not offer this field as a variable'),
    ),
  ],
  EnvFromSource: [union('EnvFromSource', 'exactly one')],
  ConfigMapEnvSource: ENV_SOURCE,
  SecretEnvSource: ENV_SOURCE,
  ConfigMapKeySelector: KEY_REFERENCE,
  SecretKeySelector: KEY_REFERENCE,
  ObjectFieldSelector: [choice('apiVersion', 'v1')],
  ResourceFieldSelector: [
    pattern(
      'resource',
      /^(?:limits|requests)\.(?:cpu|memory|ephemeral-storage|hugepages-.+)$/,
      'must name a limit or request, such as limits.cpu',
    ),
  ],

  Volume: [union('Volume', 'at most one')],
  VolumeMount: [
    relativePath('subPath'),
    relativePath('subPathExpr'),
    when(({ subPath }) => isSet(subPath), forbidden('subPathExpr', 'may not be used together with subPath')),
    notEmpty('mountPropagation'),
    choice('mountPropagation', 'Bidirectional', 'HostToContainer', 'None'),
  ],
  ConfigMapVolumeSource: [required('name'), fileMode('defaultMode')],
  SecretVolumeSource: [required('secretName'), fileMode('defaultMode')],
  DownwardAPIVolumeSource: [fileMode('defaultMode')],
  DownwardAPIVolumeFile: [
    union('DownwardAPIVolumeFile', 'exactly one'),
    relativePath('path'),
    fileMode('mode'),
  ],
  ProjectedVolumeSource: [fileMode('defaultMode')],
  VolumeProjection: [union('VolumeProjection', 'at most one')],
  ConfigMapProjection: [required('name')],
  SecretProjection: [required('name')],
  ServiceAccountTokenProjection: [range('expirationSeconds', 600, 2 ** 32), relativePath('path')],
  KeyToPath: [relativePath('path'), fileMode('mode')],
  HostPathVolumeSource: [
    choice(
      'type',
      'BlockDevice',
      'CharDevice',
      'Directory',
      'DirectoryOrCreate',
      'File',
      'FileOrCreate',
      'Socket',
    ),
    pattern('path', /^(?!(?:.*\/)?\.\.(?:\/|$))/, "must not contain '..'"),
  ],
  NFSVolumeSource: [pattern('path', /^\//, 'must be an absolute path')],
  EphemeralVolumeSource: [required('volumeClaimTemplate')],
  PersistentVolumeClaimSpec: [
    required('accessModes'),
    choice('accessModes', 'ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'),
    notEmpty('volumeMode'),
    choice('volumeMode', 'Block', 'Filesystem'),
    required('resources'),
  ],
  VolumeResourceRequirements: [required('requests'), forNested('requests', required('storage'))],

  PodSecurityContext: [
    ...IDS,
    range('fsGroup', 0),
    range('supplementalGroups', 0),
    notEmpty('fsGroupChangePolicy'),
    choice('fsGroupChangePolicy', 'Always', 'OnRootMismatch'),
  ],
  SecurityContext: [
    ...IDS,
    notEmpty('procMount'),
    choice('procMount', 'Default', 'Unmasked'),
    when(
      ({ privileged, allowPrivilegeEscalation }) => privileged === true && allowPrivilegeEscalation === false,
      forbidden('allowPrivilegeEscalation', 'may not be false when privileged is true'),
    ),
  ],
  SeccompProfile: [
    // OCI needs a feature gate.
    choice('type', ...PROFILE_TYPES, 'OCI'),
    ...LOCALHOST_PROFILE,
    when(({ type }) => type === 'OCI', required('oci')),
    when(({ type }) => type !== 'OCI', forbidden('oci', 'requires type OCI')),
  ],
  AppArmorProfile: [choice('type', ...PROFILE_TYPES), ...LOCALHOST_PROFILE],

  Toleration: [
    format('key', qualifiedNameProblem),
    // Gt and Lt need a feature gate.
    choice('operator', 'Equal', 'Exists', 'Gt', 'Lt'),
    choice('effect', 'NoSchedule', 'PreferNoSchedule', 'NoExecute'),
    when(
      ({ operator }) => operator === 'Exists',
      forbidden('value', 'must be empty when operator is Exists'),
    ),
    when(
      ({ operator }) => operator === 'Equal' || !isSet(operator),
      required('key'),
      format('value', labelValueProblem),
    ),
    when(({ effect }) => effect !== 'NoExecute', forbidden('tolerationSeconds', 'requires effect NoExecute')),
  ],
  NodeSelectorRequirement: [
    ...REQUIREMENT,
    choice('operator', 'In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt'),
  ],
  LabelSelector: [forNested('matchLabels', checkLabels)],
  LabelSelectorRequirement: [...REQUIREMENT, choice('operator', 'In', 'NotIn', 'Exists', 'DoesNotExist')],
  PreferredSchedulingTerm: [range('weight', 1, 100)],
  WeightedPodAffinityTerm: [range('weight', 1, 100)],
  PodAffinityTerm: [format('topologyKey', qualifiedNameProblem)],
  TopologySpreadConstraint: [
    range('maxSkew', 1),
    choice('whenUnsatisfiable', 'DoNotSchedule', 'ScheduleAnyway'),
  ],
};
