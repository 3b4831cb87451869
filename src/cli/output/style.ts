import type { Io, Output } from '#cli/io.ts';
import { ANSI_PALETTE, DEFAULT_TEXT, PLAIN_PALETTE, type TextOptions } from '#render/text/palette.ts';

const NARROWEST = 60;

/** Uses color only on a terminal, and respects --no-color, NO_COLOR and TERM=dumb. */
export function textOptions(
  output: Output,
  io: Io,
  flags: { readonly 'no-color': boolean; readonly output?: string },
): TextOptions {
  const useColor = !flags['no-color'] && (io.env['NO_COLOR'] ?? '') === '' && io.env['TERM'] !== 'dumb';
  if (!output.isTerminal) return DEFAULT_TEXT;
  // A terminal without a size reports 0 columns.
  const width = output.columns ? Math.max(NARROWEST, output.columns) : DEFAULT_TEXT.width;
  return { palette: useColor ? ANSI_PALETTE : PLAIN_PALETTE, width, isFitted: flags.output !== 'wide' };
}
