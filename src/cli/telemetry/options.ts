import { type LogFormat, type TelemetryOptions, urlProblem } from '#app/config/telemetry.ts';
import { isOtlpEnabled } from '#app/sinks/otlp-settings.ts';
import type { CommonFlags, OutputFormat } from '#cli/args/flags.ts';
import type { Io } from '#cli/io.ts';

export interface TelemetryFlags extends CommonFlags {
  readonly output: OutputFormat;
  readonly 'log-format'?: LogFormat;
  readonly pushgateway?: string;
  readonly ping?: string;
  readonly 'ping-fail'?: string;
}

/** Drops an invalid URL, which `telemetryFlagProblem` reports. */
function usable(url: string | undefined): string | undefined {
  return url === undefined || urlProblem(url) !== undefined ? undefined : url;
}

export function telemetryOptionsOf(flags: TelemetryFlags): TelemetryOptions {
  return {
    logFormat: flags['log-format'],
    pushgateway: usable(flags.pushgateway),
    ping: usable(flags.ping),
    pingFail: usable(flags['ping-fail']),
  };
}

/** `first` takes precedence. */
export function mergeTelemetryOptions(
  first: TelemetryOptions,
  second: TelemetryOptions | undefined,
): TelemetryOptions {
  return {
    logFormat: first.logFormat ?? second?.logFormat,
    pushgateway: first.pushgateway ?? second?.pushgateway,
    ping: first.ping ?? second?.ping,
    pingFail: first.pingFail ?? second?.pingFail,
  };
}

export function isPushEnabled({ pushgateway, ping, pingFail }: TelemetryOptions, env: Io['env']): boolean {
  return (pushgateway ?? ping ?? pingFail) !== undefined || isOtlpEnabled(env);
}

const URL_FLAGS = ['pushgateway', 'ping', 'ping-fail'] as const;

export function telemetryFlagProblem(flags: TelemetryFlags): string | undefined {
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
