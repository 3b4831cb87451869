import type { ParsedDocument } from './text/parsed-value.ts';
import type { ScalarRules } from './yaml/scalar.ts';

interface CachedDocument {
  readonly readings: readonly ParsedDocument[];
  /** The file's alias expansion after the document. */
  readonly expansion: number;
}

export type CachedDocuments = Map<string, CachedDocument>;

/**
 * The parsed documents of files, by the files' text. With it, both sides of a comparison and the search for
 * unevaluated inputs parse a text only once. All its users must have the same limits.
 */
export type ParseCache = Map<string, CachedDocuments>;

interface ParsedFile {
  readonly file: string;
  readonly scalars: ScalarRules;
  readonly cached: CachedDocuments | undefined;
  expansion: number;
}

function isAmbiguous({ findings }: ParsedDocument): boolean {
  return findings.problems().some(({ code }) => code === 'AmbiguousScalar');
}

/** Drops the parts that only the parser needs. */
function slim({
  built: { entries: _entries, items: _items, ...built },
  ...rest
}: ParsedDocument): ParsedDocument {
  return { ...rest, built };
}

/** Returns the earlier result for the document at `start`, or else parses it. */
export function parseOnce(
  file: ParsedFile,
  start: number,
  parse: () => readonly ParsedDocument[],
): readonly ParsedDocument[] {
  const { cached } = file;
  if (cached === undefined) return parse();
  // The extension decides whether invalid JSON is tried as YAML.
  const idOf = (scalars: ScalarRules): string => `${start} ${scalars} ${file.file.endsWith('.json')}`;
  const { readings, expansion } = cached.getOrInsertComputed(idOf(file.scalars), () => {
    const parsed = { readings: parse().map(slim), expansion: file.expansion };
    if (file.scalars === 'kubectl' && !parsed.readings.some(isAmbiguous)) cached.set(idOf('core'), parsed);
    return parsed;
  });
  file.expansion = expansion;
  return readings;
}
