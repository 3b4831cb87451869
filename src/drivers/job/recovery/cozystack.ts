import { BackupClassSpec } from '#api/backups/backup-class.ts';
import { BACKUP_CLASS } from '#api/backups/resources.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { Referents } from '#core/model/referents.ts';
import { textMember } from '#core/object/canonical.ts';
import type { FieldPath } from '#core/object/object.ts';
import type { Order } from '#drivers/job/order.ts';
import { readyReason } from '#drivers/job/status.ts';

const COZYSTACK_STRATEGIES = 'strategy.backups.cozystack.io';

function unsupported(path: FieldPath, what: string): Finding {
  return {
    code: 'RestoreUnsupported',
    severity: 'warning',
    path,
    what,
    why: `Cozystack's backupstrategy-controller fails every RestoreJob whose strategy is not in ${COZYSTACK_STRATEGIES}`,
    fix: 'use a Cozystack strategy, or stop that controller for the duration of a new RestoreJob; see docs/backups/backups.md',
  };
}

/** Warns if Cozystack's strategy controller seems installed, judging by a BackupClass that uses its strategies. */
export function cozystackWarnings(referents: Referents, path: FieldPath): readonly Finding[] {
  const classes = referents.inNamespace(BACKUP_CLASS, '');
  const entries = (classes.state === 'read' ? classes.objects : []).flatMap(
    ({ spec }) => BackupClassSpec.safeParse(spec).data?.strategies ?? [],
  );
  if (!entries.some(({ strategyRef }) => strategyRef.apiGroup === COZYSTACK_STRATEGIES)) return [];
  return [
    unsupported(path, 'a backup of the Job driver cannot be restored while Cozystack handles RestoreJobs'),
  ];
}

/** Explains a RestoreJob of this driver that another controller has failed. */
export function foreignFailure(order: Order): Finding | undefined {
  const { status } = order;
  const isForeign =
    readyReason(order) === undefined || textMember(status, 'message')?.startsWith('StrategyRef.APIGroup');
  return status.phase === 'Failed' && status.startedAt === undefined && isForeign
    ? unsupported(
        ['status', 'phase'],
        'another controller failed the RestoreJob before the Job driver could start it',
      )
    : undefined;
}
