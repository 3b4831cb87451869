/** The result of `verify`, as text. */

import type { RestorePoint } from '#backups/restore/restore-point.ts';
import type { CommonFlags } from '#cli/args/flags.ts';
import { followUp } from '#cli/output/follow-up.ts';
import { spanText } from '#core/time/span-text.ts';
import { escapeText } from '#render/text/escape-text.ts';

export function testOutcomeText(
  { key, verification, verifyingSince }: RestorePoint,
  flags: CommonFlags,
): string {
  if (flags['dry-run'] !== undefined) return 'would be requested; nothing was stored.';
  if (verifyingSince !== undefined || verification === undefined)
    return `was requested and has no result yet. To follow it: ${followUp(['explain', `backup/${key.name}`], flags)}`;
  const { result, restoreSeconds = 0, message = '' } = verification;
  if (result !== 'Passed') return `failed: ${escapeText(message)}`;
  const warning = message && ` Warning: ${escapeText(message)}`;
  return `passed. The restore took ${spanText(restoreSeconds)}.${warning}`;
}
