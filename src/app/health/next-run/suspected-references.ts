/** Finds the references that may keep a schedule's next run from starting. */

import { type AnyEntry, asDecidedEntry } from '#core/forecast/entries.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { StartProblem } from '#core/run/start-problem.ts';
import type { StartProblems } from '#health/next-run/next-run.ts';
import type { BackupSchedule } from '#review/coverage/coverage.ts';
import { declaredNextRuns, type ManifestInput, mergeProblems } from './declared-next-runs.ts';
import { suspected } from './reference-check.ts';

function backupProblems({ references }: BackupSchedule): readonly StartProblem[] {
  return references.flatMap(({ key, what, mistake }) =>
    mistake ? suspected({ what: `${what} is not in the manifests`, fix: mistake.fix, missing: key }) : [],
  );
}

/** Lists for each of these schedules the references that `validate` warns about. */
export async function suspectedReferences(
  entries: readonly AnyEntry[],
  input: ManifestInput,
): Promise<StartProblems> {
  const { podProblems, backups } = input.references;
  const decided = entries.flatMap((entry) => asDecidedEntry(entry) ?? []);
  const ofRuns = await declaredNextRuns(decided, input);
  const ofBackups = new Map(backups().map((one) => [keyId(one.key), backupProblems(one)]));
  const all = mergeProblems(mergeProblems(ofRuns, podProblems()), ofBackups);
  const ids = entries.map(({ schedule }) => keyId(keyOf(schedule.object)));
  return new Map(ids.map((id) => [id, all.get(id)?.filter(({ isSuspect }) => isSuspect) ?? []]));
}
