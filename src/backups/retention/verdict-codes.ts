/** The verdict and retention reason codes. They are a public interface. */

/** How far a Backup can be trusted, worst first. */
export const VERDICTS = [
  'lost',
  'failed-test',
  'undo',
  'half-restored',
  'after-loss',
  'after-rebuild',
  'good',
] as const;
export type BackupTrust = (typeof VERDICTS)[number];

const RULE_REASONS = {
  latest: 'it is one of the latest',
  hourly: 'the rule keeps it for its hour',
  daily: 'the rule keeps it for its day',
  weekly: 'the rule keeps it for its week',
  monthly: 'the rule keeps it for its month',
  yearly: 'the rule keeps it for its year',
} as const;

export const KEEP_REASONS = {
  ...RULE_REASONS,
  pinned: 'it is pinned',
  imported: 'it is imported, and this cluster does not own it',
  'in-use': 'a backup, restore, restore test or storage check is using it',
  loss: 'it is next to a loss of data, and stays until that is accepted, or restored and backed up again',
  dip: 'it is next to a halving of the size, and stays until 30 days after the size has returned',
  restore: 'a restore of the last week has used it, or has overwritten its data',
  manual: 'it is a manual Backup of the last week',
  tested: 'it has the latest restore test, or the latest that passed',
  'no-warning': 'it is the newest without a warning, or without missing data',
  comparison: 'without it, the remaining Backups would show a loss that never happened, or miss a real one',
  'no-replacement': 'no intact Backup replaces it',
  'shared-files': 'another Backup has the same files',
  paused: 'it has expired, but its Plan is suspended or is being deleted',
  'no-rule': 'no retention rule applies: its Plan has none, has an invalid setting, or does not exist',
} as const;
export type KeepReason = keyof typeof KEEP_REASONS;

export function isRuleReason(reason: KeepReason): boolean {
  return reason in RULE_REASONS;
}
