// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are source code
import { expect, test } from 'vitest';
import { shell } from '#core/text/shell-quote.ts';
import { wrap } from '#render/text/wrap.ts';
import { QUOTED_TEMPLATE, sourceLines } from '#test/support/printed-commands.ts';

const PROGRAM = String.raw`(?:minutehand|kubectl|helm|flux|git|rclone) (?!does|cannot|needs)[a-z][^;,:\x60]*`;
/** A value in a command, unless it is a constant. */
const VALUE_IN_COMMAND = new RegExp(String.raw`(?:\b${PROGRAM}| -n |--parameter \w+=)\$\{(?![A-Z_]+\})`);

const hasUnquotedValue = (line) => VALUE_IN_COMMAND.test(line.replace(QUOTED_TEMPLATE, ''));

test.each([
  ['`run minutehand delete backups --plan ${plan}`', true],
  ['`${command} -n ${namespace}`', true],
  ['`pass --parameter path=${path}`', true],
  ['shell`minutehand delete backups --plan ${plan}`', false],
  ['`run minutehand status, or remove ${name}`', false],
])('the source line %s has an unquoted value: %s', (line, expected) => {
  expect(hasUnquotedValue(line)).toBe(expected);
});

test('each command in the source gets its values through the tag shell', () => {
  expect(sourceLines().filter(({ text }) => hasUnquotedValue(text))).toEqual([]);
});

test('a name that looks like an option becomes a placeholder, unless it is part of a word', () => {
  expect(shell`delete ${'--all'} plan/${'-a'}`).toBe('delete NAME plan/-a');
});

test.each(['reboot', "a; b, c. it's"])('a command with the name %j is not wrapped at any width', (name) => {
  const command = shell`minutehand delete backups --plan ${name} -n ${'shop'}`;
  for (let width = 20; width < 100; width++) {
    const lines = wrap(`re-create the Plan, or run ${command}; ${'then wait '.repeat(12)}`, width);
    expect(lines).toContainEqual(expect.stringContaining(command));
    expect(lines.at(-1)).not.toContain(command);
  }
});
