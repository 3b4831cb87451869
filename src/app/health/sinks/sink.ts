/** Reports a finished tick to the sinks for heartbeats and metrics. */

import type { TelemetryOptions } from '#app/session/config/config.ts';
import type { OpenedStore, Ports } from '#app/session/ports.ts';
import type { PushReply, PushRequest } from '#core/model/push.ts';
import type { TickPhase, TickRecord } from '#health/telemetry/tick-record.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

export interface SinkPorts extends Pick<Ports, 'clock' | 'readText'> {
  readonly env: Environment;
  /** Sends a request. Never rejects. */
  readonly push: (request: PushRequest) => Promise<PushReply>;
}

/** Reports a finished or failed tick, and returns a note for each problem. */
export type Sink = (record: TickRecord, ports: SinkPorts) => Promise<readonly string[] | undefined>;

/** Calls the sinks concurrently, and returns their notes. A sink never fails the tick or another sink. */
export async function sendToSinks(
  sinks: readonly Sink[],
  record: TickRecord,
  ports: SinkPorts,
): Promise<string[]> {
  const results = await Promise.allSettled(sinks.map(async (sink) => sink(record, ports)));
  return results.flatMap((one) =>
    one.status === 'fulfilled'
      ? [one.value].flat().filter((note) => typeof note === 'string')
      : `a sink failed: ${one.reason}`,
  );
}

/** Receives telemetry as it becomes known, so that a failed tick can be reported too. */
export interface TickObserver {
  readonly onConfig: (telemetry: TelemetryOptions | undefined) => void;
  readonly onStore: (store: OpenedStore) => void;
  readonly onPhaseEnd: (phase: TickPhase) => void;
  readonly onFacts: (facts: Omit<TickRecord, 'exitCode' | 'durations' | 'requests'>) => void;
}

/** Builds a tick's record from its reports. A clock that moves backwards counts as zero. */
export function recordTick(clock: Ports['clock'], onConfig: TickObserver['onConfig'] = () => undefined) {
  const started = clock();
  const phases = { read: 0, decide: 0, apply: 0 };
  const facts: Partial<TickRecord> = {};
  let last = started;
  let store: OpenedStore | undefined;
  const observer: TickObserver = {
    onConfig,
    onFacts: (more) => Object.assign(facts, more),
    onStore: (opened) => {
      store = opened;
    },
    onPhaseEnd: (phase) => {
      const now = clock();
      phases[phase] += Math.max(0, now - last);
      last = now;
    },
  };
  const finish = (exitCode: number): TickRecord => {
    const durations = { ...phases, total: Math.max(0, clock() - started) };
    return { ...facts, exitCode, durations, ...(store?.requests && { requests: store.requests() }) };
  };
  return { observer, finish };
}
