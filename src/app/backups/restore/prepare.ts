/** Turns the selected Backups into checked restores, each with the workloads that it stops. It changes nothing. */

import { listStoppedWorkloads } from '#app/health/status/stopped-workloads.ts';
import type { Session } from '#app/session/load/session.ts';
import { notice, rejected } from '#app/session/result.ts';
import { applicationIn, referenceText } from '#backups/api/reference.ts';
import { STOP_ANNOTATION } from '#backups/api/stop-annotation.ts';
import { isAimedAt } from '#backups/restore/past-restores.ts';
import { asApplication } from '#backups/stop/workload.ts';
import type { Referents } from '#core/model/referents.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { listed } from '#core/text/plural.ts';
import { judgedSummaryOf, type RestoreRow, summaryOf } from './document.ts';
import { FilesNotReady } from './files-target.ts';
import { isLive } from './live.ts';
import { prepareRestore, type RestoreOptions } from './request.ts';
import type { Selected, Selection, Subjects } from './select.ts';
import { attempt, doubted, ended, holdBack, isPlanned, type Planned, type Restore } from './steps.ts';
import { mayStop, NO_WRITERS, ownStops, partIdentity, survey, wasStoppedFor } from './stops.ts';
import { assertMayStart } from './submit.ts';
import { applicationsOf, tiesOf, withoutSpareCopies } from './ties.ts';

interface Context {
  readonly session: Session;
  readonly options: RestoreOptions;
  readonly referents: Referents;
  /** The workloads that earlier commands have left stopped. */
  readonly stopped: readonly KubeObject[];
}

function unchecked({ session: { now }, options, referents }: Context, selected: Selected): Restore {
  const { namespace, plan = null, backup, showsLoss } = selected;
  const row: RestoreRow = {
    state: backup ? 'planned' : 'undecided',
    namespace,
    plan,
    backup: backup ? summaryOf(backup, now) : null,
    candidates: selected.candidates.map((one) => judgedSummaryOf(one, now)),
    passedOver: selected.passedOver.map((one) => judgedSummaryOf(one, now)),
    ...omitUndefined({ showsLoss, newer: selected.newer && summaryOf(selected.newer, now) }),
  };
  const ties = tiesOf(namespace, selected.plan, referents);
  const application = backup ? applicationIn(backup.object) : ties.application;
  // All parts of a command with `target` have that target.
  const links =
    options.target === undefined
      ? [application ?? [], ties.writers ?? []].flat()
      : [{ apiGroup: '', kind: '', name: options.target }];
  return { row, ties, links, stops: [] };
}

/** The annotation describes the data of the Plan's application, and so neither another application nor a copy. */
function withStops({ session, options, referents, stopped }: Context, part: Planned): Restore {
  const { request, ties, row } = part;
  const isLiveData = isAimedAt(request.job, request.backup, referents, ties.application);
  const writers = isLiveData ? ties.writers : undefined;
  const links = options.target === undefined && !isLiveData ? [request.target] : part.links;
  if (!mayStop(session, options)) {
    const names = listed((writers ?? []).map(referenceText));
    if (names)
      session.notices.push(
        notice(`this restore does not stop ${names}, which ${STOP_ANNOTATION} names`, 'warning'),
      );
    return { ...part, links };
  }
  if (isLiveData && ties.problem !== undefined) throw rejected(ties.problem);
  const own = ownStops(request, writers);
  const isCopy =
    !isAimedAt(request.job, request.backup, referents, request.target) && request.files === undefined;
  const earlier = stopped
    .filter((one) => !isCopy && wasStoppedFor(one, row.namespace, partIdentity(request, ties)))
    .map(asApplication);
  const stops = [...own, ...earlier.filter((one) => !own.some((other) => sameValue(one, other)))];
  const warnings = request.needsServer &&
    isLiveData &&
    writers === undefined &&
    stops.length === 0 && [NO_WRITERS];
  return { ...part, stops, links: [...links, ...stops], row: { ...row, ...(warnings && { warnings }) } };
}

async function checkSelection(context: Context, selected: Selected): Promise<Restore> {
  const { session, options } = context;
  const { backup, problem, skip, doubt, isPresumedLost, earlierDoubt } = selected;
  const part = unchecked(context, selected);
  if (skip)
    return { ...part, row: { ...part.row, state: 'skipped', message: skip.reason }, running: skip.running };
  if (doubt) return doubted(session, part, doubt);
  if (problem !== undefined) return ended(session, part, problem);
  if (backup === undefined) return part;
  return attempt(session, part, async () => {
    const request = await prepareRestore(session, backup, options);
    await assertMayStart(session, request, options);
    const row = { ...part.row, target: request.target, overwrites: request.overwrites };
    return withStops(context, { ...part, request, isPresumedLost, earlierDoubt, row });
  });
}

/**
 * An obstacle is only a warning if nothing is written to a cluster: a RestoreJob from Git waits for the application to
 * stop. `--lost` first finds out whether the application has survived, and then needs no stop.
 */
async function checkStops({ session }: Context, parts: readonly Restore[]): Promise<readonly Restore[]> {
  const found = await survey(session, parts[0]?.row.namespace ?? '', parts.filter(isPlanned));
  return parts.map((part) => {
    if (!isPlanned(part)) return part;
    const obstacle = found.obstacleOf(part);
    if (obstacle !== undefined && isLive(session) && !part.isPresumedLost)
      return ended(
        session,
        { ...part, error: part.request.files && new FilesNotReady('Rejected', obstacle) },
        obstacle,
      );
    if (obstacle !== undefined) session.notices.push(notice(obstacle, 'warning'));
    return { ...part, row: { ...part.row, ...found.describe(part) } };
  });
}

/** A database whose Plan names no writers may be of any application, so it waits for the files that were named with it. */
function stopWithFiles(session: Session, all: readonly Restore[]): readonly Restore[] {
  return all.map((part) => {
    const { row, request, ties } = part;
    const files = all.find(
      (one) => one.error instanceof FilesNotReady && one.row.namespace === row.namespace,
    );
    if (request === undefined || request.files || ties.writers || files === undefined) return part;
    return ended(session, part, `it is not restored without the files of ${files.row.backup?.name}`);
  });
}

export interface Prepared {
  readonly parts: readonly Restore[];
  /** The workloads of the selected Plans that earlier commands have left stopped. */
  readonly stopped: readonly KubeObject[];
}

export async function prepareParts(
  session: Session,
  { selected, referents }: Selection,
  subjects: Subjects,
  options: RestoreOptions,
): Promise<Prepared> {
  const stopped = mayStop(session, options)
    ? await listStoppedWorkloads(
        session,
        selected.map(({ namespace }) => namespace),
      )
    : [];
  const context = { session, options, referents, stopped };
  const each: Restore[] = [];
  for (const one of selected) each.push(await checkSelection(context, one));
  const checked = new Map<Restore['ties'], Restore>();
  for (const parts of applicationsOf(each))
    for (const part of await checkStops(context, parts)) checked.set(part.ties, part);
  const held = holdBack(session, withoutSpareCopies(each.map((one) => checked.get(one.ties) ?? one)));
  const isOfSelection = (workload: KubeObject): boolean =>
    held.some(
      ({ row, links }) =>
        row.namespace === workload.metadata.namespace &&
        links.some((one) => sameValue(one, asApplication(workload))),
    );
  return {
    parts: typeof subjects.plans === 'string' ? held : stopWithFiles(session, held),
    stopped: stopped.filter(isOfSelection),
  };
}
