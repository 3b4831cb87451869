/** Removes those warnings of a Plan's newest Backup for which there is better evidence. */

import type { ReadyBackup } from '#backups/api/plan-backups.ts';
import type { Verification } from '#core/kind/restore-evidence.ts';
import { type Remark, readRemarks } from '#kubernetes/pods/pod-report.ts';

function warningsOf(backup: ReadyBackup | undefined): readonly Remark[] {
  return readRemarks(backup?.warnings ?? '', backup?.contents?.databases);
}

/** Whether the Backup has a claim's files in plain text, although nobody has chosen that. */
export function lacksEncryption(backup: ReadyBackup | undefined): boolean {
  return warningsOf(backup).some(({ kind }) => kind === 'unencrypted');
}

/** @param backups newest first */
export function standingWarnings(backups: readonly ReadyBackup[], test: Verification | undefined): string {
  const passed = test?.result === 'Passed' ? backups.find(({ key }) => key.name === test.backup) : undefined;
  // A restore test runs with as many locks as the server has.
  const refuted = warningsOf(passed).flatMap(({ kind, text }) => (kind === 'fewLocks' ? text : []));
  // `passphraseWarning` replaces the one about the passphrase, and ends when that is put back. Unencrypted files are a
  // problem of their own.
  return warningsOf(backups[0])
    .flatMap(({ kind, text }) =>
      ['oldPassphrase', 'unencrypted'].includes(kind) || refuted.includes(text) ? [] : text,
    )
    .join('')
    .trim();
}
