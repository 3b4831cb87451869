/** Puts imported Backups under retention, unless that would mix the Backups of two clusters. */

import { IMPORTED_ANNOTATION } from '#backups/api/annotations.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { wasTakenHere } from '#backups/storage/origin.ts';
import { clashingBackups, concurrentWriters, NO_WRITER } from '#backups/storage/writers.ts';
import { listed } from '#core/text/plural.ts';
import { annotated } from './annotated.ts';
import type { ImportStep } from './decide-import.ts';
import type { Directory } from './directory.ts';

function canBeOwned({ state, backup, artifact }: ImportStep): boolean {
  if (backup === undefined || !['imported', 'exists', 'moved'].includes(state)) return false;
  const { imported, uri } = restorePointOf(backup);
  return imported && uri === artifact.stored.uri;
}

function owned(step: ImportStep): ImportStep {
  const backup = step.backup && annotated(step.backup, { [IMPORTED_ANNOTATION]: undefined });
  return { ...step, backup, state: step.state === 'exists' ? 'owned' : step.state };
}

/** Says how the new Backups would mix with each other, or with those that the cluster has taken or owns. */
function mixture(gained: readonly ImportStep[], { artifacts }: Directory): string | undefined {
  const added = new Set(gained.flatMap(({ artifact }) => artifact.point ?? []));
  const held = artifacts.flatMap(({ here, elsewhere, point }) => {
    const known = here ?? elsewhere;
    const isHeld = known && (!known.imported || wasTakenHere(known));
    return isHeld && point && !added.has(point) ? point : [];
  });
  const all = [...added, ...held];
  const concurrent = concurrentWriters(all);
  const clashing = new Set(clashingBackups(all));
  const mixed = all.filter((one) => clashing.has(one) || concurrent.has(one.writer ?? NO_WRITER));
  const writers = [...new Set(mixed.map(({ writer = NO_WRITER }) => writer))].sort();
  const choices = new Set(mixed.filter((one) => added.has(one)).map(({ writer }) => writer));
  if (choices.size === 0) return undefined;
  const manually = `import without \`own\`, and remove the annotation ${IMPORTED_ANNOTATION} from the Backups that may expire`;
  if (writers.length === 1)
    return `two clusters have stored ${mixed[0]?.key.name}, and their records name no writer; ${manually}`;
  const fix =
    choices.size > 1
      ? 'select one with `writer`'
      : `select this cluster's writer with \`writer\`, or ${manually}`;
  return `the writers ${listed(writers)} have stored Backups at the same time; ${fix}`;
}

export interface Ownership {
  readonly steps: readonly ImportStep[];
  readonly refusal?: string | undefined;
}

export function withOwnership(steps: readonly ImportStep[], directory: Directory): Ownership {
  const gained = new Set(steps.filter(canBeOwned));
  const isForeign = gained.size > 0 && directory.destinations.some((one) => one.isForeign);
  const refusal = isForeign
    ? "it belongs to another namespace; import without `own`, or first copy the files to this namespace's directory"
    : mixture([...gained], directory);
  const change = (step: ImportStep): ImportStep =>
    refusal ? { ...step, state: 'refused', message: undefined } : owned(step);
  return { refusal, steps: steps.map((step) => (gained.has(step) ? change(step) : step)) };
}
