/** The use case of `get backups`. */

import { type ShownBackup, toBackupDocument, withVerdicts } from '#app/health/status/backup-verdicts.ts';
import { hasGaps, listTypes, objectsIn } from '#app/session/load/list.ts';
import { type Call, withSession } from '#app/session/load/session.ts';
import type { CommonOptions, Optional } from '#app/session/options.ts';
import { didYouMean, MinutehandError, type Notice, notice, type UseCaseResult } from '#app/session/result.ts';
import { type ApplicationRef, parseApplicationRef } from '#app/tick/select/object-ref.ts';
import { APPLICATION_KIND_LABEL, APPLICATION_NAME_LABEL, PLAN_LABEL } from '#backups/api/provenance.ts';
import { BACKUP, PLAN, RESTORE_JOB } from '#backups/api/resources.ts';
import { compareRestorePoints, type RestorePoint, restorePointOf } from '#backups/restore/restore-point.ts';
import { orphanWarning } from '#backups/retention/protected-backups.ts';
import { isError } from '#core/model/diagnostic.ts';
import { typeId } from '#core/model/observed.ts';
import { type Referents, referentsOf } from '#core/model/referents.ts';
import { labelValue } from '#core/object/label-value.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';

interface BackupFilter {
  readonly namespace: string | undefined;
  readonly application: ApplicationRef | undefined;
  readonly plan: string | undefined;
}

function isOfPlan(point: RestorePoint, plan: string): boolean {
  return point.plan === plan || point.object.metadata.labels?.[PLAN_LABEL] === labelValue(plan);
}

function isSameKind(kind: string | undefined, wanted: string): boolean {
  return kind?.toLowerCase() === wanted.toLowerCase();
}

/** Labels do not include the group, so it is matched against the spec. */
function isOfApplication(point: RestorePoint, { kind, group, name }: ApplicationRef): boolean {
  const { application } = point;
  const { labels = {} } = point.object.metadata;
  if (group !== undefined && group !== application.group) return false;
  return (
    (isSameKind(application.kind, kind) && application.name === name) ||
    (isSameKind(labels[APPLICATION_KIND_LABEL], kind) && labels[APPLICATION_NAME_LABEL] === labelValue(name))
  );
}

function isInNamespace(point: RestorePoint, { namespace }: BackupFilter): boolean {
  return namespace === undefined || point.key.namespace === namespace;
}

/** Matches the spec or the labels. Labels shorten long names, and other drivers may omit them. */
function isWanted(point: RestorePoint, filter: BackupFilter): boolean {
  const { application, plan } = filter;
  return (
    isInNamespace(point, filter) &&
    (plan === undefined || isOfPlan(point, plan)) &&
    (application === undefined || isOfApplication(point, application))
  );
}

/** Keeps the matching Backups of a page, plus one per Plan and application for "did you mean" suggestions. */
function pageFilter(filter: BackupFilter): (page: readonly KubeObject[]) => readonly KubeObject[] {
  return (page) => {
    const groups = Map.groupBy(
      page.map(restorePointOf),
      ({ plan, application }) => `${plan} ${application.name}`,
    );
    return [...groups.values()]
      .flatMap((group) => group.filter((one, index) => index === 0 || isWanted(one, filter)))
      .map((point) => point.object);
  };
}

function noBackupMessage(what: string, wanted: string, known: readonly string[]): string {
  return `no Backup ${what} ${wanted}${didYouMean(wanted, known)}`;
}

/** Describes the filters that match no Backup, since they may be typos. */
function unmatchedFilters(points: readonly RestorePoint[], filter: BackupFilter): readonly string[] {
  const { namespace, application, plan } = filter;
  const near = points.filter((one) => isInNamespace(one, filter));
  if (namespace !== undefined && near.length === 0) {
    const spaces = points.map((point) => point.key.namespace);
    return [noBackupMessage('found in namespace', namespace, spaces)];
  }
  const notes: string[] = [];
  if (plan !== undefined && !near.some((one) => isOfPlan(one, plan))) {
    const plans = near.flatMap((point) => point.plan ?? []);
    notes.push(noBackupMessage('found for Plan', plan, plans));
  }
  if (application !== undefined && !near.some((one) => isOfApplication(one, application))) {
    const known = near.map(({ application: one }) =>
      applicationText({ ...one, group: application.group === undefined ? undefined : one.group }),
    );
    notes.push(noBackupMessage('found for application', applicationText(application), known));
  }
  return notes;
}

function applicationText({ kind, group, name }: ApplicationRef): string {
  return `${kind}${group === undefined ? '' : `.${group}`}/${name}`;
}

/** Warns about Backups whose Plan was deleted. In a large cluster, ticks skip namespaces that have no Plan. */
function orphanNotices({ find }: Referents, backups: readonly RestorePoint[]): readonly Notice[] {
  const orphans = backups.filter(
    ({ key, plan }) => plan && find(PLAN, key.namespace, plan).state === 'missing',
  );
  return [...Map.groupBy(orphans, ({ key, plan }) => `${key.namespace}/${plan}`).values()]
    .flatMap((group) => orphanWarning(group.map(({ object }) => object)))
    .map(([{ metadata }, { what, fix }]) => notice(`in ${metadata.namespace}, ${what}; ${fix}`, 'warning'));
}

/** `application` is `KIND/NAME` or `KIND.GROUP/NAME`; `plan` is the name of a Plan. */
export type BackupsOptions = CommonOptions & Optional<{ application: string; plan: string }>;

export interface BackupsDocument {
  readonly formatVersion: 1;
  readonly backups: readonly ReturnType<typeof toBackupDocument>[];
}

export interface BackupsResult extends UseCaseResult<BackupsDocument> {
  readonly backups: readonly ShownBackup[];
  readonly now: Instant;
}

/** Lists Backups, newest first. */
export async function listBackups(call: Call<BackupsOptions>): Promise<BackupsResult> {
  const { ref, options } = call;
  const { namespace, plan } = options;
  const filter = { namespace, plan, application: parseApplicationRef('application', options.application) };
  const bounds = ref.kind === 'cluster' && namespace !== undefined ? { namespaces: [namespace] } : {};
  return withSession<BackupsResult>(call, async ({ store, input, now, origin, settings }) => {
    const listing = await store.list(BACKUP, { ...bounds, records: 'none', reduce: pageFilter(filter) });
    const diagnostics = [...input.diagnostics, ...store.diagnostics()].filter(isError);
    if (listing.state !== 'read') {
      const reason = listing.state === 'absent' ? 'the Backup CRD is not installed' : listing.reason;
      throw new MinutehandError('Unavailable', `backups could not be read: ${reason}`, diagnostics);
    }
    const points = objectsIn(listing).map(restorePointOf);
    const wanted = points.filter((point) => isWanted(point, filter)).sort(compareRestorePoints);
    const related = await listTypes({ store }, [PLAN, RESTORE_JOB], () => bounds);
    const referents = referentsOf(new Map([...related, [typeId(BACKUP), listing]]));
    const backups = withVerdicts(wanted, { referents, settings, now });

    return {
      status: hasGaps(listing) || input.failedReads || diagnostics.length > 0 ? 'partial' : 'complete',
      diagnostics,
      // An unreadable Backup may be the one that the filter asks for.
      notices: [
        ...(hasGaps(listing) ? [] : unmatchedFilters(points, filter).map((message) => notice(message))),
        ...(origin === 'cluster' ? orphanNotices(referents, backups) : []),
      ],
      backups,
      now,
      document: () => ({ formatVersion: 1, backups: backups.map(toBackupDocument) }),
    };
  });
}
