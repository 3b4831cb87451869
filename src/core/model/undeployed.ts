/** The start of each reason's message. A setting of a Flux or Argo CD object completes it. */
const OPENINGS = {
  'not-pruned': 'it keeps running until someone deletes it:',
  'awaits-prune': 'it keeps running until someone syncs with pruning:',
  suspended: 'nothing changes until it is resumed:',
  'chart-version': 'nothing changes until',
  'partly-deployed': 'the new values apply, but Flux keeps the old chart until',
  blocked: 'nothing changes until an error is fixed:',
  skipped: 'the change is not applied:',
  'awaits-sync': 'nothing changes until someone syncs:',
} as const;

export type UndeployedReason = keyof typeof OPENINGS;
export const UNDEPLOYED_REASONS = Object.keys(OPENINGS) as [UndeployedReason, ...UndeployedReason[]];

/** Why Flux or Argo CD does not apply a change in Git when it is merged. */
export interface Undeployed {
  readonly reason: UndeployedReason;
  readonly message: string;
}

export function undeployed(reason: UndeployedReason, why: string): Undeployed {
  return { reason, message: `${OPENINGS[reason]} ${why}` };
}

/** The object was removed from Git and is still in the cluster. */
export function isLeftRunning(state: Undeployed | undefined): boolean {
  return state?.reason === 'not-pruned' || state?.reason === 'awaits-prune';
}

/** No part of the change is applied on merge. A manual sync counts as part of the merge. */
export function isPostponed(state: Undeployed | undefined): boolean {
  return ['suspended', 'chart-version', 'blocked', 'skipped'].includes(state?.reason ?? '');
}
