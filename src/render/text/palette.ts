export type ColorRole = 'strong' | 'faint' | 'good' | 'warning' | 'bad' | 'accent';

/** Text styles. Each function expects escaped text. */
export type Palette = Readonly<Record<ColorRole, (text: string) => string>>;

const same = (text: string): string => text;

/** Without a terminal, or with NO_COLOR. */
export const PLAIN_PALETTE: Palette = {
  strong: same,
  faint: same,
  good: same,
  warning: same,
  bad: same,
  accent: same,
};

function style(on: number, off: number): (text: string) => string {
  return (text) => (text === '' ? '' : `\u001b[${on}m${text}\u001b[${off}m`);
}

/** Uses only the eight basic ANSI colours. */
export const ANSI_PALETTE: Palette = {
  strong: style(1, 22),
  faint: style(2, 22),
  good: style(32, 39),
  warning: style(33, 39),
  bad: style(31, 39),
  accent: style(36, 39),
};

export interface TextOptions {
  readonly palette: Palette;
  /** The line width. It is fixed if the output is not a terminal. */
  readonly width: number;
  /** Tables and their notes must fit the width. This holds on a terminal, except with `-o wide`. */
  readonly isFitted?: boolean;
  /** A list prints one line for each row, without its heading, details or summary. */
  readonly rowsOnly?: boolean;
}

export const DEFAULT_TEXT: TextOptions = { palette: PLAIN_PALETTE, width: 100 };
