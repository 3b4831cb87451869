/**
 * Writes and parses the lines that `notify` prints, such as "default (slack): sent". A test in the cluster reads them
 * from its pod's log, and that pod may run another release, so the format must stay.
 */

import type { SinkResult } from './send-test.ts';

type NamedSink = Pick<SinkResult, 'name' | 'type'>;

const SENT = 'sent';
const FAILED = 'failed: ';

export function sinkNames(sinks: readonly NamedSink[]): string {
  return sinks.map(({ name, type }) => `${name} (${type})`).join(', ');
}

export function deliveryText(sinks: readonly SinkResult[]): string {
  const lines = sinks.map(
    (sink) => `${sinkNames([sink])}: ${sink.error === null ? SENT : FAILED + sink.error}\n`,
  );
  return lines.join('');
}

/** Returns null if the message was sent, and undefined if the text says nothing about the sink. */
export function readDeliveryError(text: string, sink: NamedSink): string | null | undefined {
  const prefix = `${sinkNames([sink])}: `;
  const line = text.split('\n').find((one) => one.startsWith(prefix));
  const outcome = line?.slice(prefix.length);
  if (outcome === SENT) return null;
  return outcome?.startsWith(FAILED) ? outcome.slice(FAILED.length) : undefined;
}
