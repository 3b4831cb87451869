/** Kopiur's SnapshotSchedule: at each slot, it creates Snapshots for the policies that it names or selects. */

import type { ScheduleKind } from '#core/kind/kind.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { SNAPSHOT_RULES } from './backups.ts';
import { FAILED_CREATE } from './conditions.ts';
import { repositoriesNamedBy } from './lanes.ts';
import { lifecycle } from './lifecycle.ts';
import { nameLabel } from './names.ts';
import { isPrunableFailure, moverJobName, moverNamespace, phaseOf, policyOf, runKeys } from './observe.ts';
import { openSnapshotSchedule } from './open.ts';
import { instantOf, slotField } from './pin.ts';
import { REFERENTS } from './referents.ts';
import { KIND_ID, PRUNED_BY, SCHEDULE, SCHEDULE_LABEL, SNAPSHOT } from './resources.ts';
import { isRetentionCandidate, retention } from './retention.ts';
import { DEFAULTS, Deletion, PolicyRef, Readiness, ScheduleSpec, ScheduleTimingSpec } from './schema.ts';
import { STATUS_FIELDS } from './status.ts';

/** Whether two Snapshots back up the same source to the same repository, under the same policy. */
function isSameTarget(existing: KubeObject, wanted: KubeObject): boolean {
  const hasSame = (field: string): boolean =>
    sameValue(memberAt(existing.spec, field) ?? null, memberAt(wanted.spec, field) ?? null);
  return policyOf(existing) === policyOf(wanted) && hasSame('source') && hasSame('repository');
}

export const snapshotSchedule: ScheduleKind = {
  id: KIND_ID,
  resource: SCHEDULE,
  run: SNAPSHOT,
  completed: {
    field: { path: ['status', 'phase'], value: 'Succeeded' },
    // A tick can skip succeeded Snapshots, but needs those of the last slot until the status records its success.
    awaited: ({ object, recordedSuccess }, namesAt) => {
      const last = instantOf(slotField(object.status, 'lastSchedule'));
      return last === undefined || last === recordedSuccess ? [] : namesAt(last);
    },
  },
  referents: REFERENTS,
  sharedReferents: repositoriesNamedBy,
  jobSuffix: '',
  workload: { resource: JOB, phaseOf: jobPhase, recordedName: moverJobName, namespaceOf: moverNamespace },
  retention,
  knownFields: {
    spec: Object.keys(ScheduleSpec.shape),
    'spec.policyRef': Object.keys(PolicyRef.shape),
    'spec.policySelector': ['matchLabels', 'matchExpressions'],
    'spec.schedule': Object.keys(ScheduleTimingSpec.shape),
    'spec.deletion': Object.keys(Deletion.shape),
    'spec.readiness': Object.keys(Readiness.shape),
  },
  defaults: {
    '/spec/schedule/suspend': false,
    '/spec/schedule/runOnCreate': false,
    '/spec/schedule/concurrencyPolicy': DEFAULTS.concurrencyPolicy,
    '/spec/failedJobsHistoryLimit': DEFAULTS.failedJobsHistoryLimit,
    '/spec/readiness/mode': 'Reconciled',
    '/spec/readiness/failureThreshold': DEFAULTS.failureThreshold,
  },
  rules: {
    suspendedSlots: 'consumed',
    heldSlots: 'kept',
    exactlyOnDeadline: 'wanted',
    expiredBacklog: 'skipped',
    // An invalid or terminating schedule does not prune.
    prunes: 'whileValid',
    suspendHides: [],
    writer: 'manage',
    failedCreateReason: FAILED_CREATE,
    otherWriter: 'the kopiur operator',
    maxRunName: 63,
    statusFields: STATUS_FIELDS,
    handover: {
      slotField: 'nextSchedule',
      nativeFields: ['conditions'],
      sharedFields: ['observedGeneration', 'lastSuccessfulSchedule', 'consecutiveFailures'],
      historyLabel: SCHEDULE_LABEL,
      historyLabelValue: nameLabel,
    },
    // Snapshots have no owner reference, so that they survive the deletion of the schedule.
    ownedBy: 'controllerOrMark',
    terminatingRuns: 'ignored',
    replaces: 'earlierSlots',
    specToKeepData: { deletionPolicy: 'Retain' },
    deleteMarks: {
      Replaced: { [PRUNED_BY]: 'replaced-run' },
      HistoryLimit: { [PRUNED_BY]: 'failed-history' },
      Retention: { [PRUNED_BY]: 'retention' },
    },
  },
  suspension: { field: ['schedule', 'suspend'] },
  isSameTarget,
  mayPrune: (run, reason) => (reason === 'Retention' ? isRetentionCandidate(run) : isPrunableFailure(run)),
  runKeys,
  phaseOf,
  lifecycle,
  backups: SNAPSHOT_RULES,
  open: (object, context) => openSnapshotSchedule(snapshotSchedule, object, context),
};
