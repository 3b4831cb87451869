import { escapeJson } from '#render/text/json.ts';
import type { LogLineDocument } from '#schemas/log-line-schema.ts';

export type Level = LogLineDocument['level'];

/** A log line of this type, before its time is added. */
export type LogLine<Type extends LogLineDocument['type']> = Omit<
  Extract<LogLineDocument, { type: Type }>,
  'time'
>;

export type AnyLine = LogLine<'tick'> | LogLine<'change'> | LogLine<'diagnostic'> | LogLine<'message'>;

/** Formats a JSON line with time, level and message first. Control characters are escaped. */
export function lineText(time: string, { level, msg, ...rest }: AnyLine): string {
  return `${escapeJson(JSON.stringify({ time, level, msg, ...rest }))}\n`;
}
