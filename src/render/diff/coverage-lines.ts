import { type CoverageChange, coverageSentence, isLoss } from '#analysis/coverage/changes.ts';
import type { CoverageRow } from '#analysis/coverage/coverage.ts';
import type { DeletedObject } from '#analysis/diff/deleted-objects.ts';
import type { Diff } from '#analysis/diff/diff.ts';
import { listed, plural } from '#core/text/plural.ts';
import { coverageRowName } from '#render/coverage/coverage-table.ts';
import { maskedText } from '#render/text/masked-text.ts';

const DELETION_LABELS = {
  'loses-data': 'Data loss',
  'deletes-data': 'Deleted data',
  'resets-schedule': 'Re-created',
} as const;

interface CoverageLine {
  readonly label:
    | 'Unprotected'
    | 'Longer gap'
    | 'New data'
    | (typeof DELETION_LABELS)[DeletedObject['effect']];
  /** The texts are safe for a terminal. */
  readonly name?: string;
  readonly place?: string;
  readonly text: string;
}

export function coverageHeadline({ coverage = [], deletions = [] }: Diff): readonly string[] {
  const deleted = (wanted: DeletedObject['effect']): number =>
    deletions.filter(({ effect }) => effect === wanted).length;
  const count = (wanted: string): number => coverage.filter(({ change }) => change === wanted).length;
  const sentences = [
    [deleted('loses-data'), 'volume or database loses its data', 'volumes or databases lose their data'],
    [deleted('deletes-data'), 'volume or database is deleted', 'volumes or databases are deleted'],
    [deleted('resets-schedule'), 'schedule is re-created', 'schedules are re-created'],
    [count('lost'), 'volume or database loses its backup', 'volumes or databases lose their backup'],
    [count('source'), 'backup loses its source', 'backups lose their source'],
    [count('broken'), 'backup schedule will fail', 'backup schedules will fail'],
    [
      count('gap'),
      'volume or database exceeds its backup gap',
      'volumes or databases exceed their backup gap',
    ],
    [count('invalid'), 'backup annotation becomes invalid', 'backup annotations become invalid'],
    [
      count('longer'),
      'volume or database is backed up less often',
      'volumes or databases are backed up less often',
    ],
    [count('new'), 'new volume or database is not protected', 'new volumes or databases are not protected'],
  ] as const;
  return sentences.flatMap(([number, one, many]) => (number > 0 ? `${plural(number, one, many)}.` : []));
}

function lineOf(
  label: CoverageLine['label'],
  one: Pick<CoverageRow, 'key' | 'volume' | 'target' | 'place'>,
  text: string,
): CoverageLine {
  return {
    label,
    name: maskedText(coverageRowName(one) + (one.target === undefined ? '' : ` in ${one.target}`)),
    ...(one.place && { place: maskedText(`${one.place.file}:${one.place.line}`) }),
    text: maskedText(text),
  };
}

/** From this number of rows, a shared cause is stated once. */
const MIN_GROUPED = 4;
const MAX_NAMED = 30;

/** The finding without the names of the schedules, which often differ only because each claim has its own. */
function causeOf({ change, message, target }: CoverageChange): string {
  return JSON.stringify([change, target, message.replace(/\b[A-Z]\w+ [\w.-]+\/[\w.-]+: /g, '')]);
}

function linesOfCause(changes: readonly CoverageChange[]): readonly CoverageLine[] {
  const isGrouped = changes.length >= MIN_GROUPED;
  const others = changes.slice(1).map(coverageRowName);
  const more = isGrouped
    ? `. The same cause affects ${others.length} more: ${listed(others, MAX_NAMED)}`
    : '';
  return (isGrouped ? changes.slice(0, 1) : changes).map((one) =>
    lineOf(
      isLoss(one) ? 'Unprotected' : one.change === 'new' ? 'New data' : 'Longer gap',
      one,
      coverageSentence(one) + more,
    ),
  );
}

/** The most serious first. */
const ORDER: readonly CoverageLine['label'][] = ['Data loss', 'Unprotected', 'Deleted data', 'Re-created'];

export function coverageLines(
  { coverage = [], deletions = [] }: Diff,
  limit: number,
): readonly CoverageLine[] {
  const rank = ({ label }: CoverageLine): number =>
    ORDER.includes(label) ? ORDER.indexOf(label) : ORDER.length;
  const lines = [
    ...deletions.map((one) =>
      lineOf(
        DELETION_LABELS[one.effect],
        one,
        one.fix ? `${one.message}. To keep the data, ${one.fix}.` : one.message,
      ),
    ),
    ...[...Map.groupBy(coverage, causeOf).values()].flatMap(linesOfCause),
  ].sort((a, b) => rank(a) - rank(b));
  const [next] = lines.slice(limit);
  return next
    ? [...lines.slice(0, limit), { label: next.label, text: `and ${lines.length - limit} more` }]
    : lines;
}
