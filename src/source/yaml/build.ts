import { isAlias, isMap, isScalar, type ParsedNode, type Scalar, type YAMLMap, type YAMLSeq } from 'yaml';
import {
  type BuildContext,
  refuse,
  reportInDocument,
  tagAt,
  type YamlAnchor,
} from '#source/text/build-context.ts';
import { duplicateKey, invalidMergeProblem, lateMergeProblem, notAKey } from '#source/text/describe.ts';
import {
  type MappingEntries,
  type MappingEntry,
  type ParsedValue,
  parsedList,
  parsedMap,
  parsedScalar,
} from '#source/text/parsed-value.ts';
import { buildAlias, rejectTooDeep } from './build-alias.ts';
import { buildScalar, buildScalarKey } from './build-scalar.ts';
import { templateProblem } from './explain-syntax-error.ts';
import { unknownTagProblem } from './scalar.ts';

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

function buildCollection(
  node: YAMLMap.Parsed | YAMLSeq.Parsed,
  context: BuildContext,
  depth: number,
): ParsedValue {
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
