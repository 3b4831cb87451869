import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { deduplicateInPlace } from '#store/cluster/read/share-values.ts';

test('shareValues reuses equal subtrees of the previous object', () => {
  const [previous, value] = ['a', 'b'].map((name) => ({ name, spec: { ports: [80] } }));
  deduplicateInPlace(value, previous);
  expect(value?.spec).toBe(previous?.spec);
});

test('shareValues never changes the value', async () => {
  const part = fc.constantFrom<unknown>(
    null,
    1,
    '1',
    [],
    {},
    [1],
    { 0: 1 },
    [1, 2],
    { a: 1 },
    { a: 1, b: 2 },
  );
  const json = fc
    .dictionary(fc.constantFrom('a', 'b', '__proto__'), part)
    .map((one) => JSON.stringify([one]));
  const property = fc.property(json, json, (a, b) => {
    const value = JSON.parse(a);
    deduplicateInPlace(value, JSON.parse(b));
    expect(value).toEqual(JSON.parse(a));
  });
  await fc.assert(property, { numRuns: 500 });
});
