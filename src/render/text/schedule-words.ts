/** Describes cron expressions in words, such as "At 03:00, every day", with the library cronstrue. */

/**
 * The words for each expression that `plainExpression` has returned. That is undefined for a schedule that gets no
 * words. The key type allows it, so that callers can look up any result.
 */
export type ScheduleWords = ReadonlyMap<string | undefined, string>;

export const NO_WORDS: ScheduleWords = new Map();

/**
 * Matches an expression with fixed times of day, such as `0 3,15 * * *`. Only these get cronstrue's verbose form,
 * which adds "every day" to them, but would also add "every hour" to "Every 5 minutes".
 */
const TIME_OF_DAY = /^\d+ [\d,]+ /;

/** Loads cronstrue only if there is something to describe. */
export async function scheduleWords(expressions: readonly (string | undefined)[]): Promise<ScheduleWords> {
  const distinct = [...new Set(expressions)].filter((one) => one !== undefined);
  if (distinct.length === 0) return NO_WORDS;
  const cronstrue = await import('cronstrue');
  const describe = (expression: string): string =>
    cronstrue.toString(expression, { use24HourTimeFormat: true, verbose: TIME_OF_DAY.test(expression) });
  return new Map(distinct.map((expression) => [expression, describe(expression)]));
}
