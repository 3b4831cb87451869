/** `MINUTEHAND_TEST=long` (`npm run test:long`) adds the further cases of a file, plays whole matrices, and gives the properties more runs. */
export const IS_LONG = process.env['MINUTEHAND_TEST'] === 'long';

/** The cases that every run has, and in a long run also their repetitions: further versions, seeds or cells. */
export function withRepetitions<Case>(cases: readonly Case[], repetitions: readonly Case[]): readonly Case[] {
  return IS_LONG ? [...cases, ...repetitions] : cases;
}

/** Pairs each row and each column at least once. A long run has every pair. */
export function matrix<Row, Column>(rows: readonly Row[], columns: readonly Column[]): [Row, Column][] {
  if (IS_LONG) return rows.flatMap((row) => columns.map((column): [Row, Column] => [row, column]));
  if (rows.length === 0 || columns.length === 0) throw new Error('the matrix is empty');
  const length = Math.max(rows.length, columns.length);
  return Array.from({ length }, (_, index) => [rows[index % rows.length], columns[index % columns.length]]);
}

/** The multiplier for the number of runs of randomised tests. */
export const RANDOM_FACTOR = IS_LONG ? Number(process.env['MINUTEHAND_RANDOM_FACTOR'] ?? 10) : 1;

/** A long run has more rounds in a test, and five workers share two cores, so its timeouts are longer. */
export const TIMEOUT_FACTOR = IS_LONG ? 3 : 1;
