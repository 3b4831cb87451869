import {
  NEEDS_RESTORE_POLICY,
  RESTORE_POLICY,
  usesCozystackStrategy,
  wasFailedByOtherController,
} from '#backups/api/cozystack.ts';
import { BACKUP_CLASS } from '#backups/api/resources.ts';
import type { Order } from '#backups/driver/order/order.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { Referents } from '#core/model/referents.ts';
import type { FieldPath } from '#core/object/object.ts';

const CODE = 'RestoreUnsupported';

/** Names the policy if Cozystack seems installed. This is only a note, because a tick cannot read policies. */
export function cozystackNotes(referents: Referents, path: FieldPath): readonly Finding[] {
  const classes = referents.inNamespace(BACKUP_CLASS, '');
  return classes.state === 'read' && classes.objects.some(usesCozystackStrategy)
    ? [{ code: CODE, severity: 'note', path, what: NEEDS_RESTORE_POLICY, ...RESTORE_POLICY }]
    : [];
}

/** Explains a RestoreJob of this driver that another controller has failed. */
export function foreignFailure({ object }: Order): Finding | undefined {
  if (!wasFailedByOtherController(object)) return undefined;
  return {
    code: CODE,
    severity: 'warning',
    path: ['status', 'phase'],
    what: `another controller failed the RestoreJob before it started; ${NEEDS_RESTORE_POLICY}`,
    why: RESTORE_POLICY.why,
    fix: `${RESTORE_POLICY.fix}; then delete this RestoreJob and create a new one`,
  };
}
