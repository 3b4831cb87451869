import type { Io } from '#cli/io.ts';
import { maskText, newMask } from '#core/mask/mask.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Place } from '#core/object/object.ts';
import { decodeText } from '#core/text/decode-text.ts';

/** Limits how many files are reread for code frames. */
const MAX_FILES = 20;
/** Fields whose values may be secret. */
const PRIVATE_STEPS: ReadonlySet<string | number> = new Set([
  'env',
  'data',
  'stringData',
  'annotations',
  'telemetry',
]);

export type SourceLineLookup = (place: Place) => string | undefined;

function mayShow({ code, place, path = [] }: Diagnostic): boolean {
  // These are about a whole file or object, not about its first line.
  if (['Unresolved', 'FileSkipped', 'BuildFailed', 'InvalidEncoding', 'EncryptedFile'].includes(code))
    return false;
  return place !== undefined && !path.some((step) => PRIVATE_STEPS.has(step));
}

/** The mask does not recognize `{name: PASSWORD, value: …}`, so such lines are hidden too. */
function isHarmless(line: string): boolean {
  return !/\bvalue["']?\s*:|ENC\[AES256_GCM,/.test(line) && maskText(line, newMask()) === line;
}

async function linesOf(file: string, io: Io): Promise<readonly string[]> {
  try {
    const text =
      file === '-' ? decodeText(io.consumedStdin?.() ?? new Uint8Array()) : await io.readText(file);
    return text.split(/\r\n|\n|\r/);
  } catch {
    // The read error is reported elsewhere. Only the code frame is lost.
    return [];
  }
}

/**
 * Loads source lines for code frames, except lines that may contain secrets.
 * @param rewritten a directory whose files have changed since they were parsed
 */
export async function sourceLines(
  diagnostics: readonly Diagnostic[],
  io: Io,
  rewritten?: string,
): Promise<SourceLineLookup> {
  const found = diagnostics.filter(mayShow).flatMap(({ place }) => (place === undefined ? [] : [place]));
  const shown =
    rewritten === undefined ? found : found.filter(({ file }) => !file.startsWith(`${rewritten}/`));
  const files = [...new Set(shown.map(({ file }) => file))].slice(0, MAX_FILES);
  const texts = new Map(
    await Promise.all(files.map(async (file) => [file, await linesOf(file, io)] as const)),
  );
  const allowed = new Set(shown.map(({ file, line, column }) => `${line}:${column}:${file}`));
  // A JSON file can have all of its findings on one long line.
  const harmless = new Map<string, boolean>();
  return ({ file, line, column }) => {
    const text = allowed.has(`${line}:${column}:${file}`) ? texts.get(file)?.[line - 1] : undefined;
    if (text === undefined) return undefined;
    return harmless.getOrInsertComputed(text, () => isHarmless(text)) ? text : undefined;
  };
}
