import { type ErrorCode, LineCounter, parseDocument, type YAMLParseError } from 'yaml';
import { ConnectionError } from '#store/cluster/http/connection.ts';

/** The parser's own messages show parts of the file, which may be secrets. Other codes are shown as words. */
const REASONS: Partial<Record<ErrorCode, string>> = {
  BAD_DQ_ESCAPE: 'an escape in double quotes is not known',
  BAD_INDENT: 'the indentation is wrong, or a bracket or brace is not closed',
  BAD_SCALAR_START: 'a value begins with a character that needs quotes',
  BLOCK_AS_IMPLICIT_KEY: 'the indentation is wrong, or a value with a colon needs quotes',
  BLOCK_IN_FLOW: 'a block is inside brackets or braces',
  MISSING_CHAR: 'a colon, comma or space is missing',
  MULTILINE_IMPLICIT_KEY: 'a line has no colon, or its indentation is wrong',
  MULTIPLE_DOCS: 'a second document begins',
  RESOURCE_EXHAUSTION: 'it is nested too deeply',
  TAB_AS_INDENT: 'a tab is used for indentation',
};

/** Distinguishes MISSING_CHAR errors by the fixed parts of the parser's messages. */
const MISSING: readonly (readonly [RegExp, string])[] = [
  [/^Missing closing /, 'a quote is not closed'],
  [/ must end with a /, 'a bracket or brace is not closed'],
  [/^Sequence item without /, 'the indentation is wrong, or an entry of a list has no dash'],
];

function reasonOf({ code, message }: YAMLParseError): string {
  const missing = code === 'MISSING_CHAR' ? MISSING.find(([words]) => words.test(message)) : undefined;
  return missing?.[1] ?? REASONS[code] ?? code.toLowerCase().replaceAll('_', ' ');
}

/** As in kubectl, a key may be repeated, and its last value wins. */
export const YAML_OPTIONS = { uniqueKeys: false, prettyErrors: false, logLevel: 'silent' } as const;

/** Parses a YAML or JSON kubeconfig. Errors never quote its content. */
export function parseKubeconfig(text: string, what: string): unknown {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { ...YAML_OPTIONS, lineCounter, merge: true });
  const [error] = document.errors;
  if (error !== undefined) {
    const { line, col } = lineCounter.linePos(error.pos[0]);
    throw new ConnectionError(`${what}:${line}:${col} cannot be read: ${reasonOf(error)}`);
  }
  try {
    return document.toJS();
  } catch {
    throw new ConnectionError(`${what} cannot be read: its aliases are undefined or expand too far`);
  }
}
