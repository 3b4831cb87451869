import { type SeededRandom, seededRandom } from '#test/cluster/soak/dice.ts';
import type { Measurement } from './section.ts';

const SEED = 1;

function shuffled<Value>(values: readonly Value[], random: SeededRandom): readonly Value[] {
  const result: Value[] = [];
  for (const value of values) result.splice(random.below(result.length + 1), 0, value);
  return result;
}

/**
 * Samples each subject once per round, so that the subjects share the machine's noise.
 *
 * The order is random, because a server's periodic work can slow the same subject in every round of a regular order.
 * Every second round reverses the previous one, so each subject runs before another one as often as after it.
 *
 * @returns each subject with its samples, in the given order
 */
export async function takeTurns<Subject, Sample>(
  subjects: readonly Subject[],
  rounds: number,
  take: (subject: Subject, round: number) => Sample | Promise<Sample>,
): Promise<readonly (readonly [Subject, readonly Sample[]])[]> {
  const random = seededRandom(SEED);
  const results = subjects.map((subject): [Subject, Sample[]] => [subject, []]);
  let order: Readonly<typeof results> = results;
  for (let round = 0; round < rounds; round++) {
    order = round % 2 === 0 ? shuffled(results, random) : order.toReversed();
    for (const [subject, samples] of order) samples.push(await take(subject, round));
  }
  return results;
}

/** Each subject's work by its name. The work returns its elapsed milliseconds. */
export type TimedSubjects = Readonly<Record<string, () => Promise<number>>>;

export async function elapsed(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

/** @param prepare runs before each sample, and is not timed */
export async function compareInTurns(
  scenario: string,
  rounds: number,
  subjects: TimedSubjects,
  prepare?: () => Promise<unknown>,
): Promise<Measurement[]> {
  const results = await takeTurns(Object.entries(subjects), rounds, async ([, work]) => {
    await prepare?.();
    return work();
  });
  return results.map(([[subject], runs]) => ({ scenario, subject, items: 1, runs }));
}
