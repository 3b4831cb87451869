/** Builds commands for the user to paste. They name the cluster as the user has. */

import { shellQuote } from '#core/text/shell-quote.ts';

export interface ClusterChoice {
  readonly kubeconfig: string | undefined;
  readonly context: string | undefined;
}

export function clusterArguments({ kubeconfig, context }: ClusterChoice, program: string): readonly string[] {
  const contextFlag = program === 'helm' ? '--kube-context' : '--context';
  return [
    ...(kubeconfig === undefined ? [] : ['--kubeconfig', kubeconfig]),
    ...(context === undefined ? [] : [contextFlag, context]),
  ];
}

export function commandText(
  cluster: ClusterChoice,
  program: 'helm' | 'kubectl' | 'minutehand',
  args: readonly string[],
): string {
  return [program, ...args, ...clusterArguments(cluster, program)].map(shellQuote).join(' ');
}
