/** Judges the references of one set of manifests. Every command that reads manifests asks this check. */

import type { Input } from '#app/session/load/input.ts';
import type { Finding } from '#core/kind/kind.ts';
import { type EnabledKinds, knownTypes, scheduleKinds } from '#core/kind/types-of.ts';
import type { Manifest } from '#core/model/manifest.ts';
import { type Observed, objectsOf } from '#core/model/observed.ts';
import type { UnresolvedInput } from '#core/model/unresolved.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import { lazy } from '#core/object/lazy.ts';
import type { JsonObject, KubeObject, ObjectKey } from '#core/object/object.ts';
import type { StartProblem } from '#core/run/start-problem.ts';
import type { Lookup } from '#health/next-run/needs.ts';
import type { StartProblems } from '#health/next-run/next-run.ts';
import type { BackupSchedule } from '#review/coverage/coverage.ts';
import { resolveBackups } from '#review/coverage/resolve-backups.ts';
import { inspectUnrendered } from '#review/coverage/unrendered.ts';
import { indexManifests } from '#review/merge/inventory.ts';
import { findMistake, type Mistake, type Purpose } from '#review/references/absence.ts';
import { indexDeclarations, lookupFor } from '#review/references/declarations.ts';
import {
  type Gap,
  gapsOf,
  mayBeCreatedByPod,
  reportMissingKey,
  reportMissingObject,
} from '#review/references/gaps.ts';
import { absenceIn, type ManifestSet } from '#review/references/manifest-absence.ts';
import { unevaluatedIn } from '#review/repository/unrendered/unevaluated.ts';
import { fromCollected, observeManifests } from './coverage-objects.ts';
import { REFERENCE_RULES } from './reference-rules.ts';

export interface ReferenceCheck {
  /** Judges a reference to an object that the manifests do not declare. */
  readonly mistake: (user: KubeObject, key: ObjectKey, purpose: Purpose) => Mistake | undefined;
  /** Looks up the objects that a run needs, with the keys that the manifests give them. */
  readonly lookUp: (user: KubeObject) => Lookup;
  /** The mistakes in the pods of the CronJobs and CronWorkflows. */
  readonly podProblems: () => StartProblems;
  /** The backup schedules, with the judgement of each reference. */
  readonly backups: () => readonly BackupSchedule[];
  /** The objects that backups can refer to. */
  readonly backupObjects: () => Observed;
}

type CheckedInput = Pick<Input, 'objects' | 'texts' | 'target' | 'mayHavePatches'>;

/** Plain files count as one build. */
const ONE_BUILD: Manifest['output'] = {};

function manifestOf(object: KubeObject): Manifest {
  const text = lazy(() => JSON.stringify(object));
  return {
    key: keyOf(object),
    apiVersion: object.apiVersion,
    cluster: '',
    parent: undefined,
    value: object as unknown as JsonObject,
    get text() {
      return text();
    },
    lacksNamespace: !object.metadata.namespace,
    unset: [],
    output: ONE_BUILD,
  };
}

function indexInput(
  { objects, target }: CheckedInput,
  unresolved: () => readonly UnresolvedInput[],
): ManifestSet {
  const inventory = indexManifests(target?.manifests ?? objects.map(({ object }) => manifestOf(object)));
  return {
    inventory,
    declarations: indexDeclarations(inventory, REFERENCE_RULES),
    unrendered: lazy(() => unresolved().map(inspectUnrendered)),
    findUnused: (user, key) => target?.findUnused?.(user, key),
  };
}

/** A patch has only some of the keys. A pipeline may pass more values to a chart, which often add keys to its Secrets. */
function mayHaveMoreKeys(
  { kind }: Pick<ObjectKey, 'kind'>,
  { target, mayHavePatches }: CheckedInput,
): boolean {
  return mayHavePatches === true || (kind === 'Secret' && target?.isGuess === true);
}

/** Marks a problem that the manifests make likely. Only the cluster can confirm it. */
export function suspected(problem: Omit<StartProblem, 'effect'>): StartProblem {
  return { ...problem, effect: 'doubt', isLikely: true, isSuspect: true };
}

function gapProblem(gap: Gap, set: ManifestSet, input: CheckedInput): StartProblem | [] {
  const { user, key, missingKey } = gap;
  const code = 'MissingReference';
  if (mayBeCreatedByPod(gap)) return [];
  if (missingKey !== undefined) {
    if (mayHaveMoreKeys(key, input)) return [];
    return suspected({ code, missingKey, ...reportMissingKey(gap, set.declarations) });
  }
  const mistake = findMistake(absenceIn(set, user, key, 'run'));
  return mistake ? suspected({ code, missing: key, ...reportMissingObject(gap, mistake) }) : [];
}

function findPodProblems(set: ManifestSet, input: CheckedInput): StartProblems {
  const { schedules } = set.declarations;
  const problemsOf = (user: Manifest): readonly StartProblem[] => {
    const problems = gapsOf(user, set.declarations).flatMap((gap) => gapProblem(gap, set, input));
    return distinctBy(problems, ({ what }) => what);
  };
  return new Map(schedules.map((user) => [keyId(user.key), problemsOf(user)]));
}

/** Nothing is indexed or parsed before the first question. */
export function checkReferences(input: CheckedInput, known: EnabledKinds): ReferenceCheck {
  const { objects, texts = [], target } = input;
  const kinds = scheduleKinds(known);
  const unresolved = lazy(() => target?.unresolved ?? unevaluatedIn({ texts, objects }, knownTypes(known)));
  const set = lazy(() => indexInput(input, unresolved));
  const byId = lazy(() => new Map(set().inventory.all.map((one) => [keyId(one.key), one])));
  const userOf = (object: KubeObject): Manifest => byId().get(keyId(keyOf(object))) ?? manifestOf(object);
  const backupObjects = lazy(() =>
    observeManifests(target?.collected().map(fromCollected) ?? objects, kinds),
  );
  const backups = lazy(() => {
    const observed = backupObjects();
    const hasBackups = kinds.some((one) => one.backups && objectsOf(observed, one.resource).length > 0);
    return hasBackups
      ? resolveBackups({ kinds, observed, unresolved: unresolved(), isLive: false }).schedules
      : [];
  });
  const backupsById = lazy(() => new Map(backups().map((one) => [keyId(one.key), one])));
  return {
    backups,
    backupObjects,
    podProblems: lazy(() => findPodProblems(set(), input)),
    mistake: (user, key, purpose) => {
      const references = backupsById().get(keyId(keyOf(user)))?.references ?? [];
      const judged = references.find((one) => one.key && keyId(one.key) === keyId(key));
      if (judged !== undefined) return judged.mistake;
      // An object without a namespace may be applied to the user's.
      const manifest = userOf(user);
      if (set().declarations.find(manifest, key).length > 0) return undefined;
      return findMistake(absenceIn(set(), manifest, key, purpose));
    },
    lookUp: (user) => (key) => {
      const answer = lookupFor(userOf(user), set().declarations)(key);
      const isOpen = answer.state === 'found' && mayHaveMoreKeys(key, input);
      return isOpen ? { state: 'failed', reason: 'it may have more keys' } : answer;
    },
  };
}

/** A kind reports an undeclared object as a note. This makes it a warning if the reference seems to be a mistake. */
export function judgeFinding(found: Finding, user: KubeObject, references: ReferenceCheck): Finding {
  const { missing, ...finding } = found;
  const mistake = missing && references.mistake(user, missing, 'source');
  return mistake ? { ...finding, severity: 'warning', fix: mistake.fix } : finding;
}
