/** Removes those warnings of a Plan's newest Backup for which there is better evidence. */

import type { ReadyBackup } from '#backups/api/plan-backups.ts';
import type { Verification } from '#core/kind/restore-evidence.ts';

/** `passphraseWarning` replaces this one, and ends when the passphrase is put back. */
const OLD_PASSPHRASE = /The passphrase does not decrypt .*? PASSPHRASE_OLD\./;
/** The estimate in postgres/record.sh. A restore test runs with as many locks as the server has. */
const FEW_LOCKS = 'A restore in one transaction may run out of locks. Raise max_locks_per_transaction.';

/** In a Backup of several databases, each warning starts with a name. */
function lockWarnings({ contents, warnings = '' }: ReadyBackup): readonly string[] {
  const named = (contents?.databases ?? []).map((name) => `${name}: ${FEW_LOCKS}`);
  const found = named.filter((text) => warnings.includes(text));
  return found.length === 0 && warnings.includes(FEW_LOCKS) ? [FEW_LOCKS] : found;
}

/** @param backups newest first */
export function standingWarnings(backups: readonly ReadyBackup[], test: Verification | undefined): string {
  const passed = test?.result === 'Passed' ? backups.find(({ key }) => key.name === test.backup) : undefined;
  const refuted = passed ? lockWarnings(passed) : [];
  return [OLD_PASSPHRASE, ...refuted]
    .reduce<string>((text, part) => text.replace(part, ''), backups[0]?.warnings ?? '')
    .trim();
}
