import { toDiagnosticDocument } from '#core/change/diagnostic-document.ts';
import { maskText, newMask } from '#core/mask/mask.ts';
import type { Diagnostic, Severity } from '#core/model/diagnostic.ts';
import { keyText } from '#core/object/key.ts';
import type { LogLevel, LogLine } from './log-line.ts';

const LEVELS: Readonly<Record<Severity, LogLevel>> = { error: 'error', warning: 'warn', note: 'info' };

export function diagnosticLine(diagnostic: Diagnostic): LogLine<'diagnostic'> {
  const { severity, object } = diagnostic;
  const document = toDiagnosticDocument(diagnostic);
  const subject = object === undefined ? '' : `${keyText(object)}: `;
  return { level: LEVELS[severity], msg: `${subject}${document.what}`, type: 'diagnostic', ...document };
}

export function messageLine(severity: Severity, text: string): LogLine<'message'> {
  return { level: LEVELS[severity], msg: maskText(text.trimEnd(), newMask()), type: 'message' };
}
