import { spawnSync } from 'node:child_process';
import type { TestContext } from 'vitest';
import { readAssets } from './assets.ts';

/** The minor versions that first enable these features by default. */
export const SINCE = {
  selectableFields: 31,
  successPolicy: 31,
  managedBy: 32,
  statusRatcheting: 33,
} as const;

let minor: number | undefined;

/** Whether the tests' API server is older than Kubernetes 1.N. False if there is no server. */
export function isOlderThan(wanted: number): boolean {
  if (minor === undefined) {
    const { stdout } = spawnSync(readAssets().path('kube-apiserver'), ['--version'], { encoding: 'utf8' });
    minor = Number(/v1\.(\d+)/.exec(stdout ?? '')?.[1]);
  }
  return minor < wanted;
}

/** Skips the running test on an older server. */
export function needsKubernetes({ skip }: Pick<TestContext, 'skip'>, wanted: number): void {
  skip(isOlderThan(wanted), `needs Kubernetes 1.${wanted}`);
}

/** Skips the running test if the server would drop a field of this Job. */
export function needsJobFields(context: Pick<TestContext, 'skip'>, job: unknown): void {
  for (const field of ['managedBy', 'successPolicy'] as const)
    if (JSON.stringify(job).includes(`"${field}"`)) needsKubernetes(context, SINCE[field]);
}

/** The conditions of a finished Job. Kubernetes 1.30 accepts SuccessCriteriaMet only with a success policy. */
export function endConditions(succeeded: boolean): readonly string[] {
  if (!succeeded) return ['FailureTarget', 'Failed'];
  return isOlderThan(31) ? ['Complete'] : ['SuccessCriteriaMet', 'Complete'];
}
