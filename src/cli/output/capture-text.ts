import { diagnosticError } from '#app/session/result.ts';
import { captureTooLarge, MAX_CAPTURE_BYTES } from '#core/capture/capture.ts';
import type { CaptureDocument } from '#core/capture/document.ts';
import { compactJsonPieces, toJson } from '#render/text/json.ts';
import { toYaml } from '#render/text/yaml.ts';

/** The captured objects are at `lists[].objects[]`. */
const OBJECT_LEVEL = 4;
/** A capture within both stays well within the limits of the YAML parser. */
const SMALL = { bytes: 4 * 1024 * 1024, lines: 200_000 };

/**
 * Writes a small capture in the given format, and a large one as JSON with one object per line. That is valid YAML too,
 * and is read many times faster. Throws if the result would be too large to read.
 */
export function captureText(document: CaptureDocument, format: 'yaml' | 'json'): string {
  const pieces: string[] = [];
  let bytes = 0;
  for (const piece of compactJsonPieces(document, OBJECT_LEVEL)) {
    bytes += Buffer.byteLength(piece);
    if (bytes >= MAX_CAPTURE_BYTES) throw diagnosticError('InvalidInput', [captureTooLarge()]);
    pieces.push(piece);
  }
  const indented = bytes > SMALL.bytes ? undefined : (format === 'json' ? toJson : toYaml)(document);
  if (indented !== undefined && indented.split('\n').length <= SMALL.lines) return indented;
  return [...pieces, '\n'].join('');
}
