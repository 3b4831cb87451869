import type { JsonObject } from '#core/object/object.ts';
import { creates, defragPolicy, type RuleCase, snapshotPolicy, snapshotSchedule } from './rule-case.ts';

const ETCD = 'crd/etcd-operator.cozystack.io_etcddefragpolicies.yaml';
const SCHEDULES = 'crd/kopiur.home-operations.com_snapshotschedules.yaml';
const POLICIES = 'crd/kopiur.home-operations.com_snapshotpolicies.yaml';

interface Row extends Pick<RuleCase, 'name' | 'says' | 'offline'> {
  readonly field: string;
  readonly accepted: JsonObject;
  readonly refused: JsonObject;
}

function of(file: string, make: (spec: JsonObject) => JsonObject, rows: readonly Row[]): readonly RuleCase[] {
  return rows.map(({ accepted, refused, ...row }) => ({
    ...row,
    file,
    accepted: creates(make(accepted)),
    refused: creates(make(refused)),
  }));
}

const NAS = { name: 'nas' };

/** Cases for plain schema limits, which must be the same offline and on a server. */
export const LIMIT_CASES: readonly RuleCase[] = [
  ...of(ETCD, defragPolicy, [
    {
      name: 'concurrencyPolicy Replace in an EtcdDefragPolicy',
      field: 'spec.concurrencyPolicy',
      says: 'supported values: "Allow", "Forbid"',
      offline: 'use one of Allow, Forbid',
      accepted: { concurrencyPolicy: 'Allow' },
      refused: { concurrencyPolicy: 'Replace' },
    },
    {
      name: 'suspend as a string',
      field: 'spec.suspend',
      says: 'must be of type boolean',
      offline: 'use true or false, unquoted',
      accepted: { suspend: true },
      refused: { suspend: 'true' },
    },
    {
      name: 'an empty schedule',
      field: 'spec.schedule',
      says: 'be at least 1 char',
      offline: 'spec.schedule is empty',
      accepted: { schedule: '0 3 * * 0' },
      refused: { schedule: '' },
    },
    {
      name: 'a clusterRef without a name',
      field: 'spec.clusterRef.name',
      says: 'Required value',
      offline: 'spec.clusterRef.name is required',
      accepted: { clusterRef: { name: 'e' } },
      refused: { clusterRef: {} },
    },
    {
      name: 'a deadline below 0',
      field: 'spec.startingDeadlineSeconds',
      says: 'should be greater than or equal to 0',
      offline: 'use 0 or more',
      accepted: { startingDeadlineSeconds: 0 },
      refused: { startingDeadlineSeconds: -1 },
    },
    {
      name: 'a deadline above ten years',
      field: 'spec.startingDeadlineSeconds',
      says: 'should be less than or equal to 315360000',
      offline: 'use 315360000 or less',
      accepted: { startingDeadlineSeconds: 315_360_000 },
      refused: { startingDeadlineSeconds: 315_360_001 },
    },
    {
      name: 'a negative historyLimit',
      field: 'spec.historyLimit',
      says: 'should be greater than or equal to 0',
      offline: 'use 0 or more',
      accepted: { historyLimit: 0 },
      refused: { historyLimit: -1 },
    },
    {
      name: 'a time to live above the int32 maximum',
      field: 'spec.ttlSecondsAfterFinished',
      says: 'should be less than or equal to 2147483647',
      offline: 'use 2147483647 or less',
      accepted: { ttlSecondsAfterFinished: 2_147_483_647 },
      refused: { ttlSecondsAfterFinished: 2_147_483_648 },
    },
    {
      name: 'a fractional number as a quantity',
      field: 'spec.rule.freeSpaceAbove',
      says: 'must be of type integer',
      offline: 'spec.rule.freeSpaceAbove',
      accepted: { rule: { freeSpaceAbove: '1.5' } },
      refused: { rule: { freeSpaceAbove: 1.5 } },
    },
  ]),
  ...of(SCHEDULES, (timetable) => snapshotSchedule(timetable), [
    {
      name: 'an unknown concurrencyPolicy in a SnapshotSchedule',
      field: 'spec.schedule.concurrencyPolicy',
      says: 'supported values: "Forbid", "Allow", "Replace"',
      offline: 'use one of Forbid, Allow, Replace',
      accepted: { concurrencyPolicy: 'Replace' },
      refused: { concurrencyPolicy: 'Queue' },
    },
    {
      name: 'a fractional startingDeadlineSeconds',
      field: 'spec.schedule.startingDeadlineSeconds',
      says: 'must be of type integer',
      offline: 'spec.schedule.startingDeadlineSeconds',
      accepted: { startingDeadlineSeconds: 4_000_000_000 },
      refused: { startingDeadlineSeconds: 0.5 },
    },
    {
      name: 'a jitter longer than 64 characters',
      field: 'spec.schedule.jitter',
      says: 'Too long: may not be more than 64 bytes',
      offline: 'use 64 characters or less',
      accepted: { jitter: `${'0'.repeat(62)}1m` },
      refused: { jitter: `${'0'.repeat(63)}1m` },
    },
    {
      name: 'a cron expression longer than 1,000 characters',
      field: 'spec.schedule.cron',
      says: 'Too long: may not be more than 1000 bytes',
      offline: 'the schedule has 1001 characters',
      accepted: { cron: `${'0,'.repeat(495)}0 2 * * *` },
      refused: { cron: `${'0,'.repeat(496)}0 2 * * *` },
    },
  ]),
  ...of(SCHEDULES, (spec) => snapshotSchedule({}, spec), [
    {
      name: 'a negative failedJobsHistoryLimit in a SnapshotSchedule',
      field: 'spec.failedJobsHistoryLimit',
      says: 'should be greater than or equal to 0',
      offline: 'use 0 or more',
      accepted: { failedJobsHistoryLimit: 0 },
      refused: { failedJobsHistoryLimit: -1 },
    },
    {
      name: 'an unknown selector operator',
      field: 'spec.policySelector.matchExpressions[0].operator',
      says: 'supported values: "In", "NotIn", "Exists", "DoesNotExist"',
      offline: 'not a valid selector operator',
      accepted: { policySelector: { matchExpressions: [{ key: 'tier', operator: 'DoesNotExist' }] } },
      refused: { policySelector: { matchExpressions: [{ key: 'tier', operator: 'Gt', values: ['1'] }] } },
    },
    {
      name: 'an invalid label key in a selector',
      field: 'spec.policySelector.matchExpressions[0].key',
      says: 'should match',
      offline: 'spec.policySelector.matchExpressions[0].key',
      accepted: { policySelector: { matchExpressions: [{ key: 'a.b/c_d', operator: 'Exists' }] } },
      refused: { policySelector: { matchExpressions: [{ key: 'a b', operator: 'Exists' }] } },
    },
    {
      name: 'an invalid label value in a selector',
      field: 'spec.policySelector.matchLabels.tier',
      says: 'should match',
      offline: 'spec.policySelector.matchLabels',
      accepted: { policySelector: { matchLabels: { tier: '' } } },
      refused: { policySelector: { matchLabels: { tier: '-' } } },
    },
  ]),
  ...of(POLICIES, snapshotPolicy, [
    {
      name: 'a SnapshotPolicy with nine repositories',
      field: 'spec.repositories',
      says: 'must have at most 8 items',
      offline: 'keep 8 entries or less',
      accepted: { repositories: [...'12345678'].map((name) => ({ name })) },
      refused: { repositories: [...'123456789'].map((name) => ({ name })) },
    },
    {
      name: 'an empty list of repositories',
      field: 'spec.repositories',
      says: 'have at least 1 item',
      offline: 'spec.repositories is empty',
      accepted: { repositories: [NAS] },
      refused: { repositories: [] },
    },
    {
      name: 'an unknown deletion policy',
      field: 'spec.defaultDeletionPolicy',
      says: 'supported values: "Delete", "Retain", "Orphan"',
      offline: 'use one of Delete, Retain, Orphan',
      accepted: { repository: NAS, defaultDeletionPolicy: 'Orphan' },
      refused: { repository: NAS, defaultDeletionPolicy: 'Keep' },
    },
  ]),
];
