import type { SettleInput } from '#core/kind/kind.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { itemsAt, textMember } from '#core/object/value-at.ts';
import { isFinished, type Run } from '#core/run/phase.ts';

/** An entry of `status.active`. */
export interface ActiveJobRef {
  readonly name: string;
  readonly uid: string | undefined;
  readonly entry: Json;
}

export function activeJobRefs({ status }: KubeObject): readonly ActiveJobRef[] {
  return itemsAt(status, 'active').flatMap((entry) => {
    const name = textMember(entry, 'name');
    return name === undefined ? [] : { name, uid: textMember(entry, 'uid'), entry };
  });
}

export function isListedAsActive(run: Run, tracked: readonly ActiveJobRef[]): boolean {
  const { name, uid } = run.object.metadata;
  return tracked.some((one) => one.name === name && (one.uid === undefined || one.uid === uid));
}

function reference(job: KubeObject): JsonObject {
  const { name, namespace, uid, resourceVersion } = job.metadata;
  return omitUndefined({ apiVersion: job.apiVersion, kind: job.kind, name, namespace, resourceVersion, uid });
}

function entryFor(job: KubeObject, tracked: readonly ActiveJobRef[]): Json {
  const same = tracked.find((one) => one.name === job.metadata.name && one.uid === job.metadata.uid);
  return same?.entry ?? reference(job);
}

/** The Job that this tick started or found, if any. */
export function startedJob({ decision, outcomes }: SettleInput): KubeObject | undefined {
  if (decision.state !== 'fire') return undefined;
  const outcome = outcomes.creates[0];
  return outcome?.state === 'created' || outcome?.state === 'found' ? outcome.object : undefined;
}

/** A deleted Job that is held by a finalizer still counts as active. */
function isReplaced(run: Run, { decision, outcomes }: SettleInput): boolean {
  if (decision.state !== 'fire' || (run.object.metadata.finalizers ?? []).length > 0) return false;
  const index = decision.victims.findIndex((victim) => victim.precondition.uid === run.object.metadata.uid);
  const outcome = outcomes.victims[index];
  return outcome?.state === 'deleted' || outcome?.state === 'gone';
}

/**
 * Derives `status.active` from the unfinished scheduled Jobs, which repairs a lost status write. Existing
 * entries come first.
 */
export function computeActiveJobs(cronJob: KubeObject, input: SettleInput): readonly Json[] {
  const tracked = activeJobRefs(cronJob);
  const running = input.runs.filter((run) => !run.manual && !isFinished(run) && !isReplaced(run, input));
  const position = (run: Run): number => tracked.findIndex((one) => one.name === run.object.metadata.name);
  const kept = running.filter((run) => position(run) >= 0).sort((a, b) => position(a) - position(b));
  const found = running.filter((run) => position(run) < 0).sort((a, b) => (a.slot ?? 0) - (b.slot ?? 0));
  const started = startedJob(input);
  const entries = [...kept, ...found].map((run) => entryFor(run.object, tracked));
  const known =
    started === undefined || entries.some((entry) => textMember(entry, 'name') === started.metadata.name);
  return known ? entries : [...entries, reference(started)];
}
