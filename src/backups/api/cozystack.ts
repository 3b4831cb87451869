import type { Finding } from '#core/kind/kind.ts';
import { conditionOf } from '#core/object/condition.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { BackupClassSpec } from './backup-class.ts';

const STRATEGY_GROUP = 'strategy.backups.cozystack.io';

/** Why a restore of the Job driver needs an admission policy on Cozystack, and where to get it. */
export const RESTORE_POLICY = {
  why: "Cozystack's backupstrategy-controller fails the RestoreJobs of other drivers, unless that policy stops it",
  fix: 'keep admissionPolicies.account on in the chart, or apply policies/admission/cozystack-restores.yaml',
} as const satisfies Pick<Finding, 'why' | 'fix'>;

export const NEEDS_RESTORE_POLICY = 'on Cozystack, a restore needs the admission policy cozystack-restores';

/** Whether a BackupClass uses one of Cozystack's strategies, which suggests that its controller is installed. */
export function usesCozystackStrategy({ spec }: KubeObject): boolean {
  const entries = BackupClassSpec.safeParse(spec).data?.strategies ?? [];
  return entries.some(({ strategyRef }) => strategyRef.apiGroup === STRATEGY_GROUP);
}

/** Whether a RestoreJob of the Job driver was failed by another controller before it started. */
export function wasFailedByOtherController({ status }: KubeObject): boolean {
  const isForeign =
    textMember(conditionOf(status, 'Ready'), 'reason') === undefined ||
    textMember(status, 'message')?.startsWith('StrategyRef.APIGroup') === true;
  return (
    isForeign && textMember(status, 'phase') === 'Failed' && textMember(status, 'startedAt') === undefined
  );
}
