import type { AppliedChange, ApplyReport } from '#core/change/applied.ts';
import { countApplied } from '#core/change/applied-document.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { grouped, plural } from '#core/text/plural.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { ColorRole, TextOptions } from '#render/text/palette.ts';
import { colorOfOrderState } from './order-tone.ts';
import { labelled } from './schedule-text.ts';
import { verdictWord } from './verdict-style.ts';

/** The last line of a server-side dry run. */
export const SERVER_DRY_RUN_FOOTER = 'This was a dry run: the server checked every write and stored none.\n';

export interface ApplyTextOptions extends TextOptions {
  /** Also list successful changes. */
  readonly all?: boolean;
  /** Server-side dry run. */
  readonly dryRun?: boolean;
}

function toneOfState(state: AppliedChange['state']): ColorRole {
  switch (state) {
    case 'done':
      return 'good';
    case 'unnecessary':
      return 'faint';
    case 'failed':
      return 'bad';
    case 'skipped':
      return 'warning';
  }
}

function verbText({ change }: AppliedChange): string {
  switch (change.verb) {
    case 'create':
      return `create ${objectText(change.key)}`;
    case 'delete':
      return `delete ${objectText(change.key)}`;
    case 'annotate':
      return `annotate ${objectText(change.key)}`;
    case 'apply':
      return change.precondition === undefined ? `status of ${objectText(change.key)}` : 'status';
    case 'release':
      return `release ${objectText(change.key)}`;
    case 'event':
      return `event ${typeof change.object.reason === 'string' ? escapeText(change.object.reason) : ''}`;
  }
}

function wordOf(state: AppliedChange['state'], { dryRun = false }: ApplyTextOptions): string {
  switch (state) {
    case 'done':
      return dryRun ? 'accepted' : 'done';
    case 'unnecessary':
      return 'not needed';
    case 'failed':
    case 'skipped':
      return state;
  }
}

function changeLine(applied: AppliedChange, options: ApplyTextOptions): string {
  const { state, message } = applied;
  const why = message === undefined ? '' : `: ${maskedText(message)}`;
  return labelled(wordOf(state, options), verbText(applied) + why, options, toneOfState(state));
}

function isNoteworthy({ state, message }: AppliedChange): boolean {
  return state !== 'done' || message !== undefined;
}

interface Block {
  readonly word: string;
  readonly key: ObjectKey;
  readonly applied: readonly AppliedChange[];
}

function blockLines({ word, key, applied }: Block, options: ApplyTextOptions, all: boolean): string[] {
  const shown = all ? applied : applied.filter(isNoteworthy);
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
      return { word: palette[colorOfOrderState(state)](state), key, applied };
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
  const blocks = all.flatMap((one) => blockLines(one, options, options.all === true));
  return `${[...blocks, sum(report, options)].join('\n\n')}\n`;
}
