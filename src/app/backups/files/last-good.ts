/** Finds the last good Backups among those that `delete` would remove. */

import { backupsIn, planNameOf } from '#backups/api/plan-backups.ts';
import { PLAN } from '#backups/api/resources.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { type Judgement, judgeApplications, type VerdictInput } from '#backups/retention/verdict.ts';

function judgePlan(namespace: string, name: string | undefined, input: VerdictInput): readonly Judgement[] {
  const found = input.referents.find(PLAN, namespace, name ?? '');
  const objects = backupsIn(input.referents, namespace)?.byPlan.get(name) ?? [];
  return judgeApplications(objects, found.state === 'found' ? found.object : undefined, input);
}

/**
 * Names the newest good Backup of each Plan and application that would have no good one left.
 * @param going of one namespace
 */
export function lastGoodBackups(going: readonly RestorePoint[], input: VerdictInput): ReadonlySet<string> {
  const namespace = going[0]?.key.namespace ?? '';
  const names = new Set(going.map(({ key }) => key.name));
  const plans = new Set(going.map(({ object }) => planNameOf(object)));
  const judgements = [...plans].flatMap((plan) => judgePlan(namespace, plan, input));
  const last = judgements.flatMap(({ verdicts }) => {
    const good = verdicts.filter(({ verdict }) => verdict === 'good').map(({ backup }) => backup.key.name);
    return good.every((name) => names.has(name)) ? good.slice(0, 1) : [];
  });
  return new Set(last);
}
