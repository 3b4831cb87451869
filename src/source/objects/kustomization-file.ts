import type { JsonObject } from '#core/object/object.ts';
import { PIPE_HINT } from '#core/object/piped-in.ts';
import { groupOf } from '#core/object/resource.ts';
import type { Fault } from '#source/text/problem.ts';
import { asNonEmptyString } from './object-key.ts';

/** kustomize allows a kustomization to omit apiVersion and kind. */
export function isKustomization(value: JsonObject, file: string): boolean {
  const apiVersion = asNonEmptyString(value['apiVersion']);
  if (apiVersion !== undefined) return groupOf(apiVersion) === 'kustomize.config.k8s.io';
  return value['kind'] === undefined && /(?:^|\/)kustomization\.ya?ml$|(?:^|\/)Kustomization$/.test(file);
}

export const skippedKustomizationProblem: Fault = {
  code: 'NotAnObject',
  what: 'a kustomization file, skipped',
  why: 'it configures kustomize and is not a Kubernetes object',
  fix: `to read what it builds, build it first: \`kustomize build DIR ${PIPE_HINT}\``,
};
