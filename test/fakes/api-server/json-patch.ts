import { isObject, sameValue } from '#core/object/canonical.ts';
import { failure, RequestRejected } from '#test/fakes/api-server/answer.ts';

/** The API server gives this same response for every failed patch operation. */
function unprocessable(): never {
  throw new RequestRejected(
    failure({
      code: 422,
      reason: 'Invalid',
      message: 'the server rejected our request due to an error in our request',
      details: {},
    }),
  );
}

/** Splits a JSON Pointer (RFC 6901). */
function stepsOf(pointer: unknown): readonly string[] {
  if (typeof pointer !== 'string') return unprocessable();
  return pointer
    .split('/')
    .slice(1)
    .map((step) => step.replace(/~1/g, '/').replace(/~0/g, '~'));
}

type Change = (value: unknown) => unknown;

/** A copy of the value with the change applied at the path. Inherited properties are ignored. */
function changedAt(value: unknown, [step, ...rest]: readonly string[], change: Change): unknown {
  if (step === undefined) return change(value);
  if (!isObject(value)) return unprocessable();
  const entries = new Map<string, unknown>(Object.entries(value));
  if (rest.length > 0 && !entries.has(step)) return unprocessable();
  const changed = changedAt(entries.get(step), rest, change);
  if (changed === undefined) entries.delete(step);
  else entries.set(step, changed);
  return Object.fromEntries(entries);
}

function applied(value: unknown, operation: unknown): unknown {
  if (!isObject(operation)) return unprocessable();
  const { op, path, value: given } = operation;
  const steps = stepsOf(path);
  switch (op) {
    case 'test':
      changedAt(value, steps, (found) => (sameValue(found, given) ? found : unprocessable()));
      return value;
    case 'add':
      return changedAt(value, steps, () => given);
    case 'remove':
      return changedAt(value, steps, (found) => (found === undefined ? unprocessable() : undefined));
    case 'replace':
      return changedAt(value, steps, (found) => (found === undefined ? unprocessable() : given));
    default:
      return unprocessable();
  }
}

/** Applies a JSON Patch (RFC 6902) to object members. Lists can only be replaced as a whole. */
export function jsonPatched(target: unknown, patch: unknown): unknown {
  if (!Array.isArray(patch)) return unprocessable();
  return patch.reduce<unknown>(applied, target);
}
