import { readFileSync } from 'node:fs';

/** The rows of a reference page's table, without backticks. `header` is the text with which the table begins. */
export function tableRows(page: string, header: string): string[][] {
  const blocks = readFileSync(`docs/reference/${page}`, 'utf8').split('\n\n');
  const table = blocks.find((block) => block.startsWith(header));
  if (table === undefined) throw new Error(`${page} has no table that begins with ${header}`);
  const rows = table.trim().split('\n').slice(2);
  return rows.map((row) => row.slice(2, -2).replaceAll('`', '').split(' | '));
}
