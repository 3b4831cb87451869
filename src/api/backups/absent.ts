import { absentReferent } from '#core/checks/absent-referent.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { Referents } from '#core/model/referents.ts';
import { isObject, textMember } from '#core/object/canonical.ts';
import type { FieldPath, KubeObject } from '#core/object/object.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { mistypedParameters, resolveBackupClass } from './backup-class.ts';
import { annotatedParameters, annotatedProblem } from './parameters.ts';
import { applicationOf, type TypedReference } from './reference.ts';
import { BACKUP_CLASS, JOB_BACKUP_STRATEGY } from './resources.ts';

export function absentApplication(
  reference: TypedReference,
  { namespace, path, referents }: { namespace: string; path: FieldPath; referents: Referents },
): readonly Finding[] {
  const { apiGroup: group, kind, name } = applicationOf(reference);
  const why = 'backups and restores cannot start until the application exists';
  return absentReferent({ type: { group, kind }, namespace, name, path: [...path, 'name'], why }, referents);
}

function kindsOf({ spec }: KubeObject): readonly string[] {
  const strategies = isObject(spec) ? spec['strategies'] : undefined;
  if (!Array.isArray(strategies)) return [];
  return strategies.flatMap((entry: unknown) => {
    const kind = isObject(entry) ? textMember(entry['application'], 'kind') : undefined;
    return kind === undefined ? [] : [kind];
  });
}

/** Reports a BackupClass that is missing from the manifests or has no strategy for the application. */
export function backupClassFindings(
  { applicationRef, backupClassName: name }: { applicationRef: TypedReference; backupClassName: string },
  referents: Referents,
): readonly Finding[] {
  const found = referents.find(BACKUP_CLASS, '', name);
  const application = applicationOf(applicationRef);
  const resolution = resolveBackupClass(found, application);
  const shown = JSON.stringify(name.slice(0, 60));
  if (resolution.state === 'missing') {
    const why = 'a backup cannot start without its BackupClass';
    const path = ['spec', 'backupClassName'];
    return absentReferent({ type: BACKUP_CLASS, namespace: '', name, path, why }, referents);
  }
  if (resolution.state !== 'noMatch') return [];
  const { kind, apiGroup } = application;
  const nearest = found.state === 'found' ? nearestName(kind, kindsOf(found.object)) : undefined;
  return [
    {
      code: 'ReferentUnusable',
      severity: 'warning',
      path: ['spec', 'applicationRef', 'kind'],
      what: `BackupClass ${shown} has no strategy for ${kind} of ${apiGroup}`,
      why: 'its backups fail immediately',
      ...(nearest === undefined || nearest === kind ? {} : { fix: `did you mean ${nearest}?` }),
    },
  ];
}

/** Reports a parameter of a Plan that its strategy does not allow. */
export function planParameterFindings(
  plan: KubeObject,
  spec: { applicationRef: TypedReference; backupClassName: string },
  referents: Referents,
): readonly Finding[] {
  const parameters = annotatedParameters(plan);
  if (Object.keys(parameters).length === 0) return [];
  const entry = resolveBackupClass(
    referents.find(BACKUP_CLASS, '', spec.backupClassName),
    spec.applicationRef,
  );
  if (entry.state !== 'matched' || entry.strategyRef.apiGroup !== JOB_BACKUP_STRATEGY.group) return [];
  const strategy = referents.find(JOB_BACKUP_STRATEGY, '', entry.strategyRef.name);
  const what = strategy.state === 'found' && annotatedProblem(parameters, strategy.object);
  const why = 'its backups fail immediately';
  return what
    ? [{ code: 'InvalidField', severity: 'error', path: ['metadata', 'annotations'], what, why }]
    : [];
}

/** Describes a problem with the BackupClass. A missing class is ignored if no class is known, as they may be unread. */
export function classProblem(
  spec: { applicationRef: TypedReference; backupClassName: string },
  referents: Referents,
): string | undefined {
  const resolved = resolveBackupClass(
    referents.find(BACKUP_CLASS, '', spec.backupClassName),
    spec.applicationRef,
  );
  if (resolved.state === 'matched') return mistypedParameters(resolved, referents)[0]?.[1];
  const finding = backupClassFindings(spec, referents).find(({ severity }) => severity === 'warning');
  return finding?.path.includes('backupClassName')
    ? [`BackupClass ${spec.backupClassName} was not found`, ...(finding.fix ? [finding.fix] : [])].join('; ')
    : finding?.what;
}
