/** The flags that select a cluster. */

import type { ClusterOptions } from './ports.ts';

const OPTIONS = ['kubeconfig', 'context', 'cluster', 'user', 'as'] as const;

export type ClusterSelection = Pick<ClusterOptions, (typeof OPTIONS)[number]>;
type Flag = readonly [flag: string, value: string];

/** The user's flags that select the cluster, such as `--context prod`, to repeat in a suggested command. */
export function clusterFlagsOf(cluster: ClusterSelection): readonly Flag[] {
  return OPTIONS.flatMap((option): readonly Flag[] => {
    const value = cluster[option];
    return typeof value === 'string' ? [[`--${option}`, value]] : [];
  });
}
