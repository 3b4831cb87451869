import { describe, expect, test } from 'vitest';
// biome-ignore lint/style/noRestrictedImports: files directly in src have no subpath import
import { nodeProblem } from '../../src/node-version.ts';

describe('the Node version check', () => {
  test.each(['26.0.0', '26.15.1', '27.0.0-nightly', '100.1.0'])('accepts %s', (version) =>
    expect(nodeProblem(version)).toBeUndefined(),
  );

  test.each(['8.17.0', '22.22.1', '24.24.0', '25.9.0', 'unknown'])(
    'rejects %s and says how to upgrade',
    (version) =>
      expect(nodeProblem(version)).toBe(
        `minutehand needs Node 26 or later, but found ${version}; upgrade Node, or run this in a clone: npm ci && export PATH="$PWD/bin:$PATH"`,
      ),
  );

  test('accepts the Node that runs the tests', () =>
    expect(nodeProblem(process.versions.node)).toBeUndefined());
});
