import { OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import { hash32 } from '#core/object/hash.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { itemsAt, textMembers } from '#core/object/value-at.ts';
import { POD } from '#kubernetes/api/resources.ts';
import type { JobSpec } from '#schedules/managed-job/job-spec.ts';
import {
  COMPLETION_INDEX_KEY,
  COMPLETION_INDEX_VARIABLE,
  INDEX_FAILURES_ANNOTATION,
  INDEX_IGNORED_FAILURES_ANNOTATION,
  MANAGED_LABEL,
  MANAGED_LABEL_VALUE,
  TRACKING_FINALIZER,
} from '#schedules/managed-job/resources.ts';

const SUFFIX_LENGTH = 5;
/** The API server's length limit for a generateName prefix. */
const MAX_PREFIX = 63 - SUFFIX_LENGTH;
const BASE_32_BITS = 25;

interface PodIdentity {
  /** Set for an Indexed Job. */
  readonly index: number | undefined;
  /** For a NonIndexed Job, the number of earlier pods. */
  readonly ordinal: number;
  readonly attempt: number;
}

/** Truncates the Job name, never the index. */
function prefix(jobName: string, index: number | undefined): string {
  const end = index === undefined ? '-' : `-${index}-`;
  return index === undefined
    ? `${jobName}${end}`.slice(0, MAX_PREFIX)
    : `${jobName.slice(0, MAX_PREFIX - end.length)}${end}`;
}

/** Five characters of a hash, folded so that all of its bits count. */
function suffix(text: string): string {
  const hash = hash32(text);
  const folded = (hash ^ (hash >>> BASE_32_BITS)) & (2 ** BASE_32_BITS - 1);
  return folded.toString(32).padStart(SUFFIX_LENGTH, '0');
}

/** The name is deterministic, so overlapping ticks cannot both create the pod. */
export function podName(job: { readonly name: string; readonly uid: string }, identity: PodIdentity): string {
  const { index, ordinal, attempt } = identity;
  return prefix(job.name, index) + suffix(`${job.uid}/${index ?? `#${ordinal}`}/${attempt}`);
}

/** Returns the first unused name and adds it to `taken`. */
export function freePodName(
  job: { readonly name: string; readonly uid: string },
  identity: PodIdentity,
  taken: Set<string>,
): string {
  let { attempt } = identity;
  let name = podName(job, identity);
  while (taken.has(name)) name = podName(job, { ...identity, attempt: ++attempt });
  taken.add(name);
  return name;
}

export interface PodBuildOptions {
  readonly name: string;
  readonly index: number | undefined;
  /** Earlier failures of the index, with backoffLimitPerIndex. */
  readonly failures?: { readonly counted: number; readonly ignored: number } | undefined;
}

/** The API server adds these labels to the template. A Job read from a manifest lacks them. */
function jobLabels({ metadata: { name, uid = '' } }: KubeObject): Readonly<Record<string, string>> {
  return {
    'batch.kubernetes.io/controller-uid': uid,
    'batch.kubernetes.io/job-name': name,
    // Legacy labels that the API server still sets.
    'controller-uid': uid,
    'job-name': name,
  };
}

const INDEX_VARIABLE: JsonObject = {
  name: COMPLETION_INDEX_VARIABLE,
  valueFrom: { fieldRef: { fieldPath: `metadata.labels['${COMPLETION_INDEX_KEY}']` } },
};

function withIndexVariable(container: Json): Json {
  if (!isObject(container)) return container;
  const variables = itemsAt(container, 'env');
  const isDefined = variables.some((one) => isObject(one) && one.name === COMPLETION_INDEX_VARIABLE);
  return isDefined ? container : { ...container, env: [...variables, INDEX_VARIABLE] };
}

function indexedSpec(spec: JsonObject, hostname: string): JsonObject {
  const { containers, initContainers } = spec;
  return {
    ...spec,
    ...(Array.isArray(initContainers) ? { initContainers: initContainers.map(withIndexVariable) } : {}),
    ...(Array.isArray(containers) ? { containers: containers.map(withIndexVariable) } : {}),
    hostname,
  };
}

function annotationsOf(uid: string, { index, failures }: PodBuildOptions): Readonly<Record<string, string>> {
  return {
    [OWNER_UID_ANNOTATION]: uid,
    ...(index === undefined ? {} : { [COMPLETION_INDEX_KEY]: `${index}` }),
    ...(failures === undefined ? {} : { [INDEX_FAILURES_ANNOTATION]: `${failures.counted}` }),
    ...((failures?.ignored ?? 0) > 0 ? { [INDEX_IGNORED_FAILURES_ANNOTATION]: `${failures?.ignored}` } : {}),
  };
}

/** Builds a pod as the built-in Job controller does, and adds Minutehand's label and annotation. */
export function buildPod(
  job: KubeObject,
  { template, manualSelector }: JobSpec,
  part: PodBuildOptions,
): KubeObject {
  const { name, namespace, uid = '' } = job.metadata;
  const metadata = isObject(template.metadata) ? template.metadata : {};
  const spec = isObject(template.spec) ? template.spec : {};
  const finalizers = itemsAt(metadata, 'finalizers').filter((one) => typeof one === 'string');
  const { index } = part;
  return {
    apiVersion: apiVersionOf(POD),
    kind: POD.kind,
    metadata: {
      name: part.name,
      ...(namespace === undefined ? {} : { namespace }),
      labels: {
        ...textMembers(metadata.labels),
        ...(manualSelector ? {} : jobLabels(job)),
        ...(index === undefined ? {} : { [COMPLETION_INDEX_KEY]: `${index}` }),
        [MANAGED_LABEL]: MANAGED_LABEL_VALUE,
      },
      annotations: { ...textMembers(metadata.annotations), ...annotationsOf(uid, part) },
      ownerReferences: [controllerReference(job)],
      finalizers: [...finalizers.filter((one) => one !== TRACKING_FINALIZER), TRACKING_FINALIZER],
    },
    spec: index === undefined ? spec : indexedSpec(spec, `${name}-${index}`),
  };
}
