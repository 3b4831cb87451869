/**
 * Leaves out the inputs of containers: the values of their variables, the words of their commands, and the paths of
 * their HTTP probes and hooks. Any of them can be a secret.
 */

import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';

const LEFT_OUT = '(left out)';
/** Such as the command line that kubectl records, and the commands of Vault's injector. */
const ANNOTATED_COMMAND = /\/.*(change-cause|command)/;

/** Keeps the type and an empty text, because they decide whether a template is valid. */
function blank(value: Json): Json {
  if (typeof value === 'string') return value && LEFT_OUT;
  if (typeof value === 'number') return 0;
  if (Array.isArray(value)) return value.map(blank);
  return isObject(value)
    ? Object.fromEntries(Object.values(value).map((one, at) => [at, blank(one)]))
    : value;
}

function isInput(key: string, holder: JsonObject): boolean {
  if (key === 'env') return !Array.isArray(holder[key]) || !holder[key].every(isObject);
  return (
    ANNOTATED_COMMAND.test(key) ||
    key === 'args' ||
    key === 'command' ||
    (key === 'value' && 'name' in holder) ||
    (key === 'path' && 'port' in holder)
  );
}

/** A deployment tool may keep a copy of the whole object in an annotation, as kapp does. */
function withoutCopiedInputs(text: string): string {
  const copy = text.startsWith('{') ? parseJson(text) : undefined;
  return isObject(copy) && 'spec' in copy ? JSON.stringify(withoutInputs(copy)) : text;
}

export function withoutInputs(value: Json): Json {
  if (typeof value === 'string') return withoutCopiedInputs(value);
  if (Array.isArray(value)) return value.map(withoutInputs);
  if (!isObject(value)) return value;
  const members = Object.entries(value).filter(([, member]) => member !== undefined);
  return Object.fromEntries(
    members.map(([key, member]) => [key, isInput(key, value) ? blank(member) : withoutInputs(member)]),
  );
}
