import type { Scalar } from 'yaml';
import { type BuildContext, positionAt, refuse, reportIf, tagAt } from '#source/text/build-context.ts';
import {
  ambiguousKeyWarning,
  ambiguousValue,
  impreciseNumber,
  nonFiniteNumberProblem,
  notAKey,
} from '#source/text/describe.ts';
import { type ParsedValue, parsedScalar } from '#source/text/parsed-value.ts';
import { scalarToJsonKey } from './key-text.ts';
import { NO_BREAK_SPACE_PROBLEM } from './pasted-text.ts';
import { isAmbiguous, type RawScalar, readScalar } from './scalar.ts';

function rawScalar(node: Scalar.Parsed): RawScalar {
  return { text: node.source, plain: node.type === 'PLAIN', tag: node.tag };
}

/** An empty value is positioned at its key, `keyAt`. */
export function buildScalar(node: Scalar.Parsed, context: BuildContext, keyAt: number): ParsedValue {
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
export function buildScalarKey(node: Scalar.Parsed, context: BuildContext, at: number): string {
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
