import { coverageSentence, isLoss } from '#analysis/coverage/changes.ts';
import type { Diff } from '#analysis/diff/diff.ts';
import { plural } from '#core/text/plural.ts';
import { coverageRowName } from '#render/coverage/coverage-table.ts';
import { maskedText } from '#render/text/masked-text.ts';

interface CoverageLine {
  readonly label: 'Unprotected' | 'Longer gap' | 'New data';
  /** The texts are safe for a terminal. */
  readonly name?: string;
  readonly place?: string;
  readonly text: string;
}

export function coverageHeadline({ coverage = [] }: Diff): readonly string[] {
  const count = (wanted: string): number => coverage.filter(({ change }) => change === wanted).length;
  const sentences = [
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

/** Lists losses first. */
export function coverageLines({ coverage = [] }: Diff, limit: number): readonly CoverageLine[] {
  const lines = coverage
    .toSorted((a, b) => Number(isLoss(b)) - Number(isLoss(a)))
    .map(
      (one): CoverageLine => ({
        label: isLoss(one) ? 'Unprotected' : one.change === 'new' ? 'New data' : 'Longer gap',
        name: maskedText(coverageRowName(one) + (one.target === undefined ? '' : ` in ${one.target}`)),
        ...(one.place && { place: maskedText(`${one.place.file}:${one.place.line}`) }),
        text: maskedText(coverageSentence(one)),
      }),
    );
  const [next] = lines.slice(limit);
  return next
    ? [...lines.slice(0, limit), { label: next.label, text: `and ${lines.length - limit} more` }]
    : lines;
}
