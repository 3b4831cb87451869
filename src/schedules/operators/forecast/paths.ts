import type { StatusMessage } from '#core/kind/forecast-kind.ts';
import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, KubeObject } from '#core/object/object.ts';
import { readTime, readTimeValue, timeOf } from '#core/object/time-field.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';
import type { Instant } from '#core/time/instant.ts';
import type { FieldTest } from './record.ts';

export interface FieldAtPath {
  readonly path: FieldPath;
  readonly value: Json;
}

/**
 * Finds the fields at a dotted path, in which `[]` walks a list or a map. The key of a label may contain dots.
 * Null and the empty string count as unset.
 */
export function fieldsAt(object: KubeObject, dotted: string | undefined): readonly FieldAtPath[] {
  if (dotted === undefined) return [];
  const descend = (fields: readonly FieldAtPath[], step: string): readonly FieldAtPath[] =>
    fields.flatMap(({ path, value: parent }) => {
      const all = Array.isArray(parent) ? [...parent.keys()] : Object.keys(isObject(parent) ? parent : {});
      return (step === '[]' ? all : [step]).flatMap((key) => {
        const value = memberAt(parent, key) ?? '';
        return value === '' ? [] : [{ path: [...path, key], value }];
      });
    });
  const steps = /^(metadata)\.(labels|annotations)\.(.+)/.exec(dotted)?.slice(1) ?? dotted.split(/\.|(?=\[)/);
  return steps.reduce(descend, [{ path: [], value: object as unknown as Json }]);
}

export function readPath(object: KubeObject, dotted: string | undefined): Json | undefined {
  return fieldsAt(object, dotted)[0]?.value;
}

export function timeAt(object: KubeObject, dotted: string | undefined): Instant | undefined {
  return timeOf(readTimeValue(readPath(object, dotted)));
}

/** Returns the value for which the first test holds. A test without `is` needs a value other than false. */
function firstMatch(object: KubeObject, tests: readonly FieldTest[] = []): Json | undefined {
  const isAmong = (value: Json | undefined, wanted: unknown): boolean => [wanted].flat().includes(value);
  return tests
    .flatMap(({ path, is, contains = '', lacks, has = {}, not = {} }) =>
      fieldsAt(object, path).filter(
        ({ value }) =>
          (is === undefined ? value !== false : isAmong(value, is)) &&
          (contains === '' || (typeof value === 'string' && value.includes(contains))) &&
          (lacks === undefined || memberAt(value, lacks) === undefined) &&
          Object.entries(has).every(([field, wanted]) => isAmong(memberAt(value, field), wanted)) &&
          !Object.entries(not).some(([field, unwanted]) => isAmong(memberAt(value, field), unwanted)),
      ),
    )
    .at(0)?.value;
}

export function matchesAnyTest(object: KubeObject, tests: readonly FieldTest[] | undefined): boolean {
  return firstMatch(object, tests) !== undefined;
}

/** Says which test holds, such as `status.phase is Stopped`. */
export function describeMatch(object: KubeObject, tests: readonly FieldTest[] = []): string | undefined {
  const test = tests.find((one) => matchesAnyTest(object, [one]));
  if (test === undefined) return undefined;
  const { path, lacks, is, contains } = test;
  return lacks === undefined ? `${path} is ${is ?? contains ?? 'set'}` : `${path} has no ${lacks}`;
}

/** Joins the values at the paths into one message. Numbers are prefixed with their field name. */
export function joinedMessage(
  object: KubeObject,
  paths: readonly string[] = [],
  harmless: readonly Json[] = [],
): string {
  const fields = paths
    .flatMap((path) => fieldsAt(object, path))
    .filter(({ value }) => value !== 0 && !harmless.includes(value));
  const texts = fields.map(({ path, value }) =>
    typeof value === 'string' ? value : `${path.at(-1)}: ${JSON.stringify(value)}`,
  );
  return [...new Set(texts)].join('; ');
}

/** Describes the first match. A condition has its own message and time, and `paths` give the message of other fields. */
export function matchMessage(
  object: KubeObject,
  tests: readonly FieldTest[] | undefined,
  paths: readonly string[] | undefined,
): StatusMessage | undefined {
  const match = firstMatch(object, tests);
  if (match === undefined) return undefined;
  const name = typeof match === 'string' ? match : (textMember(match, 'reason') ?? textMember(match, 'type'));
  const text = textMember(match, 'message') || joinedMessage(object, paths);
  const message = [...new Set([name, text])].filter(Boolean).join(': ');
  return { message, since: timeOf(readTime(match, 'lastTransitionTime')) };
}
