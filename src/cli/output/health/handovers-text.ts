import type { Handover } from '#core/kind/handover.ts';
import { escapeText } from '#render/text/escape-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { rowsText, table } from '#render/text/table.ts';
import { fitLine } from '#render/text/wrap.ts';

export function handoversText(handovers: readonly Handover[], style: TextOptions): string {
  const rows = handovers.map(({ key, paused }) =>
    [key.namespace, key.kind, key.name, paused ? 'yes' : 'no'].map(escapeText),
  );
  if (style.rowsOnly) return rowsText(rows);
  if (rows.length === 0) return 'No schedules are handed over.\n';
  const edits = new Map(handovers.map(({ key, handBack }) => [key.kind, handBack]));
  return [
    ...table(['NAMESPACE', 'KIND', 'NAME', 'PAUSED'], rows, style),
    '',
    fitLine(
      'Without Minutehand, these schedules stay suspended. Hand them back before you uninstall it:',
      style,
    ),
    ...[...edits].map(([kind, edit]) => fitLine(`  ${kind}: ${edit}`, style)),
    fitLine('Leave a schedule suspended if it should not run.', style),
    '',
  ].join('\n');
}
