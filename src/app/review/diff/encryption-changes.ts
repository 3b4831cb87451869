/** The parameter that encrypts backups is one line of a class, so the report states its effect on each Plan. */

import type { Tick } from '#app/tick/tick.ts';
import { resolveBackupClass } from '#backups/api/backup-class.ts';
import {
  annotatedParameters,
  DEFAULT_ENCRYPTION_SECRET,
  endsEncryption,
  type Parameters,
  requiredEncryptionSecret,
} from '#backups/api/parameters.ts';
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

/** Undefined if the Plan's class is unknown. */
function parametersOf(plan: KubeObject, { observed }: Tick): Parameters | undefined {
  const backupClass = referentsOf(observed).find(
    BACKUP_CLASS,
    '',
    textAt(plan.spec, 'backupClassName') ?? '',
  );
  const application = applicationOf(looseReference(memberAt(plan.spec, 'applicationRef')));
  const resolved = resolveBackupClass(backupClass, application);
  if (resolved.state !== 'matched') return undefined;
  return { ...annotatedParameters(plan), ...resolved.parameters };
}

function describeChange(before: Parameters, after: Parameters): { what: string; fix: string } | undefined {
  const secret = requiredEncryptionSecret(before);
  if (endsEncryption(before) || requiredEncryptionSecret(after)) return undefined;
  if (endsEncryption(after)) {
    const condition = secret ? '' : `, even if its namespace has the Secret ${DEFAULT_ENCRYPTION_SECRET}`;
    return {
      what: `its backups are stored unencrypted${condition}`,
      fix: 'to encrypt them, remove the parameter encryption',
    };
  }
  if (secret === undefined) return undefined;
  return {
    what: `its backups stop being encrypted and fail, unless its namespace has the Secret ${DEFAULT_ENCRYPTION_SECRET}`,
    fix: `keep the parameter encryptionSecret with the value ${secret}, or set the parameter encryption to none`,
  };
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
    const [before, after] = [old && parametersOf(old, baseTick), parametersOf(plan.object, headTick)];
    const change = before && after && describeChange(before, after);
    if (change === undefined) return [];
    return diagnosticOf(plan, {
      code: 'EncryptionRemoved',
      severity: 'warning',
      path: ['spec', 'backupClassName'],
      ...change,
    });
  });
}
