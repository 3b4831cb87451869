/** The use case of `plan`: decides a tick without applying it. */

import { readShard } from '#app/session/config/parsers.ts';
import { objectsIn } from '#app/session/load/list.ts';
import { foundIn } from '#app/session/load/releases.ts';
import { hasFilters } from '#app/session/load/select.ts';
import {
  assertOneInstallation,
  type Call,
  type Loaded,
  type Session,
  useInstallation,
  withSession,
} from '#app/session/load/session.ts';
import type { CommonOptions, Optional } from '#app/session/options.ts';
import type { OrphanRemoval, Ports } from '#app/session/ports.ts';
import {
  diagnosticError,
  invalidOptions,
  MinutehandError,
  parseOption,
  type UseCaseResult,
} from '#app/session/result.ts';
import type { ChangeSetDocument } from '#core/change/change-set-schema.ts';
import { dropUnsafeChanges } from '#core/change/check.ts';
import { toChangeSetDocument } from '#core/change/document.ts';
import {
  parseSavedPlan,
  planDifferences,
  planOutline,
  type StatusOf,
  wasApplied,
} from '#core/change/saved-plan.ts';
import type { Observed } from '#core/model/observed.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { isOfType } from '#core/object/resource.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import type { Shard } from '#core/reconcile/shard.ts';
import { decodeText } from '#core/text/decode-text.ts';
import { formatDuration } from '#core/time/duration.ts';
import { formatInstant } from '#core/time/instant.ts';
import { unreadable } from '#source/files/file-diagnostics.ts';
import { predictFollowUp } from './follow-up.ts';
import { joinChangeSets, joinDiagnostics, joinPlans } from './join-plans.ts';
import { evaluateForNamespace } from './one-namespace.ts';
import { withQueueElsewhere } from './queue-elsewhere.ts';
import { type EvaluateOptions, type Evaluation, noteEmptySelection, resultStatusOfReads } from './tick.ts';

export type PlanOptions = CommonOptions &
  Optional<{
    /** Reads all runs in a cluster, including those that cannot affect this tick. */
    full: boolean;
    shard: Shard;
    /** Removes the state of objects whose manifest is gone. `plan` only reports them. */
    prune: boolean;
    /** A saved plan, or its path. The call fails unless it reaches the same decision. */
    savedPlan: string | ChangeSetDocument;
    /** Default: 600. */
    planMaxAgeSeconds: number;
  }>;

export interface PlanResult<Document = ChangeSetDocument> extends UseCaseResult<Document> {
  readonly reconciliation: Reconciliation;
  readonly failedReads: boolean;
}

/** Pruning needs every object in view, because an unselected object would look deleted. */
function pruneOptionsOf(
  { ports, selection, kinds, drivers }: Loaded,
  { prune, shard, savedPlan }: PlanOptions,
  isDry: boolean,
): OrphanRemoval | undefined {
  if (!prune) return undefined;
  if (savedPlan !== undefined)
    throw invalidOptions('`prune` cannot be used with `savedPlan`: saved plans do not include pruning');
  if (shard !== undefined)
    throw invalidOptions('`prune` cannot be used with `shard`: it needs the whole state directory');
  if (hasFilters(selection) || kinds.length + drivers.length < ports.kinds.length + ports.drivers.length)
    throw invalidOptions(
      '`prune` needs the whole state directory, but the configuration sets namespaces or a selector, or turns a kind off',
    );
  const isUnfinished = (object: KubeObject): boolean => {
    const kind = kinds.find(({ run }) => isOfType(object, run));
    return kind !== undefined && ['pending', 'running', 'unknown'].includes(kind.phaseOf(object));
  };
  return { isDry, isUnfinished };
}

/** Checks the options of a tick, and reads its saved plan, whose time the tick then uses. */
export async function loadTickOptions(loaded: Loaded, options: PlanOptions, isDry: boolean) {
  const prune = pruneOptionsOf(loaded, options, isDry);
  const saved = await loadSavedPlan(loaded, options.savedPlan, options.planMaxAgeSeconds);
  return { prune, saved, now: saved?.now ?? loaded.now };
}

export function evaluateOptionsOf({ origin }: Loaded, { full, shard }: PlanOptions): EvaluateOptions {
  if (shard !== undefined) parseOption('`shard`', () => readShard(`${shard.index}/${shard.count}`));
  return { reading: origin === 'cluster' && !full ? 'needed' : 'whole', shard };
}

async function planTick(session: Session, options: PlanOptions): Promise<PlanResult> {
  const request = evaluateOptionsOf(session, options);
  const evaluation = await evaluateForNamespace(withQueueElsewhere(session), request);
  await assertPlanIsCurrent(evaluation, request, false);
  if (options.shard === undefined) noteEmptySelection(evaluation);
  const first = checkedPlan(evaluation);
  const tick = { ...evaluation.tick, reconciliation: first.reconciliation };
  const followUp = await predictFollowUp({ ...evaluation, tick }, request.reading);
  return followUp === undefined ? first : joinResults(first, checkedPlan(followUp));
}

/** The plan without the changes that fail the self-check. */
function checkedPlan(evaluation: Evaluation): PlanResult {
  const { tick, failedReads } = evaluation;
  const { changeSet, problems } = dropUnsafeChanges(evaluation.changeSet, tick);
  const diagnostics = [...evaluation.diagnostics, ...problems];
  if (changeSet === undefined) throw diagnosticError('SelfCheckFailed', diagnostics);
  const status = problems.length > 0 ? 'partial' : resultStatusOfReads(evaluation);
  const reconciliation = { ...tick.reconciliation, changeSet };
  const document = () => toChangeSetDocument(changeSet);
  return { status, diagnostics, failedReads, reconciliation, document };
}

function joinResults(first: PlanResult, second: PlanResult): PlanResult {
  const reconciliation = joinPlans(first.reconciliation, second.reconciliation);
  return {
    status: first.status === second.status ? first.status : 'partial',
    diagnostics: joinDiagnostics(first.diagnostics, second.diagnostics),
    failedReads: first.failedReads || second.failedReads,
    reconciliation,
    document: () => toChangeSetDocument(reconciliation.changeSet),
  };
}

/** Makes the same decision as `reconcile`, without writing. Several installations each get their own tick. */
export async function plan(call: Call<PlanOptions>): Promise<PlanResult> {
  const { options } = call;
  const beforeOpen = (loaded: Loaded) => loadTickOptions(loaded, options, true);
  return withSession({ ...call, scope: 'tick', beforeOpen }, async (session) => {
    const { hasConfig, installation, saved } = session;
    if (hasConfig || installation.state !== 'several') return planTick(session, options);
    const releases = foundIn(installation);
    if (saved || releases.length === 0) assertOneInstallation(session);
    const results: PlanResult[] = [];
    for (const release of releases) results.push(await planTick(useInstallation(session, release), options));
    return results.reduce(joinResults);
  });
}

const MAX_DIFFERENCES = 10;

type PlanFile = NonNullable<Loaded['saved']>;

function stalePlan(file: string, reason: string, details: readonly string[] = []): MinutehandError {
  return new MinutehandError('StalePlan', `stale plan ${file}, nothing was applied: ${reason}`, [], details);
}

async function readPlanFile(ports: Ports, path: string): Promise<{ file: string; value: unknown }> {
  const file = path === '-' ? 'standard input' : path;
  try {
    const text = path === '-' ? decodeText(await ports.readStdin()) : await ports.readText(path);
    return { file, value: parseJson(text) };
  } catch (error) {
    throw invalidOptions(`\`savedPlan\`: ${unreadable(file, error).what}`);
  }
}

/** Reads a saved plan, and checks its format and age. */
async function loadSavedPlan(
  { ports, now }: Loaded,
  source: string | ChangeSetDocument | undefined,
  maxAge = 600,
): Promise<PlanFile | undefined> {
  if (source === undefined) return undefined;
  const { file, value } =
    typeof source === 'string' ? await readPlanFile(ports, source) : { file: 'document', value: source };
  if (value === undefined)
    throw invalidOptions(`\`savedPlan\`: ${file} is not JSON: create it with plan -o json`);
  const read = parseSavedPlan(value);
  if (read.state === 'noPlan')
    throw invalidOptions(`\`savedPlan\`: ${file} is not a saved plan: ${read.what}`);
  if (read.state === 'otherFormat')
    throw stalePlan(file, `its format is ${read.version}, which this version does not support`);
  const age = now - read.plan.now;
  const made = `it was made for ${formatInstant(read.plan.now)}`;
  if (age < 0) throw stalePlan(file, `${made}, which is in the future`);
  if (age > maxAge)
    throw stalePlan(
      file,
      `${made}, ${formatDuration(age)} ago, and \`planMaxAgeSeconds\` is ${formatDuration(maxAge)}`,
    );
  return { ...read.plan, file };
}

/** Looks up the current status of a plan entry. */
function statusesIn(observed: Observed): StatusOf {
  const idOf = (...words: readonly (Json | undefined)[]): string => words.join(' ');
  const statuses = new Map(
    [...observed.values()].flatMap(objectsIn).map((object) => {
      const { kind, namespace, name } = keyOf(object);
      return [idOf(object.apiVersion, kind, namespace, name), object.status];
    }),
  );
  return ({ apiVersion, kind, namespace = '', name }) =>
    statuses.get(idOf(apiVersion, kind, namespace, name));
}

/**
 * Throws if the session has a saved plan that differs from the new decision. A saved plan has masked secrets, so it is
 * only compared.
 * @param ignoreVersions set once a state directory has assigned UIDs and resource versions
 */
export async function assertPlanIsCurrent(
  evaluation: Evaluation,
  { reading }: EvaluateOptions,
  ignoreVersions: boolean,
): Promise<void> {
  const { saved, tick } = evaluation;
  if (saved === undefined) return;
  const { file, document, followUps } = saved;
  const followUp = followUps.size > 0 ? await predictFollowUp(evaluation, reading) : undefined;
  const changeSet = followUp
    ? joinChangeSets(evaluation.changeSet, followUp.changeSet)
    : evaluation.changeSet;
  const current: JsonObject = JSON.parse(canonicalJson(toChangeSetDocument(changeSet)));
  const differences = ignoreVersions
    ? planDifferences(planOutline(document), planOutline(current))
    : planDifferences(document, current);
  if (differences.length === 0) return;
  if (wasApplied(document, current, statusesIn(tick.observed)))
    throw stalePlan(file, 'it has already been applied');
  const details = differences.slice(0, MAX_DIFFERENCES);
  if (differences.length > MAX_DIFFERENCES) details.push(`and ${differences.length - MAX_DIFFERENCES} more`);
  throw stalePlan(file, 'the result has changed; use the same flags as for plan, or plan again', details);
}
