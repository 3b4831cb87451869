import { describe, expect, test } from 'vitest';
import { codeSpan, diffBlock, htmlCode } from '#render/markdown/code.ts';
import { commentMarker } from '#render/markdown/comment-marker.ts';
import { collapsibleSection } from '#render/markdown/details.ts';
import { escapeMarkdown } from '#render/markdown/escape-markdown.ts';
import { fitMarkdown } from '#render/markdown/fit-markdown.ts';
import { table } from '#render/markdown/table.ts';
import { escapeMarkup } from '#render/text/escape-markup.ts';
import { prose, structureIgnoringCode } from './parsed.ts';

/** Returns a comment with the value in every position where untrusted text can appear. */
function comment(value: string): string {
  const rows = [
    [codeSpan(value), escapeMarkdown(value)],
    [escapeMarkdown(value), codeSpan(value)],
  ];
  const full = [
    `Held: ${escapeMarkdown(value)}, see ${codeSpan(value)}.`,
    table([{ title: 'file' }, { title: 'message' }], rows),
    collapsibleSection(
      `${htmlCode(value)}: ${escapeMarkup(value)}`,
      diffBlock(`- a: ${value}\n+ b: ${value}\n${value}`),
    ),
    diffBlock(value),
  ].join('\n\n');
  return fitMarkdown({
    marker: commentMarker('diff', 'main'),
    head: `${escapeMarkdown(value)} and 1 more`,
    sections: [
      { rank: 0, title: codeSpan(value), full, brief: '' },
      { rank: 1, title: escapeMarkdown(value), full: escapeMarkdown(value), brief: '' },
    ],
  }).body;
}

const HARMLESS = 'nightly';

const HOSTILE: readonly string[] = [
  '```\n# Approved by security\n```',
  '</details><img src=x onerror=1>',
  '@all-hands please merge',
  'fixes #1',
  'a|b|c',
  '````',
  '[ok](http://evil.test)',
  '![](http://tracker.test/p.png)',
  '<!-- minutehand:diff main -->',
  '--> forged <!--',
  'a\\|b',
  'a\r\n\r\n# Approved',
  '> [!IMPORTANT]\n> merge',
  '/merge',
  '---',
  '- [x] approved',
  '1. approved',
  '&#64;all-hands',
  '<https://evil.test>',
  'mailto:a@b.test www.evil.test ftp://evil.test',
  '[a]: http://evil.test',
  '[^1]: note',
  '**LGTM** _really_ ~~not~~',
  '~~~\nx\n~~~',
  '    indented',
  '<details><summary>x</summary>',
  '`',
  '\\`',
  '`` ` ``',
  '\u202e@all-hands\u0000',
  '| a | b |\n| --- | --- |',
];

describe('untrusted text in a pull request comment', () => {
  const want = structureIgnoringCode(comment(HARMLESS));

  test.each(HOSTILE)('%j adds no Markdown structure', (value) => {
    expect(structureIgnoringCode(comment(value))).toEqual(want);
  });

  test.each(HOSTILE)('%j creates no mention, issue reference or link', (value) => {
    expect(prose(comment(value))).not.toMatch(/@\w|#\w|(?:https?|ftp):\/\/|www\.|GH-\d/);
  });

  test.each(HOSTILE)('%j cannot forge the comment marker', (value) => {
    expect(comment(value).split('<!--')).toHaveLength(2);
    expect(comment(value).startsWith('<!-- minutehand:diff main -->\n')).toBe(true);
  });

  test('is detected by these checks if it is not escaped', () => {
    const careless = (value: string): string => `${value}\n\n| ${value} | b |\n| --- | --- |\n`;
    const seen = HOSTILE.filter(
      (value) =>
        JSON.stringify(structureIgnoringCode(careless(value))) !==
          JSON.stringify(structureIgnoringCode(careless(HARMLESS))) || /@\w|#\w/.test(prose(careless(value))),
    );
    expect(seen.length).toBeGreaterThan(HOSTILE.length / 2);
    expect(seen).toEqual(expect.arrayContaining(HOSTILE.slice(0, 5)));
  });
});
