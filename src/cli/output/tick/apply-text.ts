import type { AppliedChange, ApplyReport } from '#core/change/applied.ts';
import { countApplied } from '#core/change/applied-document.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { grouped, plural } from '#core/text/plural.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { ColorRole, TextOptions } from '#render/text/palette.ts';
import { labelled } from './schedule-text.ts';
import { orderStateWord, verdictWord } from './verdict-text.ts';

/** The last line of a server-side dry run. */
export const SERVER_DRY_RUN_FOOTER = 'This was a dry run: the server checked every write and stored none.\n';

export interface ApplyTextOptions extends TextOptions {
  /** Also list successful changes. */
  readonly all?: boolean;
  /** Server-side dry run. */
  readonly dryRun?: boolean;
}

const STATES: Readonly<Record<AppliedChange['state'], { word: string; tone: ColorRole }>> = {
  done: { word: 'done', tone: 'good' },
  unnecessary: { word: 'not needed', tone: 'faint' },
  failed: { word: 'failed', tone: 'bad' },
  skipped: { word: 'skipped', tone: 'warning' },
};

function verbText({ change }: AppliedChange): string {
  if (change.verb === 'event')
    return `event ${typeof change.object.reason === 'string' ? escapeText(change.object.reason) : ''}`;
  if (change.verb !== 'apply') return `${change.verb} ${objectText(change.key)}`;
  return change.precondition === undefined ? `status of ${objectText(change.key)}` : 'status';
}

function changeLine(applied: AppliedChange, options: ApplyTextOptions): string {
  const { state, message } = applied;
  const why = message === undefined ? '' : `: ${maskedText(message)}`;
  const { word, tone } = STATES[state];
  return labelled(
    state === 'done' && options.dryRun ? 'accepted' : word,
    verbText(applied) + why,
    options,
    tone,
  );
}

interface Block {
  readonly word: string;
  readonly key: ObjectKey;
  readonly applied: readonly AppliedChange[];
}

function blockLines({ word, key, applied }: Block, options: ApplyTextOptions): string[] {
  const shown = applied.filter(
    ({ state, message }) => options.all || state !== 'done' || message !== undefined,
  );
  if (shown.length === 0) return [];
  const head = `${word}  ${options.palette.strong(objectText(key))}`;
  return [[head, ...shown.map((one) => changeLine(one, options))].join('\n')];
}

function blocksOf({ schedules, retention, works }: ApplyReport, { palette }: TextOptions): readonly Block[] {
  return [
    ...schedules.map(({ verdict: { code }, schedule: { key }, applied }) => {
      return { word: verdictWord(code, palette), key, applied };
    }),
    ...works.map(({ state, work: { key }, applied }) => {
      return { word: orderStateWord(state, palette), key, applied };
    }),
    ...retention.map(({ owner: { key }, applied }) => ({ word: palette.warning('prunes'), key, applied })),
  ];
}

function sum(report: ApplyReport, { dryRun = false }: ApplyTextOptions): string {
  const { done, unnecessary, failed, skipped } = countApplied(report);
  const parts = [`${plural(done, 'change')} ${dryRun ? 'accepted' : 'applied'}`];
  if (unnecessary > 0) parts.push(`${grouped(unnecessary)} not needed`);
  if (failed > 0) parts.push(`${grouped(failed)} failed`);
  if (skipped > 0) parts.push(`${grouped(skipped)} skipped`);
  const left = report.partial && !dryRun ? '; the next tick retries the rest' : '';
  return `${parts.join(', ')}${left}.`;
}

/** Renders the outcome of applying a change set. */
export function applyReportText(report: ApplyReport, options: ApplyTextOptions): string {
  const all = blocksOf(report, options);
  if (all.length === 0) return 'Nothing to do.\n';
  const blocks = all.flatMap((one) => blockLines(one, options));
  return `${[...blocks, sum(report, options)].join('\n\n')}\n`;
}
