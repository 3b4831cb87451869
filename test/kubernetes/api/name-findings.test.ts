import { describe, expect, it } from 'vitest';
import { nameWarnings } from '#kubernetes/api/metadata-findings.ts';

describe('an object name', () => {
  it.each(['a', 'nightly', 'team.nightly-2', '0'])('%j gets no warning', (name) => {
    expect(nameWarnings(name)).toEqual([]);
  });

  it.each(['toString', '__proto__', 'a b', ' ', 'é', '-a', 'a:b', 'a\\b'])(
    '%j gets a warning, since the API server would reject it',
    (name) => {
      expect(nameWarnings(name)).toMatchObject([
        { code: 'InvalidMetadata', severity: 'warning', path: ['metadata', 'name'] },
      ]);
    },
  );
});
