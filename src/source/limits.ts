/** Input that exceeds a limit is rejected with `LimitExceeded`, never truncated. */
export interface Limits {
  /** Bytes of one file, or of standard input. */
  readonly fileBytes: number;
  /** Documents in one file. */
  readonly documents: number;
  /** Nesting depth, including through aliases. */
  readonly depth: number;
  /** Tokens per YAML document, about six per line. This bounds the parser's memory. */
  readonly tokens: number;
  /** Characters that alias expansion may add to one file. Each node counts as at least `minNodeSize`. */
  readonly aliasExpansion: number;
}

/** The size of an empty YAML node in characters. The default alias limit then allows about a million nodes. */
export const minNodeSize = 16;

export const defaultLimits: Limits = {
  fileBytes: 16 * 1024 * 1024,
  documents: 100_000,
  depth: 100,
  tokens: 2_000_000,
  aliasExpansion: 16 * 1024 * 1024,
};
