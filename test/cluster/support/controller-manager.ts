import type { Assets } from './assets.ts';
import { missingReason } from './assets.ts';
import type { Start, StartedProcess } from './started-process.ts';
import { until } from './until.ts';

export interface ControllerManagerRequest {
  readonly kubeconfig: string;
  readonly controllers: readonly string[];
  /** Extra command-line flags. */
  readonly flags?: readonly string[] | undefined;
}

/** Starts kube-controller-manager with the named controllers, and waits until the first one is running. */
export async function startControllerManager(
  start: Start,
  assets: Assets,
  { kubeconfig, controllers, flags = [] }: ControllerManagerRequest,
): Promise<StartedProcess> {
  const reason = missingReason(assets, ['kube-controller-manager']);
  if (reason !== undefined) throw new Error(reason);
  const started = await start(assets.path('kube-controller-manager'), [
    `--kubeconfig=${kubeconfig}`,
    `--controllers=${controllers.join(',')}`,
    '--leader-elect=false',
    // Disable serving, so that it needs no port or certificate.
    '--secure-port=0',
    ...flags,
  ]);
  await until('kube-controller-manager is at work', async () => {
    if (!started.isRunning()) {
      throw new Error(`kube-controller-manager ended:\n${(await started.log()).slice(-4000)}`);
    }
    return (await started.log()).includes('Caches are synced') ? true : undefined;
  });
  return started;
}
