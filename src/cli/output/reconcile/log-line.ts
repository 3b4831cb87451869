import type { LogLineDocument } from '#health/telemetry/log-line-schema.ts';
import { escapeJson } from '#render/text/json.ts';

export type LogLevel = LogLineDocument['level'];

/** A log line of this type, before its time is added. */
export type LogLine<Type extends LogLineDocument['type']> = Omit<
  Extract<LogLineDocument, { type: Type }>,
  'time'
>;

export type AnyLogLine = LogLine<'tick'> | LogLine<'change'> | LogLine<'diagnostic'> | LogLine<'message'>;

/** Formats a JSON line with time, level and message first. Control characters are escaped. */
export function formatLogLine(time: string, { level, msg, ...rest }: AnyLogLine): string {
  return `${escapeJson(JSON.stringify({ time, level, msg, ...rest }))}\n`;
}
