import type { Reporter, TestCase, TestModule, TestSpecification } from 'vitest/node';

interface Counts {
  passed: number;
  failed: number;
  skipped: number;
}

/** The only reasons for which CI may skip a test. Every other skip means that a program is missing. */
const ALLOWED_SKIP =
  /needs Kubernetes 1\.|MINUTEHAND_TEST_UPSTREAM_CRDS|root may read|unsupported Node|expected failure|MINUTEHAND_TEST_TIMESCALE/;

/** Names a skipped test, and returns whether the run may pass without it. */
function reportSkip(test: TestCase): boolean {
  const result = test.result();
  const note = test.options.fails ? 'expected failure' : result.state === 'skipped' && result.note;
  const text = `${note ? `(${note}) ` : ''}${test.fullName}`;
  const isAllowed = process.env['CI'] !== 'true' || ALLOWED_SKIP.test(text);
  console.log(`${isAllowed ? 'SKIPPED' : 'FAILED, because CI=true allows no missing program:'} ${text}`);
  return isAllowed;
}

function count(modules: readonly TestModule[], isSelected: (test: TestCase) => boolean): Counts {
  const counts: Counts = { passed: 0, failed: 0, skipped: 0 };
  for (const module of modules) {
    // A file that does not even load has no tests, and must not look like success.
    if (module.children.size === 0 || module.errors().length > 0) counts.failed += 1;
    // A failed hook of a describe block fails none of its tests.
    for (const suite of module.children.allSuites()) if (suite.errors().length > 0) counts.failed += 1;
    for (const test of module.children.allTests().filter(isSelected)) {
      const { state } = test.result();
      // Vitest reports an expected failure as passed. It is a known bug, so it counts as skipped here.
      const result = state === 'passed' && test.options.fails ? 'skipped' : state;
      if (result === 'skipped') counts[reportSkip(test) ? 'skipped' : 'failed'] += 1;
      else if (result !== 'pending') counts[result] += 1;
    }
  }
  return counts;
}

const COSTLY_FILES = 20;

/** Prints the CPU time of all files together, and of the costliest ones. */
function reportCosts(modules: readonly TestModule[]): void {
  const costs = modules.map((one) => ({ name: one.relativeModuleId, seconds: one.meta().cpuSeconds ?? 0 }));
  const all = { name: 'all files', seconds: costs.reduce((sum, { seconds }) => sum + seconds, 0) };
  const costliest = costs.toSorted((one, other) => other.seconds - one.seconds).slice(0, COSTLY_FILES);
  for (const { name, seconds } of [all, ...costliest])
    if (seconds >= 1) console.log(`${Math.round(seconds)} s of CPU time: ${name}`);
}

/** Prints a final summary line for people and scripts, such as `412 passed, 0 failed`. */
export class ClosingLine implements Reporter {
  private files: readonly TestSpecification[] = [];

  onTestRunStart(files: readonly TestSpecification[]): void {
    this.files = files;
  }

  /** Vitest also reports a test as skipped if a pattern of names has left it out. */
  private readonly isSelected = ({ module, project, fullName }: TestCase): boolean => {
    const own = this.files.find(({ moduleId }) => moduleId === module.moduleId)?.testNamePattern;
    return (own ?? project.config.testNamePattern)?.test(fullName) ?? true;
  };

  /** A run can take an hour, and the details of its failures come only at its end. */
  onTestCaseResult(test: TestCase): void {
    const { state, errors = [] } = test.result();
    if (state !== 'failed') return;
    console.log(
      `FAILED ${test.module.relativeModuleId} > ${test.fullName}: ${errors[0]?.message.slice(0, 300)}`,
    );
  }

  onTestRunEnd(modules: readonly TestModule[], errors: readonly unknown[]): void {
    reportCosts(modules);
    const { passed, failed, skipped } = count(modules, this.isSelected);
    const tail = skipped > 0 ? `, ${skipped} skipped` : '';
    process.on('exit', () => {
      if (failed > 0) process.exitCode = 1;
      process.stdout.write(`${passed} passed, ${failed + errors.length} failed${tail}\n`);
    });
  }
}
