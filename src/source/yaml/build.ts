import {
  type Alias,
  isAlias,
  isMap,
  isScalar,
  type ParsedNode,
  type Scalar,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml';
import {
  type BuildContext,
  positionAt,
  refuse,
  reportIf,
  reportInDocument,
  tagAt,
  type YamlAnchor,
} from '#source/text/build-context.ts';
import {
  ambiguousKeyWarning,
  ambiguousValue,
  duplicateKey,
  impreciseNumber,
  invalidMergeProblem,
  lateMergeProblem,
  nonFiniteNumberProblem,
  notAKey,
  tooDeepProblem,
} from '#source/text/describe.ts';
import {
  type MappingEntries,
  type MappingEntry,
  type ParsedValue,
  parsedList,
  parsedMap,
  parsedScalar,
  withStartOffset,
} from '#source/text/parsed-value.ts';
import { NO_BREAK_SPACE_PROBLEM, templateProblem, unquotedCronProblem } from './explain-syntax-error.ts';
import { scalarToJsonKey } from './plain.ts';
import { isAmbiguous, type RawScalar, readScalar, unknownTagProblem } from './scalar.ts';

/** Explicit entries that a later merge would override. */
type OverriddenEntries = readonly (readonly [key: string, entry: MappingEntry])[];

function sourcesOf(value: ParsedValue): readonly MappingEntries[] | undefined {
  const mappings = (value.items ?? [value]).map((item) => item.entries);
  return mappings.every((entries) => entries !== undefined) ? mappings : undefined;
}

/**
 * A merge key `<<`: one mapping, or a list of them in which the earlier wins (yaml.org/type/merge.html).
 * @returns undefined when the value is neither
 */
function mergeEntries(into: MappingEntries, value: ParsedValue): OverriddenEntries | undefined {
  const sources = sourcesOf(value);
  if (sources === undefined) return undefined;
  const overridden: [string, MappingEntry][] = [];
  for (const entries of sources.toReversed()) {
    for (const [key, entry] of entries) {
      const known = into.get(key);
      if (known?.own === true) overridden.push([key, known]);
      else into.set(key, { ...entry, own: false });
    }
  }
  return overridden;
}

type Collection = YAMLMap.Parsed | YAMLSeq.Parsed;
type Pair = YAMLMap.Parsed['items'][number];

/**
 * Converts parser nodes to data. Unlike the library's conversion, it keeps positions, measures alias
 * expansion and follows kubectl's rules. `composeDocument` bounds the recursion depth.
 */
export function buildDocument(contents: ParsedNode | null, context: BuildContext): ParsedValue {
  return build(contents, context, 0, context.start);
}

function build(node: ParsedNode | null, context: BuildContext, depth: number, keyAt: number): ParsedValue {
  if (node === null) return parsedScalar(null, keyAt);
  if (isAlias(node)) return buildAlias(node, context, depth);
  const anchor: YamlAnchor = {};
  if (node.anchor !== undefined) context.anchors.set(node.anchor, anchor);
  anchor.built = isScalar(node)
    ? buildScalar(node, context, keyAt)
    : buildCollection(node, context, depth + 1);
  return anchor.built;
}

function buildCollection(node: Collection, context: BuildContext, depth: number): ParsedValue {
  const at = context.start + node.range[0];
  if (depth > context.limits.depth) return rejectTooDeep(context, at);
  const expected = isMap(node) ? 'tag:yaml.org,2002:map' : 'tag:yaml.org,2002:seq';
  if (node.tag !== undefined && node.tag !== expected)
    refuse(context, tagAt(context, at), unknownTagProblem(node.tag));
  return isMap(node) ? buildMap(node, context, depth) : buildList(node, context, depth);
}

function buildList(node: YAMLSeq.Parsed, context: BuildContext, depth: number): ParsedValue {
  const at = context.start + node.range[0];
  const items = node.items.map((item, index) => {
    context.path.push(index);
    const built = build(item, context, depth, at);
    context.path.pop();
    return built;
  });
  return parsedList(items, at);
}

function buildMap(node: YAMLMap.Parsed, context: BuildContext, depth: number): ParsedValue {
  const entries: MappingEntries = new Map();
  let mergeAt: number | undefined;
  for (const pair of node.items) {
    if (!isMergeKey(pair.key)) addPair(entries, pair, context, depth);
    else {
      if (mergeAt !== undefined) rejectDuplicateKey('<<', mergeAt, context, pair);
      mergeAt = context.start + pair.key.range[0];
      addMerge(entries, pair, context, depth);
    }
  }
  return parsedMap(entries, context.start + node.range[0]);
}

/** As in go-yaml v2 (decode.go), `<<` is a merge key only if it is unquoted or tagged `!!merge`. */
function isMergeKey(key: ParsedNode): key is Scalar.Parsed {
  if (!isScalar(key) || key.source !== '<<') return false;
  return key.tag === undefined ? key.type === 'PLAIN' : key.tag === 'tag:yaml.org,2002:merge';
}

function rejectDuplicateKey(key: string, firstAt: number, context: BuildContext, pair: Pair): void {
  const at = context.start + pair.key.range[0];
  refuse(context, at, duplicateKey(key, [context.placeAt(firstAt).line, context.placeAt(at).line]));
}

function addMerge(entries: MappingEntries, pair: Pair, context: BuildContext, depth: number): void {
  const at = context.start + pair.key.range[0];
  const overridden = mergeEntries(entries, build(pair.value, context, depth, at));
  if (overridden === undefined) refuse(context, at, invalidMergeProblem);
  for (const [key, { keyAt }] of overridden ?? []) {
    refuse(context, at, lateMergeProblem(key, [context.placeAt(keyAt).line, context.placeAt(at).line]));
  }
}

function addPair(entries: MappingEntries, pair: Pair, context: BuildContext, depth: number): void {
  const keyAt = context.start + pair.key.range[0];
  const key = buildKey(pair.key, context, keyAt);
  context.path.push(key);
  const known = entries.get(key);
  if (known?.own === true) rejectDuplicateKey(key, known.keyAt, context, pair);
  const built = build(pair.value, context, depth, keyAt);
  if (known?.own !== true) entries.set(key, { keyAt, built, own: true });
  context.path.pop();
}

function buildKey(node: ParsedNode, context: BuildContext, at: number): string {
  if (isScalar(node)) {
    const key = buildScalarKey(node, context, at);
    if (node.anchor !== undefined) context.anchors.set(node.anchor, { built: parsedScalar(key, at) });
    return key;
  }
  if (isAlias(node)) {
    const { value } = buildAlias(node, context, 0);
    if (typeof value === 'string') return value;
    refuse(context, at, notAKey(`\`*${node.source}\``));
  } else {
    const template = templateProblem(context.text, at - context.start);
    if (template === undefined) refuse(context, at, notAKey('a mapping or list'));
    else reportInDocument(context, template);
  }
  return '';
}

function rawScalar(node: Scalar.Parsed): RawScalar {
  return { text: node.source, plain: node.type === 'PLAIN', tag: node.tag };
}

/** An empty value is positioned at its key, `keyAt`. */
function buildScalar(node: Scalar.Parsed, context: BuildContext, keyAt: number): ParsedValue {
  const raw = rawScalar(node);
  const at = raw.plain && raw.text === '' ? keyAt : context.start + node.range[0];
  const reading = readScalar(raw, context.scalars);
  if (reading.type === 'text') return parsedScalar(reading.value, at);
  if (reading.type === 'fault') {
    const value = context.start + node.range[0];
    return refuse(context, reading.code === 'UnknownTag' ? tagAt(context, value) : at, reading);
  }
  if (reading.type === 'float' && !Number.isFinite(reading.value)) {
    return refuse(context, at, nonFiniteNumberProblem(raw.text));
  }
  if ('exact' in reading && reading.exact !== undefined) {
    reportIf(context, impreciseNumber(reading.exact, reading.value, positionAt(context, at)));
  }
  if (isAmbiguous(raw, reading))
    context.report(ambiguousValue(raw.text, reading.value, positionAt(context, at)));
  return parsedScalar(reading.value, at);
}

/** The key as kubectl would write it in JSON. */
function buildScalarKey(node: Scalar.Parsed, context: BuildContext, at: number): string {
  const raw = rawScalar(node);
  const reading = readScalar(raw, context.scalars);
  if (raw.plain && /^-?\u00a0/.test(raw.text)) refuse(context, at, NO_BREAK_SPACE_PROBLEM);
  if (reading.type === 'text') return reading.value;
  if (reading.type === 'fault') {
    refuse(context, reading.code === 'UnknownTag' ? tagAt(context, at) : at, reading);
    return raw.text;
  }
  const key = scalarToJsonKey(reading);
  if (key === undefined) refuse(context, at, notAKey(raw.text === '' ? 'nothing' : `\`${raw.text}\``));
  else if (raw.plain && raw.tag === undefined && key !== raw.text) {
    context.report(ambiguousKeyWarning(raw.text, key, { at, path: [...context.path, key] }));
  }
  return key ?? raw.text;
}

function rejectTooDeep(context: BuildContext, at: number): ParsedValue {
  return refuse(context, at, tooDeepProblem(context.limits.depth));
}

function unknownAlias(name: string, context: BuildContext, at: number): ParsedValue {
  const cron = unquotedCronProblem(context.text, at - context.start);
  if (cron !== undefined) {
    reportInDocument(context, cron);
    return parsedScalar(null, at);
  }
  return refuse(context, at, {
    code: 'UnknownAlias',
    what: `the alias \`*${name}\` has no anchor \`&${name}\` before it in this document`,
    why: 'anchors are local to their document (YAML 1.2, 3.2.2.2)',
    fix: `inline the value, or quote it if "*${name}" is a string`,
  });
}

function rejectAliasBomb(context: BuildContext, at: number): ParsedValue {
  if (context.exhausted) return parsedScalar(null, at);
  context.exhausted = true;
  return refuse(context, at, {
    code: 'LimitExceeded',
    what: `alias expansion limit: written out, the aliases of this file add more than ${context.limits.aliasExpansion} characters`,
    why: 'nested aliases can expand a small file until memory runs out',
    fix: 'inline the repeated values, or split the file',
  });
}

/** Shares the anchor's value instead of copying it, and counts its expanded size to reject alias bombs. */
function buildAlias(node: Alias.Parsed, context: BuildContext, depth: number): ParsedValue {
  const at = context.start + node.range[0];
  const anchor = context.anchors.get(node.source);
  if (anchor === undefined) return unknownAlias(node.source, context, at);
  const { built } = anchor;
  if (built === undefined) {
    return refuse(context, at, {
      code: 'RecursiveAlias',
      what: `the alias \`*${node.source}\` is inside its own anchor`,
      why: 'a value cannot contain itself',
      fix: 'inline the value, or put the anchor on another value',
    });
  }
  if (depth + built.height > context.limits.depth) return rejectTooDeep(context, at);
  if (context.expansion + built.size > context.limits.aliasExpansion) return rejectAliasBomb(context, at);
  context.expansion += built.size;
  return { ...built, marks: withStartOffset(built.marks, at) };
}
