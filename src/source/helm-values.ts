/**
 * Helm 4.2 silently drops the last line of a values file if it has no line end and fills a whole number of read
 * buffers. JSON is a single line, so all values are then lost. See https://github.com/helm/helm/issues/32506.
 */

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { decodeText } from '#core/text/decode-text.ts';

const BUFFER_BYTES = 4096;
const VALUES_FLAG = '--values=';

/** Adds a line end only where Helm needs it, because it would become part of a block scalar. */
export function readableByHelm(text: string): string {
  const bytes = Buffer.byteLength(text.slice(text.lastIndexOf('\n') + 1));
  return bytes > 0 && bytes % BUFFER_BYTES === 0 ? `${text}\n` : text;
}

/** Calls `run` with Helm's arguments, in which a private copy replaces each values file that Helm would misread. */
export async function withReadableValues<T>(
  args: readonly string[],
  cwd: string,
  run: (args: readonly string[]) => Promise<T>,
): Promise<T> {
  const replaced = [...args];
  let directory: string | undefined;
  try {
    for (const [index, arg] of args.entries()) {
      if (!arg.startsWith(VALUES_FLAG) || arg === `${VALUES_FLAG}-`) continue;
      // Helm reports a file that cannot be read.
      const bytes = await readFile(resolve(cwd, arg.slice(VALUES_FLAG.length))).catch(() => Buffer.of());
      const readable = Buffer.from(readableByHelm(decodeText(bytes)));
      if (readable.equals(bytes)) continue;
      directory ??= await mkdtemp(join(tmpdir(), 'minutehand-values-'));
      const copy = join(directory, `${index}.yaml`);
      await writeFile(copy, readable);
      replaced[index] = VALUES_FLAG + copy;
    }
    return await run(replaced);
  } finally {
    if (directory !== undefined) await rm(directory, { recursive: true, force: true });
  }
}
