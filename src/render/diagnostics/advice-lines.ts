import type { DiagnosticDocument } from '#core/change/schema-parts.ts';

/** Returns the unescaped `why` and `fix` lines. */
export function adviceLines({ why, fix }: Pick<DiagnosticDocument, 'why' | 'fix'>): readonly string[] {
  return [...(why === undefined ? [] : [`why: ${why}`]), ...(fix === undefined ? [] : [`fix: ${fix}`])];
}
