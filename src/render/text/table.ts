import type { Palette } from './palette.ts';
/** Aligns columns without padding the last. Cells must be escaped and uncoloured. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  // Spreading the rows into Math.max could exceed the argument limit.
  const widths = head.map((title, column) =>
    rows.reduce((widest, row) => Math.max(widest, (row[column] ?? '').length), title.length),
  );
  const line = (cells: readonly string[]): string =>
    cells
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd();
  return [head, ...rows].map(line);
}

/** The same with a faint heading. */
export function headedTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  palette: Palette,
): readonly string[] {
  return table(head, rows).map((line, index) => (index === 0 ? palette.faint(line) : line));
}

/** The rows alone, for scripts. It is empty without rows. */
export function rowsText(rows: readonly (readonly string[])[]): string {
  const [first, ...rest] = rows;
  return first === undefined ? '' : `${table(first, rest).join('\n')}\n`;
}
