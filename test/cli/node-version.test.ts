import { describe, expect, test } from 'vitest';
// biome-ignore lint/style/noRestrictedImports: files directly in src have no subpath import
import { nodeProblem } from '../../src/node-version.ts';

describe('the Node version check', () => {
  test.each(['22.15.0', '22.22.1', '23.8.0', '24.0.0', '25.0.0-nightly', '100.1.0'])(
    'accepts %s',
    (version) => expect(nodeProblem(version)).toBeUndefined(),
  );

  test.each(['18.20.8', '20.20.2', '21.9.9', '22.0.0', '22.14.1', '23.0.0', '23.7.0', 'unknown'])(
    'rejects %s and says how to upgrade',
    (version) =>
      expect(nodeProblem(version)).toBe(
        `minutehand needs Node 22.15, 23.8 or later, but found ${version}; upgrade Node, or run this in a clone: npm ci && export PATH="$PWD/bin:$PATH"`,
      ),
  );

  test('accepts the Node that runs the tests', () =>
    expect(nodeProblem(process.versions.node)).toBeUndefined());
});
