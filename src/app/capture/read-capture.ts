import type { Config } from '#app/config/config.ts';
import { type Input, NO_INPUT } from '#app/load/input.ts';
import type { OpenedStore, Ports } from '#app/ports.ts';
import { diagnosticError } from '#app/result.ts';
import type { Capture } from '#core/capture/capture.ts';
import { unreadable } from '#source/files/file-diagnostics.ts';
import { defaultLimits } from '#source/limits.ts';
import { replayStore } from '#store/replay-store.ts';
import { parseCapture } from './parse-capture.ts';

/** A capture, with a store that replays it. */
export interface OpenedCapture {
  readonly capture: Capture;
  readonly config: Config;
  readonly store: OpenedStore;
  readonly input: Input;
}

async function readText(ports: Ports, file: string): Promise<string> {
  // One byte over the limit is enough for the parser to reject the capture.
  if (file === '-')
    return new TextDecoder().decode((await ports.readStdin()).subarray(0, defaultLimits.fileBytes + 1));
  try {
    return (await ports.readText(file)).replace(/^\uFEFF/, '');
  } catch (error) {
    const { why: _why, ...diagnostic } = unreadable(file, error);
    throw diagnosticError('InvalidInput', [diagnostic]);
  }
}

/** Opens the capture in `text`, or else the one in `file`. */
export async function openCapture(ports: Ports, file: string, text?: string): Promise<OpenedCapture> {
  const parsed = parseCapture(ports, file, text ?? (await readText(ports, file)));
  if (!parsed.ok) throw diagnosticError('InvalidInput', parsed.diagnostics);
  const { capture, config } = parsed;
  const input = { ...NO_INPUT, diagnostics: capture.findings.input, failedReads: capture.failedReads };
  return { capture, config, input, store: replayStore(capture, `capture ${file}`) };
}
