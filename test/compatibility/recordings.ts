import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runMinutehand } from '#test/support/run-cli.ts';
import {
  FIXTURES,
  fixtureFacts,
  INPUT,
  inDirectory,
  missingFacts,
  NEWEST,
  type Run,
  releasedFixture,
  releasesWith,
  storedFacts,
  unpacked,
} from './interfaces.ts';

export const run: Run = (line, cwd) =>
  runMinutehand(
    line.split(' ').map((word) => (word === 'kubeconfig' ? resolve(cwd, word) : word)),
    { cwd },
  );

/** Replays what these releases printed and stored for each example. */
export function describeRecordings(releases: readonly string[]): void {
  const recordings = Object.keys(FIXTURES).flatMap((name) =>
    releasesWith(name)
      .filter((one) => releases.includes(one))
      .map((one) => ({
        version: one === '.' ? '0.1.0' : one,
        name,
        fixture: releasedFixture(one, name),
      })),
  );

  describe.each(recordings)('$name of $version', ({ version, name, fixture }) => {
    const plan: string = fixture.files['plan.json'];
    const apply = (saved: string) =>
      inDirectory({ ...fixture.files, 'plan.json': saved }, (cwd) =>
        run(`reconcile ${INPUT} --state new --plan plan.json --now ${fixture.now}`, cwd),
      );

    if (version === NEWEST)
      test('keeps JSON output, log fields and pushed metrics', async () => {
        const output = unpacked(`${version}/${name}-output`);
        expect(missingFacts(output, await fixtureFacts(run, name, fixture))).toEqual([]);
      });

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
