import { leavesOf } from '#core/model/unresolved.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import { keyId } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { declaredEdit } from '#review/diff/compare/fields/declared-fields.ts';
import type { ScheduleDiff } from '#review/diff/diff.ts';
import type { DiffContext } from './compare-schedule.ts';

/** The fields that say what a schedule does. Unrelated schedules often have the same times. */
const WORK_FIELD =
  /(?:^|\.)(?:image|command|args|script|task|groups|includedNamespaces|sourcePVC|(?:application|workflowTemplate)Ref|cluster(?:Ref)?)(?:$|[.[])/;

/** Leaves out the registries and tags of images. */
function workOf({ spec = {} }: KubeObject): Json {
  return leavesOf(spec)
    .filter(({ label }) => WORK_FIELD.test(label))
    .map(({ label, value }) =>
      label.endsWith('image') ? String(value).replace(/^.*\/|[:@][^/]*$/g, '') : String(value),
    )
    .sort();
}

function timetableOf({ change, timetables }: ScheduleDiff): unknown {
  return change === 'added' ? timetables.after : timetables.before;
}

function firingsOf(one: ScheduleDiff): unknown {
  const firings = [...one.firings.added, ...one.firings.removed];
  return firings.length > 0 ? firings : timetableOf(one);
}

function hasAllWords(name: string, of: string): boolean {
  return of.split('-').every((word) => name.split('-').includes(word));
}

/** Two schedules are alike if they have the same features, and their names pass the test. */
type Likeness = readonly [
  features: (one: ScheduleDiff, object: KubeObject) => unknown,
  names?: (old: string, fresh: string) => boolean,
];

/** The closest likeness comes first, so that schedules which share their times are not mixed up. */
const LIKENESSES: readonly Likeness[] = [
  [(one, { spec = {} }) => [timetableOf(one), canonicalJson(spec)]],
  [(one, object) => [timetableOf(one), workOf(object)]],
  [(one, object) => [firingsOf(one), workOf(object)]],
  [firingsOf, (old, fresh) => hasAllWords(old, fresh) || hasAllWords(fresh, old)],
];

/** Links each removed schedule to an added one that is like it, and has another name or namespace. */
export function withRenames(
  schedules: readonly ScheduleDiff[],
  { before, after, rules }: DiffContext,
): readonly ScheduleDiff[] {
  const objectOf = ({ change, key }: ScheduleDiff): KubeObject | undefined =>
    (change === 'added' ? after : before).sources.get(keyId(key))?.object;
  // If the old one is never pruned, both run. If the new one is not deployed, neither does.
  const removed = schedules.filter(
    (one) => one.change === 'removed' && one.undeployed?.reason !== 'not-pruned',
  );
  const takesBackups = (one: ScheduleDiff): boolean =>
    valueAt(objectOf(one)?.spec, ['deletion', 'onScheduleDelete']) === 'Delete';
  const added = schedules.filter((one) => one.change === 'added' && one.undeployed?.reason !== 'skipped');
  const linked = new Map<ScheduleDiff, ScheduleDiff>();
  for (const [features, isAlike] of removed.length > 0 ? LIKENESSES : []) {
    const idOf = (one: ScheduleDiff): string => {
      const object = objectOf(one);
      const runs = one.change === 'added' ? one.runsAfter : one.runsBefore;
      return JSON.stringify([one.key.group, one.key.kind, runs, object ? features(one, object) : one.key]);
    };
    const candidates = Map.groupBy(added, idOf);
    for (const old of removed.filter((one) => !linked.has(one) && !takesBackups(one))) {
      const { namespace, name } = old.key;
      const fresh = candidates
        .get(idOf(old))
        ?.filter(({ key }) => isAlike?.(name, key.name) ?? true)
        .find((one) => !linked.has(one) && (one.key.namespace === namespace || one.key.name === name));
      if (fresh === undefined) continue;
      const { edit: _addition, handover: _handover, ...renamed } = fresh;
      const edited = declaredEdit(objectOf(old), objectOf(fresh), { ...rules, defaults: {} });
      linked.set(old, { ...old, renamedTo: fresh.key });
      linked.set(fresh, { ...renamed, renamedFrom: old.key, ...edited });
    }
  }
  return schedules.map((one) => linked.get(one) ?? one);
}
