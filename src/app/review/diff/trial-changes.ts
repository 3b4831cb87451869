/** Puts the schedules that were validated but not compared into the list of unresolved changes. */

import { keyOf } from '#core/object/key.ts';
import type { Json, SourcedObject } from '#core/object/object.ts';
import { manifestEdit } from '#review/diff/compare/fields/manifest-edit.ts';
import { contentEdits } from '#review/diff/compare/unresolved/content-edits.ts';
import {
  isContainerChange,
  type UnresolvedChange,
} from '#review/diff/compare/unresolved/unresolved-changes.ts';
import type { Trial } from '#review/repository/trials/trial.ts';

/** Labels are left out, because they change with each version of a chart. */
function contentOf(sources: readonly SourcedObject[]): Json | undefined {
  if (sources.length === 0) return undefined;
  return Object.fromEntries(
    sources.map(({ object }) => [`${object.kind} ${object.metadata.name}`, { spec: object.spec ?? null }]),
  );
}

/** Undefined if only comments or images differ. */
function changeOf({ place, message, before, after, texts }: Trial): UnresolvedChange | undefined {
  const [old, fresh = null] = texts ?? [contentOf(before), contentOf(after)];
  const isSameText = texts !== undefined && texts[0] === texts[1];
  // A template that was not checked can also be affected by its values.
  if (!isSameText && contentEdits(old, fresh).every(isContainerChange)) return undefined;
  const [first, second] = after;
  return {
    reason: texts === undefined ? 'not-rendered' : 'unknown-values',
    message,
    file: place.file,
    line: place.line,
    ...(first && !second && { object: keyOf(first.object) }),
    change: old === undefined ? 'added' : 'changed',
    versionOnly: false,
    values: [],
    keys: [],
    touchesSchedule: false,
    ...(!isSameText && { edit: manifestEdit(old, fresh) }),
  };
}

function isRelated({ file }: UnresolvedChange, { related }: Trial): boolean {
  return related.some((path) => path === '.' || file === path || file.startsWith(`${path}/`));
}

/** A trial completes the entry that lists its change already, or else becomes a new one. */
export function withTrials(
  changes: readonly UnresolvedChange[],
  trials: readonly Trial[],
): readonly UnresolvedChange[] {
  const result = [...changes];
  const shown = new Set<string>();
  for (const trial of trials) {
    const change = changeOf(trial);
    if (change === undefined) continue;
    // Several files of one kustomization have the same result.
    const id = JSON.stringify(change.edit ?? change.file);
    const isNew = !shown.has(id);
    shown.add(id);
    const index = result.findIndex((one) => changes.includes(one) && !one.edit && isRelated(one, trial));
    const listed = result[index];
    if (listed === undefined) {
      if (isNew) result.push({ ...change, isOnlyListed: trial.after.length > 0 });
      continue;
    }
    const source = listed.file === change.file ? '' : `${trial.path}: `;
    result[index] = {
      ...listed,
      message: `${listed.message}; ${source}${trial.message}`,
      ...(isNew && change.edit && { edit: change.edit }),
    };
  }
  return result;
}
