import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { DiagnosticDocument } from '#schemas/schema-parts.ts';
import { toKeyDocument } from './key-document.ts';
import { maskText, newMask } from './mask.ts';

export function toDiagnosticDocument(diagnostic: Diagnostic): DiagnosticDocument {
  const { code, severity, what, why, fix, object, path, place } = diagnostic;
  const mask = newMask();
  const text = (value: string): string => maskText(value, mask);
  return {
    code,
    severity,
    what: text(what),
    ...(why === undefined ? {} : { why: text(why) }),
    ...(fix === undefined ? {} : { fix: text(fix) }),
    ...(object === undefined ? {} : { object: toKeyDocument(object) }),
    ...(path === undefined ? {} : { path }),
    ...(place === undefined ? {} : { place }),
  };
}
