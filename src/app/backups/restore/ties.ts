/** Decides which of the selected Plans form one application, and which of them keep the others from being restored. */

import { knownBackupsOf } from '#backups/api/plan-backups.ts';
import { planSettings } from '#backups/api/plan-settings.ts';
import { type Application, applicationIn } from '#backups/api/reference.ts';
import { PLAN } from '#backups/api/resources.ts';
import { STOP_ANNOTATION } from '#backups/api/stop-annotation.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { hasUnrelatedContents, twinsOf } from '#backups/restore/twin-plans.ts';
import type { Referents } from '#core/model/referents.ts';
import { sameValue } from '#core/object/canonical.ts';
import { connectedGroups } from '#core/object/connected.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { RestoreRow } from './document.ts';

/** What a Plan says about the data that it backs up. */
export interface Ties {
  /** Undefined without a Plan. */
  readonly application: Application | undefined;
  /** The workloads that the Plan and its twins name in `minutehand.dev/stop`. Undefined if none has the annotation. */
  readonly writers: readonly Application[] | undefined;
  /** Why the annotation is invalid. */
  readonly problem?: string | undefined;
  /** The other Plans that back up the same data. */
  readonly twins: readonly string[];
}

/** Plans with the same parameters can still have classes for different data, which only their Backups show. */
function plansWithSameData(plan: KubeObject, referents: Referents): readonly KubeObject[] {
  const sample = ({ metadata }: KubeObject): KubeObject | undefined =>
    knownBackupsOf(referents, metadata.namespace ?? '', metadata.name).at(-1);
  return twinsOf(plan, referents).filter((twin) => {
    const [own, other] = [sample(plan), sample(twin)];
    return own && other && !hasUnrelatedContents(restorePointOf(own), restorePointOf(other));
  });
}

export function tiesOf(namespace: string, name: string | undefined, referents: Referents): Ties {
  const found = referents.find(PLAN, namespace, name ?? '');
  if (found.state !== 'found') return { application: undefined, writers: undefined, twins: [] };
  const twins = plansWithSameData(found.object, referents);
  const settings = [found.object, ...twins].map((one) => planSettings(one, {}));
  const invalid = settings[0]?.findings.find(({ path }) => path.at(-1) === STOP_ANNOTATION);
  return {
    application: applicationIn(found.object),
    writers: settings.some(({ stop }) => stop) ? settings.flatMap(({ stop = [] }) => stop) : undefined,
    problem: invalid && `${invalid.what}; ${invalid.fix}`,
    twins: twins.map(({ metadata }) => metadata.name),
  };
}

/** One Plan's share of an application. */
export interface Part {
  readonly row: RestoreRow;
  readonly ties: Ties;
  /** Its target, and the workloads that it stops. Parts that share one of these belong together. */
  readonly links: readonly Application[];
  /** The RestoreJob of an earlier command. */
  readonly running?: KubeObject | undefined;
}

/** A survivor, or a hosted database that `--lost` leaves alone, may serve several applications without joining them. */
function takesPart({ row, running }: Part): boolean {
  return running !== undefined || (row.state !== 'skipped' && !row.hasSurvived);
}

function belongTogether(a: Part, b: Part): boolean {
  if (a.row.namespace !== b.row.namespace || !takesPart(a) || !takesPart(b)) return false;
  return a.links.some((one) => b.links.some((other) => sameValue(one, other)));
}

export function applicationsOf<P extends Part>(parts: readonly P[]): readonly (readonly P[])[] {
  return connectedGroups(parts, belongTogether);
}

function isAmiss({ state, hasSurvived, outcome, isUnfinished }: RestoreRow): boolean {
  switch (state) {
    case 'undecided':
      return true;
    case 'refused':
      return !hasSurvived;
    case 'failed':
      return outcome !== 'restored';
    case 'created':
      return isUnfinished === true;
    case 'planned':
    case 'skipped':
    case 'succeeded':
      return false;
  }
}

const lacksBackup = ({ state, backup, unconfirmed }: RestoreRow): boolean =>
  state === 'refused' && backup === null && unconfirmed === undefined;

/** Copies of the same data count once, so a Plan without a usable Backup leaves its application to its twin. */
export function withoutSpareCopies<P extends Part>(all: readonly P[]): readonly P[] {
  const hasTwin = ({ row, ties }: Part): boolean =>
    all.some(
      ({ row: other }) =>
        other.namespace === row.namespace && ties.twins.includes(other.plan ?? '') && !lacksBackup(other),
    );
  return all.map((part) => (lacksBackup(part.row) && hasTwin(part) ? { ...part, links: [] } : part));
}

/** Maps each part to the first part of its application that is neither restored nor on its way, if there is one. */
export function blockersOf<P extends Part>(all: readonly P[]): ReadonlyMap<P, P> {
  return new Map(
    applicationsOf(all).flatMap((parts) => {
      const blocker = parts.find((one) => isAmiss(one.row) && !one.row.heldBy);
      return blocker ? parts.map((one) => [one, blocker] as const) : [];
    }),
  );
}
