import type { Diagnostic, DiagnosticCode } from '#core/model/diagnostic.ts';

/**
 * Warnings that are almost always mistakes, with any further condition. A code belongs here only if the manifest
 * does something other than it appears to, and a deliberate choice can be written without the warning.
 */
const MISTAKES: Readonly<Partial<Record<DiagnosticCode, true | ((warning: Diagnostic) => boolean)>>> = {
  SecondsFieldFirst: true,
  EveryMinute: true,
  StepTooLarge: true,
  UnknownKey: true,
  UnsetVariable: true,
  UnlistedFile: true,
  UnusedValue: true,
  DuplicateKey: true,
  MissingReference: true,
  UnknownManager: true,
  InvalidHandover: true,
  CannotStart: true,
  BrokenCommand: true,
  DuplicateVariable: true,
  MajorUpgrade: true,
  MovedDataDirectory: true,
  // The class has no entry for the application.
  ReferentUnusable: ({ path }) => path?.join('.') === 'spec.applicationRef.kind',
  // A field that resembles no known one may come from a newer CRD.
  UnknownField: ({ resembles }) => resembles !== undefined,
  // Minutehand ignores an annotation of its own that has an invalid value.
  InvalidField: ({ path }) => path?.[1] === 'annotations',
};

export function isLikelyMistake(diagnostic: Diagnostic): boolean {
  const rule = diagnostic.severity === 'warning' ? MISTAKES[diagnostic.code] : undefined;
  return rule === true || rule?.(diagnostic) === true;
}
