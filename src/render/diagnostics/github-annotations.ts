import { toDiagnosticDocument } from '#core/change/diagnostic-document.ts';
import { compareDiagnostics, type Diagnostic, SEVERITIES, type Severity } from '#core/model/diagnostic.ts';
import { keyText } from '#core/object/key.ts';
import type { Place } from '#core/object/object.ts';
import { plural } from '#core/text/plural.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { adviceLines } from './advice-lines.ts';
import type { PathOf } from './repository-path.ts';

export interface AnnotationOptions {
  readonly pathOf: PathOf;
  /** The location of the full report, such as "in out.sarif". Shown if findings are omitted. */
  readonly fullReport?: string;
}

/** GitHub silently drops annotations beyond this number per severity and step. */
const MAX_PER_SEVERITY = 10;

const COMMANDS: Readonly<Record<Severity, string>> = { error: 'error', warning: 'warning', note: 'notice' };

/** Escapes exactly the characters that the runner unescapes. */
function escapeData(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

function escapeProperty(text: string): string {
  return escapeData(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}

function command(severity: Severity, properties: Readonly<Record<string, string>>, message: string): string {
  const shown = Object.entries(properties).map(([name, value]) => `${name}=${escapeProperty(value)}`);
  const head = [COMMANDS[severity], shown.join(',')].filter((part) => part !== '').join(' ');
  return `::${head}::${escapeData(message)}\n`;
}

/** Omits file names that need escaping, because the runner would resolve them to a different file. */
function placeProperties(place: Place | undefined, pathOf: PathOf): Readonly<Record<string, string>> {
  const path = place === undefined ? undefined : pathOf(place);
  if (place === undefined || path === undefined || escapeText(path) !== path) return {};
  return { file: path, line: String(place.line), col: String(place.column) };
}

function annotation(diagnostic: Diagnostic, pathOf: PathOf): string {
  const { code, severity, object, place } = diagnostic;
  const properties = placeProperties(place, pathOf);
  const isShown = place === undefined || 'file' in properties;
  const where = isShown ? '' : `${place.file}:${place.line}:${place.column}: `;
  const subject = object === undefined ? '' : `: ${escapeText(keyText(object))}`;
  const document = toDiagnosticDocument(diagnostic);
  const message = [where + document.what, ...adviceLines(document)].map(escapeText).join('\n');
  return command(severity, { ...properties, title: `${code}${subject}` }, message);
}

function rest(severity: Severity, count: number, fullReport: string | undefined): string {
  const where = fullReport === undefined ? '' : `: the full report is ${escapeText(fullReport)}`;
  return command(severity, { title: 'minutehand' }, `${plural(count, `more ${severity}`)}${where}`);
}

/** Renders GitHub Actions workflow commands. If a severity exceeds the limit, its last annotation counts the rest. */
export function githubAnnotations(diagnostics: readonly Diagnostic[], options: AnnotationOptions): string {
  const { pathOf, fullReport } = options;
  const sorted = [...diagnostics].sort(compareDiagnostics);
  return SEVERITIES.flatMap((severity) => {
    const all = sorted.filter((one) => one.severity === severity);
    if (all.length <= MAX_PER_SEVERITY) return all.map((one) => annotation(one, pathOf));
    const shown = all.slice(0, MAX_PER_SEVERITY - 1).map((one) => annotation(one, pathOf));
    return [...shown, rest(severity, all.length - shown.length, fullReport)];
  }).join('');
}
