/**
 * Accounts for every changed file that declares a schedule. If no build of the head produced a schedule from it, it
 * gets a trial: it is rendered only to be validated, or else named as not checked.
 */
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { isKustomizationFile } from '#source/repository/builders/kustomization-file.ts';
import {
  innermostChart,
  overlaps,
  type ScheduleTemplate,
  scheduleKindsIn,
  scheduleTemplates,
} from '#source/repository/charts/chart-templates.ts';
import { isTestData, isWithin, joinPaths } from '#source/repository/checkout.ts';
import { isFileChanged } from '#source/repository/documents.ts';
import { at } from '#source/repository/fields.ts';
import type { RenderedObject } from '#source/repository/rendered-object.ts';
import type { RenderedVersion } from '#source/repository/targets.ts';
import { valuePathsIn } from '#source/repository/text-search.ts';
import { findUnlistedFiles, mayBeManifest } from '#source/repository/unlisted.ts';
import { type ChangedValues, changedValuesIn, findUnusedValues } from './changed-values.ts';
import { tryTemplate } from './chart-trial.ts';
import { findDuplicateKeys } from './duplicate-keys.ts';
import { tryManifest } from './manifest-trial.ts';
import { isScheduleObject, notChecked, type Trial, type Versions } from './trial.ts';

/** Limits the renders for one change, separately for templates and manifests. */
const MAX_TRIALS = 40;
const TOO_MANY = `the change has more than ${MAX_TRIALS} such files`;

export interface ChangedFiles {
  readonly trials: readonly Trial[];
  /** The mistakes that only the files or the raw output show. */
  readonly problems: readonly Diagnostic[];
  readonly isChanged: (file: string) => boolean;
}

function schedulesOf(version: RenderedVersion): readonly RenderedObject[] {
  return version.roots.flatMap(({ manifests }) => manifests.filter((one) => isScheduleObject(one, version)));
}

/** An object that kustomize or a dependency renders has no template as its file, so any input may be its source. */
function textsFrom(file: string, schedules: readonly RenderedObject[]): readonly string[] {
  return schedules
    .filter(({ document, inputs }) =>
      document.file?.includes('templates/') ? document.file === file : inputs.has(file),
    )
    .map(({ document }) => document.text);
}

/** The templates with a schedule that the change edits, also through a named template or a value that they read. */
function affectedTemplates(
  changed: readonly string[],
  values: readonly ChangedValues[],
  [base, { context }]: Versions,
): readonly ScheduleTemplate[] {
  const edited = changed.flatMap((file) => {
    const chart = innermostChart(file, context.checkout);
    return chart !== undefined && isWithin(joinPaths(chart, 'templates'), file) ? chart : [];
  });
  return [...new Set([...edited, ...values.map(({ chart }) => chart)])].flatMap((chart) => {
    const old = new Map(scheduleTemplates(chart, base.context).map(({ file, text }) => [file, text]));
    const paths = values
      .flatMap((one) => (one.chart === chart ? one.leaves : []))
      .map(({ path }) => path.join('.'));
    return scheduleTemplates(chart, context).filter(
      ({ file, text }) =>
        old.get(file) !== text ||
        valuePathsIn(text).some((read) => paths.some((path) => overlaps(read, path))),
    );
  });
}

/** Whether the change breaks a build that reads the file. That is an error already. */
function isInFailedBuild(file: string, { roots }: RenderedVersion): boolean {
  return roots.some(
    ({ mayLackValues, unresolvedRenders }) =>
      !mayLackValues &&
      unresolvedRenders.some(
        ({ reason, content }) => reason === 'build-failed' && at(content, file) !== undefined,
      ),
  );
}

/** @param isScoped the user named the entry points, so the files that they do not read are left out */
export async function accountForChangedFiles(versions: Versions, isScoped: boolean): Promise<ChangedFiles> {
  const [base, head] = versions;
  const { checkout, workspace, isExcluded } = head.context;
  const isChanged = (file: string): boolean => isFileChanged(file, workspace);
  const isUsed = (file: string): boolean => head.roots.some(({ used }) => used.has(file));
  const isRelevant = (file: string): boolean =>
    !checkout.isLink(file) && !isExcluded(file) && (isUsed(file) || !(isScoped || isTestData(file)));
  const mayMatter = (file: string): boolean => mayBeManifest(file) || file.includes('templates/');
  const changed = checkout.files.filter((file) => mayMatter(file) && isChanged(file) && isRelevant(file));
  const [before, after] = [schedulesOf(base), schedulesOf(head)];

  const needsTrial = ({ file, text }: ScheduleTemplate): boolean => {
    if (!isRelevant(file) || isInFailedBuild(file, head)) return false;
    const [old, fresh] = [textsFrom(file, before), textsFrom(file, after)];
    if (old.length + fresh.length === 0) return true;
    // The edit may be in a second schedule that is off.
    return isChanged(file) && old.join() === fresh.join() && scheduleKindsIn(text, head.context).length > 1;
  };
  const values = changed.flatMap((file) => changedValuesIn(file, versions) ?? []);
  const templates = affectedTemplates(changed, values, versions).filter(needsTrial);
  const manifests = changed
    .filter((file) => !isUsed(file) && mayBeManifest(file) && !/(?:^|\/)\./.test(file))
    .filter((file) => innermostChart(file, checkout) === undefined || !file.includes('templates/'))
    .filter(
      (file) => isKustomizationFile(file) || scheduleKindsIn(checkout.text(file), head.context).length > 0,
    );

  const results = await Promise.all([
    ...templates.map((one, index) =>
      index < MAX_TRIALS ? tryTemplate(one, versions) : notChecked(one.file, TOO_MANY, versions),
    ),
    ...manifests.map((file, index) => {
      if (index < MAX_TRIALS) return tryManifest(file, versions);
      return isKustomizationFile(file) ? undefined : notChecked(file, TOO_MANY, versions);
    }),
  ]);
  const trials = results.filter((one) => one !== undefined);
  const withSchedules = new Set(trials.flatMap(({ path, after }) => (after.length > 0 ? path : [])));
  const problems = [
    ...findUnlistedFiles(base, head, withSchedules),
    ...values.flatMap((one) => findUnusedValues(one, versions)),
    ...findDuplicateKeys(before, after, head),
    ...trials.flatMap((one) => one.problems),
  ];
  return { trials, problems: distinctBy(problems, ({ place, what }) => `${place?.file} ${what}`), isChanged };
}
