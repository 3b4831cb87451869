/** Builds commands for the user to paste. They repeat the user's flags that select the cluster. */

import { shellQuote } from '#core/text/shell-quote.ts';
import { type ClusterSelection, clusterFlagsOf } from './cluster-flags.ts';

export interface ClusterChoice {
  readonly kubeconfig: string | undefined;
  readonly context: string | undefined;
}

export function clusterArguments(cluster: ClusterSelection, program: string): readonly string[] {
  return clusterFlagsOf(cluster).flatMap(([flag, value]) => {
    const isHelmContext = program === 'helm' && flag === '--context';
    return [isHelmContext ? '--kube-context' : flag, value];
  });
}

export function commandText(
  cluster: ClusterSelection,
  program: 'helm' | 'kubectl' | 'minutehand',
  args: readonly string[],
): string {
  return [program, ...args, ...clusterArguments(cluster, program)].map(shellQuote).join(' ');
}
