import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runMinutehand } from '#test/support/run-cli.ts';
import {
  FIXTURES,
  INPUT,
  inDirectory,
  missingFacts,
  type Run,
  releasedFixture,
  releasesWith,
  storedFacts,
} from './interfaces.ts';

export const run: Run = (line, cwd) =>
  runMinutehand(
    line.split(' ').map((word) => (word === 'kubeconfig' ? resolve(cwd, word) : word)),
    { cwd },
  );

/** Replays what the releases have stored for each example. `select` chooses among those that have a recording. */
export function describeRecordings(select: (releases: string[]) => string[]): void {
  const recordings = Object.keys(FIXTURES).flatMap((name) =>
    select(releasesWith(name)).map((one) => ({
      version: one === '.' ? '0.1.0' : one,
      name,
      fixture: releasedFixture(one, name),
    })),
  );

  describe.each(recordings)('$name of $version', ({ fixture }) => {
    const plan: string = fixture.files['plan.json'];
    const apply = (saved: string) =>
      inDirectory({ ...fixture.files, 'plan.json': saved }, (cwd) =>
        run(`reconcile ${INPUT} --state new --plan plan.json --now ${fixture.now}`, cwd),
      );

    test('reads the released state directory and capture', async () => {
      expect(missingFacts(fixture.stored, await storedFacts(run, fixture))).toEqual([]);
    });

    test('applies the released plan, however its messages are worded', async () => {
      const reworded = plan.replace(/"(message|note|what|fix)": "/g, '$&In other words, ');
      for (const saved of [plan, reworded]) {
        const { code, stderr } = await apply(saved);
        expect(code, stderr).toBe(0);
      }
    });

    test('rejects a plan for other objects', async () => {
      expect((await apply(plan.replaceAll('"name": "', '$&other-'))).code).toBe(4);
    });
  });
}
