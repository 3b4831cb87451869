import { compareKeys, compareText, keyId } from '#core/object/key.ts';
import type { FieldPath, ObjectKey, Place } from '#core/object/object.ts';
import type { DIAGNOSTIC_HELP } from './diagnostic-help.ts';

/** Every diagnostic has one of these codes. They are a public interface. */
export type DiagnosticCode = keyof typeof DIAGNOSTIC_HELP;

export const SEVERITIES = ['error', 'warning', 'note'] as const;
export type Severity = (typeof SEVERITIES)[number];

/** A finding as data. Renderers handle the layout. */
export interface Diagnostic {
  readonly code: DiagnosticCode;
  readonly severity: Severity;
  readonly object?: ObjectKey;
  readonly path?: FieldPath;
  readonly place?: Place;
  /** One sentence: what is wrong, with the offending value. */
  readonly what: string;
  /** The rule that it breaks. */
  readonly why?: string;
  readonly fix?: string;
  /** The known name that an unknown one is close to. */
  readonly resembles?: string;
}

export function isError({ severity }: Pick<Diagnostic, 'severity'>): boolean {
  return severity === 'error';
}

/** Compares source positions by file, line and column. */
export function comparePlaces(a: Place, b: Place): number {
  return compareText(a.file, b.file) || a.line - b.line || a.column - b.column;
}

/** Sorts undefined last. */
function compareOptional<T>(a: T | undefined, b: T | undefined, compare: (a: T, b: T) => number): number {
  if (a === undefined || b === undefined) return Number(a === undefined) - Number(b === undefined);
  return compare(a, b);
}

/** A total order: errors first, then by position, object, code, text and field. */
export function compareDiagnostics(a: Diagnostic, b: Diagnostic): number {
  return (
    SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity) ||
    compareOptional(a.place, b.place, comparePlaces) ||
    compareOptional(a.object, b.object, compareKeys) ||
    compareText(a.code, b.code) ||
    compareText(a.what, b.what) ||
    compareText((a.path ?? []).join('.'), (b.path ?? []).join('.'))
  );
}

/** Keyed by `keyId`. Diagnostics without an object have the empty key. */
export type DiagnosticsByObject = ReadonlyMap<string, readonly Diagnostic[]>;

export function diagnosticsByObject(diagnostics: readonly Diagnostic[]): DiagnosticsByObject {
  return Map.groupBy(diagnostics, ({ object }) => (object === undefined ? '' : keyId(object)));
}

export function diagnosticsAbout(diagnostics: readonly Diagnostic[], key: ObjectKey): readonly Diagnostic[] {
  return diagnostics.filter(({ object }) => object !== undefined && keyId(object) === keyId(key));
}

/**
 * Selects diagnostics that may explain why a named object was not found: invalid objects of that name, read
 * errors and removed manifests.
 */
export function diagnosticsForName(diagnostics: readonly Diagnostic[], name: string): readonly Diagnostic[] {
  return diagnostics.filter(({ object, severity, code }) =>
    object === undefined
      ? severity === 'error' || code === 'ManifestGone' || code === 'ForecastUnreadable'
      : object.name === name,
  );
}

/** Selects an object's diagnostics, and read errors that may affect it. */
export function diagnosticsForObject(
  diagnostics: readonly Diagnostic[],
  key: ObjectKey,
): readonly Diagnostic[] {
  return diagnostics.filter(({ object, severity }) =>
    object === undefined ? severity === 'error' : keyId(object) === keyId(key),
  );
}
