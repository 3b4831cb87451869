import { isOtlpEnabled } from '#app/health/sinks/otlp-settings.ts';
import { recordTick, sendToSinks, type TickObserver } from '#app/health/sinks/sink.ts';
import type { TelemetryOptions } from '#app/session/config/config.ts';
import { urlProblem } from '#app/session/config/parsers.ts';
import type { ExitCode } from '#app/session/exit-code.ts';
import { VERSION } from '#app/session/version.ts';
import type { Diagnostic, Severity } from '#core/model/diagnostic.ts';
import { exitCauses } from '#health/telemetry/exit-causes.ts';
import type { TickRecord } from '#health/telemetry/tick-record.ts';
import type { CommonFlags, OutputFormat } from './args/flags.ts';
import type { Io, Output } from './io.ts';
import { changeLines } from './output/reconcile/change-lines.ts';
import { diagnosticLine, messageLine } from './output/reconcile/diagnostic-line.ts';
import { type AnyLogLine, formatLogLine } from './output/reconcile/log-line.ts';
import { tickLine } from './output/reconcile/tick-line.ts';
import { tickTimingText } from './output/reconcile/tick-text.ts';
import { retryReporter } from './output/stderr.ts';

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
  for (const note of await sendToSinks(sinks, record, io)) log.io.stderr.write(`note: ${note}\n`);
  return exitCode;
}

/** The chart takes this variable from a Secret. Unlike an invalid flag, a mistake there does not stop the ticks. */
function readPingVariable({ env, stderr }: Io): string | undefined {
  const url = env['MINUTEHAND_PING_URL']?.trim();
  if (!url) return undefined;
  const problem = urlProblem(url);
  if (problem === undefined) return url;
  stderr.write(`note: MINUTEHAND_PING_URL is ignored, because it ${problem}\n`);
  return undefined;
}

export interface TelemetryFlags extends CommonFlags {
  readonly output: OutputFormat;
  readonly 'log-format'?: TelemetryOptions['logFormat'];
  readonly pushgateway?: string;
  readonly ping?: string;
  readonly 'ping-fail'?: string;
  readonly extra?: boolean;
}

const URL_FLAGS = ['pushgateway', 'ping', 'ping-fail'] as const;

export function telemetryFlagProblem(flags: Omit<TelemetryFlags, 'output'>): string | undefined {
  for (const name of URL_FLAGS) {
    const value = flags[name];
    if (value === undefined) continue;
    const problem = urlProblem(value);
    if (problem !== undefined) return `--${name} ${problem}`;
    if (flags['dry-run'] !== undefined) return `--${name} cannot be used with --dry-run`;
  }
  if (flags['log-format'] === 'json' && flags['dry-run'] === 'client')
    return '--log-format=json cannot be used with --dry-run=client: use -o json';
  return undefined;
}

export interface TickLog {
  readonly io: Io;
  readonly isJson: () => boolean;
  readonly choose: (format: TelemetryOptions['logFormat']) => void;
  readonly end: (record: TickRecord) => void;
}

/** The JSON log is the default in a pod, unless there is a terminal or -o asks for a document. */
function isPod({ env, stdout }: Io, { output }: TelemetryFlags): boolean {
  return Boolean(env['KUBERNETES_SERVICE_HOST']) && !stdout.isTerminal && output === 'text';
}

function openLog(flags: TelemetryFlags, io: Io): TickLog {
  let format = flags['log-format'];
  const reported: Record<Severity, number> = { error: 0, warning: 0, note: 0 };
  const isDocument = flags.output !== 'text';
  const isJson = (): boolean => {
    if (flags['dry-run'] === 'client') return false;
    return format === 'json' || (format !== 'text' && isPod(io, flags));
  };
  let lastError: string | undefined;
  const write = (line: AnyLogLine): void => {
    if (line.level === 'error') lastError = line.msg;
    const time = new Date(io.clock()).toISOString();
    // With -o json or yaml, stdout carries only the document.
    (isDocument ? io.stderr : io.stdout).write(formatLogLine(time, line));
  };
  /** Warnings, such as why a tick stopped, come last, because a pod's status has only the end of its log. */
  const warnings: string[] = [];
  const log = (text: string) =>
    text.startsWith('warning: ') ? warnings.push(text) : write(messageLine(text));
  const asLogLines = (output: Output): Output => ({
    ...output,
    write: (text) => (isJson() ? log(text) : output.write(text)),
  });
  const takeDiagnostics = (diagnostics: readonly Diagnostic[]): void => {
    for (const diagnostic of diagnostics) {
      reported[diagnostic.severity] += 1;
      write(diagnosticLine(diagnostic));
    }
  };
  const writeOutcome = ({ outcome, exitCode }: TickRecord): void => {
    if (outcome === undefined) return;
    if (exitCode !== 0) takeDiagnostics(exitCauses(outcome));
    for (const line of changeLines(outcome.report)) write(line);
  };
  const logged: Io = {
    ...io,
    stdout: isDocument ? io.stdout : asLogLines(io.stdout),
    stderr: asLogLines(io.stderr),
    openCluster: (request) => io.openCluster({ ...request, onUnanswered: retryReporter(logged) }),
    get onDiagnostics() {
      return isJson() ? takeDiagnostics : undefined;
    },
  };
  return {
    io: logged,
    isJson,
    choose: (chosen) => {
      format = chosen;
    },
    end: (record) => {
      const dryRun = flags['dry-run'] === 'server';
      if (isJson()) {
        writeOutcome(record);
        for (const text of warnings) write(messageLine(text));
        const cause = lastError ?? warnings.at(-1)?.trim();
        return write(tickLine(record, { version: VERSION, dryRun, told: reported, cause }));
      }
      // Durations vary, so piped output omits them unless the text log was requested.
      const text = io.stderr.isTerminal || format === 'text' ? tickTimingText(record) : undefined;
      if (text !== undefined) io.stderr.write(text);
    },
  };
}
