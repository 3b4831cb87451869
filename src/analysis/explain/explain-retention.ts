import type { RetentionChanges } from '#core/change/change-set.ts';
import type { Entry } from '#core/decide/settle.ts';
import type { Settings } from '#core/kind/kind.ts';
import { otherStatusManager } from '#core/kind/writer.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { RetentionRule } from '#core/run/history.ts';
import type { RetentionExplanation } from './explanation.ts';

export interface RetentionFacts {
  readonly settings: Pick<Settings, 'retention'>;
  readonly changes: readonly RetentionChanges[];
  readonly isSelected: (object: KubeObject) => boolean;
}

/** Determines which controller applies a retention rule. Mirrors `decideRetention`. */
function keeperOf(
  { owner }: RetentionRule,
  { kind: { rules, retention } }: Entry,
  { settings, isSelected }: RetentionFacts,
): RetentionExplanation['keeper'] {
  if (retention === undefined || settings.retention[retention.id] !== 'manage')
    return { who: 'other', name: rules.otherWriter, since: 'configuration' };
  const manager = otherStatusManager(owner);
  if (manager !== undefined) return { who: 'other', name: manager, since: 'record' };
  return isSelected(owner) ? { who: 'tick' } : { who: 'nobody' };
}

/** Returns the retention rules for the schedule's runs and the controllers that apply them. */
export function explainRetention(entry: Entry, facts: RetentionFacts): readonly RetentionExplanation[] {
  const { retention } = entry.kind;
  if (retention === undefined) return [];
  return entry.schedule.retainedBy().map((rule): RetentionExplanation => {
    const { owner, keeps } = rule;
    const found = facts.changes.find(({ key }) => keyId(key) === keyId(keyOf(owner)));
    return {
      id: retention.id,
      kind: owner.kind,
      name: owner.metadata.name,
      keeps,
      per: retention.per,
      keeper: keeperOf(rule, entry, facts),
      surplus: found?.changes.length ?? 0,
    };
  });
}
