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
import { type Manifest, namespacesOf, readManifest, workloadNamespacesOf } from './manifest.ts';
import { assertNamespacesExist, dropDeletedNamespaces } from './namespaces.ts';
import { hasWorked, type Release } from './release.ts';
import { type ReleaseSummary, summarize } from './summary.ts';
import { assertImageIsChosen, firstValues, nextValues, type ValueFlags } from './values.ts';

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
  /** Undefined with an own image. */
  readonly program: ProgramArchive | undefined;
  readonly before: ReleaseSummary | undefined;
  readonly after: ReleaseSummary;
  readonly chats: ChatChanges;
  readonly manifest: string;
  readonly warnings: readonly Notice[];
}

/** These outrank the program in a file that `helm get values` has written. */
export function programArguments(program: ProgramArchive | undefined): readonly string[] {
  return [
    `--set-string=program.version=${VERSION}`,
    `--set-string=program.sha256=${program?.sha256 ?? ''}`,
    `--set=program.parts=${program?.parts.length ?? 1}`,
  ];
}

/** Finds the mistakes that the chart's schema lets through, and that the API server or every tick would reject. */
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

function assertFlagsApply({ bucket, jobsIn }: ValueFlags, { before, after }: NextRevision): void {
  const { runsPodsIn } = after;
  if (bucket !== undefined && runsPodsIn === 'all' && before?.runsPodsIn !== 'all')
    throw invalidOptions('--bucket needs the namespace of your databases; add --jobs-in NAMESPACE');
  const lost = jobsIn.find(
    (name) => runsPodsIn !== null && runsPodsIn !== 'all' && !runsPodsIn.includes(name),
  );
  if (lost !== undefined)
    throw invalidOptions(
      `--set or --values replaces a list that --jobs-in extends; permit Jobs in ${lost} there`,
    );
}

/** Only a release that has already permitted all namespaces keeps its empty list with `--jobs-in`. */
function assertJobsInLimits(
  { before, after }: NextRevision,
  earlier: Manifest | undefined,
  next: Manifest,
): void {
  const wasListed = earlier !== undefined && workloadNamespacesOf(earlier).length > 0;
  const losesList = wasListed && workloadNamespacesOf(next).length === 0;
  const becomesAll = after.runsPodsIn === 'all' && before?.runsPodsIn !== 'all';
  if (!losesList && !becomesAll) return;
  throw invalidOptions(
    'nothing was changed: --jobs-in would leave workloadNamespaces empty, which permits all namespaces; do not empty a list of namespaces with --set or --values, but list those that stay',
  );
}

export async function prepareRevision(session: InstallSession, flags: ValueFlags): Promise<NextRevision> {
  const { ports, store, helm, earlier } = session;
  if (earlier) assertImageIsChosen(earlier.values, earlier.version, flags);
  const wanted = nextValues(earlier?.values ?? firstValues(await hasForeignBackupApi(store)), flags);
  const { values, warnings } = await dropDeletedNamespaces(session, wanted, flags);
  const packed = packProgram();
  const template = ['template', RELEASE, BUILT_CHART, ...flags.given.args, ...programArguments(packed)];
  const rendering = await helm.attempt(template, values);
  if (!rendering.ok) throw helmError('InvalidOptions', 'nothing was changed', rendering.problem);

  const manifest = await readManifest(ports, rendering.output);
  const after = checkedSummary(ports, manifest);
  const earlierManifest = earlier && (await readManifest(ports, earlier.manifest));
  const before = earlierManifest && summarize(ports, earlierManifest);
  // A failed first installation has tested no chat.
  const chats = compareChats(earlier && hasWorked(earlier) ? earlierManifest : undefined, manifest);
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
  if (flags.jobsIn.length > 0) assertJobsInLimits(next, earlierManifest, manifest);
  assertFlagsApply(flags, next);
  await assertNamespacesExist(session, namespacesOf(manifest));
  return next;
}
