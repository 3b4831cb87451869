import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { labelValue } from '#core/object/label-value.ts';

describe('converting a name to a label value', () => {
  test.each([
    ['keeps a short name', 'etcd', 'etcd'],
    ['keeps a name of 63 characters', 'a'.repeat(63), 'a'.repeat(63)],
  ])('%s', (_name, given, wanted) => {
    expect(labelValue(given)).toBe(wanted);
  });

  test('truncates 64 characters to 63, ending in a hash', () => {
    expect(labelValue('a'.repeat(64))).toMatch(/^a{54}-[0-9a-f]{8}$/);
  });

  test('gives different values to long names with the same first 63 characters', () => {
    expect(labelValue(`${'a'.repeat(63)}x`)).not.toBe(labelValue(`${'a'.repeat(63)}y`));
  });

  test('gives a valid label value for random object names', async () => {
    const part = fc.stringMatching(/^[a-z0-9]([a-z0-9-]{0,40}[a-z0-9])?$/);
    const name = fc.array(part, { minLength: 2, maxLength: 6 }).map((parts) => parts.join('.'));
    await fc.assert(
      fc.property(name, (given) => {
        const value = labelValue(given);
        expect(value.length).toBeLessThanOrEqual(63);
        expect(value).toMatch(/^[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?$/);
      }),
      { numRuns: 500 },
    );
  });
});
