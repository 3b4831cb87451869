import { type StoreRef, withSession } from '#app/load/session.ts';
import type { CommonOptions, Optional } from '#app/options.ts';
import type { Ports } from '#app/ports.ts';
import { didYouMean, MinutehandError, type Notice, notice, type UseCaseResult } from '#app/result.ts';
import { APPLICATION_KIND_LABEL, APPLICATION_NAME_LABEL, PLAN_LABEL } from '#backups/provenance.ts';
import { BACKUP, PLAN } from '#backups/resources.ts';
import {
  compareRestorePoints,
  type RestorePoint,
  restorePointOf,
  toRestorePointDocument,
} from '#backups/restore-point.ts';
import { orphanWarning } from '#backups/retention.ts';
import { isError } from '#core/model/diagnostic.ts';
import { type Listing, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { labelValue } from '#core/object/label-value.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { type ApplicationRef, parseApplicationRef } from './application-ref.ts';

interface BackupFilter {
  readonly namespace: string | undefined;
  readonly application: ApplicationRef | undefined;
  readonly plan: string | undefined;
}

interface Candidate {
  readonly point: RestorePoint;
  readonly labels: Readonly<Record<string, string>>;
}

function isOfPlan({ point, labels }: Candidate, plan: string): boolean {
  return point.plan === plan || labels[PLAN_LABEL] === labelValue(plan);
}

function isSameKind(kind: string | undefined, wanted: string): boolean {
  return kind?.toLowerCase() === wanted.toLowerCase();
}

/** Labels do not include the group, so it is matched against the spec. */
function isOfApplication({ point, labels }: Candidate, { kind, group, name }: ApplicationRef): boolean {
  const { application } = point;
  if (group !== undefined && group !== application.group) return false;
  return (
    (isSameKind(application.kind, kind) && application.name === name) ||
    (isSameKind(labels[APPLICATION_KIND_LABEL], kind) && labels[APPLICATION_NAME_LABEL] === labelValue(name))
  );
}

function isInNamespace({ point }: Candidate, { namespace }: BackupFilter): boolean {
  return namespace === undefined || point.key.namespace === namespace;
}

/** Matches the spec or the labels. Labels shorten long names, and other drivers may omit them. */
function isWanted(candidate: Candidate, filter: BackupFilter): boolean {
  const { application, plan } = filter;
  return (
    isInNamespace(candidate, filter) &&
    (plan === undefined || isOfPlan(candidate, plan)) &&
    (application === undefined || isOfApplication(candidate, application))
  );
}

function candidateOf(object: KubeObject): Candidate {
  return { point: restorePointOf(object), labels: object.metadata.labels ?? {} };
}

/** Keeps the matching Backups of a page, plus one per Plan and application for "did you mean" suggestions. */
function pageFilter(filter: BackupFilter): (page: readonly KubeObject[]) => readonly KubeObject[] {
  return (page) => {
    const groups = Map.groupBy(
      page.map(candidateOf),
      ({ point }) => `${point.plan} ${point.application.name}`,
    );
    return [...groups.values()]
      .flatMap((group) => group.filter((one, index) => index === 0 || isWanted(one, filter)))
      .map(({ point }) => point.object);
  };
}

function noBackupMessage(what: string, wanted: string, known: readonly string[]): string {
  return `no Backup ${what} ${wanted}${didYouMean(wanted, known)}`;
}

/** Describes the filters that match no Backup, since they may be typos. */
function unmatchedFilters(candidates: readonly Candidate[], filter: BackupFilter): readonly string[] {
  const { namespace, application, plan } = filter;
  const near = candidates.filter((one) => isInNamespace(one, filter));
  if (namespace !== undefined && near.length === 0) {
    const spaces = candidates.map(({ point }) => point.key.namespace);
    return [noBackupMessage('found in namespace', namespace, spaces)];
  }
  const notes: string[] = [];
  if (plan !== undefined && !near.some((one) => isOfPlan(one, plan))) {
    const plans = near.flatMap(({ point }) => point.plan ?? []);
    notes.push(noBackupMessage('found for Plan', plan, plans));
  }
  if (application !== undefined && !near.some((one) => isOfApplication(one, application))) {
    const known = applicationsOf(near, application);
    notes.push(noBackupMessage('found for application', applicationText(application), known));
  }
  return notes;
}

function applicationText({ kind, group, name }: ApplicationRef): string {
  return `${kind}${group === undefined ? '' : `.${group}`}/${name}`;
}

function applicationsOf(candidates: readonly Candidate[], { group }: ApplicationRef): readonly string[] {
  return candidates.map(({ point: { application } }) =>
    applicationText({ ...application, group: group === undefined ? undefined : application.group }),
  );
}

/** Warns about Backups whose Plan was deleted. In a large cluster, ticks skip namespaces that have no Plan. */
function orphanNotices(plans: Listing, backups: readonly RestorePoint[]): readonly Notice[] {
  const { find } = referentsOf(new Map([[typeId(PLAN), plans]]));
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
  readonly backups: readonly ReturnType<typeof toRestorePointDocument>[];
}

export interface BackupsResult extends UseCaseResult<BackupsDocument> {
  readonly backups: readonly RestorePoint[];
  readonly now: Instant;
}

/** Lists Backups, newest first. */
export async function listBackups(
  ports: Ports,
  ref: StoreRef,
  options: BackupsOptions,
): Promise<BackupsResult> {
  const { namespace, plan } = options;
  const filter = { namespace, plan, application: parseApplicationRef('application', options.application) };
  const bounds = ref.kind === 'cluster' && namespace !== undefined ? { namespaces: [namespace] } : {};
  return withSession(
    { ports, ref, options },
    async ({ store, input, now, origin }): Promise<BackupsResult> => {
      const listing = await store.list(BACKUP, { ...bounds, records: 'none', reduce: pageFilter(filter) });
      const diagnostics = [...input.diagnostics, ...store.diagnostics()].filter(isError);
      if (listing.state !== 'read') {
        const reason = listing.state === 'absent' ? 'the Backup CRD is not installed' : listing.reason;
        throw new MinutehandError('Unavailable', `backups could not be read: ${reason}`, diagnostics);
      }
      const candidates = listing.objects.map(({ object }) => candidateOf(object));
      const backups = candidates
        .filter((candidate) => isWanted(candidate, filter))
        .map(({ point }) => point)
        .sort(compareRestorePoints);
      const hasGaps = Boolean(listing.incomplete?.size || listing.unreadable?.length);
      return {
        status: hasGaps || input.failedReads || diagnostics.length > 0 ? 'partial' : 'complete',
        diagnostics,
        // An unreadable Backup may be the one that the filter asks for.
        notices: [
          ...(hasGaps ? [] : unmatchedFilters(candidates, filter).map((message) => notice(message))),
          ...(origin === 'cluster' ? orphanNotices(await store.list(PLAN, bounds), backups) : []),
        ],
        backups,
        now,
        document: () => ({ formatVersion: 1, backups: backups.map(toRestorePointDocument) }),
      };
    },
  );
}
