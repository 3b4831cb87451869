import { isObject } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';

import { badRequest, RequestRejected } from '#test/fakes/api-server/answer.ts';
import type { ServedKind } from '#test/fakes/api-server/options.ts';

/** The selectable fields of built-in types, in addition to name and namespace. */
const SELECTABLE: Readonly<Record<string, readonly string[]>> = {
  'events.k8s.io/Event': ['reason', 'type', 'reportingController', 'regarding.name', 'regarding.namespace'],
  'batch/Job': ['status.successful'],
};

function valueAt(object: KubeObject, path: string): string {
  // A Job without `status.succeeded` counts as 0.
  if (path === 'status.successful') return valueAt(object, 'status.succeeded') || '0';
  const value = path
    .split('.')
    .reduce<unknown>((at, step) => (isObject(at) && Object.hasOwn(at, step) ? at[step] : undefined), object);
  return value === undefined ? '' : String(value);
}

type Term = readonly [path: string, value: string, isEqual: boolean];

function termOf(text: string): Term {
  const [, path = '', operator = '', value = ''] = /^([^=!]+)(!=|==?)(.*)$/.exec(text) ?? [];
  if (path === '') throw new RequestRejected(badRequest(`invalid field selector: ${text}`));
  return [path, value, operator !== '!='];
}

/** Parses comma-separated comparisons, and rejects a field that the type cannot select by. */
export function selectorOf(kind: ServedKind, text: string): (object: KubeObject) => boolean {
  const { type, selectableFields = [] } = kind;
  const own = SELECTABLE[`${type.group}/${type.kind}`] ?? [];
  const offered = new Set(['metadata.name', 'metadata.namespace', ...own]);
  for (const path of selectableFields) offered.add(path.replace(/^\./, ''));
  const terms = text === '' ? [] : text.split(',').map(termOf);
  const unknown = terms.find(([path]) => !offered.has(path));
  if (unknown !== undefined) {
    throw new RequestRejected(badRequest(`field label not supported: ${unknown[0]}`));
  }
  return (object) => terms.every(([path, value, isEqual]) => (valueAt(object, path) === value) === isEqual);
}
