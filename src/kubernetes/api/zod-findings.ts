import type * as z from 'zod/mini';
import type { Finding } from '#core/kind/kind.ts';
import { withoutNulls } from '#core/object/nulls.ts';
import type { FieldPath, Json, KubeObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { pathText } from './issue.ts';
import { shownValue, typeName } from './shown-value.ts';

const TYPE_WORDS: Readonly<Record<string, string>> = {
  boolean: 'true or false, unquoted',
  string: 'a string',
  number: 'a number',
  int: 'a whole number',
  object: 'an object',
  record: 'an object',
  array: 'a list',
};

/** Whether the message is custom. zod's default messages depend on the loaded locale. */
function isOurs(message: string): boolean {
  return !message.startsWith('Invalid input');
}

/** A schema's custom message describes the expected value. */
function wantedText({ message, expected }: z.core.$ZodIssueInvalidType): string {
  return isOurs(message) ? message : (TYPE_WORDS[expected] ?? expected);
}

function describe(
  issue: z.core.$ZodIssue,
  path: FieldPath,
  value: Json | undefined,
): Pick<Finding, 'what' | 'fix'> {
  const field = pathText(path);
  const found = value === undefined ? 'nothing' : shownValue(value, path);
  switch (issue.code) {
    case 'invalid_type': {
      const wanted = wantedText(issue);
      if (value === undefined) return { what: `${field} is required`, fix: `set it to ${wanted}` };
      return { what: `${field} is ${typeName(value)}, ${found}`, fix: `use ${wanted}` };
    }
    case 'invalid_value':
      return { what: `${field} is ${found}`, fix: `use one of ${issue.values.map(String).join(', ')}` };
    case 'too_small':
      if (issue.origin === 'string' || issue.origin === 'array') return { what: `${field} is empty` };
      return { what: `${field} is ${found}`, fix: `use ${issue.minimum} or more` };
    case 'too_big':
      if (issue.origin === 'string')
        return { what: `${field} is too long`, fix: `use ${issue.maximum} characters or less` };
      if (issue.origin === 'array')
        return { what: `${field} is too long`, fix: `keep ${issue.maximum} entries or less` };
      return { what: `${field} is ${found}`, fix: `use ${issue.maximum} or less` };
    default:
      return {
        what: isOurs(issue.message)
          ? `${field} ${issue.message}`
          : `${field} is ${found}, which is not allowed here`,
      };
  }
}

/** Converts zod issues to findings. `prefix` is the path of the parsed value. */
export function zodFindings(issues: readonly z.core.$ZodIssue[], root: Json, prefix: FieldPath): Finding[] {
  return issues.map((issue) => {
    const own = issue.path.map((key) => (typeof key === 'symbol' ? String(key) : key));
    const path = [...prefix, ...own];
    const text = describe(issue, path, valueAt(root, own));
    return { code: 'InvalidField', severity: 'error', path, ...text };
  });
}

export type ParsedSpec<Spec> = { readonly spec: Spec | undefined; readonly findings: readonly Finding[] };

/** Parses an object's spec without its null members, which the API server drops. An invalid spec is undefined. */
export function parseSpec<Spec>(schema: z.ZodMiniType<Spec>, object: KubeObject): ParsedSpec<Spec> {
  const value = withoutNulls(object.spec ?? {});
  const { data: spec, error } = schema.safeParse(value);
  return { spec, findings: error ? zodFindings(error.issues, value, ['spec']) : [] };
}
