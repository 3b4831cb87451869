import { expect, test } from 'vitest';
import { lineMasker } from '#core/mask/log-lines.ts';

const CASES: readonly [string, readonly string[]][] = [
  ['one\n\n\ttwo\r\nthree', ['one', '', '\ttwo', 'three']],
  ['\x1b[31mFATAL\x1b[0m\x1b]0;title\x07 disk\x08 full\n', ['FATAL disk  full']],
  ['10%\r60%\r100%\n', ['100%']],
  ['+ pg_dump shop\n', ['+ pg_dump shop']],
  ['to postgres://app:hunter2@db/shop\n', ['to postgres://app:(masked)@db/shop']],
  ['pass\x1b[0mword=hunter2\n', ['password=(masked)']],
  [
    '-----BEGIN PRIVATE KEY-----\nMIIEvQ\nAB==\n-----END PRIVATE KEY-----\ndone\n',
    ['(masked)', '(masked)', '(masked)', '(masked)', 'done'],
  ],
  ['expected -----BEGIN marker\nexit code 1\ndone\n', ['expected (masked)', 'exit code 1', 'done']],
];

test.each(CASES)('the log %j has the lines %j', (log, lines) => {
  expect(log.replace(/\n$/, '').split('\n').map(lineMasker())).toEqual(lines);
});
