import type * as z from 'zod/mini';
import { zodFindings } from '#api/zod-findings.ts';
import { BackupSpec } from '#backups/backup.ts';
import { BackupClassSpec } from '#backups/backup-class.ts';
import { BackupJobSpec } from '#backups/backup-job.ts';
import { BACKUP, BACKUP_CLASS, BACKUP_JOB, RESTORE_JOB } from '#backups/resources.ts';
import { RestoreJobSpec } from '#backups/restore-job.ts';
import type { Finding } from '#core/kind/kind.ts';
import { typeId } from '#core/model/observed.ts';
import { keyOf } from '#core/object/key.ts';
import { withoutNulls } from '#core/object/nulls.ts';
import type { KubeObject } from '#core/object/object.ts';
import { nameFindings } from './inactive-orders.ts';
import { BACKUP_ORDER, RESTORE_ORDER } from './order.ts';
import { JOB_BACKUP_STRATEGY } from './resources.ts';
import { strategyFindings } from './strategy.ts';

type Rule = (object: KubeObject) => readonly Finding[];

function specRule(schema: z.ZodMiniType): Rule {
  return (object) => {
    const spec = withoutNulls(object.spec ?? {});
    const parsed = schema.safeParse(spec);
    return parsed.success ? [] : zodFindings(parsed.error.issues, spec, ['spec']);
  };
}

const backupJobRule = specRule(BackupJobSpec);
const restoreJobRule = specRule(RestoreJobSpec);

/** Jobs are not validated here, because most are unrelated to backups. */
const RULES: ReadonlyMap<string, Rule> = new Map([
  [typeId(BACKUP_CLASS), specRule(BackupClassSpec)],
  [typeId(BACKUP), specRule(BackupSpec)],
  [
    typeId(BACKUP_JOB),
    (object) => [...nameFindings(object.metadata.name, BACKUP_ORDER), ...backupJobRule(object)],
  ],
  [
    typeId(RESTORE_JOB),
    (object) => [...nameFindings(object.metadata.name, RESTORE_ORDER), ...restoreJobRule(object)],
  ],
  [typeId(JOB_BACKUP_STRATEGY), strategyFindings],
]);

export function checkObject(object: KubeObject): readonly Finding[] {
  return RULES.get(typeId(keyOf(object)))?.(object) ?? [];
}
