/** Answers what `nextRun` asks for from manifests. */

import { APPLICATION_GROUP, applicationIn } from '#backups/api/reference.ts';
import { BACKUP_CLASS, JOB_BACKUP_STRATEGY } from '#backups/api/resources.ts';
import { typeForLookup } from '#core/checks/absent-referent.ts';
import { isChart } from '#core/kind/backup-rules.ts';
import type { Live } from '#core/kind/driver.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { objectsOf } from '#core/model/observed.ts';
import { observedOf, referentsOf } from '#core/model/referents.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey, SourcedObject } from '#core/object/object.ts';
import { diagnosticOf } from '#core/reconcile/reconcile.ts';
import { isCertainProblem, type StartProblem } from '#core/run/start-problem.ts';
import { withInstallCommand } from '#core/text/install-advice.ts';
import type { NextRunInput, OpenSchedule, StartProblems } from '#health/next-run/next-run.ts';
import { mayRun, nextRun, startFinding } from '#health/next-run/next-run.ts';
import { schedulerFor } from '#health/next-run/scheduler.ts';
import { admissionProblems } from '#kubernetes/api/pod-admission.ts';
import type { Mistake } from '#review/references/absence.ts';
import { secretProviders } from '#schedules/operators/references/providers.ts';
import { type ReferenceCheck, suspected } from './reference-check.ts';
import { REFERENCE_RULES } from './reference-rules.ts';
import { loadTemplatesFor } from './templates.ts';

export interface Declared {
  readonly find: Live['object'];
  /** Lists a whole namespace, whatever the labels. */
  readonly labelled: Live['labelled'];
}

/** A Secret is also declared by an object that generates it. */
export function indexDeclared(sources: readonly SourcedObject[]): Declared {
  const observed = observedOf(sources);
  const declared = (type: Pick<ObjectKey, 'group' | 'kind'>) =>
    objectsOf(observed, typeForLookup(type)).map(({ object }) => object);
  const all = [
    ...sources.map(({ object }) => ({ source: object, key: keyOf(object) })),
    ...(secretProviders({ declared }) ?? []),
  ];
  const byId = Map.groupBy(all, ({ key }) => keyId(key));
  return {
    find: (key) => {
      const found = byId.get(keyId(key)) ?? byId.get(keyId({ ...key, namespace: '' }));
      const source = found?.[0]?.source;
      return source && !isChart(source) ? { state: 'found', object: source } : { state: 'missing' };
    },
    labelled: ({ type, namespace }) => ({
      state: 'read',
      objects: declared(type).filter(({ metadata }) => (metadata.namespace ?? '') === namespace),
    }),
  };
}

export interface ManifestInput
  extends Pick<NextRunInput, 'observed' | 'settings' | 'now' | 'drivers' | 'scheduler'> {
  readonly objects: readonly SourcedObject[];
  readonly references: ReferenceCheck;
  /** Whether a change removes the object. */
  readonly isRemoved?: (key: ObjectKey) => boolean;
}

function isClassOrStrategy({ kind }: ObjectKey): boolean {
  return kind === BACKUP_CLASS.kind || kind === JOB_BACKUP_STRATEGY.kind;
}

/** Judges an undeclared object that the next run of a schedule needs. */
export function mistakeInRun(
  schedule: KubeObject,
  key: ObjectKey,
  references: ReferenceCheck,
): Mistake | undefined {
  return references.mistake(schedule, key, isClassOrStrategy(key) ? 'source' : 'run');
}

/** A declared chart brings the classes and strategies, except those of Cozystack's applications. */
function isExpectedFromChart(key: ObjectKey, schedule: KubeObject, { scheduler }: ManifestInput): boolean {
  const hasChart = schedulerFor(scheduler, schedule).permissions !== undefined;
  return hasChart && isClassOrStrategy(key) && applicationIn(schedule).apiGroup !== APPLICATION_GROUP;
}

/** Keeps a problem about an undeclared object or key only if the manifests suggest a mistake. */
function withEvidence(problem: StartProblem, schedule: KubeObject, given: ManifestInput): StartProblem | [] {
  const { missing, missingKey, effect } = problem;
  if (missingKey !== undefined) {
    const isInPodProblems = REFERENCE_RULES.scheduleNeeds.has(schedule.kind);
    return isInPodProblems ? [] : suspected({ ...problem, code: 'MissingReference' });
  }
  if (missing === undefined || given.isRemoved?.(missing)) return problem;
  if (effect === 'doubt' || missing.name === '') return [];
  const what = `${missing.kind} ${missing.name} is not in the manifests`;
  const reported = { ...problem, code: 'CannotStart', what } as const;
  if (isExpectedFromChart(missing, schedule, given)) return suspected(reported);
  // A Plan reports its own class, at the field that names it.
  if (missing.kind === BACKUP_CLASS.kind) return [];
  const mistake = mistakeInRun(schedule, missing, given.references);
  return mistake ? suspected({ ...reported, fix: mistake.fix }) : [];
}

function withAdvice(problem: StartProblem, schedule: KubeObject, { scheduler }: ManifestInput): StartProblem {
  if (problem.fix === undefined) return problem;
  const { installer } = schedulerFor(scheduler, schedule);
  return { ...problem, fix: withInstallCommand(problem.fix, installer, schedule.metadata.namespace) };
}

/** Checks the schedules that Minutehand runs, unless they are suspended. */
export async function declaredNextRuns(
  schedules: readonly OpenSchedule[],
  given: ManifestInput,
): Promise<StartProblems> {
  const open = schedules.filter((one) => !one.schedule.suspended && mayRun(one, given));
  if (open.length === 0) return new Map();
  const { observed, drivers, references } = given;
  const { find, labelled } = indexDeclared(given.objects);
  const input: NextRunInput = {
    ...given,
    ...(await loadTemplatesFor(open, drivers)),
    referents: referentsOf(observed),
    live: { object: find, labelled },
    // Defaults and exemptions may be outside the manifests.
    admit: (...pod) => admissionProblems(...pod).filter(isCertainProblem),
    isAbsent: () => true,
  };
  return new Map(
    open.map((one) => {
      const { object } = one.schedule;
      const { problems } = nextRun(one, { ...input, findNeeded: references.lookUp(object) });
      const evident = problems.flatMap((problem) => withEvidence(problem, object, given));
      return [keyId(keyOf(object)), evident.map((problem) => withAdvice(problem, object, given))];
    }),
  );
}

/** Adds the problems of `more`, except for those about an object that a schedule is already known to lack. */
export function mergeProblems(problems: StartProblems, more: StartProblems): StartProblems {
  const merged = new Map(problems);
  for (const [id, added] of more) {
    const known = merged.get(id) ?? [];
    const lacked = new Set(known.flatMap(({ missing }) => (missing ? keyId(missing) : [])));
    const fresh = added.filter(({ missing }) => missing === undefined || !lacked.has(keyId(missing)));
    if (fresh.length > 0) merged.set(id, [...known, ...fresh]);
  }
  return merged;
}

/** Adds the problems to the diagnostics. */
export function withStartDiagnostics(
  diagnostics: readonly Diagnostic[],
  problems: StartProblems,
  sources: readonly SourcedObject[],
): readonly Diagnostic[] {
  const found = sources.flatMap((source) =>
    (problems.get(keyId(keyOf(source.object))) ?? []).map((one) => diagnosticOf(source, startFinding(one))),
  );
  return [...diagnostics, ...found];
}
