import type { BackupSchedule, Coverage } from '#analysis/coverage/coverage.ts';
import { retentionLosses } from '#analysis/coverage/retention.ts';
import { keyId } from '#core/object/key.ts';
import { listed } from '#core/text/plural.ts';
import type { DeletedObject } from './deleted-objects.ts';
import type { ScheduleDiff } from './diff.ts';

/** Finds the objects of one target whose retention rule keeps less than before. */
export function shortenedRetention(
  base: Coverage,
  head: Coverage,
  changed: readonly ScheduleDiff[],
): readonly DeletedObject[] {
  const rules = new Map(
    base.schedules.flatMap(({ keeps = [] }) => keeps).map((one) => [keyId(one.key), one]),
  );
  const schedules = new Map(base.schedules.map((one) => [keyId(one.key), one]));
  const oldKeys = new Map(changed.map(({ key, renamedFrom }) => [keyId(key), renamedFrom]));
  // A rule can move to another object, such as a renamed schedule or the ObjectStore of a Cluster.
  const onlyRuleOf = ({ key, keeps }: BackupSchedule): BackupSchedule['keeps'] => {
    const old = schedules.get(keyId(oldKeys.get(keyId(key)) ?? key))?.keeps;
    return old?.length === 1 && keeps?.length === 1 ? old : undefined;
  };
  const found = head.schedules.flatMap((schedule) =>
    (schedule.keeps ?? []).flatMap(({ key, place, rule }): DeletedObject | [] => {
      const old = rules.get(keyId(key)) ?? onlyRuleOf(schedule)?.[0];
      const losses = old ? retentionLosses(old.rule, rule, old.gapSeconds) : [];
      if (losses.length === 0) return [];
      const message = `its retention no longer keeps ${listed(losses)}`;
      const fix = 'restore the old retention, or copy the Backups that you need before you merge';
      return { key, place, effect: 'shortens-retention', isCertain: true, message, fix };
    }),
  );
  return [...new Map(found.map((one) => [keyId(one.key), one])).values()];
}
