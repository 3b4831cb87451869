/** Finds the schedules that the installed ticks will not start. */

import type { Driver } from '#core/kind/driver.ts';
import { isHandedOver } from '#core/kind/handover.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isCertainProblem, type Need, type StartProblem } from '#core/run/start-problem.ts';
import { configKeyOf } from '#core/text/config-key.ts';
import type { Installer } from '#core/text/install-advice.ts';
import { shell } from '#core/text/shell-quote.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';

/** What is known about the installed ticks. An undefined field cannot be seen. */
export interface Scheduler {
  /** Set unless ticks are running, or may be. */
  readonly outage?: keyof typeof OUTAGES | { readonly lastSuccess: Instant | undefined } | undefined;
  /** A user who passes a configuration may run the ticks outside the cluster. */
  readonly hasConfig?: boolean;
  /** Why the ticks reject their configuration. */
  readonly configError?: string;
  /** The namespace of the installation. */
  readonly namespace?: string | undefined;
  /** The modes that the installation sets, by the id of a kind or driver. */
  readonly modes?: Readonly<Record<string, string | undefined>>;
  /** In the head of a diff, the modes of the base. */
  readonly formerModes?: Scheduler['modes'];
  readonly isSelected?: (schedule: KubeObject) => boolean;
  /** With several installations, returns the scheduler that covers a schedule. Read it with `schedulerFor`. */
  readonly bySchedule?: (schedule: KubeObject) => Scheduler;
  /** The chart's values. `workloadNamespaces` is empty if Jobs are permitted in all watched namespaces. */
  readonly permissions?: Readonly<Record<'handover' | 'workloadNamespaces', readonly string[]>> | undefined;
  readonly installer?: Installer | undefined;
}

export function schedulerFor(scheduler: Scheduler, schedule: KubeObject): Scheduler {
  return scheduler.bySchedule?.(schedule) ?? scheduler;
}

export interface Scheduled {
  readonly kind: ScheduleKind;
  readonly object: KubeObject;
  /** Set if one of Minutehand's drivers executes the runs. */
  readonly driver?: Driver | undefined;
}

export function forbidsJobsIn(namespace: string | undefined, { permissions }: Scheduler): boolean {
  const { workloadNamespaces = [] } = permissions ?? {};
  return !!namespace && workloadNamespaces.length > 0 && !workloadNamespaces.includes(namespace);
}

export function forbidsHandover({ kind, object }: Scheduled, { permissions }: Scheduler): boolean {
  return isHandedOver(kind, object) && permissions?.handover.includes(configKeyOf(kind.id)) === false;
}

function modeProblem(
  { kind, driver }: Scheduled,
  { configError, modes, formerModes }: Scheduler,
): StartProblem | undefined {
  if (configError) return { effect: 'fails', what: configError };
  if (driver && modes && (modes[driver.id] ?? driver.unset) !== 'manage') {
    const what = `ticks do not execute its runs, because ${configKeyOf(driver.id)} is not set to manage`;
    return { effect: 'fails', what, fix: "set that, or the chart's value backups.bucket or backups.claim" };
  }
  const mode = modes?.[kind.id];
  const setting = `the configuration sets ${configKeyOf(kind.id)}: ${mode}`;
  if (mode === 'off') return { effect: 'ignored', what: `${setting}, so ticks ignore it` };
  if (!driver || mode !== 'observe') return undefined;
  const isNew = formerModes !== undefined && formerModes[kind.id] !== mode;
  return {
    effect: 'doubt',
    code: 'CannotStart',
    severity: isNew ? 'warning' : 'note',
    what: `${setting}, so only ${kind.rules.otherWriter} starts its runs`,
  };
}

/** Checks the configuration and the permissions of the ticks. */
export function exclusionOf(scheduled: Scheduled, scheduler: Scheduler): StartProblem | undefined {
  const { kind, object, driver } = scheduled;
  const { namespace } = object.metadata;
  const hasHandover = isHandedOver(kind, object);
  const effect = driver ? 'fails' : 'ignored';
  const configured: StartProblem | undefined =
    namespace && scheduler.isSelected?.(object) === false
      ? { effect, what: 'the configured namespaces or selector exclude it, so ticks ignore it' }
      : modeProblem(scheduled, scheduler);
  // The kind's own controller may run what the ticks leave out.
  if (configured && isCertainProblem(configured)) return hasHandover || driver ? configured : undefined;
  if (forbidsHandover(scheduled, scheduler))
    return { effect, what: 'ticks may not start its runs', fix: handoverFix(scheduled, scheduler) };
  if (!createsJobs(scheduled) || !forbidsJobsIn(namespace, scheduler)) return configured;
  return { ...forbiddenJobsProblem(namespace, scheduler), effect };
}

function jobsInFix(namespace: string | undefined): string {
  return `run ${shell`minutehand install --jobs-in ${namespace ?? 'NAMESPACE'}`}`;
}

function handoverFix(scheduled: Scheduled, { installer, permissions }: Scheduler): string {
  const field = configKeyOf(scheduled.kind.id);
  if (installer !== 'install') return `add ${field} to the chart's value handover`;
  if (createsJobs(scheduled)) return jobsInFix(scheduled.object.metadata.namespace);
  const setting = `handover={${[...(permissions?.handover ?? []), field].join(',')}}`;
  return `run ${shell`minutehand install --set ${setting}`}`;
}

export function forbiddenJobsProblem(namespace: string | undefined, { installer }: Scheduler): StartProblem {
  const fix =
    installer === 'install'
      ? jobsInFix(namespace)
      : `add ${namespace} to the chart's value workloadNamespaces`;
  return { effect: 'fails', what: 'ticks may not create its Jobs', fix };
}

function createsJobs({ kind, driver }: Scheduled): boolean {
  return driver !== undefined || kind.run.kind === 'Job';
}

export function bindingNeeds(scheduled: Scheduled, scheduler: Scheduler): readonly Need[] {
  return createsJobs(scheduled) ? bindingNeedsIn(scheduled.object.metadata.namespace ?? '', scheduler) : [];
}

const REAPPLY: Readonly<Record<Installer | 'helm', string>> = {
  install: 'run minutehand install',
  export: 'apply the export again',
  helm: 'upgrade the Helm release',
};

/** The chart's binding is lost if its namespace is deleted and created again. */
export function bindingNeedsIn(
  workloadNamespace: string,
  { permissions, namespace, installer }: Scheduler,
): readonly Need[] {
  if (!permissions?.workloadNamespaces.includes(workloadNamespace)) return [];
  const upgrade = REAPPLY[installer ?? 'helm'];
  const fix = `${upgrade}, so that ticks may create Jobs there again`;
  const names = [`minutehand.${namespace}.workloads`];
  return [{ group: 'rbac.authorization.k8s.io', kind: 'RoleBinding', names, fix }];
}

const OUTAGES = {
  missing: 'is not installed',
  removed: 'is removed',
  suspended: 'is suspended',
  preview: 'only previews changes',
};

function lateTicksProblem(lastSuccess: Instant | undefined): StartProblem {
  const since = lastSuccess === undefined ? 'yet' : `since ${formatInstant(lastSuccess)}`;
  const patience = 'the first starts within a minute of the installation; later, ';
  return {
    effect: 'late',
    what: `no tick has succeeded ${since}, so the next run may not start`,
    fix: `${lastSuccess === undefined ? patience : ''}check the log of the ticks`,
  };
}

/** @param assignedBy see `Rehearsal` */
export function outageOf(
  { kind, object, driver }: Scheduled,
  scheduler: Scheduler,
  assignedBy: KubeObject | undefined,
): StartProblem | undefined {
  const { outage, hasConfig } = scheduler;
  if (outage === undefined || (outage === 'missing' && hasConfig)) return undefined;
  if (typeof outage === 'object') return lateTicksProblem(outage.lastSuccess);
  const what = `Minutehand's CronJob ${OUTAGES[outage]}, so no tick is running, unless you start ticks in another way`;
  if (isHandedOver(kind, object)) return { effect: 'stopped', what };
  if (outage !== 'missing')
    return outage === 'suspended' && hasConfig ? undefined : { effect: 'stopped', what };
  // An uninstall leaves the classes that a Helm hook created. Without them, there may never have been a CronJob.
  const wasInstalled = assignedBy?.metadata.labels?.['app.kubernetes.io/name'] === 'minutehand';
  return driver && { effect: wasInstalled ? 'ignored' : 'doubt', what };
}
