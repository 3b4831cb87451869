/** Plans a BackupJob that does not exist yet, with the functions that plan a real one. */

import {
  BackupJobSpec,
  mistypedParameters,
  resolveBackupClass,
  unmatchedApplication,
} from '#backups/api/backup-class.ts';
import { backupsIn, planNameOf } from '#backups/api/plan-backups.ts';
import { planSettings } from '#backups/api/plan-settings.ts';
import { applicationIn, referenceText } from '#backups/api/reference.ts';
import { BACKUP_CLASS, JOB_BACKUP_STRATEGY, PLAN } from '#backups/api/resources.ts';
import { STOP_ANNOTATION } from '#backups/api/stop-annotation.ts';
import { connectionOf } from '#backups/database/target.ts';
import { evaluateBackupJob } from '#backups/driver/backup/backup-order.ts';
import { applicationReference, planStart, type StartableOrder } from '#backups/driver/order/start.ts';
import { targetReads, targetSourceOf } from '#backups/driver/order/target-reads.ts';
import { FILES_CLASS } from '#backups/storage/formats.ts';
import type { OrderInput, OrderPlan } from '#core/kind/driver.ts';
import { type Referents, referentsOf } from '#core/model/referents.ts';
import { ANNOTATION_PREFIX } from '#core/object/annotations.ts';
import { keyIn } from '#core/object/key.ts';
import { PARAMETER_KEY, PLAN_ANNOTATIONS } from '#core/object/known-keys.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { Rehearsal, StartProblem } from '#core/run/start-problem.ts';
import { nearestOfSameVersion } from '#core/text/nearest-name.ts';
import { listed } from '#core/text/plural.ts';
import { pathText } from '#kubernetes/api/issue.ts';
import { checkJobSpec } from '#kubernetes/api/job-template.ts';
import { extensionProblems } from './image-rules.ts';
import { largeDatabaseDoubts } from './large-database.ts';
import { networkDoubts } from './network.ts';
import {
  annotatedFileProblems,
  BAD_PARAMETER,
  fileOwnerDoubts,
  scriptNeeds,
  scriptProblems,
  verifyCheckDoubts,
} from './script-rules.ts';

const POD_FIX = "the chart's value backups.pods has the settings of the pod";
const SAMPLE_UID = '00000000-0000-4000-8000-000000000000';

/** Today's Jobs, Backups and restores will be different ones at the slot. */
function withoutRuns(referents: Referents): Referents {
  const none = referentsOf(new Map());
  const lasting = [PLAN, BACKUP_CLASS, JOB_BACKUP_STRATEGY];
  return {
    ...none,
    find: (type, ...name) => (lasting.includes(type) ? referents : none).find(type, ...name),
  };
}

function missingProblem(type: ResourceType, name: string, referents: Referents): Partial<StartProblem> {
  if (referents.find(type, '', name).state !== 'missing') return {};
  const others = referents.inNamespace(type, '');
  const names = others.state === 'read' ? others.objects.map(({ metadata }) => metadata.name) : [];
  const nearest = nearestOfSameVersion(name, names);
  const otherwise =
    names.length > 0
      ? `use one of ${listed(names, 12)}`
      : "set the chart's value backups.bucket or backups.claim";
  return { missing: keyIn(type, '', name), fix: nearest ? `did you mean ${nearest}?` : otherwise };
}

/** A read that failed is no problem of the order. */
function problemsOf({ state, detail = state }: OrderPlan, more: Partial<StartProblem> = {}): StartProblem[] {
  return state === 'unreadable' || state === 'started' ? [] : [{ effect: 'fails', what: detail, ...more }];
}

function rejectionsOf({ spec }: KubeObject): readonly StartProblem[] {
  const [issue] = checkJobSpec(spec, ['spec'], {});
  if (issue === undefined) return [];
  const what = `its Job would be rejected: ${pathText(issue.path)}: ${issue.message}`;
  return [{ effect: 'fails', what, fix: POD_FIX }];
}

function misplacedSettings({ kind, metadata }: KubeObject): readonly StartProblem[] {
  return Object.keys(metadata.annotations ?? {}).flatMap((key) => {
    const name = key.startsWith(ANNOTATION_PREFIX) ? key.slice(ANNOTATION_PREFIX.length) : '';
    if (name === 'acknowledge' || !(PLAN_ANNOTATIONS.includes(name) || name.startsWith(PARAMETER_KEY)))
      return [];
    const what = `${key} has no effect on ${kind} ${metadata.name}`;
    return { effect: 'doubt', what, fix: 'move it to the Plan' };
  });
}

/** A restore is refused while the Plan names a workload that does not exist. */
function missingWriters(
  { order }: StartableOrder,
  { referents, settings, live }: OrderInput,
): readonly StartProblem[] {
  const { namespace } = order;
  const plan = referents.find(PLAN, namespace, planNameOf(order.object) ?? '');
  const { stop = [] } = planSettings(plan.state === 'found' ? plan.object : undefined, settings);
  return stop.flatMap((writer) => {
    const missing = { group: writer.apiGroup, kind: writer.kind, namespace, name: writer.name };
    if (live.object(missing).state !== 'missing') return [];
    const what = `restores will be refused, because ${STOP_ANNOTATION} names ${referenceText(writer)}, which does not exist`;
    return {
      effect: 'doubt',
      what,
      fix: 'correct the annotation',
      path: ['metadata', 'annotations', STOP_ANNOTATION],
      missing,
    };
  });
}

/** Plans the start, and notes the undefined variable on which a template fails. */
function planWatched(
  start: StartableOrder,
  input: OrderInput,
): { readonly work: OrderPlan; readonly undefinedVariable?: string | undefined } {
  const { render } = input;
  if (render === undefined) return { work: planStart(start, input) };
  let undefinedVariable: string | undefined;
  const watched: typeof render = (context) => {
    const renderOne = render(context);
    return (template) => {
      const result = renderOne(template);
      if (!result.ok) undefinedVariable = result.undefinedVariable;
      return result;
    };
  };
  const work = planStart(start, { ...input, render: watched });
  return { work, undefinedVariable };
}

function rehearseStart(start: StartableOrder, input: OrderInput, isFirst: boolean): Rehearsal {
  const reference = applicationReference(start);
  const found = input.live.object(reference);
  // These lists arrive together with the application, so that the Job is rendered only once.
  for (const list of targetReads(start)) input.live.labelled(list);
  const application = found.state === 'found' ? found.object : undefined;
  const { work, undefinedVariable } = planWatched(start, input);
  const job = work.steps.find((step) => step.verb === 'create')?.change.object;
  const absent = {
    missing: reference,
    path: ['spec', 'applicationRef', 'name'],
    fix: `spec.applicationRef must name an object in the namespace ${reference.namespace}`,
  };
  // A manifest lacks the status and the defaults of the live application.
  const isUnknown = !application?.metadata.managedFields && undefinedVariable?.startsWith('Application.');
  const problems = [
    ...mistypedParameters(start, input.referents).map(
      ([, what]): StartProblem => ({ effect: 'fails', severity: 'warning', what }),
    ),
    ...scriptProblems(start, application),
    ...(isUnknown ? [] : problemsOf(work, application ? {} : absent)),
  ];
  if (job && problems.length === 0) problems.push(...rejectionsOf(job));
  const checkDoubts = verifyCheckDoubts(start, input);
  if (application === undefined) return { job, problems, doubts: () => checkDoubts, needs: [] };
  const target = targetSourceOf(start, application, input.live);
  const connection = connectionOf(target);
  const jobDoubts = (): readonly StartProblem[] =>
    job
      ? [
          ...networkDoubts(start, target, connection, job, input.live),
          ...largeDatabaseDoubts(start, target, input.live),
          ...misplacedSettings(application),
          ...missingWriters(start, input),
          ...extensionProblems(start, application, input),
        ]
      : [];
  return {
    job,
    problems,
    doubts: () => [...checkDoubts, ...jobDoubts(), ...fileOwnerDoubts(start, application)],
    needs: problems.length === 0 ? scriptNeeds(start, application, connection, isFirst) : [],
  };
}

/** False if the Backups were not read. */
function isFirstOfPlan(backupJob: KubeObject, referents: Referents): boolean {
  const index = backupsIn(referents, backupJob.metadata.namespace);
  return index !== undefined && !index.byPlan.has(planNameOf(backupJob) ?? '');
}

/** Manifests seldom include the chart's classes, so an absent class `files` counts as the chart's. */
function absentFilesClassProblems(
  backupJob: KubeObject,
  { referents, live }: OrderInput,
): readonly StartProblem[] {
  const { namespace = '' } = backupJob.metadata;
  const plan = referents.find(PLAN, namespace, planNameOf(backupJob) ?? '');
  if (plan.state !== 'found') return [];
  const { apiGroup: group, kind, name } = applicationIn(plan.object);
  const application = live.object({ group, kind, namespace, name });
  return annotatedFileProblems(plan.object, application.state === 'found' ? application.object : undefined);
}

export function rehearseBackup(object: KubeObject, given: OrderInput): Rehearsal | undefined {
  const spec = BackupJobSpec.safeParse(object.spec).data;
  if (spec === undefined) return undefined;
  const { referents, settings } = given;
  // The caller knows whether the installation runs this driver.
  const input = { ...given, referents: withoutRuns(referents), settings: { ...settings, writers: {} } };
  const { ownerReferences: _owners, ...metadata } = object.metadata;
  const work = evaluateBackupJob(
    { object: { ...object, metadata: { ...metadata, uid: SAMPLE_UID } } },
    input,
  );
  const found = referents.find(BACKUP_CLASS, '', spec.backupClassName);
  const assignedBy = found.state === 'found' ? found.object : undefined;
  if (work.state === 'startable') {
    const rehearsal = rehearseStart({ ...work, isRehearsal: true }, input, isFirstOfPlan(object, referents));
    return { ...rehearsal, podFix: POD_FIX, assignedBy };
  }
  if (work.state === 'hasJob' || work.state === 'foreign') return undefined;
  const entry = resolveBackupClass(found, spec.applicationRef);
  const path = ['spec', 'backupClassName'];
  if (entry.state !== 'matched') {
    const more =
      unmatchedApplication(spec, referents) ?? missingProblem(BACKUP_CLASS, spec.backupClassName, referents);
    const lacksFiles = entry.state === 'missing' && spec.backupClassName === FILES_CLASS;
    const ofFiles = lacksFiles ? absentFilesClassProblems(object, input) : [];
    return { problems: [...problemsOf(work, { path, ...more }), ...ofFiles] };
  }
  const isOfParameter = work.state === 'failed' && entry.strategyRef.kind === JOB_BACKUP_STRATEGY.kind;
  const more = isOfParameter
    ? BAD_PARAMETER
    : missingProblem(JOB_BACKUP_STRATEGY, entry.strategyRef.name, referents);
  return { problems: problemsOf(work, { path, ...more }), assignedBy };
}
