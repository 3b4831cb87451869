/** One installation of a chart of the repository. The library's types include this file, so it imports nothing. */
export interface ChartRelease {
  readonly path: string;
  /** Paths from the root of the repository. Later files take precedence. */
  readonly values?: readonly string[] | undefined;
  /** Arguments for Helm's `--set`. */
  readonly set?: readonly string[] | undefined;
  /** Default: the name of the chart. */
  readonly releaseName?: string | undefined;
  readonly namespace?: string | undefined;
}
