import type { StoreRef } from '#app/load/session.ts';
import type { Ports } from '#app/ports.ts';
import { MinutehandError, notice } from '#app/result.ts';
import { recordTick, type Sink, type SinkPorts, sendToSinks } from '#app/sinks/sink.ts';
import { reconcileStore, type ReconcileOptions as TickOptions } from '#app/tick/reconcile.ts';
import type { TickResult } from '#app/tick/report.ts';
import { EXIT, EXIT_BY_ERROR, EXIT_BY_STATUS } from '#cli/exit-code.ts';

export type ReconcileOptions = TickOptions & { readonly sinks?: readonly Sink[] | undefined };

/** Runs a tick, and reports it to the sinks with the exit code that the command would have. */
export async function reconcileWithSinks(
  ports: Ports & SinkPorts,
  store: StoreRef,
  { sinks = [], ...options }: ReconcileOptions,
): Promise<TickResult> {
  if (sinks.length === 0 || options.dryRun !== undefined) return reconcileStore(ports, store, options);
  const { observer, finish } = recordTick(ports.clock);
  const report = async (code: number = EXIT.failed) =>
    (await sendToSinks(sinks, finish(code), ports)).map((note) => notice(note));
  const result = await reconcileStore(ports, store, options, observer).catch(async (error: unknown) => {
    if (error instanceof MinutehandError) error.notices.push(...(await report(EXIT_BY_ERROR[error.code])));
    else await report();
    throw error;
  });
  return {
    ...result,
    notices: [...(result.notices ?? []), ...(await report(EXIT_BY_STATUS[result.status]))],
  };
}
