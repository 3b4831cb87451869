import { sameValue } from '#core/object/canonical.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyId } from '#core/object/key.ts';
import { listed } from '#core/text/plural.ts';
import type { Coverage } from '#review/coverage/coverage.ts';
import { retentionLosses } from '#review/coverage/retention.ts';
import type { ScheduleDiff } from '#review/diff/diff.ts';
import type { DeletedObject } from './deleted-objects.ts';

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
  const found = head.schedules.flatMap(({ key: schedule, keeps = [] }) => {
    const former = schedules.get(keyId(oldKeys.get(keyId(schedule)) ?? schedule))?.keeps ?? [];
    // A rule can move to another object, such as a renamed schedule or the ObjectStore of a Cluster.
    const moved = former.length === 1 && keeps.length === 1 ? former[0] : undefined;
    return keeps.flatMap(({ key, place, rule, gapSeconds }): DeletedObject | [] => {
      const old = rules.get(keyId(key)) ?? moved;
      const oldGap = former[0]?.gapSeconds;
      const losses = old
        ? retentionLosses(old.rule, rule, oldGap ?? old.gapSeconds, oldGap && gapSeconds)
        : [];
      if (losses.length === 0) return [];
      const message = `its retention no longer keeps ${listed(losses)}`;
      const remedy = sameValue(old?.rule, rule)
        ? 'raise its counts for the more frequent schedule'
        : 'restore the old retention';
      const fix = `${remedy}, or copy the Backups that you need before you merge`;
      return { key, place, effect: 'shortens-retention', isCertain: true, message, fix };
    });
  });
  return distinctBy(found, (one) => keyId(one.key));
}
