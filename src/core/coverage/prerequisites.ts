/** Finds the backup schedules that lose their operator, storage or credentials in a change. */
import {
  type BackupRules,
  type Declared,
  type Part,
  type Requirements,
  toPart,
} from '#core/kind/backup-rules.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import { leavesOf } from '#core/model/unresolved.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey, Place } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';
import { declaredIn, type Installed } from './declared.ts';

export interface BrokenSchedule {
  readonly key: ObjectKey;
  readonly object: KubeObject;
  readonly place: Place | undefined;
  readonly why: string;
}

const SECRET_FIELD = /secret|credential|valuesFrom/i;

function requirementsOf(
  schedule: KubeObject,
  { operator, needs }: BackupRules,
  side: Declared,
): Requirements {
  return {
    ...(operator && { operator: { what: `its operator ${operator}`, parts: side.program(operator) } }),
    ...needs?.of(schedule, side),
  };
}

/** Returns a referenced Secret that the change removes. Embedded YAML is searched line by line. */
function removedSecret({ namespace, content }: Part, base: Declared, head: Declared): string | undefined {
  const leaves = leavesOf(content);
  const isVisible = ({ metadata }: KubeObject): boolean =>
    !namespace ||
    namespace === metadata.namespace ||
    leaves.some(({ value }) => value === metadata.namespace);
  return leaves
    .flatMap(({ label, value }) =>
      String(value)
        .split('\n')
        .filter((line) => SECRET_FIELD.test(label + line)),
    )
    .map((line) => /([\w.-]+)["']?\s*$/.exec(line.slice(-300))?.[1] ?? '')
    .find((name) => base.secrets(name).some(isVisible) && !head.secrets(name).some(isVisible));
}

/** Ignores requirements that the base also lacks, because they may be installed outside of the manifests. */
export function brokenSchedules(
  kinds: readonly BaseKind[],
  baseInput: Installed,
  headInput: Installed,
): ReadonlyMap<string, BrokenSchedule> {
  const schedules = kinds.flatMap(({ resource, backups: rules }) =>
    rules
      ? headInput.objects.filter(({ object }) => isOfType(object, resource)).map((one) => ({ ...one, rules }))
      : [],
  );
  if (schedules.length === 0) return new Map();
  const [base, head] = [declaredIn(baseInput), declaredIn(headInput)];
  const formers = new Map(baseInput.objects.map(({ object }) => [keyId(keyOf(object)), object]));
  const whyBroken = (schedule: KubeObject, former: KubeObject, rules: BackupRules): string | undefined => {
    const [old, fresh] = [requirementsOf(former, rules, base), requirementsOf(schedule, rules, head)];
    for (const [role, { what, parts }] of Object.entries(fresh))
      if (what && parts.length === 0 && old[role]?.parts.length)
        return `${what} ${what === old[role].what ? 'is removed or turned off' : 'is not in the manifests'}`;
    for (const part of [toPart(schedule), ...Object.values(fresh).flatMap(({ parts }) => parts)]) {
      const secret = removedSecret(part, base, head);
      if (secret) return `the Secret ${secret} is removed, but ${part.name} still names it`;
    }
    return undefined;
  };
  return new Map(
    schedules.flatMap(({ object, placeOf, rules }) => {
      const key = keyOf(object);
      const former = formers.get(keyId(key));
      const why = former && whyBroken(object, former, rules);
      return why ? [[keyId(key), { key, object, place: placeOf?.([]), why }] as const] : [];
    }),
  );
}
