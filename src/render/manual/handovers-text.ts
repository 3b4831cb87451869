import type { Handover } from '#core/kind/handover.ts';
import { escapeText } from '#render/text/escape-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { headedTable, rowsText } from '#render/text/table.ts';

export function handoversText(handovers: readonly Handover[], { palette, rowsOnly }: TextOptions): string {
  const rows = handovers.map(({ key, paused }) =>
    [key.namespace, key.kind, key.name, paused ? 'yes' : 'no'].map(escapeText),
  );
  if (rowsOnly) return rowsText(rows);
  if (rows.length === 0) return 'No schedules are handed over.\n';
  const edits = new Map(handovers.map(({ key, handBack }) => [key.kind, handBack]));
  return [
    ...headedTable(['NAMESPACE', 'KIND', 'NAME', 'PAUSED'], rows, palette),
    '',
    'Without Minutehand, these schedules stay suspended. Hand them back before you uninstall it:',
    ...[...edits].map(([kind, edit]) => `  ${kind}: ${edit}`),
    '',
  ].join('\n');
}
