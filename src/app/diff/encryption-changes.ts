/** The parameter that encrypts backups is one line of a class, so the report states its effect on each Plan. */

import type { Tick } from '#app/tick/tick.ts';
import { resolveBackupClass } from '#backups/api/backup-class.ts';
import { annotatedParameters } from '#backups/api/parameters.ts';
import { applicationOf, looseReference } from '#backups/api/reference.ts';
import { BACKUP_CLASS, PLAN } from '#backups/api/resources.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { referentsOf } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';
import { memberAt, textAt } from '#core/object/value-at.ts';
import { diagnosticOf } from '#core/reconcile/reconcile.ts';
import type { ComparedSide } from '#review/diff/compare/lookup.ts';
import { idOf } from './live-state.ts';

/** The classes use a Secret of this name if it exists, even without the parameter. */
const DEFAULT_SECRET = 'backup-encryption';

/** Empty if the Plan has none, and undefined if its class is unknown. */
function encryptionSecretOf(plan: KubeObject, { observed }: Tick): string | undefined {
  const backupClass = referentsOf(observed).find(
    BACKUP_CLASS,
    '',
    textAt(plan.spec, 'backupClassName') ?? '',
  );
  const application = applicationOf(looseReference(memberAt(plan.spec, 'applicationRef')));
  const resolved = resolveBackupClass(backupClass, application);
  if (resolved.state !== 'matched') return undefined;
  const parameters = { ...annotatedParameters(plan), ...resolved.parameters };
  return parameters['encryptionSecret'] ?? '';
}

export function encryptionWarnings(
  base: ComparedSide,
  head: ComparedSide,
  [baseTick, headTick]: readonly [Tick, Tick],
): readonly Diagnostic[] {
  const plansOf = ({ sources }: ComparedSide) => sources.filter(({ object }) => isOfType(object, PLAN));
  const oldPlans = new Map(plansOf(base).map((one) => [idOf(one), one.object]));
  return plansOf(head).flatMap((plan) => {
    const old = oldPlans.get(idOf(plan));
    const secret = old && encryptionSecretOf(old, baseTick);
    if (!secret || encryptionSecretOf(plan.object, headTick) !== '') return [];
    return diagnosticOf(plan, {
      code: 'EncryptionRemoved',
      severity: 'warning',
      path: ['spec', 'backupClassName'],
      what: `its backups stop being encrypted, unless its namespace has the Secret ${DEFAULT_SECRET}`,
      fix: `keep the parameter encryptionSecret with the value ${secret}`,
    });
  });
}
