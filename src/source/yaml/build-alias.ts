import type { Alias } from 'yaml';
import { type BuildContext, refuse, reportInDocument } from '#source/text/build-context.ts';
import { tooDeepProblem } from '#source/text/describe.ts';
import { withStartOffset } from '#source/text/offset-tree.ts';
import { type ParsedValue, parsedScalar } from '#source/text/parsed-value.ts';
import { unquotedCronProblem } from './explain-syntax-error.ts';

export function rejectTooDeep(context: BuildContext, at: number): ParsedValue {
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
export function buildAlias(node: Alias.Parsed, context: BuildContext, depth: number): ParsedValue {
  const at = context.start + node.range[0];
  const anchor = context.anchors.get(node.source);
  if (anchor === undefined) return unknownAlias(node.source, context, at);
  const { built } = anchor;
  if (built === undefined) {
    const what = `the alias \`*${node.source}\` is inside its own anchor`;
    return refuse(context, at, {
      code: 'RecursiveAlias',
      what,
      why: 'a value cannot contain itself',
      fix: 'inline the value, or put the anchor on another value',
    });
  }
  if (depth + built.height > context.limits.depth) return rejectTooDeep(context, at);
  if (context.expansion + built.size > context.limits.aliasExpansion) return rejectAliasBomb(context, at);
  context.expansion += built.size;
  return { ...built, marks: withStartOffset(built.marks, at) };
}
