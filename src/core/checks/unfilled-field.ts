import type { Finding } from '#core/kind/kind.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { placeholderIn } from '#core/object/placeholder.ts';
import { valueAt } from '#core/object/value-at.ts';
import type { TimingInput, TimingProblem } from '#core/slot/timing.ts';

/** Reports an unsubstituted placeholder instead of the type error that it causes. */
export function reportPlaceholder(object: KubeObject, finding: Finding): Finding {
  // Strategy templates are rendered by the driver.
  if (finding.severity !== 'error' || finding.code === 'TemplateFails') return finding;
  const value = valueAt(object as JsonObject, finding.path);
  const placeholder = typeof value === 'string' ? placeholderIn(value) : undefined;
  if (placeholder === undefined) return finding;
  const { what, why, fix } = placeholder;
  const { severity, path } = finding;
  return { code: 'TemplateSyntax', severity, path, what: `${path.join('.')} contains ${what}`, why, fix };
}

/** Reports an unsubstituted placeholder in a cron expression or time zone instead of the parse error. */
export function reportTimingPlaceholder(
  { expression, zone }: Pick<TimingInput, 'expression' | 'zone'>,
  problem: TimingProblem,
): TimingProblem {
  const isZone = problem.code === 'UnknownTimeZone';
  const placeholder = placeholderIn(isZone ? zone : expression);
  if (placeholder === undefined) return problem;
  const { what, why, fix } = placeholder;
  return { code: problem.code, what: `the ${isZone ? 'zone' : 'schedule'} contains ${what}`, why, fix };
}
