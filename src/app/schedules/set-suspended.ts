/** The use cases of `suspend` and `resume`, for one schedule. */

import { type Call, prepareStore, type Session } from '#app/session/load/session.ts';
import type { WriteOptions } from '#app/session/options.ts';
import { MinutehandError, notice, rejected, type UseCaseResult } from '#app/session/result.ts';
import { type FoundSchedule, findStoredSchedule } from '#app/tick/select/find-schedule.ts';
import { parseScheduleRef } from '#app/tick/select/object-ref.ts';
import type { Evaluation } from '#app/tick/tick.ts';
import { withEvaluation } from '#app/tick/with-evaluation.ts';
import { openPredecessors } from '#core/after/open-predecessors.ts';
import { toObjectDocument } from '#core/change/change-document.ts';
import type { ChangeSetDocument } from '#core/change/change-set-schema.ts';
import { toChangeSetDocument } from '#core/change/document.ts';
import type { ObjectDocument } from '#core/change/schema-parts.ts';
import { decidedEntry } from '#core/forecast/entries.ts';
import { openGroups } from '#core/group/group.ts';
import { gitOwnerOf } from '#core/kind/git-owner.ts';
import { handoverFindings, isHandedOver, suspensionOf } from '#core/kind/handover.ts';
import { type SlotRules, slotRulesOf } from '#core/kind/kind-rules.ts';
import { openSchedule } from '#core/kind/open-schedule.ts';
import { decideAsResumed } from '#core/manual/as-resumed.ts';
import { preconditionOf } from '#core/model/change.ts';
import { referentsOf } from '#core/model/referents.ts';
import type { Suspension } from '#core/model/suspension.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import { lazy } from '#core/object/lazy.ts';
import type { KubeObject } from '#core/object/object.ts';
import { apiVersionOf, type ResourceType } from '#core/object/resource.ts';
import { valueAt } from '#core/object/value-at.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import type { WriteFailure } from '#store/port.ts';

export interface SuspendDocument extends ObjectDocument {
  readonly formatVersion: 1;
  readonly suspended: boolean;
  /** `client` and `server` are dry runs. `refused` is a dry run whose real run would be rejected. */
  readonly outcome: 'unchanged' | 'done' | 'client' | 'server' | 'refused';
  readonly effect?: ChangeSetDocument;
  /** The controller that starts runs despite the suspension. */
  readonly ignoredBy?: string;
  /** The GitOps controller that will undo the change, because Git sets the same field. */
  readonly undoneBy?: string;
}

export interface SuspendResult extends UseCaseResult<SuspendDocument> {
  readonly schedule: FoundSchedule;
  /** The rule for slots that pass while the schedule is suspended. */
  readonly suspendedSlots: SlotRules['suspendedSlots'];
  /** The next tick's decision for a schedule that is resumed. */
  readonly effect: Reconciliation | undefined;
}

/** Suspends or resumes one schedule. */
export async function setSuspended(
  call: Call<WriteOptions>,
  name: string,
  suspended: boolean,
): Promise<SuspendResult> {
  const ref = parseScheduleRef(call.ports, name);
  return withEvaluation({ ...call, names: [name] }, (evaluation) => {
    const change = suspensionChanger(evaluation, suspended);
    return change(findStoredSchedule(evaluation, ref));
  });
}

/** Returns a function that suspends or resumes a schedule. It throws if that is not possible. */
export function suspensionChanger(
  evaluation: Evaluation,
  suspended: boolean,
): (schedule: FoundSchedule) => Promise<SuspendResult> {
  const prepare = lazy(() => prepareStore(evaluation));
  return async (schedule) => {
    const { kind, changes } = schedule;
    const { object } = schedule.source;
    // Setting the suspend field would complete the handover, and the schedule would keep running.
    const error = handoverFindings(kind, object).find(({ severity }) => severity === 'error');
    if (error !== undefined && !isHandedOver(kind, object))
      throw new MinutehandError('Blocked', `nothing was written: ${error.what}`, [], [`fix: ${error.fix}`]);
    const change = { ...schedule, suspended, suspension: suspensionOf(kind, object) };
    const outcome = decideOutcome(evaluation, change);
    const { tick, settings, now } = evaluation;
    const effect =
      suspended || outcome === 'unchanged'
        ? undefined
        : decideAsResumed(
            {
              observed: tick.observed,
              groupOf: openGroups(tick),
              predecessorOf: openPredecessors({ ...tick, now }),
              settings,
              now,
            },
            kind,
            schedule.source,
          );
    const ignoredBy = suspended ? await warnIfIgnored(evaluation, schedule) : undefined;
    const undoneBy = await warnIfUndone(evaluation, change, outcome);
    if (outcome === 'done' || outcome === 'server') {
      await prepare();
      await write(evaluation, change);
    }
    return {
      status: outcome === 'refused' ? 'failed' : 'complete',
      diagnostics: [],
      schedule,
      effect,
      suspendedSlots: suspendedSlotsOf(evaluation, schedule),
      document: () => ({
        formatVersion: 1,
        ...toObjectDocument(apiVersionOf(kind.resource), changes.key),
        suspended,
        outcome,
        ...(ignoredBy && { ignoredBy }),
        ...(undoneBy && { undoneBy }),
        ...(effect && { effect: toChangeSetDocument(effect.changeSet) }),
      }),
    };
  };
}

/** Falls back to the kind's default for an invalid schedule, which has no entry. */
function suspendedSlotsOf(
  { tick }: Evaluation,
  { kind, changes }: FoundSchedule,
): SlotRules['suspendedSlots'] {
  const entry = decidedEntry(tick.reconciliation, changes.key);
  return (entry === undefined ? kind.rules : slotRulesOf(entry)).suspendedSlots;
}

interface SpecChange extends FoundSchedule {
  readonly suspension: Suspension;
  readonly suspended: boolean;
}

/** The place of the manifest that defines the object, if one does. A manifest without a namespace is in `default`. */
export function manifestOf({ input }: Evaluation, object: KubeObject): string | undefined {
  const id = keyId(keyOf(object));
  const manifest = input.objects.find((source) => {
    const key = keyOf(source.object);
    return keyId(key.namespace === '' ? { ...key, namespace: 'default' } : key) === id;
  });
  const place = manifest?.placeOf?.(['spec']);
  return manifest && (place === undefined ? 'a manifest' : `${place.file}:${place.line}`);
}

function manifestFix(suspension: Suspension, suspended: boolean): string {
  const setting =
    suspension.field === undefined
      ? `the annotation ${suspension.annotation}: "${suspended}"`
      : `spec.${suspension.field.join('.')}: ${suspended}`;
  return `set ${setting} there${suspended ? '' : ', or remove it'}`;
}

/** Returns the controller that ignores the suspension. That depends on the settings of the ticks. */
async function warnIfIgnored(
  evaluation: Evaluation,
  { kind, source }: FoundSchedule,
): Promise<string | undefined> {
  // Every controller honours a field of its own API.
  if (kind.suspension.field !== undefined) return undefined;
  const { tick, now, settings } = evaluation;
  const opened = openSchedule(kind, source, { settings, now, referents: referentsOf(tick.observed) });
  const ignored = opened.state === 'open' ? opened.schedule.ignoredSuspension : undefined;
  if (ignored === undefined) return undefined;
  evaluation.notices.push(notice(`${ignored.what}; ${ignored.fix}`, 'warning'));
  return kind.rules.otherWriter;
}

/** Returns the GitOps controller that will set the field back. The object is read again for its managedFields. */
async function warnIfUndone(
  { store, origin, notices }: Evaluation,
  { kind, source, suspension, suspended }: SpecChange,
  outcome: SuspendDocument['outcome'],
): Promise<string | undefined> {
  if (origin !== 'cluster' || outcome === 'unchanged') return undefined;
  const read = await store.get(kind.resource, keyOf(source.object));
  const path =
    suspension.field === undefined
      ? ['metadata', 'annotations', suspension.annotation]
      : ['spec', ...suspension.field];
  const owner = read.state === 'found' ? gitOwnerOf(read.object, path) : undefined;
  if (owner === undefined) return undefined;
  const fix = manifestFix(suspension, suspended);
  notices.push(
    notice(`${owner.name} will undo this ${owner.when}, because the field is in Git: ${fix}`, 'warning'),
  );
  return owner.name;
}

/** A spec that comes from a manifest is never patched, because the next tick would undo the patch. */
function decideOutcome(
  evaluation: Evaluation,
  { source, suspension, suspended }: SpecChange,
): SuspendDocument['outcome'] {
  const { spec = {}, metadata } = source.object;
  const { field } = suspension;
  const current =
    field === undefined
      ? (metadata.annotations?.[suspension.annotation] ?? 'false')
      : String(valueAt(spec, field) === true);
  if (current === String(suspended)) return 'unchanged';
  const { dryRun } = evaluation.options;
  const manifest = manifestOf(evaluation, source.object);
  if (manifest === undefined) return dryRun ?? 'done';
  const fix = manifestFix(suspension, suspended);
  const message = `${keyText(keyOf(source.object))} is defined in ${manifest}: ${fix}`;
  if (suspended || dryRun !== 'client') throw rejected(message);
  evaluation.notices.push(notice(message, 'error'));
  return 'refused';
}

async function write(
  { store }: Session,
  { kind: { resource }, suspension, source: { object }, suspended }: SpecChange,
): Promise<void> {
  const [key, version] = [keyOf(object), preconditionOf(object)];
  const written =
    suspension.field === undefined
      ? await store.annotate(resource, key, version, { [suspension.annotation]: suspended ? 'true' : null })
      : await store.setSpecField(resource, key, version, suspension.field, suspended);
  if (!written.ok) throw writeRefusal(resource, written.failure);
}

export function writeRefusal(resource: ResourceType, { kind, message }: WriteFailure): MinutehandError {
  const fix = `fix: request permission to patch ${resource.plural}; the roles in policies/rbac do not grant it`;
  const details = kind === 'forbidden' ? [fix] : [];
  return new MinutehandError('Blocked', `nothing was written: ${message}`, [], details);
}
