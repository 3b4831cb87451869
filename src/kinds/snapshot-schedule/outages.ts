import { reasonText } from '#core/decide/pod-cause.ts';
import type { BackupProblem } from '#core/kind/restore-evidence.ts';
import type { Referents } from '#core/model/referents.ts';
import { textMember } from '#core/object/canonical.ts';
import { conditionOf } from '#core/object/condition.ts';
import { findRepository } from './policy.ts';
import { isSuspended, type Targets } from './targets.ts';

/** Reports the repositories that Kopiur cannot connect to. A tick has already read them for their defaults. */
export function repositoryOutages(
  targets: Targets,
  referents: Referents,
): readonly BackupProblem[] {
  return (targets.form === 'unknown' ? [] : targets.targets)
    .filter((target) => !isSuspended(target))
    .flatMap(({ found }) => (found.state === 'found' ? found.policy.repositories : []))
    .flatMap((repository): readonly BackupProblem[] => {
      const found = findRepository(referents, repository);
      if (found.state !== 'found') return [];
      const phase = textMember(found.object.status, 'phase');
      if (phase !== 'Failed' && phase !== 'Degraded') return [];
      const message = `its ${repository.kind} ${repository.name} is unavailable`;
      const failed = ['Bootstrapped', 'Ready']
        .map((type) => conditionOf(found.object.status, type))
        .find((one) => one?.['status'] === 'False');
      return [{ reason: 'StorageCheckFailed', message, cause: reasonText(failed) || phase }];
    });
}
