import { defineConfig } from 'vitest/config';
import { ClosingLine } from '#test/support/closing-line.ts';

export default defineConfig({
  test: {
    root: new URL('../../..', import.meta.url).pathname,
    // Not a *.test.ts file, so that no other test command runs it.
    include: ['test/system/node/suite.ts'],
    reporters: ['verbose', new ClosingLine()],
    testTimeout: 1_200_000,
    hookTimeout: 1_200_000,
  },
});
