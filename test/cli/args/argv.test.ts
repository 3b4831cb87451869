import { describe, expect, test } from 'vitest';
import { expandFlags, type FlagSyntax } from '#cli/args/argv.ts';

const FORMS: FlagSyntax = {
  switches: new Set(['recursive', 'all-namespaces']),
  letters: new Map([
    ['f', 'filename'],
    ['R', 'recursive'],
    ['A', 'all-namespaces'],
    ['o', 'output'],
  ]),
};

const ROWS: readonly (readonly [string, readonly string[], readonly string[]])[] = [
  ['a value joined to its letter', ['plan', '-ojson'], ['plan', '--output=json']],
  ['a value joined by an equals sign', ['-o=json'], ['--output=json']],
  ['a value in a separate argument', ['-o', 'json'], ['--output', 'json']],
  ['switches and a value in one word', ['-RAfdir'], ['--recursive', '--all-namespaces', '--filename=dir']],
  ['combined switches followed by a separate value', ['-Rf', 'dir'], ['--recursive', '--filename', 'dir']],
  ['a value that holds an equals sign', ['-fa=b'], ['--filename=a=b']],
  ['an empty value', ['--now='], ['--now', '']],
  ['a value with a line break', ['--state=a\nb'], ['--state', 'a\nb']],
  ['a long flag with a value', ['--output=yaml'], ['--output=yaml']],
  ['standard input', ['-f', '-'], ['--filename', '-']],
  ['a negative number', ['--max-creates', '-1'], ['--max-creates', '-1']],
  ['an unknown letter', ['-xf'], ['-x']],
  ['arguments after --', ['-R', '--', '-ojson'], ['--recursive', '--', '-ojson']],
  ['words', ['explain', 'cj/a=b', ''], ['explain', 'cj/a=b', '']],
];

describe('expandFlags', () => {
  test.each(ROWS)('handles %s as kubectl does', (_name, argv, wanted) => {
    expect(expandFlags(argv, FORMS)).toEqual(wanted);
  });
});
