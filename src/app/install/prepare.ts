/** Computes the next revision of the release, and rejects wrong values. It writes nothing. */

import type { OpenedStore, Ports } from '#app/ports.ts';
import { invalidOptions, type Notice } from '#app/result.ts';
import { VERSION } from '#app/version.ts';
import { withoutUrlPaths } from '#core/mask/known-secrets.ts';
import type { JsonObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { DIALECTS } from '#core/slot/dialect.ts';
import { compileTiming } from '#core/slot/timing.ts';
import { issueFinding } from '#kubernetes/api/issue.ts';
import { checkJobTemplate } from '#kubernetes/api/job-template.ts';
import { BUILT_CHART, type ProgramArchive, packProgram } from '#source/program-archive.ts';
import { type ChatChanges, compareChats } from './chats.ts';
import { hasForeignBackupApi } from './cluster.ts';
import type { ClusterChoice } from './commands.ts';
import { type Helm, helmError, RELEASE } from './helm.ts';
import { type Manifest, readManifest, requiredNamespacesOf, workloadNamespacesOf } from './manifest.ts';
import { assertNamespacesExist, dropDeletedNamespaces } from './namespaces.ts';
import { hasWorked, type Release } from './release.ts';
import { type ReleaseSummary, summarize } from './summary.ts';
import { assertImageIsChosen, firstValues, nextValues, type ValueFlags } from './values.ts';

/** The chart's schema requires at least this, even without a stored program. */
const MIN_PROGRAM_PARTS = 1;

export interface InstallSession {
  readonly ports: Ports;
  readonly store: OpenedStore;
  readonly helm: Helm;
  readonly cluster: ClusterChoice;
  /** Undefined for a first installation. */
  readonly earlier: Release | undefined;
}

export interface NextRevision {
  /** Helm's standard input. */
  readonly values: JsonObject;
  readonly args: readonly string[];
  /** The program to store in ConfigMaps. Undefined if the ticks run the user's own image. */
  readonly program: ProgramArchive | undefined;
  /** The summaries of the release before and after the change. */
  readonly before: ReleaseSummary | undefined;
  readonly after: ReleaseSummary;
  readonly chats: ChatChanges;
  readonly manifest: string;
  readonly warnings: readonly Notice[];
}

/**
 * Helm's arguments for the stored program. As `--set`, they override the old program in a `--values` file that `helm
 * get values` has written.
 */
export function programArguments(program: ProgramArchive | undefined): readonly string[] {
  const partCount = program?.parts.length ?? MIN_PROGRAM_PARTS;
  return [
    `--set-string=program.version=${VERSION}`,
    `--set-string=program.sha256=${program?.sha256 ?? ''}`,
    `--set=program.parts=${partCount}`,
  ];
}

/**
 * Summarizes the manifest. It throws for the mistakes that the chart's schema lets through, but that the API server or
 * every tick would reject.
 */
export function checkedSummary(ports: Ports, manifest: Manifest): ReleaseSummary {
  const { cronJob, errors = [] } = manifest.ticks ?? {};
  const issues = checkJobTemplate(memberAt(cronJob?.spec, 'jobTemplate') ?? {}, ['spec', 'jobTemplate'], {});
  const ofCronJob = issues.map(issueFinding).filter(({ severity }) => severity === 'error');
  const problems = [...errors, ...ofCronJob].map(({ what }) => withoutUrlPaths(what));
  const summary = summarize(ports, manifest);
  if (summary !== undefined && problems.length === 0) return summary;
  const installation = manifest.ticks?.installation;
  const reason = installation && 'problem' in installation ? [withoutUrlPaths(installation.problem)] : [];
  throw invalidOptions(
    'nothing was changed: no tick could run with these values',
    problems.length > 0 ? problems : reason,
  );
}

export function assertSummaryScheduleIsValid({ weeklySummary: expression }: ReleaseSummary): void {
  if (expression === null) return;
  const compiled = compileTiming({ expression, dialect: DIALECTS.kubernetes, zone: 'UTC' });
  if (!compiled.ok)
    throw invalidOptions(`nothing was changed: notifications.summary is invalid: ${compiled.problem.what}`);
}

/** Whether the change newly lets the release run pods in every namespace of the cluster. */
function widensToAllNamespaces({ before, after }: NextRevision): boolean {
  return after.runsPodsIn === 'all' && before?.runsPodsIn !== 'all';
}

/** Backups run in pods, so `--bucket` without `--jobs-in` would permit pods everywhere. */
function assertBucketHasNamespace({ bucket }: ValueFlags, next: NextRevision): void {
  if (bucket !== undefined && widensToAllNamespaces(next))
    throw invalidOptions('--bucket needs the namespace of your databases; add --jobs-in NAMESPACE');
}

/** Helm applies `--set` last, so `--jobs-in shop --set 'workloadNamespaces={ledger}'` would lose `shop`. */
function assertJobsInIsPermitted({ jobsIn }: ValueFlags, { runsPodsIn }: ReleaseSummary): void {
  if (runsPodsIn === null || runsPodsIn === 'all') return;
  const lost = jobsIn.find((name) => !runsPodsIn.includes(name));
  if (lost !== undefined)
    throw invalidOptions(
      `--set or --values replaces a list that --jobs-in extends; permit Jobs in ${lost} there`,
    );
}

/**
 * `--jobs-in` is meant to limit Jobs to some namespaces, which `--set workloadNamespaces=null` would undo. Only a release
 * that has already permitted all namespaces may keep its empty list.
 */
function assertJobsInKeepsLimit(next: NextRevision, earlier: Manifest | undefined, manifest: Manifest): void {
  const wasListed = earlier !== undefined && workloadNamespacesOf(earlier).length > 0;
  // A release that watches only `shop` and `ledger`, and loses its list [shop], gains `ledger` but not all namespaces.
  const losesList = wasListed && workloadNamespacesOf(manifest).length === 0;
  // A first installation has no list to lose, but can widen to all namespaces.
  if (!losesList && !widensToAllNamespaces(next)) return;
  throw invalidOptions(
    'nothing was changed: --jobs-in would leave workloadNamespaces empty, which permits all namespaces; do not empty a list of namespaces with --set or --values, but list those that stay',
  );
}

export async function prepareRevision(session: InstallSession, flags: ValueFlags): Promise<NextRevision> {
  const { ports, store, helm, earlier } = session;
  if (earlier) assertImageIsChosen(earlier.values, earlier.version, flags);
  const startingValues = earlier?.values ?? firstValues(await hasForeignBackupApi(store));
  const wanted = nextValues(startingValues, flags);
  const { values, warnings } = await dropDeletedNamespaces(session, wanted, flags);
  // The chart needs the program's checksum to render, and only the rendering shows whether the ticks use the program.
  const packed = packProgram();
  const template = ['template', RELEASE, BUILT_CHART, ...flags.given.args, ...programArguments(packed)];
  const rendering = await helm.attempt(template, values);
  if (!rendering.ok) throw helmError('InvalidOptions', 'nothing was changed', rendering.problem);

  const manifest = await readManifest(ports, rendering.output);
  const after = checkedSummary(ports, manifest);
  const earlierManifest = earlier && (await readManifest(ports, earlier.manifest));
  const before = earlierManifest && summarize(ports, earlierManifest);
  // A failed first installation has tested no chat.
  const workingManifest = earlier && hasWorked(earlier) ? earlierManifest : undefined;
  const chats = compareChats(workingManifest, manifest);
  const program = after.storedProgram ? packed : undefined;
  const next = {
    values,
    args: [...flags.given.args, ...programArguments(program)],
    program,
    before,
    after,
    chats,
    manifest: rendering.output,
    warnings,
  };
  assertSummaryScheduleIsValid(after);
  if (flags.jobsIn.length > 0) assertJobsInKeepsLimit(next, earlierManifest, manifest);
  assertBucketHasNamespace(flags, next);
  assertJobsInIsPermitted(flags, after);
  await assertNamespacesExist(session, requiredNamespacesOf(manifest));
  return next;
}
