/** Rejects the flags of `install` that an export cannot serve. */

import { invalidOptions } from '#app/session/result.ts';
import { VALUES_FILE } from '#source/files/export-header.ts';
import { shownPath } from './directory.ts';

const VALUE_FLAGS = ['set', 'values'] as const;
const CLUSTER_FLAGS = ['kubeconfig', 'context', 'force-conflicts'] as const;
type RejectedFlag = 'slack' | (typeof VALUE_FLAGS | typeof CLUSTER_FLAGS)[number];

export type RejectedFlags = Readonly<Partial<Record<RejectedFlag, unknown>>>;

export function assertFlagsApply(flags: RejectedFlags, directory: string): void {
  function isGiven(name: RejectedFlag): boolean {
    const value = flags[name];
    return Array.isArray(value) ? value.length > 0 : Boolean(value);
  }
  const file = shownPath(directory, VALUES_FILE);
  if (directory === '-') throw invalidOptions('--export cannot write to standard output; name a directory');
  if (isGiven('slack'))
    throw invalidOptions(
      `--slack cannot be used with --export, which writes no Secret; put the URL into a Secret of your own, and set notifications.existingSecret in ${file}`,
    );
  const valueFlag = VALUE_FLAGS.find(isGiven);
  if (valueFlag)
    throw invalidOptions(`--${valueFlag} cannot be used with --export; put the values into ${file}`);
  const clusterFlag = CLUSTER_FLAGS.find(isGiven);
  if (clusterFlag)
    throw invalidOptions(`--${clusterFlag} cannot be used with --export, which uses no cluster; remove it`);
}
