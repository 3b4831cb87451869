import { describe, expect, it } from 'vitest';
import { decodeText } from '#source/files/decode-text.ts';

const bytes = (...values: readonly number[]): Uint8Array => Uint8Array.from(values);
const latin1 = (text: string): Uint8Array => Buffer.from(text, 'latin1');

describe('decoding a manifest file', () => {
  it.each([
    ['UTF-8', Buffer.from('é 日本 😀'), 'é 日本 😀'],
    ['UTF-8 with a byte order mark', Buffer.from('\uFEFFa: b'), 'a: b'],
    ['an empty file', bytes(), ''],
  ])('accepts %s', (_, input, text) => {
    expect(decodeText(input)).toEqual({ text });
  });

  it.each([
    [
      'UTF-16 without a byte order mark',
      Buffer.from('a: b', 'utf16le'),
      'the file contains NUL bytes: it is binary, or UTF-16 without a byte order mark',
    ],
    ['UTF-32', bytes(0xff, 0xfe, 0, 0, 0x61, 0, 0, 0), 'the file is UTF-32, not UTF-8'],
  ])('rejects %s and names the encoding', (_, input, what) => {
    expect(decodeText(input)).toEqual({
      fault: {
        code: 'InvalidEncoding',
        what,
        why: 'kubectl reads UTF-8, and UTF-16 with a byte order mark',
        fix: 'save the file as UTF-8',
      },
      line: 1,
    });
  });

  it.each([
    ['Latin-1', latin1('a: b\nc: d\nstraße: x\ne: f\n'), 3],
    ['a character that is cut off', bytes(0x61, 0x0a, 0xe6, 0x97), 2],
    ['a surrogate', bytes(0xed, 0xa0, 0x80), 1],
  ])('rejects %s and gives the line', (_, input, line) => {
    expect(decodeText(input)).toMatchObject({
      fault: { code: 'InvalidEncoding', what: 'the line is not valid UTF-8' },
      line,
    });
  });

  it('reports a git-crypt file as encrypted', () => {
    expect(decodeText(Buffer.from('\0GITCRYPT\0\u0001\u0002'))).toMatchObject({
      fault: { code: 'EncryptedFile' },
    });
  });
});

it('decodes UTF-16 in both byte orders and rejects a truncated file', () => {
  const wide = Buffer.from('\uFEFFa: é', 'utf16le');
  expect(decodeText(wide)).toEqual({ text: 'a: é' });
  expect(decodeText(wide.swap16())).toEqual({ text: 'a: é' });
  expect(decodeText(wide.subarray(0, 5))).toMatchObject({ fault: { code: 'InvalidEncoding' } });
});
