import type { ChangeSet } from '#core/change/change-set.ts';
import { checkChangeSet } from '#core/change/check.ts';
import type { Settings } from '#core/kind/kind.ts';
import { typesOf } from '#core/kind/types-of.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type Observed, typeId } from '#core/model/observed.ts';
import type { KubeObject } from '#core/object/object.ts';
import { EVENT } from '#core/object/resource.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import type { Instant } from '#core/time/instant.ts';
import { KINDS } from '#kinds.ts';
import { SETTINGS } from './tick.ts';

/** Builds a tick's input from these objects, in their order. */
export function observedOf(objects: readonly KubeObject[]): Observed {
  const types = [...typesOf(KINDS), EVENT];
  return new Map(
    types.map((type) => {
      const mine = objects.filter(({ kind }) => kind === type.kind).map((object) => ({ object }));
      return [typeId(type), { state: 'read', objects: mine }];
    }),
  );
}

export interface Decided {
  readonly changeSet: ChangeSet;
  readonly problems: readonly Diagnostic[];
}

/** The decision for these objects, and the result of the self-check. */
export function decided(
  objects: readonly KubeObject[],
  now: Instant,
  settings: Partial<Settings> = {},
): Decided {
  const whole = { ...SETTINGS, ...settings };
  const observed = observedOf(objects);
  const { changeSet } = reconcile({ observed, kinds: KINDS, settings: whole, now });
  return { changeSet, problems: checkChangeSet(changeSet, { observed, kinds: KINDS, settings: whole }) };
}
