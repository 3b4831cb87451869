/** Diagnostic formats for CI systems. */
export const FINDING_FORMATS = ['sarif', 'junit', 'github'] as const;

export type FindingFormat = (typeof FINDING_FORMATS)[number];

/** A report file to write in addition to stdout. */
export interface ReportRequest<Format extends string = string> {
  readonly format: Format;
  /** Relative to the working directory. */
  readonly path: string;
}

function readReport<Format extends string>(text: string, formats: readonly Format[]): ReportRequest<Format> {
  const [, name = '', path = ''] = /^([^=]*)=(.*)$/s.exec(text) ?? [];
  const format = formats.find((one) => one === name);
  const words = formats.join(', ');
  if (format === undefined)
    throw new Error(`is not a valid report: use FORMAT=FILE, where FORMAT is one of ${words}`);
  if (path === '' || path === '-')
    throw new Error(`needs a file name: use ${format}=FILE, or -o for standard output`);
  return { format, path };
}

/** Defines `--report FORMAT=FILE`. */
export function reportFlags<const Format extends string>(formats: readonly Format[]) {
  return {
    report: {
      kind: 'parsed',
      parse: (text: string) => readReport(text, formats),
      variadic: true,
      optional: true,
      proposeCompletions: () => formats.map((format) => `${format}=`),
      placeholder: 'FORMAT=FILE',
      brief: 'Also write the result to a file, in any format of -o; may be repeated',
    },
  } as const;
}

/** Defines `-o` with the formats listed in its description, which keeps the help's flag column narrow. */
export function formatFlag<const Format extends string>(formats: readonly [Format, ...Format[]]) {
  const words = formats.join(', ');
  return {
    kind: 'parsed',
    parse: (text: string): Format => {
      const format = formats.find((one) => one === text);
      if (format === undefined) throw new Error(`is not an output format: use one of ${words}`);
      return format;
    },
    proposeCompletions: () => formats,
    default: formats[0],
    placeholder: 'FORMAT',
    brief: `Output format: ${words} (default: ${formats[0]})`,
  } as const;
}
