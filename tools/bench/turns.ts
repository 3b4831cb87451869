import { type SeededRandom, seededRandom } from '#test/cluster/soak/dice.ts';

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
