/** Lists what `diff --repo` could not compare. */

import { misspelledKindDiagnostic } from '#app/session/config/unknown-kind.ts';
import { isRepositoryError, type UnresolvedInput } from '#core/model/unresolved.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { withPartialChanges } from '#review/diff/compare/unresolved/partial-changes.ts';
import {
  byEvidence,
  type UnresolvedChange,
  unresolvedChanges,
} from '#review/diff/compare/unresolved/unresolved-changes.ts';
import type { Repository } from '#review/repository/repository.ts';
import type { Target } from '#review/repository/targets/targets.ts';
import type { Trial } from '#review/repository/trials/trial.ts';
import { changedReferents } from './changed-referents.ts';
import type { PairedTarget } from './paired-targets.ts';

/** The files that neither side renders. A file that only one side renders appears as added or removed schedules. */
function unrenderedOnBothSides(side: Repository, other: Repository): readonly UnresolvedInput[] {
  const ids = new Set(other.unreached.map(({ id }) => id));
  return side.unreached.filter(({ id }) => ids.has(id) || !other.isRendered(id));
}

/** The schedules of the head that cannot be compared, because the base could not render them. */
export function withoutBase(
  { base, head, compared: [, compared] }: PairedTarget,
  { changedFiles }: Repository,
  types: readonly ResourceType[],
): readonly Trial[] {
  if (head.objects.length === compared.objects.length) return [];
  const visible = new Set(compared.objects);
  const failed = new Set(base.unresolved.flatMap((one) => (isRepositoryError(one) ? one.id : [])));
  return head.objects
    .filter((one) => !visible.has(one) && one.lineage.some((id) => failed.has(id)))
    .filter((one) => one.isSchedule || misspelledKindDiagnostic(one, types)?.severity === 'error')
    .map((one) => {
      const path = one.rendered.document.file ?? head.name;
      return {
        path,
        place: one.placeOf?.([]) ?? { file: path, line: 1, column: 1 },
        message: 'it was validated but not compared, because the base does not build',
        before: [],
        after: [one],
        isUnedited: !changedFiles?.isChanged(path),
        related: [],
        problems: [],
      };
    });
}

/** Reports a change once, even if many overlays include it. */
export function distinctChanges(changes: readonly UnresolvedChange[]): readonly UnresolvedChange[] {
  const groups = Map.groupBy(changes, ({ target: _target, edit: _edit, ...rest }) => JSON.stringify(rest));
  return [...groups.values()]
    .flatMap((same) =>
      same.length === 1 ? same : same.slice(0, 1).map(({ target: _target, ...rest }) => rest),
    )
    .sort(byEvidence);
}

export function unrenderedFileChanges(base: Repository, head: Repository): readonly UnresolvedChange[] {
  return unresolvedChanges(unrenderedOnBothSides(base, head), unrenderedOnBothSides(head, base));
}

/** @param unrendered those of all the head's targets, because an overlay can refer to the objects of another one */
export function unresolvedChangesIn(
  { compared: [base, head] }: PairedTarget,
  unrendered: Target['unresolved'],
): readonly UnresolvedChange[] {
  const referentsIn = ({ objects }: Target): Target['objects'] =>
    unrendered.length === 0 ? [] : objects.filter((one) => !one.isSchedule);
  const [old = [], fresh = []] = changedReferents([referentsIn(base), referentsIn(head)], unrendered);
  const partial = unresolvedChanges(base.partlyRendered ?? [], head.partlyRendered ?? []);
  const failed = unresolvedChanges(base.unresolved, head.unresolved);
  return [...withPartialChanges(failed, partial), ...unresolvedChanges(old, fresh)];
}

/** Marks a change that gives a schedule its values, and a chart that `--fetch` could not download. */
export function withEvidence(
  change: UnresolvedChange,
  { changedFiles }: Repository,
  fetches: boolean | undefined,
): UnresolvedChange {
  const { file, versionOnly, isPartlyRendered, lacksChart } = change;
  const feedsSchedule = changedFiles?.scheduleValues?.includes(file) && !versionOnly && !isPartlyRendered;
  const isDownloadFailed = fetches && lacksChart;
  return {
    ...change,
    ...(feedsSchedule && { feedsSchedule }),
    ...(isDownloadFailed && { isDownloadFailed }),
  };
}
