import type { JsonObject } from '#core/object/object.ts';
import {
  creates,
  defrag,
  defragPolicy,
  type RuleCase,
  repository,
  snapshotPolicy,
  snapshotSchedule,
} from './rule-case.ts';

const ETCD = 'crd/etcd-operator.cozystack.io';
const KOPIUR = 'crd/kopiur.home-operations.com';

interface Row {
  readonly name: string;
  readonly field: string;
  readonly says: string;
  readonly offline?: string;
  readonly accepted: JsonObject;
  readonly refused: JsonObject;
}

/** The advice after a message's last semicolon, which `validate` must also give. */
function adviceOf(says: string): string {
  return says.slice(says.lastIndexOf('; ') + 2);
}

/** Returns one case for EtcdDefragPolicy and one for EtcdDefrag, which share their rules. */
function defragRule(
  name: string,
  field: string,
  says: string,
  accepted: JsonObject,
  refused: JsonObject,
): readonly RuleCase[] {
  return [
    {
      name,
      field,
      file: `${ETCD}_etcddefragpolicies.yaml`,
      says,
      offline: adviceOf(says),
      accepted: creates(defragPolicy(accepted)),
      refused: creates(defragPolicy(refused)),
    },
    {
      name: `${name}, in an EtcdDefrag`,
      field,
      file: `${ETCD}_etcddefrags.yaml`,
      says,
      accepted: creates(defrag({ spec: accepted })),
      refused: creates(defrag({ spec: refused })),
    },
  ];
}

function rows(file: string, list: readonly Row[]): readonly RuleCase[] {
  return list.map(({ accepted, refused, offline, ...row }) => ({
    ...row,
    file,
    offline: offline ?? adviceOf(row.says),
    accepted: creates(accepted),
    refused: creates(refused),
  }));
}

const QUANTITY = 'not a quantity; use a quantity such as 200Mi';
const POSITIVE = 'must be greater than 0; use a quantity above 0';

const DEFRAG_CASES: readonly RuleCase[] = [
  ...defragRule(
    'an invalid clusterRef name',
    'spec.clusterRef.name',
    'not a valid object name; use the name of an EtcdCluster',
    { clusterRef: { name: 'etcd.main-1' } },
    { clusterRef: { name: 'Etcd_main' } },
  ),
  ...defragRule(
    'rule.all together with a threshold',
    'spec.rule.all',
    'all excludes freeSpaceAbove, quotaUsageAbove and minReclaim; set either rule.all or the thresholds',
    { rule: { all: false, freeSpaceAbove: '100Mi' } },
    { rule: { all: true, freeSpaceAbove: '100Mi' } },
  ),
  ...defragRule(
    'minReclaim without quotaUsageAbove',
    'spec.rule.minReclaim',
    'minReclaim needs quotaUsageAbove; set quotaUsageAbove or remove minReclaim',
    { rule: { quotaUsageAbove: '80%', minReclaim: '32Mi' } },
    { rule: { minReclaim: '32Mi' } },
  ),
  ...defragRule(
    'minReclaim above freeSpaceAbove',
    'spec.rule.minReclaim',
    'minReclaim exceeds freeSpaceAbove; lower minReclaim or raise freeSpaceAbove',
    { rule: { quotaUsageAbove: '80%', minReclaim: '1Gi', freeSpaceAbove: '1024Mi' } },
    { rule: { quotaUsageAbove: '80%', minReclaim: '1Gi', freeSpaceAbove: '1023Mi' } },
  ),
  ...defragRule(
    'a quotaUsageAbove of 100%',
    'spec.rule.quotaUsageAbove',
    'not a percentage below 100%; use a whole percentage from 1% to 99%',
    { rule: { quotaUsageAbove: '99%' } },
    { rule: { quotaUsageAbove: '100%' } },
  ),
  ...defragRule(
    'a freeSpaceAbove that is not a quantity',
    'spec.rule.freeSpaceAbove',
    QUANTITY,
    { rule: { freeSpaceAbove: '1.5e3' } },
    { rule: { freeSpaceAbove: 'much' } },
  ),
  ...defragRule(
    'a freeSpaceAbove of zero',
    'spec.rule.freeSpaceAbove',
    POSITIVE,
    { rule: { freeSpaceAbove: 1 } },
    { rule: { freeSpaceAbove: 0 } },
  ),
  ...defragRule(
    'a negative minReclaim',
    'spec.rule.minReclaim',
    POSITIVE,
    { rule: { quotaUsageAbove: '80%', minReclaim: '1m' } },
    { rule: { quotaUsageAbove: '80%', minReclaim: '-1Mi' } },
  ),
  ...defragRule(
    'a minReclaim that is not a quantity',
    'spec.rule.minReclaim',
    QUANTITY,
    { rule: { quotaUsageAbove: '80%', minReclaim: '1e3' } },
    { rule: { quotaUsageAbove: '80%', minReclaim: '32 Mi' } },
  ),
];

const DURATION = 'not a duration; use a duration that is not negative, such as 2h, 90m or 45s';
const ZONE = 'not a time zone; use an IANA name such as Europe/Berlin';
const SELECTOR =
  'the values do not match the operator; use In or NotIn with values, or Exists or DoesNotExist without';

function selecting(expression: JsonObject): JsonObject {
  return snapshotSchedule({}, { policySelector: { matchExpressions: [expression] } });
}

const SCHEDULE_CASES = rows(`${KOPIUR}_snapshotschedules.yaml`, [
  {
    name: 'setting both policyRef and policySelector',
    field: 'spec',
    says: 'policyRef and policySelector are both set or both missing; set exactly one of spec.policyRef and spec.policySelector',
    accepted: snapshotSchedule({}, { policySelector: {} }),
    refused: snapshotSchedule({}, { policyRef: { name: 'pg' }, policySelector: {} }),
  },
  {
    name: 'setting neither policyRef nor policySelector',
    field: 'spec',
    says: 'policyRef and policySelector are both set or both missing; set exactly one of spec.policyRef and spec.policySelector',
    accepted: snapshotSchedule({}),
    refused: snapshotSchedule({}, { policyRef: null }),
  },
  {
    name: 'the selector operator In without values',
    field: 'spec.policySelector.matchExpressions[0].values',
    says: SELECTOR,
    offline: "must be specified when `operator` is 'In' or 'NotIn'",
    accepted: selecting({ key: 'tier', operator: 'In', values: ['critical'] }),
    refused: selecting({ key: 'tier', operator: 'In' }),
  },
  {
    name: 'the selector operator Exists with values',
    field: 'spec.policySelector.matchExpressions[0].values',
    says: SELECTOR,
    offline: "may not be specified when `operator` is 'Exists' or 'DoesNotExist'",
    accepted: selecting({ key: 'tier', operator: 'Exists', values: [] }),
    refused: selecting({ key: 'tier', operator: 'Exists', values: ['critical'] }),
  },
  {
    name: 'a cron expression with four fields',
    field: 'spec.schedule.cron',
    says: 'must have five fields; specify minute, hour, day of month, month and day of week, such as H 2 * * *',
    offline: 'fields',
    accepted: snapshotSchedule({ cron: ' H  2 1,15 jan-mar\tsun#1 ' }),
    refused: snapshotSchedule({ cron: 'H 2 * *' }),
  },
  {
    name: "a TZ= prefix in a SnapshotSchedule's cron",
    field: 'spec.schedule.cron',
    says: 'must have five fields; specify minute, hour, day of month, month and day of week, such as H 2 * * *',
    offline: 'remove the prefix and set schedule.timezone',
    accepted: snapshotSchedule({ cron: '@daily' }),
    refused: snapshotSchedule({ cron: 'TZ=UTC 0 2 * * *' }),
  },
  {
    name: 'the unsupported macro @every',
    field: 'spec.schedule.cron',
    says: 'must have five fields; specify minute, hour, day of month, month and day of week, such as H 2 * * *',
    offline: 'is invalid',
    accepted: snapshotSchedule({ cron: '@midnight' }),
    refused: snapshotSchedule({ cron: '@every 1h' }),
  },
  {
    name: 'a fractional jitter without a unit',
    field: 'spec.schedule.jitter',
    says: DURATION,
    accepted: snapshotSchedule({ jitter: '1.5h' }),
    refused: snapshotSchedule({ jitter: '1.5' }),
  },
  {
    name: 'a jitter with a minus sign',
    field: 'spec.schedule.jitter',
    says: DURATION,
    accepted: snapshotSchedule({ jitter: '+.5h1.m2s500ms1us2µs3μs4ns' }),
    refused: snapshotSchedule({ jitter: '-.5h' }),
  },
  {
    name: 'a jitter in days',
    field: 'spec.schedule.jitter',
    says: DURATION,
    accepted: snapshotSchedule({ jitter: ' 90 ' }),
    refused: snapshotSchedule({ jitter: '1d' }),
  },
  {
    name: 'a jitter that overflows a duration',
    field: 'spec.schedule.jitter',
    says: DURATION,
    accepted: snapshotSchedule({ jitter: '00000000000000000001h' }),
    refused: snapshotSchedule({ jitter: '99999999999999999999s' }),
  },
  {
    name: 'a time zone in lower case',
    field: 'spec.schedule.timezone',
    says: ZONE,
    offline: 'did you mean Europe/Berlin',
    accepted: snapshotSchedule({ timezone: 'Europe/Berlin' }),
    refused: snapshotSchedule({ timezone: 'europe/berlin' }),
  },
  {
    name: 'a UTC offset as the time zone',
    field: 'spec.schedule.timezone',
    says: ZONE,
    offline: 'Etc/GMT-3',
    accepted: snapshotSchedule({ timezone: 'Etc/GMT-3' }),
    refused: snapshotSchedule({ timezone: '+03:00' }),
  },
  {
    name: 'the time zone Local',
    field: 'spec.schedule.timezone',
    says: ZONE,
    offline: 'name the zone, such as Europe/Berlin',
    accepted: snapshotSchedule({ timezone: null }),
    refused: snapshotSchedule({ timezone: 'Local' }),
  },
]);

const NAS = { repository: { name: 'nas' } };

const POLICY_CASES = rows(`${KOPIUR}_snapshotpolicies.yaml`, [
  {
    name: 'a SnapshotPolicy without a repository',
    field: 'spec',
    says: 'repository and repositories are both set or both missing; set exactly one of repository and repositories',
    accepted: snapshotPolicy(NAS),
    refused: snapshotPolicy({}),
  },
  {
    name: 'a source with two types',
    field: 'spec.sources[0]',
    says: 'a source must have exactly one type; keep exactly one of pvc, pvcSelector, nfs and stream',
    accepted: snapshotPolicy({ ...NAS, sources: [{ nfs: { server: 'files', path: '/' } }] }),
    refused: snapshotPolicy({ ...NAS, sources: [{ pvc: { name: 'pg' }, pvcSelector: {} }] }),
  },
  {
    name: 'a source without a type',
    field: 'spec.sources[0]',
    says: 'a source must have exactly one type; keep exactly one of pvc, pvcSelector, nfs and stream',
    accepted: snapshotPolicy({ ...NAS, sources: [{ pvcSelector: {} }] }),
    refused: snapshotPolicy({ ...NAS, sources: [{ sourcePathOverride: '/' }] }),
  },
  {
    name: 'a repository that is named twice',
    field: 'spec.repositories',
    says: 'contains a duplicate repository; remove it',
    accepted: snapshotPolicy({
      repositories: [
        { name: 'nas' },
        { name: 'nas', namespace: 'other' },
        { name: 'nas', kind: 'ClusterRepository' },
      ],
    }),
    refused: snapshotPolicy({ repositories: [{ name: 'nas' }, { name: 'nas', kind: 'Repository' }] }),
  },
  {
    name: 'a retention that keeps nothing',
    field: 'spec.retention',
    says: 'keeps nothing; set at least one bucket above 0, or remove the block',
    accepted: snapshotPolicy({ ...NAS, retention: { keepLatest: 0, keepDaily: 7 } }),
    refused: snapshotPolicy({ ...NAS, retention: { keepLatest: 0 } }),
  },
]);

const REPOSITORY_CASES = (['Repository', 'ClusterRepository'] as const).flatMap((kind) =>
  rows(`${KOPIUR}_${kind === 'Repository' ? 'repositories' : 'clusterrepositories'}.yaml`, [
    {
      name: `an unknown time zone in a ${kind}`,
      field: 'spec.scheduleDefaults.timezone',
      says: ZONE,
      offline: 'did you mean Europe/Berlin',
      accepted: repository(kind, { timezone: 'UTC' }),
      refused: repository(kind, { timezone: 'Europe/Berln' }),
    },
    {
      name: `a negative jitter in a ${kind}`,
      field: 'spec.scheduleDefaults.jitter',
      says: DURATION,
      accepted: repository(kind, { jitter: '0' }),
      refused: repository(kind, { jitter: '-5m' }),
    },
    {
      name: `a jitter above 24h in a ${kind}`,
      field: 'spec.scheduleDefaults.jitter',
      says: 'jitter exceeds the 24h maximum; use 24h or less',
      accepted: repository(kind, { jitter: '24h' }),
      refused: repository(kind, { jitter: '24h1s' }),
    },
  ]),
);

/** Cases for the CEL rules in `policies/crd`. */
export const DEFINITION_CASES: readonly RuleCase[] = [
  ...DEFRAG_CASES,
  ...SCHEDULE_CASES,
  ...POLICY_CASES,
  ...REPOSITORY_CASES,
];
