/** Writes the lines of a container's log to the terminal. They are untrusted, so control characters are escaped. */

import type { LogLine } from '#app/health/logs/log-printer.ts';
import type { Output } from '#cli/io.ts';
import { escapeText } from '#render/text/escape-text.ts';

/** Escapes control characters, except for tabs. `label` tells a run's containers and pods apart, if it has several. */
function lineText({ label, text }: LogLine): string {
  const line = label === '' ? text : `[${label}] ${text}`;
  return `${line.split('\t').map(escapeText).join('\t')}\n`;
}

/** Prints a log no faster than its reader takes it. */
export function logWriter(output: Output): (lines: readonly LogLine[]) => Promise<void> {
  return async (lines) => {
    output.write(lines.map(lineText).join(''));
    await output.drain?.();
  };
}
