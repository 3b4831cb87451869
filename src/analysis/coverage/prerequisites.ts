/** Finds the backup schedules that lose their operator, storage or credentials in a change. */
import {
  type BackupDependency,
  type BackupRules,
  type ManifestLookup,
  type Requirements,
  toDependency,
} from '#core/kind/backup-rules.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import { leavesOf } from '#core/model/unresolved.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey, Place, SourcedObject } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';
import { type ManifestSet, manifestLookupOf } from './declared.ts';

export interface BrokenSchedule {
  readonly key: ObjectKey;
  readonly object: KubeObject;
  readonly place: Place | undefined;
  readonly why: string;
}

type Sides = readonly [base: ManifestLookup, head: ManifestLookup];

const SECRET_FIELD = /secret|credential|valuesFrom/i;

function requirementsOf(
  schedule: KubeObject,
  { operator, needs }: BackupRules,
  side: ManifestLookup,
): Requirements {
  return {
    ...(operator && { operator: { what: `its operator ${operator}`, parts: side.program(operator) } }),
    ...needs?.of(schedule, side),
  };
}

/** Returns a referenced Secret that the change removes. Embedded YAML is searched line by line. */
function removedSecret(
  { namespace, content }: BackupDependency,
  base: ManifestLookup,
  head: ManifestLookup,
): string | undefined {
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

function whyBroken(
  schedule: KubeObject,
  former: KubeObject,
  peers: readonly SourcedObject[],
  rules: BackupRules,
  [base, head]: Sides,
): string | undefined {
  const fresh = requirementsOf(schedule, rules, head);
  for (const [role, { what, parts }] of Object.entries(fresh)) {
    if (!what || parts.length > 0) continue;
    const old = requirementsOf(former, rules, base)[role];
    if (old?.parts.length && old.what === what) return `${what} is removed or turned off`;
    const countOf = ({ object }: SourcedObject): number | undefined =>
      requirementsOf(object, rules, base)[role]?.parts.length;
    if (old?.parts.length || (peers.every((one) => countOf(one) !== 0) && peers.some(countOf)))
      return `${what} is not in the manifests`;
  }
  for (const part of [toDependency(schedule), ...Object.values(fresh).flatMap(({ parts }) => parts)]) {
    const secret = removedSecret(part, base, head);
    if (secret) return `the Secret ${secret} is removed, but ${part.name} still names it`;
  }
  return undefined;
}

/**
 * Ignores requirements that the base also lacks, because they may be installed outside of the manifests.
 * A new schedule must have those that all schedules of its kind have in the base.
 */
export function brokenSchedules(
  kinds: readonly BaseKind[],
  baseInput: ManifestSet,
  headInput: ManifestSet,
): ReadonlyMap<string, BrokenSchedule> {
  let sides: Sides | undefined;
  const broken = kinds.flatMap(({ resource, backups: rules }) => {
    if (rules === undefined) return [];
    const [formers = [], schedules = []] = [baseInput, headInput].map(({ objects }) =>
      objects.filter(({ object }) => isOfType(object, resource)),
    );
    const byId = new Map(formers.map(({ object }) => [keyId(keyOf(object)), object]));
    return schedules.flatMap(({ object, placeOf }): BrokenSchedule | [] => {
      sides ??= [manifestLookupOf(baseInput), manifestLookupOf(headInput)];
      const key = keyOf(object);
      const former = byId.get(keyId(key));
      const why = whyBroken(object, former ?? object, former ? [] : formers, rules, sides);
      return why ? { key, object, place: placeOf?.([]), why } : [];
    });
  });
  return new Map(broken.map((one) => [keyId(one.key), one]));
}
