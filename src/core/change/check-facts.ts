import type { Driver } from '#core/kind/driver.ts';
import type { ScheduleKind, Settings } from '#core/kind/kind.ts';
import { typesOf } from '#core/kind/types-of.ts';
import { type Observed, typeId } from '#core/model/observed.ts';
import { type Referents, referentsOf } from '#core/model/referents.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import type { ScheduleChanges } from './change-set.ts';

/** The input of the self-check. It is derived independently of the decision being checked. */
export interface SelfCheckInput {
  readonly observed: Observed;
  /** The lists of schedules before any selection. */
  readonly listed?: Observed;
  readonly kinds: readonly ScheduleKind[];
  readonly settings: Settings;
  readonly drivers?: readonly Driver[];
  /** Objects that drivers read in addition to the lists. */
  readonly besides?: readonly KubeObject[];
}

/** Looks up the observed objects that changes refer to. */
export interface SelfCheckContext {
  readonly settings: Settings;
  readonly kinds: readonly ScheduleKind[];
  readonly drivers: readonly Driver[];
  readonly referents: Referents;
  readonly kindOf: (schedule: ScheduleChanges) => ScheduleKind | undefined;
  /** Finds a schedule, retention policy, run, workload, order or pod. */
  readonly find: (key: ObjectKey, uid: string) => KubeObject | undefined;
}

function identity(key: ObjectKey, uid: string): string {
  return `${keyId(key)}#${uid}`;
}

export function checkContextOf(input: SelfCheckInput): SelfCheckContext {
  const { observed, kinds, settings, drivers = [], besides = [] } = input;
  const byType = new Map(kinds.map((kind) => [typeId(kind.resource), kind]));
  const types = new Map(typesOf(kinds, drivers).map((type) => [typeId(type), type]));
  const referents = referentsOf(observed);
  const others = new Map(besides.map((one) => [identity(keyOf(one), one.metadata.uid ?? ''), one]));
  function find(key: ObjectKey, uid: string): KubeObject | undefined {
    const type = types.get(typeId(key));
    const found = type && referents.find(type, key.namespace, key.name);
    const listed =
      found?.state === 'found' && (found.object.metadata.uid ?? '') === uid ? found.object : undefined;
    return others.get(identity(key, uid)) ?? listed;
  }
  return { settings, kinds, drivers, referents, kindOf: ({ type }) => byType.get(typeId(type)), find };
}
