import { expect, test } from 'vitest';
import { formatInstant } from '#core/time/instant.ts';
import { logCursor } from '#kubernetes/pods/log-cursor.ts';

/** Replaces `@5` with the timestamp of that second. */
const stamped = (text: string) => text.replace(/@(\d) /g, '2027-03-02T03:00:0$1.000000000Z ');

function readAll(answers: readonly string[], split = (text: string) => [text]) {
  const cursor = logCursor();
  const passes = answers.map((answer) => {
    const pass = cursor.startPass();
    const lines = split(stamped(answer)).flatMap(pass.push);
    return { lines, rest: pass.rest() };
  });
  return { cursor, lines: passes.flatMap(({ lines }) => lines), rest: passes.at(-1).rest };
}

test.each([
  ['one answer', ['@1 a\n@1 \n@2 b\n'], ['a', '', 'b']],
  ['an answer that repeats all lines', ['@1 a\n@2 b\n', '@1 a\n@2 b\n@3 c\n'], ['a', 'b', 'c']],
  ['equal lines of one time', ['@1 a\n@1 b\n@1 a\n', '@1 a\n@1 b\n@1 a\n@1 a\n'], ['a', 'b', 'a', 'a']],
  ['equal lines of different times', ['@1 a\n', '@1 a\n@2 a\n'], ['a', 'a']],
  ['a tail that starts within one time', ['@1 b\n', '@0 z\n@1 a\n@1 b\n@1 c\n'], ['b', 'c']],
  ['times that are out of order', ['@2 a\n@1 b\n', '@2 a\n@1 b\n@1 c\n'], ['a', 'b', 'c']],
  ['a rotated log', ['@1 a\n', '@2 b\n@3 c\n'], ['a', 'b', 'c']],
  ['a line that the first answer cuts', ['@1 a\n@2 b', '@1 a\n@2 bc\n'], ['a', 'bc']],
  ['an answer that ends before the last line', ['@1 a\n@2 b\n', '@1 a\n', '@2 b\n@3 c\n'], ['a', 'b', 'c']],
  ['an answer that starts within a long line', ['@2 b\n', 'rest\n@2 b\n@3 c\n'], ['b', 'c']],
  ["a timestamp in the container's own line", ['@1 @2 a\n'], [stamped('@2 a')]],
  ['a server without timestamps', ['a\nb\na\n', 'a\nb\na\na\n'], ['a', 'b', 'a', 'a']],
  [
    'a rotated log after a change of the offset',
    ['2027-10-31T02:59:59.5+02:00 a\n', '2027-10-31T02:00:00.25+01:00 b\n'],
    ['a', 'b'],
  ],
])('%s gives each line once, in one piece or in many', (_title, answers, lines) => {
  expect(readAll(answers).lines).toEqual(lines);
  expect(readAll(answers, (text) => [...text]).lines).toEqual(lines);
});

test.each([
  [['@1 a\n'], undefined],
  [['@1 a\n@2 no space'], { text: 'no space', source: 'container' }],
  [['@1 a\nno space'], { text: 'no space', source: 'kubelet' }],
  [['@1 a\n', 'no space'], { text: 'no space', source: 'kubelet' }],
  [['no space'], { text: 'no space', source: 'unknown' }],
  [['@1 abc\n', '@1 ab'], undefined],
])('the answers %j end with the rest %j', (answers, rest) => {
  expect(readAll(answers).rest).toEqual(rest);
});

test('the next request starts a second before the last line', () => {
  expect(formatInstant(readAll(['@1 a\n@5 b\n@9 c']).cursor.resumeAt())).toBe('2027-03-02T03:00:04Z');
});

test('a line without an end is passed on in parts, and a later answer repeats none of them', () => {
  const text = 'a b '.repeat(150_000);
  const inPieces = (answer: string) => answer.match(/.{1,7001}/gs);
  expect(readAll([`@1 ${text}`]).lines).toHaveLength(2);
  expect(readAll([`@1 ${text}`, `@1 ${text}!\n`], inPieces).lines.join('')).toBe(`${text}!`);
});
