/** Gives one manual Job other variables or arguments than its CronJob's. */

import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { itemsAt, objectAt, textMember } from '#core/object/value-at.ts';
import { markAsChanged, type RunChange, type RunChangeResult } from '#core/run/changed-run.ts';
import { listed } from '#core/text/plural.ts';
import { WEEK } from '#core/time/units.ts';
import { shellKeepsArguments } from '#kubernetes/api/command-mistakes.ts';

/** A changed run gets a time to live, because no history limit deletes a Job that its CronJob does not control. */
const TTL_SECONDS = WEEK;
const CONTAINER_LISTS = ['initContainers', 'containers'];

function nameOf(item: Json): string {
  return textMember(item, 'name') ?? '';
}

/** Returns the container, or the problem. An init container is changed only if it is named. */
function chooseContainer(pod: JsonObject, name: string | undefined): JsonObject | string {
  const all = CONTAINER_LISTS.flatMap((list) => itemsAt(pod, list));
  const candidates =
    name === undefined ? itemsAt(pod, 'containers') : all.filter((one) => nameOf(one) === name);
  const [chosen] = candidates;
  if (candidates.length === 1 && isObject(chosen)) return chosen;
  const problem = name === undefined ? 'its pod has several containers' : `its pod has no container ${name}`;
  return `${problem}: choose one of ${listed(all.map(nameOf), all.length)} with \`container\``;
}

/**
 * Replaces or adds one variable. Kubernetes expands `$(NAME)` in a value only if `NAME` is earlier in the list, so a
 * new variable goes before its first use.
 */
function withVariable(env: readonly Json[], [name, value]: readonly [string, string]): readonly Json[] {
  const variable = { name, value };
  if (env.some((one) => nameOf(one) === name))
    return env.map((one) => (nameOf(one) === name ? variable : one));
  const firstUse = env.findIndex((one) => textMember(one, 'value')?.includes(`$(${name})`));
  return env.toSpliced(firstUse < 0 ? env.length : firstUse, 0, variable);
}

function changedContainer(container: JsonObject, { env = {}, args }: RunChange): JsonObject {
  const variables = Object.entries(env).reduce(withVariable, itemsAt(container, 'env'));
  return { ...container, ...(variables.length > 0 && { env: variables }), ...(args && { args }) };
}

/** Replaces the container `before` with `after`, in whichever list has it. */
function withContainer(pod: JsonObject, before: JsonObject, after: JsonObject): JsonObject {
  const list = CONTAINER_LISTS.find((one) => itemsAt(pod, one).includes(before)) ?? '';
  return { ...pod, [list]: itemsAt(pod, list).map((one) => (one === before ? after : one)) };
}

export function changeRun(job: KubeObject, change: RunChange): RunChangeResult {
  const jobSpec = isObject(job.spec) ? job.spec : {};
  const template = objectAt(jobSpec, 'template');
  const pod = objectAt(template, 'spec');
  const container = chooseContainer(pod, change.container);
  if (typeof container === 'string') return { ok: false, problem: container };
  if (change.args !== undefined && shellKeepsArguments(container)) {
    const what = `its container ${nameOf(container)} runs a script with a shell's -c, which would not get \`args\``;
    return { ok: false, problem: `${what}: let the script read a variable, and set that with \`env\`` };
  }
  const spec = {
    ...jobSpec,
    ttlSecondsAfterFinished: jobSpec.ttlSecondsAfterFinished ?? TTL_SECONDS,
    template: { ...template, spec: withContainer(pod, container, changedContainer(container, change)) },
  };
  return { ok: true, run: markAsChanged({ ...job, spec }) };
}
