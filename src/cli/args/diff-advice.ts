import { shellQuote } from '#core/text/shell-quote.ts';

/** Says how to give `diff` its input. @param base the user's word for the old side */
export function diffAdvice(base = 'origin/main...'): string {
  const isRevision = !/^(?:git:|[./]|cluster$)|\/$/.test(base);
  const side = shellQuote(isRevision ? `git:${base}` : base);
  return `to check this repository, run: minutehand diff --repo . --base ${side}`;
}
