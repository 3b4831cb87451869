/** A ConfigMap often holds the script or the settings of a schedule, so its edit is shown with the schedule's. */

import type { Manifest } from '#core/model/manifest.ts';
import { leavesOf } from '#core/model/unresolved.ts';
import type { KubeObject, ObjectKey, Place } from '#core/object/object.ts';
import { storedFields } from '#core/object/value-at.ts';
import type { DiffContext } from '#review/diff/compare/compare-schedule.ts';
import type { ReferentDiff } from '#review/diff/diff.ts';
import type { ObjectOutcome } from '#review/merge/outcomes.ts';
import { withoutHash } from '#review/references/name-index.ts';
import { declaredAddition, declaredEdit } from './declared-fields.ts';

const REFERENCE_FIELDS: readonly unknown[] = ['configMap', 'configMapRef', 'configMapKeyRef'];

export function configMapsOf({ spec }: KubeObject): readonly string[] {
  return leavesOf(spec ?? null)
    .filter(({ path }) => path.at(-1) === 'name' && REFERENCE_FIELDS.includes(path.at(-2)))
    .map(({ value }) => String(value));
}

/** The `NAMESPACE/NAME` of each ConfigMap that a schedule of the head uses. */
function usedNames({ after }: DiffContext): ReadonlySet<string> {
  const schedules = [...after.sides.keys()].flatMap((id) => after.sources.get(id)?.object ?? []);
  return new Set(
    schedules.flatMap((one) => configMapsOf(one).map((name) => `${one.metadata.namespace}/${name}`)),
  );
}

/** A generated ConfigMap gets another name with every edit. */
function predecessorOf({ namespace, name }: ObjectKey, all: readonly ObjectOutcome[]): Manifest | undefined {
  const removed = all.filter(({ after }) => after === undefined);
  return removed.find(({ key }) => key.namespace === namespace && withoutHash(key.name) === withoutHash(name))
    ?.before;
}

/** Leaves out the labels, which change with every version of a chart. */
function contentOf({ value }: Manifest): KubeObject {
  const data = storedFields(value, ['data', 'binaryData']);
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: '' }, ...data };
}

export function usedConfigMaps(
  context: DiffContext,
  placeOf: (object: Manifest) => Place | undefined,
): readonly ReferentDiff[] {
  const outcomes = [...(context.outcomes?.values() ?? [])];
  const changed = outcomes.filter(({ key }) => key.group === '' && key.kind === 'ConfigMap');
  if (changed.length === 0) return [];
  const used = usedNames(context);
  const rules = { ...context.rules, defaults: {} };
  return changed.flatMap(({ key, before, after }): ReferentDiff | [] => {
    if (after === undefined || !used.has(`${key.namespace}/${key.name}`)) return [];
    const old = before ?? predecessorOf(key, changed);
    const edited = old
      ? declaredEdit(contentOf(old), contentOf(after), rules)
      : { fields: [], edit: declaredAddition(contentOf(after)) };
    if (edited.edit === undefined) return [];
    return {
      type: { group: '', version: 'v1' },
      key,
      change: old ? 'changed' : 'added',
      place: placeOf(after),
      broken: [],
      fixed: [],
      prunes: [],
      ...edited,
    };
  });
}
