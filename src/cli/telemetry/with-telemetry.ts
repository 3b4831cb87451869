import { recordTick, sendToSinks, type TickObserver } from '#app/sinks/sink.ts';
import type { ExitCode } from '#cli/exit-code.ts';
import type { Io } from '#cli/io.ts';
import { openLog, type TickLog } from './log.ts';
import { isPushEnabled, mergeTelemetryOptions, type TelemetryFlags, telemetryOptionsOf } from './options.ts';

/** Runs a tick, and then logs it and sends telemetry. Telemetry never changes the exit code. */
export async function withTelemetry(
  flags: TelemetryFlags,
  io: Io,
  tick: (log: TickLog, observer: TickObserver) => Promise<ExitCode>,
): Promise<ExitCode> {
  let telemetry = telemetryOptionsOf(flags);
  const log = openLog(flags, io);
  const { observer, finish } = recordTick(io.clock, (configured) => {
    telemetry = mergeTelemetryOptions(telemetry, configured);
    log.choose(telemetry.logFormat);
  });
  const exitCode = await tick(log, observer);
  const record = finish(exitCode);
  log.end(record);
  if (flags['dry-run'] !== undefined || !isPushEnabled(telemetry, io.env)) return exitCode;
  const { otlpSink, pingSink, pushgatewaySink } = await import('#app/sinks/http-sinks.ts');
  const { ping, pingFail, pushgateway } = telemetry;
  const sinks = [
    pingSink(ping, pingFail),
    pushgateway ? pushgatewaySink(pushgateway) : [],
    otlpSink(),
  ].flat();
  for (const note of await sendToSinks(sinks, record, io)) log.io.stderr.write(`note: ${note}\n`);
  return exitCode;
}
