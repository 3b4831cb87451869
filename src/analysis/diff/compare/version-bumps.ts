/** A repository's automated updates change image tags all day. They do not count as changes of a schedule. */

import type { ImageUpdate, ReferentDiff, ScheduleDiff } from '#analysis/diff/diff.ts';
import type { FieldDiff } from '#core/change/field-diff.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { hasDifferences } from './compare-schedule.ts';

const VERSION_LABEL = /\/labels\/(?:helm\.sh~1chart|chart|app\.kubernetes\.io~1version)$/;
const TAGGED_IMAGE = /^([^\s@]+?)(?::\w[\w.-]*)?(?:@\w+:\w+)?$/;

function imageUpdateOf({ path, before, after }: FieldDiff): ImageUpdate | undefined {
  if (!path.endsWith('/image') || typeof before !== 'string' || typeof after !== 'string') return undefined;
  const [old, fresh] = [TAGGED_IMAGE.exec(before)?.[1], TAGGED_IMAGE.exec(after)?.[1]];
  return old !== undefined && old === fresh ? { before, after } : undefined;
}

/** Whether only the tags of images and version labels differ, with no effect on schedules. */
export function isVersionBump(one: ScheduleDiff | ReferentDiff): boolean {
  if (one.change !== 'changed' || one.fields.length === 0) return false;
  if (!one.fields.every((field) => VERSION_LABEL.test(field.path) || imageUpdateOf(field))) return false;
  if ('merge' in one) return !hasDifferences({ ...one, fields: [], change: 'affected' });
  return one.broken.length + one.mended.length + one.prunes.length === 0;
}

export function imageUpdates(bumps: readonly ScheduleDiff[]): readonly ImageUpdate[] {
  const all = bumps.flatMap(({ fields }) => fields.flatMap((field) => imageUpdateOf(field) ?? []));
  return distinctBy(all, ({ before, after }) => `${before} ${after}`);
}
