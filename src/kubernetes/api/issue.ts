import type { Finding } from '#core/kind/kind.ts';
import type { FieldPath, Json } from '#core/object/object.ts';
import { escapeForMessage, shownValue, typeName } from './shown-value.ts';

type IssueKind = keyof typeof HEADS;

/** A violation of a Kubernetes API validation rule. */
export interface Issue {
  readonly path: FieldPath;
  /** The message without the path, in the API server's wording if possible. */
  readonly message: string;
  readonly fix?: string;
  readonly kind: IssueKind;
}

/** An issue without a path. */
export interface FieldProblem {
  readonly kind: IssueKind;
  /** Omitted if the API server omits it. */
  readonly value?: Json;
  readonly detail?: string;
  readonly fix?: string;
}

/** The prefixes of apimachinery's field errors. */
const HEADS = {
  required: 'Required value',
  invalid: 'Invalid value',
  unsupported: 'Unsupported value',
  forbidden: 'Forbidden',
  tooLong: 'Too long',
  tooMany: 'Too many',
  duplicate: 'Duplicate value',
  type: 'Invalid value',
};

const PLAIN_KEY = /^[A-Za-z_][A-Za-z0-9_-]*$/;

/** A path as the API writes it, for example `spec.containers[0].env` or `metadata.labels[a.b/c]`. */
export function pathText(path: FieldPath): string {
  let text = '';
  for (const key of path) {
    if (typeof key === 'number') text += `[${key}]`;
    else if (!PLAIN_KEY.test(key)) text += `[${escapeForMessage(key)}]`;
    else text += text === '' ? key : `.${key}`;
  }
  return text;
}

/** Formats `Prefix: value: detail`, hiding values that may be credentials. */
export function issueAt(path: FieldPath, fault: FieldProblem): Issue {
  const parts = [HEADS[fault.kind]];
  if (fault.value !== undefined) parts.push(shownValue(fault.value, path));
  if (fault.kind === 'type') parts.push(`${pathText(path)} ${fault.detail ?? ''}`);
  else if (fault.detail !== undefined && fault.detail !== '') parts.push(fault.detail);
  const issue = { path, message: parts.join(': '), kind: fault.kind };
  return fault.fix === undefined ? issue : { ...issue, fix: fault.fix };
}

/**
 * Describes a value of the wrong type.
 * @param expected a type with its article, such as 'a string'
 */
export function wrongType(value: Json, expected: string): FieldProblem {
  const fault = { kind: 'type', value, detail: `must be ${expected}, not ${typeName(value)}` } as const;
  if (expected !== 'a string') return fault;
  if (typeof value === 'number') return { ...fault, fix: 'put the value in quotes' };
  return typeof value === 'boolean' ? { ...fault, fix: `put "${value}" in quotes` } : fault;
}

/**
 * Describes an unsupported enum value.
 * @param supported the values, in the order in which the API server lists them
 */
export function unsupported(value: Json, supported: readonly string[]): FieldProblem {
  const list = supported.map((one) => `"${one}"`).join(', ');
  return { kind: 'unsupported', value, detail: `supported values: ${list}` };
}

export function tooMany(count: number, limit: number): FieldProblem {
  return { kind: 'tooMany', value: count, detail: `must have at most ${limit} items` };
}

export function tooLong(limit: number): FieldProblem {
  return { kind: 'tooLong', detail: `may not be more than ${limit} bytes` };
}

export function invalidField(path: FieldPath, what: string, fix?: string): Finding {
  return { code: 'InvalidField', severity: 'error', path, what, ...(fix === undefined ? {} : { fix }) };
}

export function issueFinding({ path, message, fix }: Issue): Finding {
  return invalidField(path, `${pathText(path)}: ${message}`, fix);
}
