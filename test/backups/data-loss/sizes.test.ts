import { expect, test } from 'vitest';
import { hasCollapsed, hasGrown, hasRecovered } from '#backups/data-loss/sizes.ts';

function sized(sizeBytes, loaded, compression = undefined) {
  const annotations = { 'minutehand.dev/data-bytes': String(loaded) };
  return { sizeBytes, contents: { compression }, object: { metadata: { annotations } } };
}

/** 2 MB of data and 6.5 MB of catalogs. */
const BEFORE = sized(1000, 8_500_000);

test.each([
  [7_500_000, false],
  [7_499_999, true],
])('a much smaller dump with zstd that loads as %i bytes has collapsed: %s', (loaded, expected) => {
  expect(hasCollapsed(sized(100, loaded, 'zstd'), BEFORE)).toBe(expected);
});

test.each([
  [500, undefined, true],
  [499, undefined, false],
  [201, 'zstd', true],
  [200, 'zstd', false],
])(
  'after a fall from 1000 to 100 bytes, %i bytes with the compression %s are a recovery: %s',
  (size, compression, expected) => {
    expect(hasRecovered(sized(size, 8_500_000, compression), BEFORE, sized(100, 8_500_000))).toBe(expected);
  },
);

test('after a fall from 1000 to 400 bytes, 500 bytes are a recovery', () => {
  expect(hasRecovered(sized(500, 8_500_000), BEFORE, sized(400, 8_500_000))).toBe(true);
});

test.each([
  ['zstd', true],
  [undefined, false],
])(
  'a smaller dump with the compression %s that loads as more data has grown: %s',
  (compression, expected) => {
    expect(hasGrown(sized(900, 9_000_000, compression), BEFORE)).toBe(expected);
  },
);
