import type { KubeObject } from '#core/object/object.ts';
import { apiVersionOf, type ResourceType } from '#core/object/resource.ts';

const MAX_NAME = 253;
const MAX_NAMESPACE = 63;
// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is looked for
const FORBIDDEN = /[/%\u0000-\u001f\u007f]/;

/** Checks the API server's path segment rules, which apply to all kinds. */
function segmentProblem(what: string, text: string, max: number): string | undefined {
  if (text === '') return `The ${what} is empty.`;
  if (text.length > max)
    return `The ${what} ${text.slice(0, 20)}… has ${text.length} characters; the maximum is ${max}.`;
  if (text === '.' || text === '..') return `The ${what} "${text}" is not allowed.`;
  if (FORBIDDEN.test(text))
    return `The ${what} ${JSON.stringify(text)} contains a slash, a percent sign or a control character.`;
  return undefined;
}

/** Returns the reason why the object cannot be created as this type, if any. */
export function nameProblem(type: ResourceType, object: KubeObject): string | undefined {
  const { name, namespace = '' } = object.metadata;
  if (object.kind !== type.kind || object.apiVersion !== apiVersionOf(type)) {
    return `The object is a ${object.apiVersion} ${object.kind}, not a ${apiVersionOf(type)} ${type.kind}.`;
  }
  if (!type.namespaced && namespace !== '')
    return `${type.kind} is cluster-scoped, but the object has namespace "${namespace}".`;
  const problem = segmentProblem('name', name, MAX_NAME);
  if (problem !== undefined || namespace === '') return problem;
  return segmentProblem('namespace', namespace, MAX_NAMESPACE);
}
