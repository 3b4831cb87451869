import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { type Instant, parseInstant } from '#core/time/instant.ts';
import { MANAGED_BY } from '#kubernetes/api/managed-by.ts';
import { evaluateJob } from '#schedules/managed-job/evaluate.ts';
import type { JobEvaluation } from '#schedules/managed-job/evaluation.ts';
import { jobOf, podsOf } from './case-objects.ts';
import type { CaseRow, PodRow } from './case-row.ts';
import { type ByVerb, byVerb } from './support/by-verb.ts';

export function at(time: string): Instant {
  const read = parseInstant(time);
  if (read === undefined) throw new Error(`${time} is no time`);
  return read;
}

/** Evaluates a case as the controller `managedBy`, by default the built-in one. */
export function evaluateRow(row: CaseRow, managedBy?: string): ByVerb {
  const settings = { managedBy: managedBy ?? 'kubernetes.io/job-controller' };
  const job = jobOf(row, managedBy);
  return byVerb(evaluateJob({ job, pods: podsOf(row), now: at(row.now), ...settings }));
}

/** The input for a pass at 08:00 over a managed Job that started at 07:30. */
export interface JobCase {
  readonly spec: JsonObject;
  readonly pods?: readonly PodRow[];
  /** Merged into a status that has a startTime. */
  readonly status?: JsonObject;
  readonly backoff?: string;
  readonly deleting?: boolean;
  /** Edits each pod after it is built from its row. */
  readonly pod?: (pod: KubeObject) => KubeObject;
}

const NOW = '2026-10-28T08:00:00Z';
const STARTED = '2026-10-28T07:30:00Z';

export function givenJob({ spec, status = {}, backoff, deleting }: JobCase): KubeObject {
  const row: CaseRow = {
    id: '',
    about: '',
    source: '',
    spec,
    pods: [],
    now: NOW,
    startTime: STARTED,
    expect: {},
    ...(deleting === undefined ? {} : { deleting }),
  };
  const job = jobOf(row, MANAGED_BY);
  const annotations = backoff === undefined ? {} : { 'minutehand.dev/backoff': backoff };
  return { ...job, metadata: { ...job.metadata, annotations }, status: { startTime: STARTED, ...status } };
}

export function evaluateCase(given: JobCase): ByVerb {
  const { spec, pods = [], pod = (one: KubeObject) => one } = given;
  const row: CaseRow = {
    id: '',
    about: '',
    source: '',
    spec,
    pods,
    now: NOW,
    startTime: STARTED,
    expect: {},
  };
  const evaluation = evaluateJob({
    job: givenJob(given),
    pods: podsOf(row).map(pod),
    now: at(NOW),
  });
  return byVerb(evaluation);
}

/** Formats the writes as `create 2`, `delete c`, `release c` or `status`. */
export function writes({ steps }: JobEvaluation): readonly string[] {
  return steps.map((step) => {
    if (step.verb === 'create') return `create ${step.pods.length}`;
    return 'pod' in step ? `${step.verb} ${step.pod.metadata.name}` : step.verb;
  });
}

export function names(objects: readonly KubeObject[]): readonly string[] {
  return objects.map(({ metadata }) => metadata.name);
}

export function running(name: string, more: Partial<PodRow> = {}): PodRow {
  return { name, phase: 'Running', ...more };
}

export function succeeded(name: string, more: Partial<PodRow> = {}): PodRow {
  return { name, phase: 'Succeeded', exitCode: 0, finishedAt: '2026-10-28T07:31:00Z', ...more };
}

export function failed(name: string, more: Partial<PodRow> = {}): PodRow {
  return { name, phase: 'Failed', exitCode: 1, finishedAt: '2026-10-28T07:31:00Z', ...more };
}
