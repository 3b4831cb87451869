import type { JsonObject } from '#core/object/object.ts';
import type { CelResult } from './cel/evaluator.ts';
import { textOf } from './schema.ts';

/** The API server also ignores longer messages. */
const MAX_MESSAGE = 5 * 1024;

function usableMessage(result: CelResult): string | undefined {
  if (result.state !== 'value' || typeof result.value !== 'string') return undefined;
  const text = result.value.trim();
  return text === '' || /[\r\n]/.test(text) || text.length > MAX_MESSAGE ? undefined : text;
}

/** Returns a violated rule's message: the result of `messageExpression`, or else `message`. */
export function violationMessage(
  source: JsonObject,
  otherwise: string,
  result: CelResult,
  run: (expression: string) => CelResult,
): string {
  const expression = textOf(source['messageExpression']);
  const message = textOf(source['message'])?.trim() ?? otherwise.trim();
  if (result.state === 'error') return `${message} (${result.message})`;
  return (expression === undefined ? undefined : usableMessage(run(expression))) ?? message;
}
