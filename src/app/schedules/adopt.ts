/** The use case of `adopt`. */

import { type Call, prepareStore, type Session } from '#app/session/load/session.ts';
import type { Optional, WriteOptions } from '#app/session/options.ts';
import { invalidOptions, MinutehandError, notice, type UseCaseResult } from '#app/session/result.ts';
import { joinDiagnostics } from '#app/tick/join-plans.ts';
import { findEachSchedule, findSchedule, scheduleOnlyTickOptions } from '#app/tick/select/find-schedule.ts';
import { parseScheduleKind, parseScheduleRef } from '#app/tick/select/object-ref.ts';
import { type EvaluateOptions, type Evaluation, evaluate, resultStatusOfReads } from '#app/tick/tick.ts';
import { withEvaluation } from '#app/tick/with-evaluation.ts';
import { toObjectDocument } from '#core/change/change-document.ts';
import type { ScheduleChanges } from '#core/change/change-set.ts';
import type { ObjectDocument } from '#core/change/schema-parts.ts';
import type { Entry } from '#core/decide/settle.ts';
import { decidedEntries, decidedEntry } from '#core/forecast/entries.ts';
import { withoutAnnotatedAnchor } from '#core/kind/annotated-anchor.ts';
import { handoverAdvice } from '#core/kind/handover.ts';
import { type FieldOwners, fieldOwners, writerOf } from '#core/kind/writer.ts';
import { preconditionOf } from '#core/model/change.ts';
import { diagnosticsAbout, isError } from '#core/model/diagnostic.ts';
import { typeId } from '#core/model/observed.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { runTypes } from '#core/read-plan/reading.ts';
import { configKeyOf } from '#core/text/config-key.ts';
import { sendsSummary, startsTicks } from '#kubernetes/api/tick-cron-job.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import { assertCovered, exclusionText, isCovered } from './covered.ts';
import { resetAnchor } from './reset-anchor/reset-anchor.ts';

export interface AdoptDocument extends ObjectDocument {
  readonly formatVersion: 1;
  readonly statusFields: readonly FieldOwners[];
  /** `client` and `server` are dry runs. */
  readonly outcome: 'ours' | 'taken' | 'client' | 'server' | 'failed';
  /** With `resetAnchor`: a description of each correction. */
  readonly repairs?: readonly string[];
}

export type AdoptOptions = WriteOptions &
  Optional<{
    /** Also removes the future times that a wrong clock has left, and the runs of those times. */
    resetAnchor: boolean;
  }>;

export interface AdoptResult extends UseCaseResult<AdoptDocument> {
  readonly key: ObjectKey;
}

/** Takes ownership of a schedule's status fields from another field manager. */
export async function adopt(call: Call<AdoptOptions>, name: string): Promise<AdoptResult> {
  const ref = parseScheduleRef(call.ports, name);
  return withEvaluation({ ...call, names: [name], startsRuns: true }, async (evaluation) => {
    const schedule = findSchedule(evaluation, ref);
    const entry = adoptable(evaluation, schedule);
    const adoptOne = await adopterFor(evaluation, call.options);
    const document = await adoptOne(entry);
    return { ...conclude(evaluation, [entry], [document]), key: schedule.key, document: () => document };
  });
}

export interface AdoptManyDocument {
  readonly formatVersion: 1;
  readonly schedules: readonly AdoptDocument[];
}

/**
 * Adopts the schedules with these `KIND/NAME`s, or all selected schedules whose status another manager writes.
 * If a name is unknown or invalid, nothing is written.
 */
export async function adoptMany(
  call: Call<AdoptOptions>,
  which: readonly string[] | { readonly all: true; readonly kind?: string | undefined },
): Promise<UseCaseResult<AdoptManyDocument>> {
  const { ports } = call;
  const refs = 'all' in which ? undefined : which.map((name) => parseScheduleRef(ports, name));
  const types = 'all' in which && which.kind !== undefined ? parseScheduleKind(ports, which.kind) : undefined;
  const names = 'all' in which ? [] : which;
  const use = async (evaluation: Evaluation): Promise<UseCaseResult<AdoptManyDocument>> => {
    const { reconciliation, settings } = evaluation.tick;
    const isCandidate = ({ kind, schedule }: Entry): boolean => {
      const writer = writerOf(kind, schedule.object, settings);
      const isForeign = writer.state === 'observed' && writer.since === 'record';
      // A repair of all schedules must not take any from a running controller.
      const isWanted = call.options.resetAnchor ? writer.state === 'ours' : isForeign;
      return isWanted && types?.includes(kind.resource) !== false;
    };
    const candidates = refs === undefined ? decidedEntries(reconciliation).filter(isCandidate) : [];
    const excluded = candidates.filter(({ schedule }) => !isCovered(evaluation, schedule.object));
    if (excluded.length > 0)
      evaluation.notices.push(notice(exclusionText(excluded.map(({ schedule }) => schedule.object))));
    const chosen =
      refs === undefined
        ? candidates.filter(({ schedule }) => isCovered(evaluation, schedule.object))
        : findEachSchedule(evaluation, refs).map((schedule) => adoptable(evaluation, schedule));
    const needsRuns = refs === undefined && call.options.resetAnchor && chosen.length > 0;
    const [decided, entries] = needsRuns ? await withRuns(evaluation, chosen) : [evaluation, chosen];
    const adoptOne = await adopterFor(decided, call.options);
    const schedules = await mapLimited(entries, evaluation.store.writesAtOnce, adoptOne);
    const document: AdoptManyDocument = { formatVersion: 1, schedules };
    return { ...conclude(decided, entries, schedules), document: () => document };
  };
  return withEvaluation({ ...call, names, startsRuns: true }, use, async (session) => [
    session,
    refs ? {} : withoutRuns(session),
  ]);
}

/** Only the managedFields of a schedule show whether it can be adopted. */
function withoutRuns(session: Session): EvaluateOptions {
  const known = new Map(
    session.kinds.flatMap(runTypes).map((type) => [typeId(type), { state: 'read', objects: [] } as const]),
  );
  return { ...scheduleOnlyTickOptions(session), reads: { known } };
}

/** Decides these schedules again, with the runs of their namespaces. */
async function withRuns(
  first: Evaluation,
  chosen: readonly Entry[],
): Promise<readonly [Evaluation, readonly Entry[]]> {
  const keys = chosen.map(({ schedule }) => keyOf(schedule.object));
  const ids = new Set(keys.map(keyId));
  const kinds = [...new Set(chosen.map(({ kind }) => kind))];
  const namespaces = [...new Set(keys.map(({ namespace }) => namespace))];
  const second = await evaluate(first, {
    ...scheduleOnlyTickOptions(first),
    kinds,
    selection: { isIgnored: (schedule) => !ids.has(keyId(keyOf(schedule))) },
    reads: { local: { types: kinds.flatMap(runTypes), namespaces } },
  });
  const diagnostics = joinDiagnostics(first.diagnostics, second.diagnostics);
  const evaluation = { ...second, diagnostics, failedReads: first.failedReads || second.failedReads };
  return [evaluation, decidedEntries(second.tick.reconciliation)];
}

function adoptable(evaluation: Evaluation, { key, verdict }: ScheduleChanges): Entry {
  const { tick, diagnostics } = evaluation;
  const entry = decidedEntry(tick.reconciliation, key);
  if (entry === undefined)
    throw new MinutehandError(
      'Blocked',
      `${keyText(key)} is ${verdict.code}; fix it before adopting it`,
      diagnosticsAbout(diagnostics, key),
    );
  const { kind, schedule } = entry;
  assertCovered(evaluation, schedule.object);
  const writer = writerOf(kind, schedule.object, tick.settings);
  if (writer.state === 'ours' || writer.since === 'record') return entry;
  if (startsTicks(schedule.object))
    throw invalidOptions(`${keyText(key)} starts the ticks, so ${writer.actor} must keep managing it`);
  if (sendsSummary(schedule.object))
    throw invalidOptions(`${keyText(key)} reports on the ticks, so ${writer.actor} must keep managing it`);
  const handover = handoverAdvice(kind);
  throw invalidOptions(
    `this ${key.kind} is managed by ${writer.actor}; to adopt it, configure ${configKeyOf(kind.id)}: manage`,
    handover === undefined
      ? []
      : [`if that controller keeps running, hand over ${keyText(key)} instead: ${handover}`],
  );
}

async function takeOwnership(
  { store, tick, options, notices }: Evaluation,
  { kind, schedule: { object } }: Entry,
): Promise<AdoptDocument> {
  const key = keyOf(object);
  const fields = kind.rules.statusFields;
  const isOurs = writerOf(kind, object, tick.settings).state === 'ours';
  let outcome: AdoptDocument['outcome'] = isOurs ? 'ours' : (options.dryRun ?? 'taken');
  if (outcome === 'taken' || outcome === 'server') {
    const written = await store.takeStatus?.(kind.resource, key, preconditionOf(object), fields);
    if (written?.ok !== true) {
      outcome = 'failed';
      const { message = 'only schedules in a cluster can be adopted', fix } = written?.failure ?? {};
      notices.push(notice(`${keyText(key)}: ${message}${fix === undefined ? '' : `; ${fix}`}`, 'error'));
    }
  }
  return {
    formatVersion: 1,
    ...toObjectDocument(apiVersionOf(kind.resource), key),
    statusFields: fieldOwners(withoutAnnotatedAnchor(kind.rules, object), fields),
    outcome,
  };
}

async function adoptAndReset(evaluation: Evaluation, entry: Entry): Promise<AdoptDocument> {
  const adopted = await takeOwnership(evaluation, entry);
  if (adopted.outcome === 'failed') return { ...adopted, repairs: [] };
  const { repairs, problem } = await resetAnchor(evaluation, entry);
  if (problem === undefined) return { ...adopted, repairs };
  const subject = keyText(keyOf(entry.schedule.object));
  evaluation.notices.push(notice(`${subject}: ${problem}; fix that, and run the command again`, 'error'));
  return { ...adopted, repairs, outcome: 'failed' };
}

async function adopterFor(
  evaluation: Evaluation,
  options: AdoptOptions,
): Promise<(entry: Entry) => Promise<AdoptDocument>> {
  if (!options.resetAnchor) return (entry) => takeOwnership(evaluation, entry);
  if (options.dryRun !== 'client') await prepareStore(evaluation);
  return (entry) => adoptAndReset(evaluation, entry);
}

/** Also points to the handover once per kind, because a running controller undoes an adoption. */
function conclude(
  evaluation: Evaluation,
  entries: readonly Entry[],
  results: readonly AdoptDocument[],
): Omit<UseCaseResult, 'document'> {
  const kinds = entries.filter((_, index) => results[index]?.outcome !== 'ours').map(({ kind }) => kind);
  return {
    status: results.some(({ outcome }) => outcome === 'failed') ? 'partial' : resultStatusOfReads(evaluation),
    diagnostics: evaluation.diagnostics.filter(isError),
    notices: [...new Set(kinds)].flatMap((kind) => {
      const handover = handoverAdvice(kind);
      const problem = `if ${kind.rules.otherWriter} is running, it takes the status back`;
      return handover === undefined
        ? []
        : [notice(`${problem}; to hand a schedule over instead, ${handover}`)];
    }),
  };
}
