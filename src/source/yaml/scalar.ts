import type { Fault } from '#source/text/problem.ts';
import { coreSchemaValue, type PlainScalarValue, resolveCoreScalar, resolveKubectlScalar } from './plain.ts';

/** Manifests use kubectl's scalar rules. Other files use the YAML 1.2 core schema. */
export type ScalarRules = 'kubectl' | 'core';

export interface ScalarProblem extends Fault {
  readonly type: 'fault';
}

export type ScalarParseResult =
  PlainScalarValue | { readonly type: 'text'; readonly value: string } | ScalarProblem;

/** A scalar after the parser undid quotes and folding. */
export interface RawScalar {
  readonly text: string;
  readonly plain: boolean;
  /** The resolved tag, such as `tag:yaml.org,2002:int` or `!`. */
  readonly tag?: string | undefined;
}

const CORE = 'tag:yaml.org,2002:';
const DATE = /^\d{4}-\d{1,2}-\d{1,2}/;

function shownTag(tag: string): string {
  return tag.startsWith(CORE) ? `!!${tag.slice(CORE.length)}` : tag;
}

export function unknownTagProblem(tag: string): ScalarProblem {
  return {
    type: 'fault',
    code: 'UnknownTag',
    what: `the tag \`${shownTag(tag)}\` is not known`,
    why: 'kubectl would drop the tag and read the value as a string',
    fix: 'remove the tag and write the value itself',
  };
}

function mismatch(text: string, tag: string): ScalarProblem {
  return {
    type: 'fault',
    code: 'InvalidYaml',
    what: `\`${text}\` is not a value of the tag \`${shownTag(tag)}\``,
    why: 'kubectl rejects a value that does not match its tag',
    fix: 'remove the tag, or write a value of that type',
  };
}

function readBinary(text: string, tag: string): ScalarParseResult {
  const packed = text.replace(/[ \r\n\t]/g, '');
  const bytes = Buffer.from(packed, 'base64');
  if (bytes.toString('base64') !== packed) return mismatch(text, tag);
  const value = bytes.toString('utf8');
  return Buffer.from(value, 'utf8').equals(bytes) ? { type: 'text', value } : mismatch(text, tag);
}

const PLAIN: Readonly<Record<ScalarRules, typeof resolveKubectlScalar>> = {
  kubectl: resolveKubectlScalar,
  core: resolveCoreScalar,
};

function readTyped(text: string, tag: string): ScalarParseResult {
  const reading = resolveKubectlScalar(text);
  const type = reading?.type === 'int' && tag === `${CORE}float` ? 'float' : reading?.type;
  return reading !== undefined && tag === `${CORE}${type}` ? reading : mismatch(text, tag);
}

function readTagged(text: string, tag: string): ScalarParseResult {
  switch (tag) {
    case '!':
    case `${CORE}str`:
      return { type: 'text', value: text };
    case `${CORE}null`:
    case `${CORE}bool`:
    case `${CORE}int`:
    case `${CORE}float`:
      return readTyped(text, tag);
    case `${CORE}timestamp`:
      return DATE.test(text) ? { type: 'text', value: text } : mismatch(text, tag);
    case `${CORE}binary`:
      return readBinary(text, tag);
    default:
      return unknownTagProblem(tag);
  }
}

/** A scalar with or without quotes and tag; kubectl's rules are those of go-yaml v2 (decode.go and resolve.go). */
export function readScalar({ text, plain, tag }: RawScalar, rules: ScalarRules): ScalarParseResult {
  const reading: ScalarParseResult | undefined =
    tag === undefined ? (plain ? PLAIN[rules](text) : undefined) : readTagged(text, tag);
  if (reading !== undefined && reading.type !== 'text') return reading;
  const value = reading?.value ?? text;
  if (value.isWellFormed()) return { type: 'text', value };
  const what = `${JSON.stringify(value)} contains half of a surrogate pair`;
  return { type: 'fault', code: 'InvalidYaml', what, fix: 'use the character itself, or both halves' };
}

/** Whether a YAML 1.2 parser would read the scalar differently. */
export function isAmbiguous({ text, plain, tag }: RawScalar, reading: ScalarParseResult): boolean {
  if (!plain || tag !== undefined || reading.type === 'text' || reading.type === 'fault') return false;
  return !Object.is(coreSchemaValue(text), reading.value);
}
