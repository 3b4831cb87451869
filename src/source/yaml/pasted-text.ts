import type { Fault, Problem } from '#source/text/problem.ts';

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
export function pasteProblem(text: string, at: number): Problem | undefined {
  const fence = text.search(/^(?:```|~~~)/m);
  if (fence >= 0) return { ...MARKDOWN_FENCE, severity: 'error', at: fence };
  // The parser reports the error on the offending line or on a neighbouring one.
  const from = text.lastIndexOf('\n', text.lastIndexOf('\n', at - 1) - 1) + 1;
  const nearby = text.slice(from).split('\n', 3).join('\n');
  const space = /^[ -]*(?:\w[\w./-]*:)?(?=\u00a0)/m.exec(nearby);
  if (space === null) return undefined;
  return { ...NO_BREAK_SPACE_PROBLEM, severity: 'error', at: from + space.index + space[0].length };
}
