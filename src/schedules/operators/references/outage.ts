import type { Inventory, Outage } from '#core/kind/backup-rules.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { fieldsAt, matchesAnyTest, matchMessage } from '#schedules/operators/forecast/paths.ts';
import type { FieldTest } from '#schedules/operators/forecast/record.ts';

/** Says how the status of a reference's target reports that it accepts no backups. */
export interface OutageRule {
  readonly tests: readonly FieldTest[];
  /** The paths of the text, for a test that does not match a condition. Default: the false conditions. */
  readonly message?: readonly string[];
  /** Default: `is unavailable`. */
  readonly problem?: string;
  /** The outage does not matter if any test holds for the schedule. */
  readonly unless?: readonly FieldTest[];
  /** Chooses among several targets, for a reference without a name. */
  readonly choose?: (
    targets: readonly KubeObject[],
    schedule: KubeObject,
    inventory: Inventory,
  ) => readonly KubeObject[];
}

function outageOf(
  { tests, message, problem = 'is unavailable' }: OutageRule,
  target: KubeObject,
): Outage | [] {
  const status = matchMessage(target, tests, message);
  if (status === undefined) return [];
  const reasons = fieldsAt(target, message ? undefined : 'status.conditions[]')
    .flatMap(({ value }) => (textMember(value, 'status') === 'False' && textMember(value, 'message')) || [])
    .filter((text) => !status.message.includes(text));
  return { ...status, problem, message: [status.message, ...new Set(reasons)].join(': ') };
}

export function firstOutage(
  rule: OutageRule,
  targets: readonly KubeObject[],
  schedule: KubeObject,
): Outage | undefined {
  return matchesAnyTest(schedule, rule.unless) ? undefined : targets.flatMap((one) => outageOf(rule, one))[0];
}
