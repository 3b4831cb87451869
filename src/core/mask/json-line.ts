/** Rewrites a line of a structured log as plain text, so that the rules for errors see its message and not its fields. */

import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { memberAt } from '#core/object/value-at.ts';

// The fields of slog, zap, logrus, pino, Logback, Python's formatters, Serilog, hclog, ECS and Google Cloud Logging.
const LEVEL_FIELDS = ['level', 'severity', 'levelname', 'level_name', 'lvl', 'log.level', '@level', '@l'];
const MESSAGE_FIELDS = ['message', 'msg', 'event', '@message', '@m', '@mt'];
const ERROR_FIELDS = ['error', 'err', 'error.message', 'exception', 'exc_info', 'stack_trace', '@x'];

/** pino and Bunyan number their levels. */
const NUMBERED_LEVELS = { ERROR: 50, WARNING: 40 };

function levelOf(entry: JsonObject): string | undefined {
  const values = LEVEL_FIELDS.flatMap((field) => entry[field] ?? []);
  // Monolog has both, and other numbers.
  const level = values.find((one) => typeof one === 'string') ?? values[0];
  if (typeof level === 'number')
    return Object.entries(NUMBERED_LEVELS).find(([, least]) => level >= least)?.[0] ?? 'INFO';
  if (typeof level !== 'string') return undefined;
  if (/^(err|fatal|crit|d?panic|alert|emerg|severe)/i.test(level)) return 'ERROR';
  return /^warn/i.test(level) ? 'WARNING' : 'INFO';
}

/** One line of the first field that has a text. A stack trace starts with its error, except in Python. */
function textOf(entry: JsonObject, fields: readonly string[]): string | undefined {
  const texts = fields.map((field): Json | undefined => memberAt(entry[field], 'message') ?? entry[field]);
  const text = texts.find((one) => typeof one === 'string' && one.trim() !== '');
  const lines = typeof text === 'string' ? text.trim().split('\n') : [];
  return lines.at(lines[0]?.startsWith('Traceback ') ? -1 : 0)?.trim();
}

/** Returns `LEVEL message: error` for a JSON object that has a message or an error, and any other line as it is. */
export function plainLine(line: string): string {
  const entry = line.trimStart().startsWith('{') ? parseJson(line) : undefined;
  if (!isObject(entry)) return line;
  const [message, error] = [textOf(entry, MESSAGE_FIELDS), textOf(entry, ERROR_FIELDS)];
  if (message === undefined && error === undefined) return line;
  const text = error && !message?.includes(error) ? [message, error].filter(Boolean).join(': ') : message;
  const level = levelOf(entry) ?? (error && 'ERROR');
  return [level, text].filter(Boolean).join(' ');
}
