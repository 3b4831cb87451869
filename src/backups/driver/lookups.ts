/** Names the Jobs and Backups that a tick needs if there are too many to list. */

import { backupStatus } from '#backups/api/backup-status.ts';
import { knownBackupsOf, planNameOf } from '#backups/api/plan-backups.ts';
import { BACKUP, BACKUP_JOB, PLAN, RESTORE_JOB } from '#backups/api/resources.ts';
import { backupNameOf, isOpenOrder } from '#backups/restore/open-restores.ts';
import { isBeingChecked, storageStateOf } from '#backups/storage/artifact-state.ts';
import { mayHaveUnknownPast } from '#backups/storage/earlier-backups.ts';
import type { Lookup } from '#core/kind/driver.ts';
import { minuteRunName } from '#core/kind/run-fields.ts';
import { listingOf, type Observed, objectsOf } from '#core/model/observed.ts';
import { isPartialListing } from '#core/model/partial-listing.ts';
import { referentsOf } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { jobPhase } from '#kubernetes/api/job-phase.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { isTerminating } from './job/job-state.ts';
import { hasScript } from './job/pod-settings.ts';
import { BACKUP_ORDER, RESTORE_ORDER } from './order/order.ts';
import { checkJobName } from './stored/storage-check.ts';

/** Finished orders need no further reads, unless they are terminating and may have a finalizer. */
function lookupsOfOrders(observed: Observed): readonly Lookup[] {
  return [BACKUP_ORDER, RESTORE_ORDER].flatMap(({ type, jobSuffix }) =>
    objectsOf(observed, type).flatMap(({ object }) => {
      if (!isOpenOrder(object) && !isTerminating(object)) return [];
      const { namespace = '', name } = object.metadata;
      return [
        { type: JOB, namespace, name: name + jobSuffix },
        { type: BACKUP, namespace, name: type === RESTORE_JOB ? backupNameOf(object) : name },
      ];
    }),
  );
}

function planOf(object: KubeObject, observed: Observed): KubeObject | undefined {
  const found = referentsOf(observed).find(PLAN, object.metadata.namespace ?? '', planNameOf(object) ?? '');
  return found.state === 'found' ? found.object : undefined;
}

/** The Backup of a Plan's last recorded slot. It gives the variable `Previous` until a sweep has labelled the newest. */
function lookupsOfPrevious(observed: Observed): readonly Lookup[] {
  return objectsOf(observed, BACKUP_JOB).flatMap(({ object }) => {
    const plan = isOpenOrder(object) ? planOf(object, observed) : undefined;
    const slot = timeOf(readTime(plan?.status, 'lastScheduleTime'));
    if (plan === undefined || slot === undefined) return [];
    const { namespace = '', name } = plan.metadata;
    return { type: BACKUP, namespace, name: minuteRunName(name, slot) };
  });
}

/** The storage checks without a result, unless their namespace's Backups were all read. */
function openChecks(observed: Observed): readonly { readonly plan: KubeObject; readonly job: Lookup }[] {
  if (!isPartialListing(listingOf(observed, BACKUP))) return [];
  const { inNamespace } = referentsOf(observed);
  return objectsOf(observed, BACKUP).flatMap(({ object }) => {
    const { namespace = '' } = object.metadata;
    const state = storageStateOf(object);
    if (state.storageCheck === undefined || !isBeingChecked(state)) return [];
    if (backupStatus(object).phase !== 'Ready' || inNamespace(BACKUP, namespace).state === 'read') return [];
    const plan = planOf(object, observed);
    const job = { type: JOB, namespace, name: checkJobName(object, state.storageCheck) };
    return plan === undefined ? [] : { plan, job };
  });
}

/** A storage check needs all Backups of its Plan to create its Job and to record the result, but not in between. */
function plansOfChecks(observed: Observed): readonly KubeObject[] {
  const { find } = referentsOf(observed);
  return openChecks(observed).flatMap(({ plan, job }) => {
    const found = find(JOB, job.namespace, job.name);
    const hasEnded = found.state === 'found' && ['succeeded', 'failed'].includes(jobPhase(found.object));
    return hasEnded || found.state === 'missing' ? [plan] : [];
  });
}

/** Only all Backups of a Plan show whether a finished upload is its first. One ordinary Backup rules that out. */
function plansOfFirstUploads(observed: Observed): readonly KubeObject[] {
  const referents = referentsOf(observed);
  return objectsOf(observed, BACKUP_JOB).flatMap(({ object }) => {
    const plan = isOpenOrder(object) ? planOf(object, observed) : undefined;
    if (plan === undefined) return [];
    const { namespace = '', name } = object.metadata;
    const job = referents.find(JOB, namespace, name + BACKUP_ORDER.jobSuffix);
    if (job.state !== 'found' || jobPhase(job.object) !== 'succeeded') return [];
    if (!hasScript(job.object, 'survey.sh')) return [];
    return mayHaveUnknownPast(plan, knownBackupsOf(referents, namespace, plan.metadata.name)) ? [plan] : [];
  });
}

export function plansNeededInFull(observed: Observed): readonly KubeObject[] {
  return [...plansOfChecks(observed), ...plansOfFirstUploads(observed)];
}

export function lookups(observed: Observed): readonly Lookup[] {
  return [
    ...lookupsOfOrders(observed),
    ...lookupsOfPrevious(observed),
    ...openChecks(observed).map(({ job }) => job),
  ];
}
