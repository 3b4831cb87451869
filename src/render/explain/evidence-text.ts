import { type RestoreEvidence, verificationText } from '#core/kind/restore-evidence.ts';
import type { Instant } from '#core/time/instant.ts';
import { labelled } from '#render/plan/schedule-text.ts';
import { escapeText } from '#render/text/escape-text.ts';
import type { TextOptions } from '#render/text/palette.ts';

/** Returns one section, or none if nothing is known. */
export function evidenceSections(
  { verification, problem, warnings }: RestoreEvidence,
  now: Instant,
  options: TextOptions,
): readonly string[] {
  const line = (label: string, text: string): string => labelled(label, escapeText(text), options);
  const lines = [
    ...(verification
      ? [line('restore test', `${verification.backup} ${verificationText(verification, now)}`)]
      : []),
    ...(problem ? [line('problem', problem.message)] : []),
    ...warnings.map((one) => line('warning', one)),
  ];
  return lines.length === 0 ? [] : [[options.palette.strong('Backups'), ...lines, ''].join('\n')];
}
