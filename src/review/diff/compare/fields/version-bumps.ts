/** A repository's automated updates change image tags all day. They do not count as changes of a schedule. */

import type { FieldDiff } from '#core/change/field-diff.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { hasDifferences } from '#review/diff/compare/compare-schedule.ts';
import type { ImageUpdate, ReferentDiff, ScheduleDiff } from '#review/diff/diff.ts';

const VERSION_LABEL = /\/labels\/(?:helm\.sh~1chart|chart|app\.kubernetes\.io~1version)$/;
const TAGGED_IMAGE = /^([^\s@]+?)(?::(\w[\w.-]*))?(?:@\w+:\w+)?$/;

function imageUpdateOf({ path, before, after }: FieldDiff): ImageUpdate | undefined {
  if (!path.endsWith('/image') || typeof before !== 'string' || typeof after !== 'string') return undefined;
  const [old, fresh] = [TAGGED_IMAGE.exec(before)?.[1], TAGGED_IMAGE.exec(after)?.[1]];
  return old !== undefined && old === fresh ? { before, after } : undefined;
}

/** Whether the field is a copy of an updated image's tag, such as a variable with the release's name. */
function repeatsTag({ before, after }: FieldDiff, updates: readonly ImageUpdate[]): boolean {
  const tagOf = (image: string): string | undefined => TAGGED_IMAGE.exec(image)?.[2];
  if (before === undefined || after === undefined) return false;
  return updates.some((update) => tagOf(update.before) === before && tagOf(update.after) === after);
}

/** Whether only the tags of images and version labels differ, with no effect on schedules. */
export function isVersionBump(one: ScheduleDiff | ReferentDiff): boolean {
  if (one.change !== 'changed' || one.fields.length === 0) return false;
  const updates = one.fields.flatMap((field) => imageUpdateOf(field) ?? []);
  const isVersion = (field: FieldDiff): boolean =>
    VERSION_LABEL.test(field.path) || imageUpdateOf(field) !== undefined || repeatsTag(field, updates);
  if (!one.fields.every(isVersion)) return false;
  if ('merge' in one) return !hasDifferences({ ...one, fields: [], change: 'affected' });
  return one.broken.length + one.fixed.length + one.prunes.length === 0;
}

export function imageUpdates(bumps: readonly ScheduleDiff[]): readonly ImageUpdate[] {
  const all = bumps.flatMap(({ fields }) => fields.flatMap((field) => imageUpdateOf(field) ?? []));
  return distinctBy(all, ({ before, after }) => `${before} ${after}`);
}
