import { shell } from '#core/text/shell-quote.ts';

/** Says how to give `diff` its input. @param base the user's word for the old side */
export function diffAdvice(base = 'origin/main...'): string {
  const isRevision = !/^(?:git:|[./]|cluster$)|\/$/.test(base);
  const side = isRevision ? `git:${base}` : base;
  const command = shell`minutehand diff --repo . --base ${side}`;
  return `to check this repository, run: ${command}`;
}
