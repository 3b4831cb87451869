import { phaseIn, phaseText, phaseValue } from '#core/kind/run-fields.ts';
import { FULL_NAME_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import { labelValue } from '#core/object/label-value.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { controllerReference, isControlledBy } from '#core/object/owner.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { readTime, readTimeValue, timeOf } from '#core/object/time-field.ts';
import { type NamedRun, runAnnotations } from '#core/run/marks.ts';
import type { Run, RunPhase } from '#core/run/phase.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { CLUSTER_LABEL, DEFRAG, POLICY_LABEL } from './resources.ts';

/** Uses the slot in Unix seconds, so that a second create conflicts instead of duplicating the run. */
export function runName(policy: string, slot: Instant): string {
  return `${policy}-${slot}`;
}

const COPIED = ['clusterRef', 'rule', 'ttlSecondsAfterFinished'] as const;

export function buildRun(policy: KubeObject, cluster: string, run: NamedRun): KubeObject {
  const { name, namespace } = policy.metadata;
  const source = isObject(policy.spec) ? policy.spec : {};
  const label = labelValue(cluster);
  const spec: Record<string, Json> = {};
  for (const field of COPIED) {
    const value = source[field];
    if (value !== undefined && value !== null) spec[field] = value;
  }
  return {
    apiVersion: apiVersionOf(DEFRAG),
    kind: DEFRAG.kind,
    metadata: {
      name: run.name,
      ...(namespace === undefined ? {} : { namespace }),
      labels: { [POLICY_LABEL]: name, [CLUSTER_LABEL]: label },
      annotations: {
        ...runAnnotations(policy, run.slot),
        ...(label === cluster ? {} : { [FULL_NAME_ANNOTATION]: cluster }),
      },
      ownerReferences: [controllerReference(policy)],
    },
    spec,
  };
}

/** A new run has no phase and counts as active. */
const PHASES: Readonly<Record<string, RunPhase>> = {
  '': 'pending',
  Pending: 'pending',
  Running: 'running',
  Complete: 'succeeded',
  Failed: 'failed',
};

export function phaseOf(run: KubeObject): RunPhase {
  return phaseIn(run, PHASES);
}

/** Reads Unix seconds. Eight digits are Unix minutes, with which the operator names the runs of its snapshot policies. */
function slotOf(run: KubeObject, policy: string): Instant | undefined {
  const suffix = run.metadata.name.startsWith(`${policy}-`) ? run.metadata.name.slice(policy.length + 1) : '';
  if (!/^\d{1,12}$/.test(suffix)) return undefined;
  return instant(Number(suffix) * (suffix.length === 8 ? 60 : 1));
}

/**
 * A run belongs to a policy if it has the policy's label and controller uid. A controlled run without the
 * label only blocks slots, because it still defragments the cluster.
 */
export function readRun(run: KubeObject, policy: KubeObject): Run | undefined {
  const name = policy.metadata.name;
  if (!isControlledBy(run, policy.metadata.uid)) return undefined;
  const phase = phaseOf(run);
  const finishedAt = timeOf(readTime(run.status, 'completedAt'));
  const historyTime = finishedAt ?? timeOf(readTimeValue(run.metadata.creationTimestamp));
  const ttl = isObject(run.spec) ? run.spec.ttlSecondsAfterFinished : undefined;
  const ended = phase === 'succeeded' || phase === 'failed';
  const slot = slotOf(run, name);
  const value = phaseValue(run);
  return {
    object: run,
    phase,
    phaseText: typeof value === 'string' ? value : phaseText(run),
    terminating: run.metadata.deletionTimestamp !== undefined,
    manual: false,
    ...(run.metadata.labels?.[POLICY_LABEL] === name ? {} : { stray: true }),
    ...(slot === undefined ? {} : { slot }),
    ...(finishedAt === undefined ? {} : { finishedAt }),
    ...(historyTime === undefined ? {} : { historyTime }),
    ...(ended && finishedAt !== undefined && typeof ttl === 'number'
      ? { removeAt: instant(finishedAt + ttl) }
      : {}),
  };
}
