import { GUARD_NAMES, type Guard, type GuardPreset } from '#review/diff/diff.ts';
import { isGuardName } from '#review/diff/guards/acknowledgement.ts';

// The error messages of the parser are appended to the flag or setting and its value.

export const GUARD_LIST_TEXT = GUARD_NAMES.map((name) => (name === 'peak' ? 'peak>N' : name)).join(', ');

/** Completions leave out `peak>N`, which needs a number and shell quoting. */
export function guardCompletions(): readonly string[] {
  return ['recommended', ...GUARD_NAMES.filter((name) => name !== 'peak')];
}

export function readGuard(text: string): Guard | GuardPreset {
  if (text === 'recommended') return { name: text };
  const [, above] = /^peak>(\d{1,7})$/.exec(text) ?? [];
  if (above !== undefined) return { name: 'peak', above: Number(above) };
  if (text.startsWith('peak')) throw new Error('needs a number, such as peak>20 (quote it in the shell)');
  if (isGuardName(text) && text !== 'peak') return { name: text };
  throw new Error(`is not a known guard: use recommended, or one of ${GUARD_LIST_TEXT}`);
}
