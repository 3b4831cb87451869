import type { Reporter, TestModule } from 'vitest/node';

interface Counts {
  passed: number;
  failed: number;
  skipped: number;
}

function count(modules: readonly TestModule[]): Counts {
  const counts: Counts = { passed: 0, failed: 0, skipped: 0 };
  for (const module of modules) {
    // A file that does not even load has no tests, and must not look like success.
    if (module.children.size === 0 || module.errors().length > 0) counts.failed += 1;
    // A failed hook of a describe block fails none of its tests.
    for (const suite of module.children.allSuites()) if (suite.errors().length > 0) counts.failed += 1;
    for (const test of module.children.allTests()) {
      const { state } = test.result();
      // Vitest reports an expected failure as passed. It is a known bug, so it counts as skipped here.
      const result = state === 'passed' && test.options.fails ? 'skipped' : state;
      if (result !== 'pending') counts[result] += 1;
      if (result === 'skipped')
        console.log(`SKIPPED${test.options.fails ? ' (expected failure)' : ''} ${test.fullName}`);
    }
  }
  return counts;
}

/** Prints a final summary line for people and scripts, such as `412 passed, 0 failed`. */
export class ClosingLine implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], errors: readonly unknown[]): void {
    const { passed, failed, skipped } = count(modules);
    const tail = skipped > 0 ? `, ${skipped} skipped` : '';
    process.on('exit', () => {
      process.stdout.write(`${passed} passed, ${failed + errors.length} failed${tail}\n`);
    });
  }
}
