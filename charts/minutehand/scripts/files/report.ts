// Records what the archive holds and lacks.
//
// Reads: CONTENTS
// Leaves: the record in CONTENTS, its findings without the names of files in CONTENTS.unnamed, the size of the files in
// ../data-bytes, and the rows of each table in ./counts
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Archive } from '../files/archive.ts';
import { unnamedExclusion } from '../files/exclude.ts';
import { examples, type Path } from '../files/paths.ts';
import { remark, SCRATCH } from '../files/step.ts';

const { CONTENTS = '' } = process.env;

function record(kind: string, text: string, unnamed?: string): void {
  appendFileSync(CONTENTS, `${kind} ${text}\n`);
  if (unnamed !== undefined) appendFileSync(`${CONTENTS}.unnamed`, `${kind} ${unnamed}\n`);
}

type Finding = readonly [kind: string, paths: readonly Path[], what: string, fix?: string];

const textOf = ([, paths, what, fix = '']: Finding, names = examples(paths)): string =>
  `${what}: ${names}. ${fix}`.trim();

const uncopiedAs = ({ uncopied }: Archive, state: string): readonly Path[] =>
  [...uncopied].filter(([, one]) => one === state).map(([path]) => path);

function findingsOf(archive: Archive): readonly Finding[] {
  const { databases, writtenDatabases, listings, changed, changedWithoutCopy, rewritten, devices } = archive;
  const quieter = 'Back up at a quieter time.';
  const findings: readonly Finding[] = [
    [
      'uncertain',
      [...listings.rewritten, ...rewritten],
      'These files were rewritten while they were read, and may be unusable',
      `${quieter} Exclude only files that the application can rebuild.`,
    ],
    [
      'uncertain',
      uncopiedAs(archive, 'locked'),
      'These SQLite databases changed all the time and could not be locked, so they are stored as they are, and may be unusable',
      quieter,
    ],
    [
      'missing',
      uncopiedAs(archive, 'damaged in use'),
      'These SQLite databases are damaged, and are stored as they are',
      'Repair them, or restore the last Backup in which they were intact.',
    ],
    [
      'missing',
      devices,
      'Devices are left out',
      "If the application can do without them, add them to the Plan's parameter exclude.",
    ],
    [
      'unchecked',
      [...new Set([...listings.restless, ...listings.vanished, ...changed, ...changedWithoutCopy])],
      'The Backup does not hold one moment, because files came, went or changed',
    ],
    [
      'unchecked',
      writtenDatabases.length > 1 ? writtenDatabases : [],
      'Each SQLite database is of one moment, but these changed while they were copied one after another',
    ],
    [
      'unchecked',
      [...databases].filter(([, { skipped }]) => skipped.length > 0).map(([path]) => path),
      "The integrity check skipped tables that need the application's own SQLite, in",
    ],
  ];
  return findings.filter(([, paths]) => paths.length > 0);
}

/** What a restore test says although it passes. */
export function testWarningOf(archive: Archive): string {
  return findingsOf(archive)
    .filter(([kind]) => kind !== 'unchecked')
    .map(
      ([kind, paths, what]) =>
        `The Backup is ${kind === 'missing' ? 'incomplete' : kind}. ${textOf([kind, paths, what])}`,
    )
    .join(' ');
}

export function report(archive: Archive, patterns: readonly string[]): void {
  const { census, bytes, storedBytes, databases } = archive;
  for (const finding of findingsOf(archive))
    record(finding[0], textOf(finding), textOf(finding, `${finding[1].length} of the claim's paths`));
  const damaged = uncopiedAs(archive, 'damaged');
  if (damaged.length > 0)
    remark('note', `Damaged SQLite files were copied as they are: ${examples(damaged)}.`);
  record('files', JSON.stringify(census));
  record('liveBytes', `${databases.values().reduce((sum, { freeBytes }) => sum - (freeBytes || 0), bytes)}`);
  for (const item of patterns.map((one) => `files ${one}`)) record('excluded', item, unnamedExclusion(item));
  const counts = databases.values().flatMap(({ rows }) => [0, ...rows].map((one) => `${one} SQLite\n`));
  writeFileSync(join(SCRATCH, 'counts'), [...counts].join(''));
  writeFileSync(join(SCRATCH, '../data-bytes'), `${storedBytes}`);
}
