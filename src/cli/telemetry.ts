import { isOtlpEnabled } from '#app/health/sinks/otlp-settings.ts';
import { recordTick, sendToSinks, type TickObserver } from '#app/health/sinks/sink.ts';
import type { TelemetryOptions } from '#app/session/config/config.ts';
import { urlProblem } from '#app/session/config/parsers.ts';
import type { ExitCode } from '#app/session/exit-code.ts';
import { notice } from '#app/session/result.ts';
import type { TelemetryFlags } from './args/telemetry-flags.ts';
import type { Io } from './io.ts';
import { printNotice } from './output/stderr.ts';
import { openLog, type TickLog } from './tick-log.ts';

/** Runs a tick, and then logs it and sends telemetry. Telemetry never changes the exit code. */
export async function withTelemetry(
  flags: TelemetryFlags,
  io: Io,
  tick: (log: TickLog, observer: TickObserver) => Promise<ExitCode>,
): Promise<ExitCode> {
  let configured: TelemetryOptions = {};
  const log = openLog(flags, io);
  const { observer, finish } = recordTick(io.clock, (telemetry = {}) => {
    configured = telemetry;
    log.choose(flags['log-format'] ?? configured.logFormat);
  });
  const exitCode = await tick(log, observer);
  const record = finish(exitCode);
  log.end(record);
  // An invalid URL is dropped. `telemetryFlagProblem` has reported it.
  const usable = (url: string | undefined) => (url === undefined || urlProblem(url) ? undefined : url);
  const pushgateway = usable(flags.pushgateway) ?? configured.pushgateway;
  const ping = usable(flags.ping) ?? readPingVariable(log.io) ?? configured.ping;
  const pingFail = usable(flags['ping-fail']) ?? configured.pingFail;
  const pushes = (pushgateway ?? ping ?? pingFail) !== undefined || isOtlpEnabled(io.env);
  if (flags['dry-run'] !== undefined || record.isSkipped || flags.extra || !pushes) return exitCode;
  const { otlpSink, pingSink, pushgatewaySink } = await import('#app/health/sinks/http-sinks.ts');
  const sinks = [
    pingSink(ping, pingFail),
    ...(pushgateway ? [pushgatewaySink(pushgateway)] : []),
    otlpSink(),
  ];
  for (const note of await sendToSinks(sinks, record, io)) printNotice(log.io, notice(note));
  return exitCode;
}

/** The chart takes this variable from a Secret. Unlike an invalid flag, a mistake there does not stop the ticks. */
function readPingVariable(io: Io): string | undefined {
  const url = io.env['MINUTEHAND_PING_URL']?.trim();
  if (!url) return undefined;
  const problem = urlProblem(url);
  if (problem === undefined) return url;
  printNotice(io, notice(`MINUTEHAND_PING_URL is ignored, because it ${problem}`));
  return undefined;
}
