import { type ParsedNode, visit } from 'yaml';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { PIPE_HINT } from '#core/object/piped-in.ts';
import { lineAround } from '#source/text/line-index.ts';
import type { Problem } from '#source/text/problem.ts';
import type { YamlSyntaxError } from './compose.ts';
import { pasteProblem } from './pasted-text.ts';
import { findUnquotedCron } from './unquoted-cron.ts';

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

const NO_TAGS_REASON = 'Kubernetes objects do not use YAML tags';

const FIXES: Readonly<Record<string, string>> = {
  TAB_AS_INDENT: 'indent with spaces',
  BAD_INDENT: 'give all entries of one mapping or list the same number of leading spaces',
  BAD_SCALAR_START: 'quote the value',
  FLOW_INDICATOR: 'quote the value',
  BLOCK_AS_IMPLICIT_KEY: 'quote the value if its colon is text, or put the mapping on a line of its own',
  BAD_DQ_ESCAPE: 'double the backslash, or use single quotes, which have no escapes',
};

const REASONS: Readonly<Record<string, string>> = {
  TAB_AS_INDENT: 'tabs cannot be used for indentation (YAML 1.2, 6.1)',
  BAD_SCALAR_START: 'some characters have a special meaning at the start of a value (YAML 1.2, 5.3)',
  BLOCK_AS_IMPLICIT_KEY: 'a colon followed by a space ends a key, and a line can have only one key',
  BAD_DQ_ESCAPE: 'in double quotes a backslash begins one of a few escapes (YAML 1.2, 5.7)',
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
  if (unclosed !== undefined) return unclosed;
  const known = pasteProblem(text, at) ?? templateProblem(text, at) ?? unquotedCronProblem(text, at);
  if (known !== undefined) return known;
  if (code === 'TAG_RESOLVE_FAILED') {
    return {
      code: 'UnknownTag',
      severity: 'error',
      at,
      what: unquoted(message),
      why: NO_TAGS_REASON,
      fix: 'remove the tag',
    };
  }
  const fix = FIXES[code];
  const why = REASONS[code];
  const what = `not valid YAML: ${unquoted(message)}`;
  return omitUndefined({ code: 'InvalidYaml', severity: 'error', at, what, why, fix });
}
