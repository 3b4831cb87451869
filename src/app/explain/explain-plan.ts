/** The part of `explain` that describes a Plan. */

import { readServiceName } from '#app/backups/plan-server.ts';
import { type ShownBackup, withVerdicts } from '#app/health/status/backup-verdicts.ts';
import type { Session } from '#app/session/load/session.ts';
import { resolveBackupClass } from '#backups/api/backup-class.ts';
import { annotatedParameters, type Parameters, requiredEncryptionSecret } from '#backups/api/parameters.ts';
import { backupsIn } from '#backups/api/plan-backups.ts';
import { planSettings, planSettingText } from '#backups/api/plan-settings.ts';
import { applicationOf, looseReference } from '#backups/api/reference.ts';
import { BACKUP_CLASS, JOB_BACKUP_STRATEGY, JOB_DRIVER_GROUP } from '#backups/api/resources.ts';
import { withObservations } from '#backups/data-loss/observed-losses.ts';
import { compareRestorePoints, restorePointOf } from '#backups/restore/restore-point.ts';
import type { RenderTemplate } from '#core/kind/driver.ts';
import type { Settings } from '#core/kind/kind.ts';
import { maskText, newMask } from '#core/mask/mask.ts';
import type { Referents } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';
import type { PlanExplanation } from '#explain/explanation/plan-explanation.ts';

const LATEST = 5;

/** Renders the strategy's URI template, up to the first part that depends on the run. */
function destinationOf(
  { spec }: KubeObject,
  parameters: Parameters,
  namespace: string,
  templates: RenderTemplate,
): string | null {
  const inNamespace = { Namespace: namespace };
  const render = templates({ Parameters: parameters, BackupJob: inNamespace, Release: inNamespace });
  const parts = (textMember(memberAt(spec, 'artifact'), 'uri') ?? '').split(/(?={{)/);
  for (let count = parts.length; count > 0; count--) {
    const start = render(parts.slice(0, count).join(''));
    if (start.ok) return /:\/\/./.test(start.text) ? maskText(start.text, newMask()) : null;
  }
  return null;
}

function whyRetentionIsPaused(plan: KubeObject, settings: Settings, hasDriver: boolean): string | null {
  const { findings, suspend } = planSettings(plan, settings);
  if (findings[0] !== undefined) return findings[0].what;
  if (suspend === 'true') return 'the Plan is suspended';
  return hasDriver ? null : 'the configuration does not set jobDriver: manage';
}

/**
 * Says what a Plan backs up, where to, what it keeps, and which Backups it has.
 * @param hasDriver false if the ticks are known to run without the Job driver
 */
export async function explainPlan(
  session: Pick<Session, 'store' | 'now'>,
  plan: KubeObject,
  referents: Referents,
  settings: Settings,
  hasDriver: boolean,
  templates: RenderTemplate | undefined,
): Promise<PlanExplanation<ShownBackup>> {
  const { name, namespace = '' } = plan.metadata;
  const application = applicationOf(looseReference(memberAt(plan.spec, 'applicationRef')));
  const className = textMember(plan.spec, 'backupClassName') ?? '';
  const resolved = resolveBackupClass(referents.find(BACKUP_CLASS, '', className), application);
  const { strategyRef, parameters = {} } = resolved.state === 'matched' ? resolved : {};
  const isJobDriver = strategyRef?.apiGroup === JOB_DRIVER_GROUP;
  const strategy = isJobDriver ? referents.find(JOB_BACKUP_STRATEGY, '', strategyRef.name) : undefined;
  const index = backupsIn(referents, namespace);
  const backups = (index?.byPlan.get(name) ?? []).map(restorePointOf).sort(compareRestorePoints);
  const latest = withObservations(backups, referents).slice(0, LATEST);
  const retention = planSettingText(plan, settings, 'retention') ?? 'keep-all';
  const own = annotatedParameters(plan);
  const key = { group: application.apiGroup, kind: application.kind, namespace, name: application.name };
  const request = isJobDriver && {
    application: key,
    strategyName: strategyRef.name,
    parameters: { ...own, ...parameters },
  };
  const service = request && (await readServiceName(session, request));
  return {
    application,
    ...(service && { service }),
    parameters: Object.fromEntries(
      Object.entries(own).map(([key, text]) => [key, maskText(text, newMask())]),
    ),
    className,
    strategy: strategyRef ? { kind: strategyRef.kind, name: strategyRef.name, isJobDriver } : null,
    destination:
      strategy?.state === 'found' && templates
        ? destinationOf(strategy.object, { ...own, ...parameters }, namespace, templates)
        : null,
    encryptionSecret:
      requiredEncryptionSecret({ ...own, ...parameters }, index?.byPlan.has(name) === false) ?? null,
    retention: retention === 'keep-all' ? null : retention,
    retentionPaused: whyRetentionIsPaused(plan, settings, hasDriver),
    verify: planSettingText(plan, settings, 'verify') ?? null,
    count: index ? backups.length : null,
    latest: withVerdicts(latest, { referents, settings, now: session.now }),
  };
}
