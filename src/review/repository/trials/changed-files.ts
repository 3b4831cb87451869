/**
 * Accounts for every changed file that declares a schedule. If no build of the head produced a schedule from it, it
 * gets a trial: it is rendered only to be validated, or else named as not checked.
 */

import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { JsonLeaf } from '#core/model/unresolved.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { fieldAt, scalarTextAt } from '#core/object/value-at.ts';
import { isKustomizationFile } from '#review/repository/builders/kustomization-file.ts';
import {
  innermostChart,
  isPartial,
  overlaps,
  type ScheduleTemplate,
  scheduleKindsIn,
  scheduleTemplates,
} from '#review/repository/charts/chart-templates.ts';
import { isTestData, isWithin, joinPaths } from '#review/repository/files/checkout.ts';
import { definedTemplates, hasScheduleField, valuePathsIn } from '#review/repository/files/text-search.ts';
import type { RenderedVersion } from '#review/repository/targets/targets.ts';
import { findUnlistedFiles, mayBeManifest } from '#review/repository/unrendered/unlisted.ts';
import { isFileChanged } from '#review/repository/walk/documents.ts';
import type { RenderedObject } from '#review/repository/walk/rendered-object.ts';
import type { UnresolvedRender } from '#review/repository/walk/unresolved-render.ts';
import { parseIfYaml } from '#source/comparable.ts';
import { type ChangedValues, changedValuesIn, findUnusedValues } from './changed-values.ts';
import { tryTemplate } from './chart-trial.ts';
import { findDuplicateKeys } from './duplicate-keys.ts';
import { tryManifest } from './manifest-trial.ts';
import { isScheduleObject, notChecked, schedulesOf, type Trial, type Versions } from './trial.ts';

/** Limits the renders for one change, separately for templates and manifests. */
const MAX_TRIALS = 40;
const TOO_MANY = `the change has more than ${MAX_TRIALS} such files`;

export interface ChangedFiles {
  readonly trials: readonly Trial[];
  /** The mistakes that only the files or the raw output show. */
  readonly problems: readonly Diagnostic[];
  readonly isChanged: (file: string) => boolean;
  /** The changed values files of the charts that have a schedule, as reports show them. */
  readonly scheduleValues?: readonly string[];
}

/** The rendered objects that may come from a template. Those of kustomize or of a dependency do not name it. */
function textsFrom({ chart, file }: ScheduleTemplate, version: RenderedVersion): readonly string[] {
  const name = scalarTextAt(
    parseIfYaml(version.context.checkout.text(joinPaths(chart, 'Chart.yaml'))),
    'name',
  );
  const comesFromFile = (object: RenderedObject): boolean => {
    const { document, inputs } = object;
    if (!inputs.has(file)) return false;
    const isSchedule = isScheduleObject(object, version);
    if (!isSchedule && !hasScheduleField(document.text)) return false;
    if (document.file?.includes('templates/')) return document.file === file;
    return document.part === undefined || document.part === name;
  };
  return version.roots
    .filter(({ used }) => used.has(file))
    .flatMap(({ manifests }) => manifests.filter(comesFromFile))
    .map(({ document }) => document.text);
}

/** A file of named templates declares a schedule that nothing renders, as in a library without users here. */
function isUncalled(file: string, templates: readonly ScheduleTemplate[], head: RenderedVersion): boolean {
  const text = head.context.checkout.text(file);
  const declaring = definedTemplates(text).filter(
    ([, body]) => scheduleKindsIn(body, head.context).length > 0,
  );
  if (!isPartial(file) || declaring.length === 0) return false;
  const isCalled = templates.some((one) => declaring.some(([, body]) => one.text.includes(body)));
  return !isCalled && !schedulesOf(head).some(({ inputs }) => inputs.has(file));
}

/** The values files in which the change edits a value that the template reads. */
function editedValuesOf(
  { chart, text }: ScheduleTemplate,
  values: readonly ChangedValues[],
): readonly string[] {
  const read = valuePathsIn(text);
  const isRead = ({ path }: JsonLeaf): boolean => read.some((one) => overlaps(one, path.join('.')));
  return values.filter((one) => one.chart === chart && one.leaves.some(isRead)).map(({ file }) => file);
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
    return scheduleTemplates(chart, context).filter(
      (one) => old.get(one.file) !== one.text || editedValuesOf(one, values).length > 0,
    );
  });
}

/** Includes the Chart.yaml, under which a chart that is not rendered is listed. */
function valuesOfSchedule(
  file: string,
  values: readonly ChangedValues[],
  { context }: RenderedVersion,
): readonly string[] {
  if (file.includes('templates/') || !/\.ya?ml$/.test(file) || file.endsWith('Chart.yaml')) return [];
  const chart = values.find((one) => one.file === file)?.chart ?? innermostChart(file, context.checkout);
  if (chart === undefined || scheduleTemplates(chart, context).length === 0) return [];
  return [file, joinPaths(chart, 'Chart.yaml')];
}

function failedBuilds({ roots }: RenderedVersion): readonly UnresolvedRender[] {
  return roots
    .flatMap(({ mayLackValues, unresolvedRenders }) => (mayLackValues ? [] : unresolvedRenders))
    .filter(({ reason }) => reason === 'build-failed');
}

/** Whether a build that reads the file fails, and if so, whether it failed in the same way before the change. */
function failureAround(file: string, [base, head]: Versions): 'new' | 'old' | undefined {
  const failures = failedBuilds(head).filter(({ content }) => fieldAt(content, file) !== undefined);
  if (failures.length === 0) return undefined;
  const known = failedBuilds(base);
  const isOld = failures.every(({ id, message }) =>
    known.some((one) => one.id === id && one.message === message),
  );
  return isOld ? 'old' : 'new';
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

  const needsTrial = (template: ScheduleTemplate): boolean => {
    const { file, text } = template;
    // A build that the change breaks is an error already.
    if (!isRelevant(file) || failureAround(file, versions) === 'new') return false;
    const [old, fresh] = [textsFrom(template, base), textsFrom(template, head)];
    if (old.length + fresh.length === 0) return true;
    // The edit may be in a second schedule that is off.
    return isChanged(file) && old.join() === fresh.join() && scheduleKindsIn(text, head.context).length > 1;
  };
  const values = changed.flatMap((file) => changedValuesIn(file, versions) ?? []);
  const affected = affectedTemplates(changed, values, versions);
  const templates = affected.filter(needsTrial);
  const isHiddenByOldFailure = (file: string): boolean =>
    !isKustomizationFile(file) &&
    failureAround(file, versions) === 'old' &&
    !schedulesOf(head).some(({ document }) => document.file === file);
  const manifests = changed
    .filter((file) => !isUsed(file) || isHiddenByOldFailure(file))
    .filter((file) => mayBeManifest(file) && !/(?:^|\/)\./.test(file))
    .filter((file) => innermostChart(file, checkout) === undefined || !file.includes('templates/'))
    .filter(
      (file) => isKustomizationFile(file) || scheduleKindsIn(checkout.text(file), head.context).length > 0,
    );

  const results = await Promise.all([
    ...templates.map((one, index) =>
      index < MAX_TRIALS
        ? tryTemplate(one, editedValuesOf(one, values), versions)
        : notChecked(one.file, TOO_MANY, versions),
    ),
    ...manifests.map((file, index) => {
      if (index < MAX_TRIALS) return tryManifest(file, versions);
      return isKustomizationFile(file) ? undefined : notChecked(file, TOO_MANY, versions);
    }),
  ]);
  const uncalled = changed
    .filter((file) => file.includes('templates/') && isUncalled(file, affected, head))
    .map((file) => notChecked(file, 'no template that was rendered calls it', versions));
  const trials = [...results.filter((one) => one !== undefined), ...uncalled];
  const withSchedules = new Set(trials.flatMap(({ path, after }) => (after.length > 0 ? path : [])));
  const problems = [
    ...findUnlistedFiles(base, head, withSchedules),
    ...values.flatMap((one) => findUnusedValues(one, versions)),
    ...findDuplicateKeys(schedulesOf(base), schedulesOf(head), head),
    ...trials.flatMap((one) => one.problems),
  ];
  return {
    trials,
    problems: distinctBy(problems, ({ place, what }) => `${place?.file} ${what}`),
    isChanged,
    scheduleValues: changed.flatMap((file) => valuesOfSchedule(file, values, head)).map(head.shown),
  };
}
