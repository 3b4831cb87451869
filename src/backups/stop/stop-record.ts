/**
 * The record that `restore` keeps on a workload while it has stopped it. It outlives the command, so that `status` and a
 * later command know how many replicas to start, and whether the data is whole.
 */

import * as z from 'zod/mini';
import { FIELD_MANAGER } from '#core/kind/writer.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { listed } from '#core/text/plural.ts';
import type { RestoreOutcome } from '#kubernetes/pods/pod-report.ts';
import { replicaManagers, replicasOf } from './workload.ts';

/** The key of the annotation with the record, and of the label by which such workloads are listed. */
export const STOPPED_KEY = 'minutehand.dev/stopped';

/** The restore of one Plan's data. */
const RecordedPart = z.object({
  plan: z.string(),
  backup: z.string(),
  /** As for `--target`. Set if it is not the Backup's application. */
  target: z.optional(z.string()),
  parameters: z.optional(z.record(z.string(), z.string())),
  /** The RestoreJobs that were requested for it, oldest first. */
  jobs: z.array(z.string()),
});
export type RecordedPart = z.infer<typeof RecordedPart>;

/** It has no parts until the first RestoreJob is requested. */
const StopRecord = z.object({ replicas: z.int().check(z.minimum(1)), parts: z.array(RecordedPart) });
export type StopRecord = z.infer<typeof StopRecord>;

/**
 * Undefined unless `restore` has stopped the workload. `kubectl scale` leaves the record behind, but takes the replicas
 * from Minutehand's field manager, so a later stop by the user is not mistaken for that of the restore.
 */
export function stopRecordOf(workload: KubeObject): StopRecord | undefined {
  if (replicasOf(workload) > 0 || replicaManagers(workload)?.includes(FIELD_MANAGER) === false)
    return undefined;
  return StopRecord.safeParse(parseJson(workload.metadata.annotations?.[STOPPED_KEY] ?? '')).data;
}

/** The metadata of a merge patch that stores a record, or removes it. */
export function recordMetadata(record: StopRecord | undefined): JsonObject {
  return {
    labels: { [STOPPED_KEY]: record ? 'true' : null },
    annotations: { [STOPPED_KEY]: record ? canonicalJson(record) : null },
  };
}

/** A RestoreJob that is not in the map was deleted, so it may have changed anything. */
export type JobOutcomes = ReadonlyMap<string, RestoreOutcome | 'unfinished'>;

/** An attempt that has changed nothing leaves the state of the one before it. */
function stateOf({ jobs }: RecordedPart, outcomes: JobOutcomes): RestoreOutcome | 'unfinished' {
  const states = jobs.map((name) => outcomes.get(name) ?? 'partly-changed');
  return states.findLast((one) => one !== 'unchanged') ?? 'unchanged';
}

export interface Progress {
  /** The workloads may start unless it is `mixed` or `unfinished`. */
  readonly data: 'unchanged' | 'restored' | 'mixed' | 'unfinished';
  /** The same as a clause, such as "no data was changed". */
  readonly text: string;
  /** The parts that still need a RestoreJob. */
  readonly unrestored: readonly RecordedPart[];
}

export function progressOf(parts: readonly RecordedPart[], outcomes: JobOutcomes): Progress {
  const inState = (...states: readonly string[]): readonly RecordedPart[] =>
    parts.filter((one) => states.includes(stateOf(one, outcomes)));
  const plans = (some: readonly RecordedPart[]): string =>
    `the data of ${listed(some.map(({ plan }) => `Plan ${plan}`))}`;
  const unrestored = inState('unchanged', 'partly-changed');
  const open = parts.flatMap(({ jobs }) => jobs).find((name) => outcomes.get(name) === 'unfinished');
  if (open !== undefined)
    return { data: 'unfinished', text: `RestoreJob ${open} has not finished`, unrestored };
  if (inState('unchanged').length === parts.length)
    return { data: 'unchanged', text: 'no data was changed', unrestored };
  if (unrestored.length === 0) return { data: 'restored', text: 'its data is restored', unrestored };
  const damaged = inState('partly-changed');
  const text =
    damaged.length > 0
      ? `${plans(damaged)} may be partly changed`
      : `${plans(inState('restored'))} is restored, but ${plans(unrestored)} is not`;
  return { data: 'mixed', text, unrestored };
}

export interface PartIdentity extends Pick<RecordedPart, 'plan' | 'target'> {
  /** The other Plans with the same data. */
  readonly twins: readonly string[];
}

export function isSamePart(recorded: RecordedPart, { plan, twins, target }: PartIdentity): boolean {
  return [plan, ...twins].includes(recorded.plan) && recorded.target === target;
}

/** Adds a part, which takes over the attempts that were recorded for the same data. */
export function withPart(
  parts: readonly RecordedPart[],
  part: RecordedPart,
  twins: readonly string[] = [],
): readonly RecordedPart[] {
  const same = parts.filter((one) => isSamePart(one, { ...part, twins }));
  const jobs = [...new Set([...same, part].flatMap((one) => one.jobs))];
  return [...parts.filter((one) => !same.includes(one)), { ...part, jobs }];
}

/** The arguments of `minutehand` for the fewest commands that restore these parts. */
export function restoreArguments(
  parts: readonly Pick<RecordedPart, 'backup' | 'target' | 'parameters'>[],
): readonly (readonly string[])[] {
  const alike = Map.groupBy(parts, ({ target, parameters = {} }) => canonicalJson({ target, parameters }));
  return [...alike.values()].map((some) => [
    'restore',
    ...some.map(({ backup }) => `backup/${backup}`),
    ...Object.entries(some[0]?.parameters ?? {}).flatMap((pair) => ['--parameter', pair.join('=')]),
    ...(some[0]?.target ? ['--target', some[0].target] : []),
  ]);
}
