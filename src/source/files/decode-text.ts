import { isUtf8 } from 'node:buffer';
import type { Fault } from '#source/text/problem.ts';

/** The decoded text, or an encoding error and its line. */
export type DecodedText = { readonly text: string } | { readonly fault: Fault; readonly line: number };

// UTF-32 first: its little-endian mark begins with that of UTF-16.
const MARKS: readonly (readonly [encoding: string, mark: readonly number[]])[] = [
  ['UTF-32', [0xff, 0xfe, 0, 0]],
  ['UTF-32', [0, 0, 0xfe, 0xff]],
  ['UTF-16LE', [0xff, 0xfe]],
  ['UTF-16BE', [0xfe, 0xff]],
];
/** The start of a Git LFS pointer file. */
const LFS_POINTER = [...Buffer.from('version https://git-lfs.github.com/spec/')];
const LFS_MOST_BYTES = 1024;
const GITCRYPT = [...Buffer.from('\0GITCRYPT\0')];

function beginsWith(bytes: Uint8Array, mark: readonly number[]): boolean {
  return mark.every((byte, index) => bytes[index] === byte);
}

function encodingError(what: string, line = 1): DecodedText {
  const why = 'kubectl reads UTF-8, and UTF-16 with a byte order mark';
  return { fault: { code: 'InvalidEncoding', what, why, fix: 'save the file as UTF-8' }, line };
}

/** In UTF-8 the byte 0x0A is always a newline, so lines can be validated separately. */
function firstBadLine(bytes: Uint8Array): number {
  let line = 1;
  for (let start = 0; start < bytes.length; line += 1) {
    const found = bytes.indexOf(0x0a, start);
    const end = found < 0 ? bytes.length : found + 1;
    if (!isUtf8(bytes.subarray(start, end))) return line;
    start = end;
  }
  return line;
}

/** Windows PowerShell writes UTF-16 when output is redirected to a file. */
function decodeMarked(bytes: Uint8Array, encoding: string): DecodedText {
  if (encoding === 'UTF-32') return encodingError('the file is UTF-32, not UTF-8');
  try {
    return { text: new TextDecoder(encoding, { fatal: true }).decode(bytes) };
  } catch {
    return encodingError(`the file is not valid ${encoding}`);
  }
}

export function decodeText(bytes: Uint8Array): DecodedText {
  if (beginsWith(bytes, GITCRYPT)) {
    const fix = 'unlock the repository first, or exclude the file';
    const why = 'its objects cannot be read';
    return { fault: { code: 'EncryptedFile', what: 'the file is encrypted (git-crypt)', why, fix }, line: 1 };
  }
  if (bytes.length < LFS_MOST_BYTES && beginsWith(bytes, LFS_POINTER)) {
    const why = 'its content is stored outside the repository';
    const fix = 'run `git lfs pull` and read the files from disk, or keep manifests out of Git LFS';
    return { fault: { code: 'FileUnreadable', what: 'the file is a Git LFS pointer', why, fix }, line: 1 };
  }
  const marked = MARKS.find(([, mark]) => beginsWith(bytes, mark));
  if (marked !== undefined) return decodeMarked(bytes, marked[0]);
  if (!isUtf8(bytes)) return encodingError('the line is not valid UTF-8', firstBadLine(bytes));
  if (bytes.includes(0))
    return encodingError('the file contains NUL bytes: it is binary, or UTF-16 without a byte order mark');
  return { text: new TextDecoder().decode(bytes) };
}
