import type { Io, Output } from '#cli/io.ts';
import { ANSI_PALETTE, DEFAULT_TEXT, PLAIN_PALETTE, type TextOptions } from '#render/text/palette.ts';

const NARROWEST = 60;

/** Uses color only on a terminal, and respects --no-color, NO_COLOR and TERM=dumb. */
export function textOptions(output: Output, io: Io, flags: { readonly 'no-color': boolean }): TextOptions {
  const useColor = !flags['no-color'] && (io.env['NO_COLOR'] ?? '') === '' && io.env['TERM'] !== 'dumb';
  if (!output.isTerminal) return DEFAULT_TEXT;
  const width = output.columns === undefined ? DEFAULT_TEXT.width : Math.max(NARROWEST, output.columns);
  return { palette: useColor ? ANSI_PALETTE : PLAIN_PALETTE, width };
}
