import { compareDiagnostics, type Diagnostic, SEVERITIES, type Severity } from '#core/model/diagnostic.ts';
import type { Place } from '#core/object/object.ts';
import { plural } from '#core/text/plural.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { ColorRole, TextOptions } from '#render/text/palette.ts';
import { fitMessage, hanging } from '#render/text/wrap.ts';

/** Shows the numbered source line with a caret under the column. Long lines are truncated around the caret. */
export function codeFrame(line: string, { line: number, column }: Place, width: number): readonly string[] {
  const gutter = `${number} | `;
  const available = Math.max(20, width - gutter.length - 4);
  const start = column > available ? column - 1 - Math.floor(available / 2) : 0;
  const shown = line.replace(/\r$/, '').slice(start, start + available);
  // Escape the prefix separately, because escapes shift the caret.
  const before = escapeText(shown.slice(0, column - 1 - start));
  const ellipsis = start > 0 ? '…' : '';
  return [
    `${gutter}${ellipsis}${before}${escapeText(shown.slice(column - 1 - start))}`,
    `${' '.repeat(gutter.length - 2)}| ${' '.repeat(ellipsis.length + [...before].length)}^`,
  ];
}

interface DiagnosticTextOptions extends TextOptions {
  /** Prints only the first line of a warning whose message was already explained. */
  readonly shortensRepeats?: boolean;
  /** Supplies the source line for a code frame, if available. */
  readonly lineOf?: (place: Place) => string | undefined;
}

const TONES: Readonly<Record<Severity, ColorRole>> = { error: 'bad', warning: 'warning', note: 'accent' };
const INDENT = '  ';

function head({ place, severity, code, what }: Diagnostic, options: TextOptions): string {
  const { palette } = options;
  const where = place === undefined ? '' : `${escapeText(place.file)}:${place.line}:${place.column}: `;
  // The placeholder keeps the place and the code on one line for editors, and keeps colors out of the width.
  const placeholder = '-'.repeat(`${where}${severity} ${code}:`.length);
  const rest = fitMessage(`${placeholder} ${maskedText(what)}`, options).slice(placeholder.length);
  return `${palette.strong(where)}${palette[TONES[severity]](severity)} ${code}:${rest}`;
}

/** `file:line:column: severity Code: what`, followed by the code frame, reason, fix and object. */
function diagnosticText(diagnostic: Diagnostic, options: DiagnosticTextOptions): string {
  const { place, why, fix, object } = diagnostic;
  const line = place === undefined ? undefined : options.lineOf?.(place);
  const frame = place === undefined || line === undefined ? [] : codeFrame(line, place, options.width);
  const detail = (label: string, text: string): string =>
    hanging(INDENT + label.padEnd(8), text, options.width);
  return [
    head(diagnostic, options),
    ...frame.map((row) => INDENT + options.palette.faint(row)),
    ...(why === undefined ? [] : [detail('why:', maskedText(why))]),
    ...(fix === undefined ? [] : [detail('fix:', maskedText(fix))]),
    ...(object === undefined ? [] : [detail('object:', objectText(object))]),
  ].join('\n');
}

/** For example `2 errors, 1 warning`. Empty if there are no diagnostics. */
function severityCounts(diagnostics: readonly Diagnostic[]): string {
  const count = (severity: Severity): number => diagnostics.filter((one) => one.severity === severity).length;
  const found = SEVERITIES.filter((severity) => count(severity) > 0);
  return found.map((severity) => plural(count(severity), severity)).join(', ');
}

/** Renders the sorted diagnostics and their totals. Empty if there are none. */
export function diagnosticsText(diagnostics: readonly Diagnostic[], options: DiagnosticTextOptions): string {
  if (diagnostics.length === 0) return '';
  const explained = new Set<string>();
  const blocks = [...diagnostics].sort(compareDiagnostics).map((one) => {
    const isRepeat = options.shortensRepeats && one.severity === 'warning' && explained.has(one.what);
    explained.add(one.what);
    return isRepeat ? head(one, options) : diagnosticText(one, options);
  });
  return `${[...blocks, `${severityCounts(diagnostics)}.`].join('\n')}\n`;
}
