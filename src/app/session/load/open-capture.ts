import type { Config } from '#app/session/config/config.ts';
import type { OpenedStore, Ports, Registry } from '#app/session/ports.ts';
import { diagnosticError } from '#app/session/result.ts';
import { CAPTURE_KIND, type Capture, captureTooLarge, MAX_CAPTURE_BYTES } from '#core/capture/capture.ts';
import { isObject } from '#core/object/canonical.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { decodeText } from '#core/text/decode-text.ts';
import { isTooLargeError, unreadable } from '#source/files/file-diagnostics.ts';
import { defaultLimits } from '#source/limits.ts';
import { parseData } from '#source/parse-data.ts';
import { replayStore } from '#store/replay-store.ts';
import { type Input, NO_INPUT } from './input.ts';
import { invalid, notACapture, type ReadCapture, readCaptureData } from './read-capture.ts';

function parseWithPositions(registry: Registry, file: string, text: string): ReadCapture {
  const { value, placeOf, diagnostics } = parseData(file, text);
  const errors = diagnostics.filter(({ severity }) => severity === 'error');
  // Syntax errors are only useful if the file is meant to be a capture.
  if (errors.length > 0 && !text.includes(CAPTURE_KIND))
    return invalid([notACapture(placeOf([]), `it does not contain ${CAPTURE_KIND}`)]);
  if (errors.length > 0) return invalid(errors);
  if (isObject(value)) return readCaptureData(registry, value, placeOf);
  return invalid([notACapture(placeOf([]), value === null ? 'it is empty' : 'it is not a mapping')]);
}

/** Above this length, recording positions takes most of the time and memory. */
const LONG_TEXT = 1024 * 1024;

/** Parses a capture. Problems are returned as diagnostics, with a line and column up to the size limit of manifests. */
export function parseCapture(registry: Registry, file: string, text: string): ReadCapture {
  const place = { file, line: 1, column: 1 };
  const value = text.length > LONG_TEXT ? parseJson(text) : undefined;
  const read = isObject(value) ? readCaptureData(registry, value, () => place) : undefined;
  if (read?.ok) return read;
  if (text.length <= defaultLimits.fileBytes) return parseWithPositions(registry, file, text);
  const what = `the file is larger than ${defaultLimits.fileBytes / 1024 / 1024} MiB, and is not a complete JSON object`;
  const why = '`minutehand capture` writes large captures as JSON, so this one was cut off or converted';
  const fix = 'use the file as it was written, or capture again';
  return read ?? invalid([{ code: 'LimitExceeded', severity: 'error', place, what, why, fix }]);
}

/** A capture, with a store that replays it. */
export interface OpenedCapture {
  readonly capture: Capture;
  readonly config: Config;
  readonly store: OpenedStore;
  readonly input: Input;
}

async function readText(ports: Ports, file: string): Promise<string> {
  const tooLarge = (): Error => diagnosticError('InvalidInput', [captureTooLarge()]);
  if (file === '-') {
    const bytes = await ports.readStdin(MAX_CAPTURE_BYTES);
    if (bytes.length > MAX_CAPTURE_BYTES) throw tooLarge();
    return decodeText(bytes);
  }
  try {
    return await ports.readText(file, MAX_CAPTURE_BYTES);
  } catch (error) {
    if (isTooLargeError(error)) throw tooLarge();
    const { why: _why, ...diagnostic } = unreadable(file, error);
    throw diagnosticError('InvalidInput', [diagnostic]);
  }
}

/** Throws if the capture is invalid. */
export function replayCapture(read: ReadCapture, file: string): OpenedCapture {
  if (!read.ok) throw diagnosticError('InvalidInput', read.diagnostics);
  const { capture, config } = read;
  const input = { ...NO_INPUT, diagnostics: capture.findings.input, failedReads: capture.failedReads };
  return { capture, config, input, store: replayStore(capture, `capture ${file}`) };
}

export async function openCapture(ports: Ports, file: string): Promise<OpenedCapture> {
  return replayCapture(parseCapture(ports, file, await readText(ports, file)), file);
}
