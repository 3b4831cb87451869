/** Reads what the checks of the next runs ask for from a store. `status`, `coverage` and ticks share the result. */

import { inNamespacesOf, listTypes } from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import type { Tick } from '#app/tick/tick.ts';
import { typeForLookup } from '#core/checks/absent-referent.ts';
import type { AnyEntry } from '#core/forecast/entries.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { allObjects, type Observed, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { NO_LIVE_READS } from '#core/reconcile/orders.ts';
import type { Rehearsal, StartProblem } from '#core/run/start-problem.ts';
import { type Lookup, unmetNeeds } from '#health/next-run/needs.ts';
import type { NextRunInput, StartProblems } from '#health/next-run/next-run.ts';
import { mayRun, nextRun, rehearsingDriver } from '#health/next-run/next-run.ts';
import type { Scheduler } from '#health/next-run/scheduler.ts';
import { admissionProblems } from '#kubernetes/api/pod-admission.ts';
import { referenceChecker } from '#review/coverage/reference-problems.ts';
import { mergeProblems, mistakeInRun } from './declared-next-runs.ts';
import { type LiveReader, liveReader } from './live-reader.ts';
import { readScheduler } from './read-scheduler.ts';
import { checkReferences } from './reference-check.ts';
import { suspectedReferences } from './suspected-references.ts';
import { loadTemplatesFor } from './templates.ts';

/** How far to follow a schedule: through the lists that were read, to the objects that it names, or to its Job. */
export type CheckDepth = 'lists' | 'objects' | 'job';

export interface NextRunOptions {
  /** Set by a tick. Its account cannot get Secrets, so it does not ask for them. */
  readonly ownScheduler?: Scheduler;
  /** Default: `job`. */
  readonly depthOf?: (schedule: KubeObject) => CheckDepth;
  /** Shares the reads of several calls. */
  readonly reader?: LiveReader;
}

export interface NextRunReading {
  readonly problems: StartProblems;
  /** The `keyId`s of the schedules that were checked in full. */
  readonly complete: ReadonlySet<string>;
  /** The lists of storage that were read for the checks. */
  readonly storage: Observed;
  /** Names the kinds that could not be read. */
  readonly diagnostics: readonly Diagnostic[];
}

function listStorage(session: Session, observed: Observed, entries: readonly AnyEntry[]): Promise<Observed> {
  const wanted = entries.flatMap(({ kind, schedule }) => {
    const unread = kind.backups?.storage?.types.filter((type) => !observed.has(typeId(type))) ?? [];
    return unread.map((type) => ({ type, namespace: schedule.object.metadata.namespace ?? '' }));
  });
  const types = wanted.map(({ type }) => type);
  return listTypes(session, types, (type) => inNamespacesOf(wanted.filter((one) => one.type === type)));
}

/** Answers from the lists that were read, if they have the object's type and namespace. */
function withListed(observed: Observed, otherwise: Lookup): Lookup {
  const referents = referentsOf(observed);
  return (reference) => {
    if (!observed.has(typeId(reference))) return otherwise(reference);
    const found = referents.find(typeForLookup(reference), reference.namespace, reference.name);
    return found.state === 'unreadable' ? otherwise(reference) : found;
  };
}

function withoutSecrets(lookUp: Lookup): Lookup {
  return (reference) => (reference.kind === 'Secret' ? NO_LIVE_READS.object : lookUp)(reference);
}

function unreadNotes({ unreadKinds }: LiveReader): readonly Diagnostic[] {
  if (unreadKinds.size === 0) return [];
  const kinds = [...unreadKinds].sort().join(', ');
  const what = `the next runs were checked without the objects of these kinds, which could not be read: ${kinds}`;
  return [{ code: 'EvidenceUnreadable', severity: 'note', what }];
}

/** A rehearsal that asked for no unread object is final, so later passes do not render its Job again. */
function rehearsalCache(reader: LiveReader): NonNullable<NextRunInput['reuse']> {
  const final = new Map<KubeObject, Rehearsal>();
  return (schedule, rehearse) => {
    const asked = reader.pending();
    const rehearsal = final.get(schedule) ?? rehearse();
    if (rehearsal?.job && reader.pending() === asked) final.set(schedule, rehearsal);
    return rehearsal;
  };
}

export async function readNextRuns(
  session: Session,
  { observed: given, settings }: Pick<Tick, 'observed' | 'settings'>,
  entries: readonly AnyEntry[],
  { ownScheduler, depthOf, reader = liveReader(session.store) }: NextRunOptions = {},
): Promise<NextRunReading> {
  const { now, origin, ref } = session;
  const { drivers } = session.ports;
  const isCluster = ref.kind === 'cluster';
  const active = entries.filter(({ schedule }) => !schedule.suspended);
  const storage = await listStorage(session, given, active);
  const observed = new Map([...given, ...storage]);
  const isOwn = (entry: AnyEntry): boolean => !!entry.decision && mayRun(entry, { drivers, settings });
  const quick: NextRunInput = {
    ...{ observed, settings, now, drivers },
    referents: referentsOf(observed),
    scheduler: ownScheduler ?? (entries.some(isOwn) ? await readScheduler(session) : {}),
    live: NO_LIVE_READS,
    isAbsent: (key) => key.namespace !== '' || observed.has(typeId(key)),
  };
  const findNeeded = withListed(
    observed,
    ownScheduler ? withoutSecrets(reader.live.object) : reader.live.object,
  );
  // Files need not contain the objects that a schedule names.
  const findListed = origin === 'cluster' ? withListed(observed, NO_LIVE_READS.object) : undefined;
  const thorough: NextRunInput = isCluster
    ? { ...quick, live: reader.live, findNeeded, admit: admissionProblems }
    : { ...quick, live: { ...NO_LIVE_READS, object: reader.live.object } };
  const inputs = { lists: quick, objects: thorough, job: thorough };
  const checkBackup = referenceChecker(observed);
  const isCaptureOfFiles = ref.kind === 'capture' && origin !== 'cluster';
  const declared = isCaptureOfFiles ? { objects: allObjects(observed) } : session.input;
  const references = origin === 'cluster' ? undefined : checkReferences(declared, session);

  /** Files may leave out any object. Only a missing class or strategy makes a schedule in them misconfigured. */
  const inputFor = ({ schedule }: AnyEntry, depth: CheckDepth): NextRunInput => {
    if (references === undefined) return inputs[depth];
    const isAbsent = (key: ObjectKey): boolean =>
      key.namespace === '' && mistakeInRun(schedule.object, key, references) !== undefined;
    return { ...inputs[depth], isAbsent };
  };

  const problemsOf = (entry: AnyEntry, depth: CheckDepth): readonly StartProblem[] => {
    const input = inputFor(entry, depth);
    const { schedule } = entry;
    const isPlanned = entry.decision && (input.findNeeded || isOwn(entry));
    const planned = isPlanned ? nextRun(entry, input).problems : [];
    // A rehearsal has followed all references of its schedule.
    if (schedule.suspended || (entry.decision && rehearsingDriver(entry.kind, drivers))) return planned;
    const lookUp = input.findNeeded ?? findListed;
    const needs = entry.decision ? [] : (schedule.needs ?? []);
    const referenced = checkBackup(entry, { lookUp, isQuick: depth === 'lists' });
    // A certain problem already explains why the schedule has no target.
    const isExplained = referenced.some(({ effect }) => effect === 'fails');
    return [
      ...planned.filter(({ isLikely }) => !(isExplained && isLikely)),
      ...(lookUp ? unmetNeeds(needs, schedule.object.metadata.namespace ?? '', lookUp) : []),
      ...referenced,
    ];
  };

  const checks = entries
    .filter((entry) => !entry.schedule.suspended || isOwn(entry))
    .map((entry) => {
      const { object } = entry.schedule;
      return { entry, id: keyId(keyOf(object)), depth: depthOf?.(object) ?? 'job' };
    });
  const problems = new Map<string, readonly StartProblem[]>();
  // A failed read can hide a doubt. If that check counted as complete, the next one would take the doubt for new.
  const withFailedRead = new Set<string>();
  const reuse = rehearsalCache(reader);
  for (let open = checks; open.length > 0;) {
    open = open.filter(({ entry, id, depth }) => {
      const asked = reader.pending();
      const failed = reader.failedAnswers();
      problems.set(id, problemsOf(entry, depth));
      if (reader.failedAnswers() > failed) withFailedRead.add(id);
      return reader.pending() > asked;
    });
    await reader.read();
    const rendered = open.flatMap(({ entry, depth }) => (depth === 'job' && entry.decision ? entry : []));
    inputs.job = { ...thorough, reuse, ...(await loadTemplatesFor(rendered, drivers)) };
  }
  const thoroughChecks = reader.isExhausted() ? [] : checks.filter(({ depth }) => depth === 'job');
  const complete = thoroughChecks.filter(({ id }) => !withFailedRead.has(id));
  const isCommandOnFiles = references !== undefined && ownScheduler === undefined;
  const suspected = isCommandOnFiles
    ? await suspectedReferences(active, { ...quick, references, objects: declared.objects })
    : new Map();
  return {
    problems: mergeProblems(problems, suspected),
    complete: new Set(complete.map(({ id }) => id)),
    storage,
    diagnostics: isCluster && !ownScheduler ? unreadNotes(reader) : [],
  };
}
