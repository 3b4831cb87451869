/** Sets or removes the annotation `minutehand.dev/mute`, on schedules of any kind. */

import { type Call, prepareStore } from '#app/session/load/session.ts';
import { type Optional, toInstant } from '#app/session/options.ts';
import {
  invalidOptions,
  MinutehandError,
  notice,
  rejected,
  type UseCaseResult,
} from '#app/session/result.ts';
import { scheduleOnlyTickOptions, withAllSchedules } from '#app/tick/select/find-schedule.ts';
import type { Evaluation } from '#app/tick/tick.ts';
import { toObjectDocument } from '#core/change/change-document.ts';
import type { ScheduleChanges } from '#core/change/change-set.ts';
import type { ObjectDocument } from '#core/change/schema-parts.ts';
import { gitOwnerOf } from '#core/kind/git-owner.ts';
import { preconditionOf } from '#core/model/change.ts';
import { keyText } from '#core/object/key.ts';
import { lazy } from '#core/object/lazy.ts';
import { MUTE_ANNOTATION } from '#core/object/mute.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import {
  changeEach,
  checkSubjects,
  type ManyDocument,
  type ManyOptions,
  manyResult,
  type Subjects,
  scheduleFinder,
} from './select-schedules.ts';
import { manifestOf, writeRefusal } from './set-suspended.ts';

export type MuteOptions = ManyOptions &
  Optional<{
    /** How long the mute lasts. 0 ends it. */
    forSeconds: number;
    /** The end of the mute, in place of `forSeconds`. */
    until: Date;
  }>;

export interface MuteDocument extends ObjectDocument {
  /** The annotation's value after the command: a time, `true`, or null if it has none. */
  readonly mute: string | null;
  /** `client` and `server` are dry runs. */
  readonly outcome: 'unchanged' | 'done' | 'client' | 'server';
  /** The GitOps controller that will undo the change, because Git sets the annotation. */
  readonly undoneBy?: string;
}

export type MuteResult = UseCaseResult<ManyDocument<MuteDocument>>;

const PATH = ['metadata', 'annotations', MUTE_ANNOTATION];

/** @param isSelected the schedule was not named, so a mute without an end, which this command never sets, stays */
async function muteOne(
  evaluation: Evaluation,
  { type, key }: ScheduleChanges,
  {
    value,
    isSelected,
    prepare,
  }: {
    readonly value: string | null;
    readonly isSelected: boolean;
    readonly prepare: () => Promise<unknown>;
  },
): Promise<MuteDocument> {
  const { store, options, notices } = evaluation;
  // A list leaves out the managedFields, which show whether Git sets the annotation.
  const read = await store.get(type, key);
  if (read.state !== 'found')
    throw new MinutehandError(
      'Blocked',
      `nothing was written: ${read.state === 'failed' ? read.message : 'it was deleted'}`,
    );
  const { object } = read;
  const subject = toObjectDocument(apiVersionOf(type), key);
  const current = object.metadata.annotations?.[MUTE_ANNOTATION] ?? null;
  if (current === value || (isSelected && current === 'true'))
    return { ...subject, mute: current, outcome: 'unchanged' };

  const fix =
    value === null
      ? `remove the annotation ${MUTE_ANNOTATION} there`
      : `set the annotation ${MUTE_ANNOTATION}: "${value}" there`;
  const manifest = manifestOf(evaluation, object);
  if (manifest !== undefined) throw rejected(`${keyText(key)} is defined in ${manifest}: ${fix}`);
  const owner = gitOwnerOf(object, PATH);
  if (owner)
    notices.push(
      notice(
        `${owner.name} will undo this for ${keyText(key)} ${owner.when}, because the annotation is in Git: ${fix}`,
        'warning',
      ),
    );
  if (options.dryRun !== 'client') {
    await prepare();
    const written = await store.annotate(type, key, preconditionOf(object), { [MUTE_ANNOTATION]: value });
    if (!written.ok) throw writeRefusal(type, written.failure);
  }
  return {
    ...subject,
    mute: value,
    outcome: options.dryRun ?? 'done',
    ...(owner && { undoneBy: owner.name }),
  };
}

/** If a name is unknown, nothing is written. A failure stops no other write. */
export async function mute(call: Call<MuteOptions>, which: Subjects): Promise<MuteResult> {
  const { forSeconds = 0, until } = call.options;
  if ((call.options.forSeconds === undefined) === (until === undefined))
    throw invalidOptions('specify either `forSeconds` or `until`');
  checkSubjects(call, which);
  const isSelected = 'all' in which;
  const [only, second] = isSelected ? [which.kind] : which;
  const options = { ...call.options, schedule: second === undefined ? only : undefined };
  const names = isSelected ? [] : which;
  return withAllSchedules(
    { ...call, names, options, scope: 'all', overrides: scheduleOnlyTickOptions },
    async (evaluation) => {
      const end = until ? toInstant(until) : instant(evaluation.now + forSeconds);
      if (until && end <= evaluation.now) throw invalidOptions('`until` is in the past: use a later time');
      const value = end > evaluation.now ? formatInstant(end) : null;
      const change = { value, isSelected, prepare: lazy(() => prepareStore(evaluation)) };
      const registry = { ...call.ports, forecastKinds: evaluation.forecastKinds };
      const schedules = scheduleFinder(registry, call.options, which, 'mute')(evaluation);
      const changed = await changeEach(schedules, (one) => muteOne(evaluation, one, change));
      return manyResult(evaluation, which, changed.results, changed.failures);
    },
  );
}
