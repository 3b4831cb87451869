import type { VerdictCode } from '#core/model/verdict.ts';
import type { ColorRole, Palette } from '#render/text/palette.ts';

interface VerdictStyle {
  readonly color: ColorRole;
  /** Whether the schedule can have a next slot at all. */
  readonly hasNext: boolean;
  /** Whether the schedule needs no attention if it has no changes. */
  readonly isIdle: boolean;
  /** The label of the runs that the verdict names. */
  readonly runsLabel: string;
}

export const VERDICT_STYLES: Readonly<Record<VerdictCode, VerdictStyle>> = {
  fired: { color: 'good', hasNext: true, isIdle: true, runsLabel: 'run' },
  empty: { color: 'warning', hasNext: true, isIdle: true, runsLabel: 'run' },
  held: { color: 'warning', hasNext: true, isIdle: false, runsLabel: 'held by' },
  expired: { color: 'warning', hasNext: true, isIdle: false, runsLabel: 'run' },
  deferred: { color: 'warning', hasNext: true, isIdle: false, runsLabel: 'run' },
  invalid: { color: 'bad', hasNext: false, isIdle: false, runsLabel: 'run' },
  unreadable: { color: 'bad', hasNext: false, isIdle: false, runsLabel: 'run' },
  conflict: { color: 'bad', hasNext: true, isIdle: false, runsLabel: 'name taken' },
  failed: { color: 'bad', hasNext: true, isIdle: false, runsLabel: 'run' },
  observed: { color: 'accent', hasNext: true, isIdle: true, runsLabel: 'run' },
  suspended: { color: 'faint', hasNext: true, isIdle: true, runsLabel: 'run' },
  waiting: { color: 'faint', hasNext: true, isIdle: true, runsLabel: 'run' },
  deleting: { color: 'faint', hasNext: false, isIdle: true, runsLabel: 'run' },
};

/** The code in its colour. */
export function verdictWord(code: VerdictCode, palette: Palette): string {
  return palette[VERDICT_STYLES[code].color](code);
}
