import { nameHash } from './fnv.ts';
import { NAMESPACE, type PolicySettings, timeText } from './objects.ts';
import { type ClusterSettings, type ScheduleState, targetsOf, usablePolicy } from './scene.ts';

/** One Snapshot that a slot should create. */
export interface ExpectedRun {
  readonly name: string;
  readonly policy: string;
  readonly claim: string | undefined;
  readonly repository: string | undefined;
}

export interface Plan {
  readonly runs: readonly ExpectedRun[];
  /** Targets that are unusable now. The slot stays due for them. */
  readonly blocked: readonly string[];
}

/** The Snapshot name, for names that need no truncation. */
function nameOf(base: string, claim: string | undefined, repository: string | undefined): string {
  if (claim === undefined && repository === undefined) return base;
  const hashed = [
    base,
    ...(claim === undefined ? [] : [`${NAMESPACE}/${claim}`]),
    ...(repository === undefined ? [] : [`Repository/${NAMESPACE}/${repository}`]),
  ];
  const parts = [
    base,
    ...(claim === undefined ? [] : ['pvc', claim]),
    ...(repository === undefined ? [] : ['repo', repository]),
    nameHash(hashed.join('\n')),
  ];
  return parts.join('-');
}

function claimsOf({ source }: PolicySettings, { claims }: ClusterSettings): readonly (string | undefined)[] {
  if ('claim' in source) return [undefined];
  return [...claims].flatMap(([name, disk]) => (disk === source.disk ? [name] : [])).sort();
}

/** The Snapshots that a slot should create. */
export function planOf(
  { timetable, authors }: Pick<ScheduleState, 'timetable' | 'authors'>,
  slot: number,
): Plan {
  const stamp = timeText(slot).replace(/\D/g, '');
  const runs: ExpectedRun[] = [];
  const blocked: string[] = [];
  for (const policy of targetsOf(timetable, authors)) {
    const recipe = usablePolicy(policy, authors);
    if (recipe === undefined) blocked.push(policy);
    if (recipe === undefined || recipe.suspend) continue;
    const owner = 'policy' in timetable.aim ? timetable.name : `${timetable.name}-${policy}`;
    const repositories = recipe.repositories.length > 1 ? recipe.repositories : [undefined];
    for (const claim of claimsOf(recipe, authors)) {
      for (const repository of repositories) {
        const name = nameOf(`${owner}-${stamp}`, claim, repository);
        runs.push({ name, policy, claim, repository });
      }
    }
  }
  return { runs, blocked };
}
