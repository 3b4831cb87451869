import { type ParsedNode, visit } from 'yaml';
import { PIPE_HINT } from '#core/object/placeholder.ts';
import { lineAround } from '#source/text/line-index.ts';
import type { Fault, Problem } from '#source/text/problem.ts';
import type { YamlSyntaxError } from './compose.ts';

export const NO_BREAK_SPACE_PROBLEM: Fault = {
  code: 'InvalidYaml',
  what: 'the line has a no-break space (U+00A0) where YAML needs an ordinary space',
  why: 'it is not whitespace in YAML; it usually comes from copying a web page or a chat message',
  fix: 'replace the no-break spaces with ordinary spaces',
};

const MARKDOWN_FENCE: Fault = {
  code: 'InvalidYaml',
  what: 'the line is a Markdown code fence, not YAML',
  fix: 'remove the opening and closing fences and any text outside them',
};

/** Names the cause of a syntax error at `at` if the text was pasted from a web page or a Markdown file. */
function pasteProblem(text: string, at: number): Problem | undefined {
  const fence = text.search(/^(?:```|~~~)/m);
  if (fence >= 0) return { ...MARKDOWN_FENCE, severity: 'error', at: fence };
  // The parser reports the error on the offending line or on a neighbouring one.
  const from = text.lastIndexOf('\n', text.lastIndexOf('\n', at - 1) - 1) + 1;
  const nearby = text.slice(from).split('\n', 3).join('\n');
  const space = /^[ -]*(?:\w[\w./-]*:)?(?=\u00a0)/m.exec(nearby);
  if (space === null) return undefined;
  return { ...NO_BREAK_SPACE_PROBLEM, severity: 'error', at: from + space.index + space[0].length };
}

/** An unquoted cron expression that starts with `*` (an alias in YAML) or `@` (a reserved character). */
interface UnquotedCron {
  readonly expression: string;
  /** Offset into the line. */
  readonly column: number;
}

// Match only at the start of a value: a later star, as in `0 3 * * *`, is valid YAML.
const STAR = /(?:^|[:?-]\s|[[{,])\s*(\*(?:[/\s,-][^#\]}]*|$))/;
const MACRO =
  /(?:^|[:?-]\s|[[{,])\s*(@(?:every\s+[0-9a-z.]+|every|hourly|daily|midnight|weekly|monthly|yearly|annually|reboot))/;

export function findUnquotedCron(line: string): UnquotedCron | undefined {
  const match = STAR.exec(line) ?? MACRO.exec(line);
  if (match?.[1] === undefined) return undefined;
  const column = match.index + match[0].length - match[1].length;
  const inFlow = /[[{]/.test(line.slice(0, column));
  const [expression = ''] = inFlow ? match[1].split(/,\s/) : [match[1]];
  return { expression: expression.trim(), column };
}

const TEMPLATE = /\{\{|\{%/;
const TEMPLATE_LINE = /^[ \t]*(?:\{\{|\{%)/m;

/** Detects Helm and Jinja templates, whose braces a YAML parser reads as flow mappings. */
export function templateProblem(text: string, at: number): Problem | undefined {
  const lineStart = text.lastIndexOf('\n', at - 1) + 1;
  const inLine = TEMPLATE.exec(lineAround(text, at));
  const found = inLine === null ? TEMPLATE_LINE.exec(text)?.index : lineStart + inLine.index;
  if (found === undefined) return undefined;
  const mark = /\{[{%]/.exec(text.slice(found));
  return {
    code: 'TemplateSyntax',
    severity: 'error',
    at: found + (mark?.index ?? 0),
    what: `\`${lineAround(text, found).trim()}\` is a template, not YAML`,
    why: 'a template must be rendered before it can be read as a manifest',
    fix: `render first, for example \`helm template CHART ${PIPE_HINT}\``,
  };
}

/** Detects an unquoted cron expression, which the parser reports as a bad alias. */
export function unquotedCronProblem(text: string, at: number): Problem | undefined {
  const found = findUnquotedCron(lineAround(text, at));
  if (found === undefined) return undefined;
  const { expression, column } = found;
  return {
    code: 'InvalidYaml',
    severity: 'error',
    at: text.lastIndexOf('\n', at - 1) + 1 + column,
    what: `\`${expression}\` must be quoted`,
    why: expression.startsWith('*')
      ? 'in YAML a value that begins with `*` is an alias (YAML 1.2, 7.1)'
      : 'in YAML no unquoted value begins with `@` (YAML 1.2, 5.3)',
    fix: `quote the cron expression: "${expression}"`,
  };
}

const ADVICE: Readonly<Record<string, Pick<Fault, 'why' | 'fix'>>> = {
  TAB_AS_INDENT: { why: 'tabs cannot be used for indentation (YAML 1.2, 6.1)', fix: 'indent with spaces' },
  BAD_INDENT: { fix: 'give all entries of one mapping or list the same number of leading spaces' },
  BAD_SCALAR_START: {
    why: 'some characters have a special meaning at the start of a value (YAML 1.2, 5.3)',
    fix: 'quote the value',
  },
  FLOW_INDICATOR: { fix: 'quote the value' },
  BLOCK_AS_IMPLICIT_KEY: {
    why: 'a colon followed by a space ends a key, and a line can have only one key',
    fix: 'quote the value if its colon is text, or put the mapping on a line of its own',
  },
  BAD_DQ_ESCAPE: {
    why: 'in double quotes a backslash begins one of a few escapes (YAML 1.2, 5.7)',
    fix: 'double the backslash, or use single quotes, which have no escapes',
  },
  TAG_RESOLVE_FAILED: { why: 'Kubernetes objects do not use YAML tags', fix: 'remove the tag' },
};

function unquoted(message: string): string {
  const line = message.split('\n', 1)[0] ?? '';
  return `${line.charAt(0).toLowerCase()}${line.slice(1)}`;
}

/** Points at the opening quote. The parser reports the end, which is less helpful. */
function unclosedQuote(contents: ParsedNode | null, end: number): Problem | undefined {
  let at: number | undefined;
  visit(contents, {
    Scalar: (_, { type, range }) => {
      if (type?.startsWith('QUOTE') !== true || range?.[1] !== end) return undefined;
      at = range[0];
      return visit.BREAK;
    },
  });
  if (at === undefined) return undefined;
  return {
    code: 'InvalidYaml',
    severity: 'error',
    at,
    what: 'not valid YAML: the quotes that open here are not closed',
    why: 'a quoted string continues until the next quote, even across lines',
    fix: 'add the closing quote',
  };
}

/** Converts a document's first syntax error to a helpful message. */
export function explainSyntaxError(
  text: string,
  fault: YamlSyntaxError,
  contents: ParsedNode | null,
): Problem {
  const { at, code, message } = fault;
  const unclosed = message.startsWith('Missing closing') ? unclosedQuote(contents, at) : undefined;
  const known =
    unclosed ?? pasteProblem(text, at) ?? templateProblem(text, at) ?? unquotedCronProblem(text, at);
  if (known !== undefined) return known;
  const problem = { ...ADVICE[code], severity: 'error', at } as const;
  if (code === 'TAG_RESOLVE_FAILED') return { ...problem, code: 'UnknownTag', what: unquoted(message) };
  return { ...problem, code: 'InvalidYaml', what: `not valid YAML: ${unquoted(message)}` };
}

const DIRECTIVE = /^%YAML[ \t]+(\d{1,9})\.(\d{1,9})/;

/** Reports a `%YAML` directive that kubectl rejects: a duplicate, or any version but 1.1 (go-yaml v2, parserc.go). */
export function versionProblem(text: string): Problem | undefined {
  let at = 0;
  let isSecond = false;
  for (const line of text.split('\n')) {
    if (!/^(?:%|[ \t\r]*(?:#|$))/.test(line)) return undefined;
    const [shown, major, minor] = DIRECTIVE.exec(line) ?? [];
    const isRejected = shown !== undefined && (isSecond || Number(major) !== 1 || Number(minor) !== 1);
    if (isRejected) {
      return {
        code: 'InvalidYaml',
        severity: 'error',
        at,
        what: isSecond ? `\`${shown}\` is a duplicate directive` : `\`${shown}\` is not YAML 1.1`,
        why: 'kubectl rejects documents that declare a version other than YAML 1.1',
        fix: 'remove the directive',
      };
    }
    isSecond ||= shown !== undefined;
    at += line.length + 1;
  }
  return undefined;
}
