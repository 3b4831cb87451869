/** Which failures of a pod its Job retries. */

import type { StrategyMode, TEMPLATE_FIELDS } from '#backups/api/resources.ts';
import { RETRY_INTERRUPTIONS_ANNOTATION } from '#backups/driver/resources.ts';
import { DEFAULT_BACKOFF_LIMIT } from '#backups/driver/strategy.ts';
import type { JsonObject } from '#core/object/object.ts';
import { textAt, textMember } from '#core/object/value-at.ts';
import { containersOf } from './pod-settings.ts';

export type TemplateField = (typeof TEMPLATE_FIELDS)[StrategyMode];

/** The exit codes after SIGKILL and SIGTERM. */
const KILLED = [137, 143];
/** containerd's exit code after a restart of the node. Programs use it too, so only a test is repeated for it. */
const LOST = 255;

/** The first rule that matches decides, so an evicted pod's exit code does not matter. */
const COUNT_EVICTIONS = {
  action: 'Count',
  onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }],
};

/** A rule names its container, because the exit code of an injected sidecar says nothing about the work. */
function failUnless(containerName: string, values: readonly number[]): JsonObject {
  return { action: 'FailJob', onExitCodes: { containerName, operator: 'NotIn', values } };
}

/** After a failure other than a kill, a retry would repeat the harm or the refusal. */
function restoreRules(containers: readonly (string | undefined)[]): readonly JsonObject[] {
  if (!containers.includes('restore')) return [];
  const present = ['download', 'restore'].filter((name) => containers.includes(name));
  return present.map((name) => failUnless(name, KILLED));
}

function retriesInterruptions(template: JsonObject): boolean {
  return textAt(template, 'metadata', 'annotations', RETRY_INTERRUPTIONS_ANNOTATION) === 'true';
}

/** Only tests and restores have rules, because a Job with any rule never replaces the pod of a lost node. */
function failureRules(field: TemplateField, template: JsonObject): readonly JsonObject[] {
  if (textMember(template.spec, 'restartPolicy') !== 'Never') return [];
  const containers = containersOf(template).map((one) => textMember(one, 'name'));
  const evictions = retriesInterruptions(template) ? [COUNT_EVICTIONS] : [];
  if (field === 'restoreTemplate') return [...evictions, ...restoreRules(containers)];
  const isTest = field === 'verifyTemplate' && containers.includes('verify');
  if (!isTest || !retriesInterruptions(template)) return [];
  return [...evictions, failUnless('verify', [...KILLED, LOST])];
}

/**
 * Returns the fields of a Job's spec that control retries. A strategy asks for all retries with its own `backoffLimit`.
 * The API server fills in the default, so that value is no request.
 */
export function retryFields(field: TemplateField, template: JsonObject, backoffLimit: number): JsonObject {
  const rules = backoffLimit === DEFAULT_BACKOFF_LIMIT ? failureRules(field, template) : [];
  // An interrupted restore puts the old data back, so its replacement must wait for it.
  const isExclusive = field === 'restoreTemplate' && retriesInterruptions(template);
  return {
    ...(rules.length > 0 && { podFailurePolicy: { rules } }),
    ...(isExclusive && { podReplacementPolicy: 'Failed' }),
  };
}
