import type { TelemetryOptions } from '#app/session/config/config.ts';
import { urlProblem } from '#app/session/config/parsers.ts';
import type { CommonFlags, OutputFormat } from './flags.ts';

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
