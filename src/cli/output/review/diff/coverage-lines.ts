import { coverageRowName } from '#cli/output/review/coverage/coverage-table.ts';
import { BACKUP_ANNOTATION } from '#core/object/annotations.ts';
import { listed, plural } from '#core/text/plural.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { type CoverageChange, coverageSentence, mayBeProtected } from '#review/coverage/changes.ts';
import type { CoverageRow } from '#review/coverage/coverage.ts';
import type { DeletedObject } from '#review/diff/compare/data-loss/deleted-objects.ts';
import type { Diff } from '#review/diff/diff.ts';
import { acrossTargets } from './condense.ts';

type Finding = DeletedObject['effect'] | CoverageChange['change'];

/** The label of each finding, and its text after a count of one and of several. The most serious come first. */
export const DATA_FINDINGS = {
  'loses-data': ['Data loss', 'volume or database loses its data', 'volumes or databases lose their data'],
  'deletes-data': ['Deleted data', 'volume or database is deleted', 'volumes or databases are deleted'],
  'overwrites-data': ['Overwritten data', 'restore overwrites data', 'restores overwrite data'],
  'shortens-retention': [
    'Shorter retention',
    'retention rule keeps fewer backups',
    'retention rules keep fewer backups',
  ],
  lost: ['Unprotected', 'volume or database loses its backup', 'volumes or databases lose their backup'],
  source: ['Unprotected', 'backup loses its source', 'backups lose their source'],
  broken: ['Unprotected', 'backup schedule will fail', 'backup schedules will fail'],
  gap: [
    'Unprotected',
    'volume or database exceeds its backup gap',
    'volumes or databases exceed their backup gap',
  ],
  invalid: ['Unprotected', 'backup annotation becomes invalid', 'backup annotations become invalid'],
  'left-behind': [
    'Left behind',
    'claim is replaced without its CronJob',
    'claims are replaced without their CronJobs',
  ],
  'releases-volume': ['Retained volume', 'volume is released', 'volumes are released'],
  'resets-schedule': ['Re-created', 'schedule is re-created', 'schedules are re-created'],
  longer: [
    'Longer gap',
    'volume or database is backed up less often',
    'volumes or databases are backed up less often',
  ],
  new: ['New data', 'new volume or database is not protected', 'new volumes or databases are not protected'],
} as const satisfies Record<Finding, readonly [label: string, one: string, many: string]>;

/** The same for the findings that are not certain, such as a deletion that depends on which controller is faster. */
const POSSIBLE_FINDINGS: Partial<Record<Finding, readonly [label: string, one: string, many: string]>> = {
  'loses-data': [
    'Possible data loss',
    'volume or database may lose its data',
    'volumes or databases may lose their data',
  ],
  'deletes-data': [
    'Possibly deleted',
    'volume or database may be deleted',
    'volumes or databases may be deleted',
  ],
  'overwrites-data': ['Possibly overwritten', 'restore may overwrite data', 'restores may overwrite data'],
  lost: [
    'Possibly unprotected',
    'volume or database may lose its backup',
    'volumes or databases may lose their backup',
  ],
  'releases-volume': ['Retained volume', 'volume may be released', 'volumes may be released'],
  'resets-schedule': ['Possibly re-created', 'schedule may be re-created', 'schedules may be re-created'],
  new: [
    'New data',
    'new volume or database may not be protected',
    'new volumes or databases may not be protected',
  ],
};

function wordsOf(finding: Finding, isCertain: boolean): readonly [label: string, one: string, many: string] {
  return (isCertain ? undefined : POSSIBLE_FINDINGS[finding]) ?? DATA_FINDINGS[finding];
}

const ORDER = Object.keys(DATA_FINDINGS) as readonly Finding[];

interface CoverageLine {
  readonly label: string;
  /** A guard of the preset matches it. */
  readonly isSerious: boolean;
  /** The texts are safe for a terminal. */
  readonly name?: string;
  readonly place?: string;
  readonly text: string;
}

export function coverageHeadline({ coverage = [], deletions = [] }: Diff): readonly string[] {
  const all = [
    ...deletions.map(({ effect, isCertain }) => wordsOf(effect, isCertain)),
    ...coverage.map((one) => wordsOf(one.change, !mayBeProtected(one))),
  ];
  const ordered = new Set(ORDER.flatMap((finding) => [wordsOf(finding, true), wordsOf(finding, false)]));
  return [...ordered].flatMap((words) => {
    const [, one, many] = words;
    const { length } = all.filter((other) => other === words);
    return length > 0 ? `${plural(length, one, many)}.` : [];
  });
}

function lineOf(
  finding: Finding,
  isCertain: boolean,
  one: Pick<CoverageRow, 'key' | 'volume' | 'target' | 'place'>,
  text: string,
): CoverageLine {
  return {
    label: wordsOf(finding, isCertain)[0],
    isSerious: ORDER.indexOf(finding) < ORDER.indexOf('releases-volume'),
    name: maskedText(coverageRowName(one) + (one.target === undefined ? '' : ` in ${one.target}`)),
    ...(one.place && { place: maskedText(`${one.place.file}:${one.place.line}`) }),
    text: maskedText(text),
  };
}

/** From this number of rows, a shared cause is stated once. */
const MIN_GROUPED = 4;
const MAX_NAMED = 30;
const REMEDY = `. Add a backup, or the annotation ${BACKUP_ANNOTATION}: exempt.`;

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
      one.change,
      !mayBeProtected(one),
      one,
      coverageSentence(one) + more + (one.reason === 'NoBackup' ? REMEDY : ''),
    ),
  );
}

function deletionLine(one: DeletedObject): CoverageLine {
  const goal = one.effect === 'releases-volume' ? 'To use it again' : 'To keep the data';
  return lineOf(
    one.effect,
    one.isCertain,
    one,
    one.fix ? `${one.message}. ${goal}, ${one.fix}.` : one.message,
  );
}

export function coverageLines(
  { coverage = [], deletions = [] }: Diff,
  limit: number,
): readonly CoverageLine[] {
  const causes = [
    ...Map.groupBy(
      acrossTargets(coverage, ({ key, volume, change, message }) => [key, volume, change, message]),
      causeOf,
    ).values(),
  ];
  const lines = ORDER.flatMap((finding) => [
    ...acrossTargets(deletions.filter(({ effect }) => effect === finding)).map(deletionLine),
    ...causes.filter(([first]) => first?.change === finding).flatMap(linesOfCause),
  ]);
  const [next] = lines.slice(limit);
  return next
    ? [
        ...lines.slice(0, limit),
        { label: next.label, isSerious: next.isSerious, text: `and ${lines.length - limit} more` },
      ]
    : lines;
}
