import { type Mask, maskSecrets, maskText, newMask } from '#core/mask/mask.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject, KubeObject, Metadata } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';

/** Redacts secrets. Use one instance per capture, so that equal values stay equal. */
export interface Redactor {
  readonly object: (object: KubeObject) => KubeObject;
  readonly diagnostic: (diagnostic: Diagnostic) => Diagnostic;
  readonly text: (text: string) => string;
  /** The number of distinct redacted values. */
  readonly count: () => number;
}

const PRIVATE_KEY = /-----BEGIN /;

/**
 * Builds the placeholder for a secret. It looks like a JWT, so a plan of the capture masks and numbers the
 * same values as the original plan.
 */
function standIn(number: number, value: string): string {
  // Keep the quotes around an assigned value.
  const quote = PRIVATE_KEY.test(value) ? '' : (/^(["']).*\1$/s.exec(value)?.[1] ?? '');
  return `${quote}eyJmasked-${number}.x.x${quote}`;
}

/** Name fields are not redacted, because references depend on them. */
const NAME_MEMBER = /(?:^|[a-z])(?:name|namespace|uid)$/i;
/** Labels and selectors are not redacted either. */
const SELECTING = new Set(['labels', 'matchLabels', 'matchExpressions', 'nodeSelector', 'ownerReferences']);

function collectNames(value: unknown, names: Set<string>, isNamed: (member: string) => boolean): void {
  const visit = (key: string, member: unknown): void => {
    if (typeof member === 'object') collectNames(member, names, SELECTING.has(key) ? () => true : isNamed);
    else if (typeof member === 'string' && isNamed(key)) names.add(member);
  };
  if (Array.isArray(value)) for (const item of value) visit('', item);
  else if (isObject(value)) for (const key of Object.keys(value)) visit(key, value[key]);
}

const DATA = /^\s*[[{]/;

function isData(text: string): boolean {
  return typeof parseJson(text) === 'object';
}

/** A string that contains JSON must remain valid JSON, because decisions read it. */
function repaired(value: Json, redacted: Json, mask: Mask): Json {
  if (typeof value === 'string' && typeof redacted === 'string') {
    // A fully masked value stays masked.
    if (value === redacted || !DATA.test(redacted) || !isData(value) || isData(redacted)) return redacted;
    return JSON.stringify(redact(JSON.parse(value), mask));
  }
  if (Array.isArray(value) && Array.isArray(redacted)) {
    return value.map((item: Json, index) => repaired(item, redacted[index] ?? null, mask));
  }
  if (!isObject(value) || !isObject(redacted)) return redacted;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, repaired(item, redacted[key] ?? null, mask)]),
  );
}

function redact(value: Json, mask: Mask): Json {
  return repaired(value, maskSecrets(value, mask), mask);
}

/** Only annotations are redacted. Other metadata is needed to identify objects. */
function redactMetadata({ annotations, ...metadata }: Metadata, mask: Mask): Metadata {
  if (annotations === undefined) return metadata;
  return { ...metadata, annotations: redact(annotations, mask) as typeof annotations };
}

function redactObject({ apiVersion, kind, metadata, ...rest }: KubeObject, mask: Mask): KubeObject {
  // The fields other than metadata are plain JSON, so the cast is safe.
  const members = Object.entries(rest).filter(([, value]) => value !== undefined);
  const redacted = redact(Object.fromEntries(members) as JsonObject, mask) as JsonObject;
  return { ...redacted, apiVersion, kind, metadata: redactMetadata(metadata, mask) };
}

/** Matches each password as a word of a command line, or as a whole value. */
function wordPattern(passwords: readonly string[]): RegExp | undefined {
  if (passwords.length === 0) return undefined;
  const words = passwords.map(RegExp.escape).join('|');
  return new RegExp(String.raw`(?<![^\s"'=>])(?<secret>${words})(?![^\s"';&|])`, 'g');
}

/**
 * @param objects all captured objects; their names and references are not treated as secrets
 * @param passwords values that are masked wherever they appear, unless they are also a name
 * @param removeInputs leaves out more of an object, after its secrets have been masked
 */
export function newRedactor(
  objects: readonly KubeObject[],
  passwords: readonly string[] = [],
  removeInputs: (object: KubeObject) => KubeObject = (object) => object,
): Redactor {
  const names = new Set<string>();
  for (const object of objects) collectNames(object, names, (member) => NAME_MEMBER.test(member));
  const mask = newMask({
    standIn,
    known: wordPattern(passwords.filter((one) => one !== '' && !names.has(one))),
    isName: (word) => word.split('/').every((part) => names.has(part)),
    isKept: (member) => SELECTING.has(member),
  });
  const text = (value: string): string => maskText(value, mask);
  return {
    object: (object) => removeInputs(redactObject(object, mask)),
    diagnostic: ({ what, why, fix, ...rest }) => ({
      ...rest,
      what: text(what),
      ...(why === undefined ? {} : { why: text(why) }),
      ...(fix === undefined ? {} : { fix: text(fix) }),
    }),
    text,
    count: () => mask.seen.size,
  };
}
