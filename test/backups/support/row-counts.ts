import { readFileSync } from 'node:fs';
import { tallyText } from '#backups/data-loss/tallies.ts';

/** The rows of each table, by application and state. test/fixtures/row-counts/README.md describes the states. */
export const ROW_COUNTS: Record<string, Record<string, Record<string, number>>> = JSON.parse(
  readFileSync('test/fixtures/row-counts/counts.json', 'utf8'),
);

/** The fields of a Backup whose databases have tables with these numbers of rows. */
export function withRows(databases: Record<string, number[]>, size = 400_000, more = {}) {
  const round = (rows: number) => Number(`${Math.min(rows, 1000)}`.replace(/(?<=.)./g, '0'));
  const tallies = Object.entries(databases).map(([name, counts]) =>
    tallyText(
      name,
      counts
        .filter(Boolean)
        .map(round)
        .sort((a, b) => b - a),
    ),
  );
  return { size, contents: { databases: Object.keys(databases), tallies, ...more } };
}
