import { deadlineWarnings, shortTtlWarnings } from '#core/checks/spec-warnings.ts';
import { type Anchor, anchorOf } from '#core/kind/anchor.ts';
import type { OpenContext, Opened, Schedule, ScheduleKind } from '#core/kind/kind.ts';
import { conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controlledRunLookup, controllerKeys } from '#core/object/owner.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { itemsAt, textMember } from '#core/object/value-at.ts';
import { phaseLifecycle } from '#core/run/lifecycle.ts';
import { manualName } from '#core/run/manual-name.ts';
import { singleRunPlan } from '#core/run/plan.ts';
import { longNameFindings, nameWarnings } from '#kubernetes/api/metadata-findings.ts';
import { parseSpec } from '#kubernetes/api/zod-findings.ts';
import { clusterFindings, ruleFindings } from './findings.ts';
import { isReleasedForm, RELEASED_RULES } from './released.ts';
import { DEFRAG, POLICY, POLICY_LABEL } from './resources.ts';
import { buildRun, phaseOf, readRun, runName } from './runs.ts';
import { ClusterRef, DefragRule, PolicySpec, policySchemaOf, ReleasedSchedule } from './schema.ts';
import { computeDefragPolicyStatus, FAILED_CREATE, moveAnchor, STATUS_FIELDS } from './status.ts';
import { readableTiming, timingOf } from './timing.ts';

/** A run name adds a hyphen and ten digits, and must be a valid label value. */
const MAX_NAME = 52;
const MAX_RUN_NAME = 63;

function openPolicy(object: KubeObject, { settings, now }: OpenContext): Opened {
  const { spec, findings: problems } = parseSpec(policySchemaOf(object), object);
  const anchor = anchorOf(object, now);
  const why = 'the names of its runs add 11 characters and must not exceed 63';
  const errors = [...longNameFindings(object.metadata.name, MAX_NAME, why), ...problems];
  if (spec !== undefined) errors.push(...clusterFindings(spec.clusterRef.name), ...ruleFindings(spec.rule));
  if (spec === undefined || errors.length > 0 || anchor.unreadable) {
    const findings = [...errors, ...anchor.findings];
    return { state: 'invalid', findings, ...readableTiming(object) };
  }
  const findings = [
    ...anchor.findings,
    ...nameWarnings(object.metadata.name),
    ...deadlineWarnings(spec.startingDeadlineSeconds, settings.graceSeconds),
    ...shortTtlWarnings(spec.ttlSecondsAfterFinished, ['spec', 'ttlSecondsAfterFinished']),
  ];
  return { state: 'open', schedule: scheduleOf(object, spec, { ...anchor, findings }) };
}

function scheduleOf(object: KubeObject, spec: PolicySpec, anchor: Anchor): Schedule {
  const { namespace = '' } = object.metadata;
  // Runs on the same cluster share a lane, even across policies.
  const cluster = { group: POLICY.group, kind: 'EtcdCluster', namespace, name: spec.clusterRef.name };
  const suspended = spec.suspend === true;
  const isReleased = isReleasedForm(spec);
  return {
    object,
    ...(isReleased && { slotRules: RELEASED_RULES }),
    suspended,
    concurrency: spec.concurrencyPolicy ?? 'Forbid',
    timing: timingOf(spec),
    anchor: anchor.at,
    anchorFrom: anchor.from,
    resumed: !isReleased && !suspended && conditionOf(object.status, 'Active')?.reason === 'Suspended',
    history:
      spec.historyLimit === undefined ? [] : [{ phases: ['succeeded', 'failed'], limit: spec.historyLimit }],
    ttlSeconds: spec.ttlSecondsAfterFinished,
    findings: anchor.findings,
    readRun: (run) => readRun(run, object),
    lanes: () => [cluster],
    absent: () => [],
    needs: [{ ...cluster, names: [cluster.name] }],
    recordedFailures: undefined,
    recordedSuccess: timeOf(readTime(object.status, 'lastSuccessfulTime')),
    judged: () => () => true,
    isRunName: (name, slot) => name === runName(object.metadata.name, slot),
    planRuns: (slot) => {
      const name = runName(object.metadata.name, slot);
      return singleRunPlan(name, () => buildRun(object, cluster.name, { name, slot }));
    },
    manualRuns: (at) => {
      const name = manualName(object.metadata.name, at, MAX_RUN_NAME);
      return singleRunPlan(name, () => buildRun(object, cluster.name, { name, slot: undefined }));
    },
    settle: (input) => computeDefragPolicyStatus(object, spec, input),
    foretell: () => [],
    moveAnchor,
    ...controlledRunLookup(object),
    ...(spec.startingDeadlineSeconds === undefined ? {} : { deadlineSeconds: spec.startingDeadlineSeconds }),
  };
}

export const etcdDefragPolicy: ScheduleKind = {
  id: 'etcd-defrag-policy',
  resource: POLICY,
  run: DEFRAG,
  completed: {
    field: { path: ['status', 'phase'], value: 'Complete' },
    awaited: ({ object }) => itemsAt(object.status, 'active').flatMap((one) => textMember(one, 'name') ?? []),
  },
  knownFields: {
    spec: Object.keys(PolicySpec.shape),
    'spec.clusterRef': Object.keys(ClusterRef.shape),
    'spec.schedule': Object.keys(ReleasedSchedule.shape),
    'spec.rule': Object.keys(DefragRule.shape),
  },
  defaults: { '/spec/suspend': false, '/spec/schedule/timezone': 'UTC', '/spec/concurrencyPolicy': 'Forbid' },
  rules: {
    // A schedule in the released form replaces the first three with `RELEASED_RULES`.
    suspendedSlots: 'consumed',
    heldSlots: 'consumed',
    exactlyOnDeadline: 'wanted',
    expiredBacklog: 'superseded',
    prunes: 'always',
    // The etcd-operator checks `suspend` before it parses the schedule.
    suspendHides: ['InvalidSchedule', 'UnknownTimeZone', 'UnsupportedSchedule'],
    writer: 'manage',
    failedCreateReason: FAILED_CREATE,
    otherWriter: 'the etcd-operator',
    maxRunName: MAX_RUN_NAME,
    statusFields: STATUS_FIELDS,
    handover: {
      slotField: 'lastScheduleTime',
      nativeFields: ['conditions'],
      sharedFields: ['active', 'lastSuccessfulTime'],
      historyLabel: POLICY_LABEL,
    },
    ownedBy: 'controller',
    terminatingRuns: 'hold',
    replaces: 'any',
    deleteMarks: {},
  },
  suspension: { field: ['suspend'] },
  referents: [],
  isSameTarget: () => true,
  mayPrune: (run) => ['succeeded', 'failed'].includes(phaseOf(run)),
  runKeys: controllerKeys,
  phaseOf,
  lifecycle: phaseLifecycle('Complete'),
  open: openPolicy,
};
