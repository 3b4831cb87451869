import { grouped } from '#core/text/plural.ts';
import { collapsibleSection } from './details.ts';

/** The section for one object. All fields are Markdown with fences and details closed. */
export interface MarkdownSection {
  /** Lower ranks are more dangerous and come first. Ties keep their input order. */
  readonly rank: number;
  /** The name, on one line. */
  readonly title: string;
  /** The body. If it is empty, only the title is shown. */
  readonly full: string;
  /** A suffix for the title, used if the body does not fit. May be empty. */
  readonly brief: string;
}

export interface MarkdownComment {
  /** The result of `commentMarker`. */
  readonly marker: string;
  /** Summary lines before the sections. Each must be valid Markdown by itself. */
  readonly head: string;
  readonly sections: readonly MarkdownSection[];
  /** If set, the sections are folded under this HTML summary. */
  readonly fold?: string;
  /** The fold is open at first. */
  readonly isOpen?: boolean;
  /** Markdown after the sections. It is omitted if the comment is too long. */
  readonly foot?: string;
}

export interface FitOptions {
  /** Maximum length in UTF-16 code units. Defaults to GitHub's limit. */
  readonly limit?: number;
  /** The location of the full report, as Markdown. */
  readonly fullReport?: string;
}

export interface FittedMarkdown {
  readonly body: string;
  /** The number of sections shown in full, shown by name and omitted. */
  readonly shown: { readonly full: number; readonly brief: number; readonly leftOut: number };
}

const GITHUB_LIMIT = 65_536;
const BY_NAME = '### By name only\n\n';

const HEAD_CUT = '\n\nSome summary lines are also omitted.';

type Shown = FittedMarkdown['shown'];
type Form = 'full' | 'brief';

interface Piece {
  /** Undefined if the section has no body. */
  readonly full: string | undefined;
  readonly brief: string;
}

function pieceOf({ title, full, brief }: MarkdownSection): Piece {
  const rest = brief === '' ? '' : `: ${brief}`;
  return {
    full: full.trim() === '' ? undefined : `### ${title}\n\n${full.trimEnd()}\n\n`,
    brief: `- ${title}${rest}`.replace(/[\r\n]+/g, ' ') + '\n',
  };
}

function noteOf({ full, brief, leftOut }: Shown, fullReport: string | undefined): string {
  const total = grouped(full + brief + leftOut);
  const where = fullReport === undefined ? '' : ` The full report: ${fullReport}`;
  return `> Too long for one comment: of ${total} entries ${grouped(full)} are shown in full, ${grouped(brief)} by name, and ${grouped(leftOut)} are left out.${where}\n\n`;
}

/** Keeps the lines that fit, skipping any that are too long. */
function fittingLines(text: string, limit: number): string {
  if (text.length <= limit) return text;
  let left = limit - HEAD_CUT.length;
  const kept = text.split('\n').filter((line) => {
    const size = line.length + 1;
    if (size > left) return false;
    left -= size;
    return true;
  });
  return left < 0 ? '' : kept.join('\n') + HEAD_CUT;
}

/**
 * Chooses the full or brief form of each section, most dangerous first. Up to half of the space is reserved
 * for names, which help a reviewer more than one more diff.
 */
function chooseForms(
  sizes: readonly { readonly [form in Form]: number }[],
  available: number,
): readonly (Form | undefined)[] {
  const names = Math.floor(available / 2);
  let left = available;
  let waiting = sizes.reduce((sum, { brief }) => sum + brief, 0);
  const inFull = sizes.map(({ full, brief }) => {
    const fits = full <= left - Math.min(waiting - brief, names);
    if (fits) {
      left -= full;
      waiting -= brief;
    }
    return fits;
  });
  return sizes.map(({ brief }, index) => {
    if (inFull[index] === true) return 'full';
    if (brief > left) return undefined;
    left -= brief;
    return 'brief';
  });
}

function written(
  pieces: readonly Piece[],
  forms: readonly (Form | undefined)[],
): { readonly text: string; readonly shown: Shown } {
  const of = (form: Form): readonly string[] =>
    pieces.flatMap((piece, index) => (forms[index] === form ? (piece[form] ?? []) : []));
  const [full, brief] = [of('full'), of('brief')];
  const names = brief.length === 0 ? '' : BY_NAME + brief.join('');
  const leftOut = pieces.length - full.length - brief.length;
  return { text: full.join('') + names, shown: { full: full.length, brief: brief.length, leftOut } };
}

/**
 * Fits a comment to the size limit: dangerous sections in full, then names, then a count of the rest.
 * Sections are never split, and the output is deterministic.
 * @throws RangeError if the limit is too small for the fixed text (a few hundred characters)
 */
export function fitMarkdown(comment: MarkdownComment, options: FitOptions = {}): FittedMarkdown {
  const { limit = GITHUB_LIMIT, fullReport } = options;
  const pieces = [...comment.sections].sort((a, b) => a.rank - b.rank).map(pieceOf);
  const count = pieces.length;
  const startOf = (head: string): string => `${comment.marker}\n${head.trimEnd()}\n\n`;
  const longestForms = pieces.map(({ full }) => (full === undefined ? 'brief' : 'full'));
  const whole = written(pieces, longestForms);
  const folded = (text: string): string =>
    comment.fold === undefined || text === ''
      ? text
      : `${collapsibleSection(comment.fold, text, comment.isOpen)}\n`;
  const body = startOf(comment.head) + folded(whole.text) + (comment.foot ?? '');
  if (body.length <= limit) return { body: finish(body), shown: whole.shown };
  // An upper bound on the note's length.
  const longestNote = noteOf({ full: count, brief: count, leftOut: count }, fullReport);
  const frame = (startOf('') + longestNote + folded(BY_NAME)).length;
  if (frame > limit) throw new RangeError(`a comment limit of ${limit} characters is too small`);
  const start = startOf(fittingLines(comment.head, limit - frame));
  const available = limit - (start + longestNote + folded(BY_NAME)).length;
  const sizes = pieces.map(({ full, brief }) => ({ full: full?.length ?? Infinity, brief: brief.length }));
  const { text, shown } = written(pieces, chooseForms(sizes, available));
  return { body: finish(start + noteOf(shown, fullReport) + folded(text)), shown };
}

function finish(body: string): string {
  return `${body.trimEnd()}\n`;
}
