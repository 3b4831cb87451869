import { readShard } from '#app/config/parsers.ts';
import { hasFilters } from '#app/load/select.ts';
import { type Call, type Loaded, type StoreRef, withSession } from '#app/load/session.ts';
import type { CommonOptions, Optional } from '#app/options.ts';
import type { OrphanRemoval, Ports } from '#app/ports.ts';
import { diagnosticError, invalidOptions, parseOption, type UseCaseResult } from '#app/result.ts';
import type { ChangeSetDocument } from '#core/change/change-set-schema.ts';
import { dropUnsafeChanges } from '#core/change/check.ts';
import { toChangeSetDocument } from '#core/change/document.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import type { Shard } from '#core/reconcile/shard.ts';
import { type EvaluateOptions, evaluate, noteEmptySelection, resultStatusOfReads } from './evaluate.ts';
import { assertPlanIsCurrent, loadSavedPlan, type PlanFile } from './saved-plan.ts';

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
export function pruneOptionsOf(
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

export function evaluateOptionsOf({ origin }: Loaded, { full, shard }: PlanOptions): EvaluateOptions {
  if (shard !== undefined) parseOption('`shard`', () => readShard(`${shard.index}/${shard.count}`));
  return { reading: origin === 'cluster' && !full ? 'needed' : 'whole', shard };
}

/** Makes the same decision as `reconcile`, without writing. */
export async function plan(ports: Ports, ref: StoreRef, options: PlanOptions): Promise<PlanResult> {
  let saved: PlanFile | undefined;
  const beforeOpen: Call['beforeOpen'] = async (loaded) => {
    const prune = pruneOptionsOf(loaded, options, true);
    saved = await loadSavedPlan(loaded, options.savedPlan, options.planMaxAgeSeconds);
    return { prune, now: saved?.now ?? loaded.now };
  };
  return withSession({ ports, ref, options, scope: 'tick', beforeOpen }, async (session) => {
    const evaluation = await evaluate(session, evaluateOptionsOf(session, options));
    if (saved !== undefined) assertPlanIsCurrent(saved, evaluation, false);
    if (options.shard === undefined) noteEmptySelection(evaluation);
    const { tick, failedReads } = evaluation;
    const { changeSet, problems } = dropUnsafeChanges(evaluation.changeSet, tick);
    const diagnostics = [...evaluation.diagnostics, ...problems];
    if (changeSet === undefined) throw diagnosticError('SelfCheckFailed', diagnostics);
    const status = problems.length > 0 ? 'partial' : resultStatusOfReads(evaluation);
    const reconciliation = { ...tick.reconciliation, changeSet };
    return {
      status,
      diagnostics,
      failedReads,
      reconciliation,
      document: () => toChangeSetDocument(changeSet),
    };
  });
}
