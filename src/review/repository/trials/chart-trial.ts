/** Renders one template of a chart with the switches that guard it turned on. */

import type { Diagnostic } from '#core/model/diagnostic.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { objectAt } from '#core/object/value-at.ts';
import { guessedEntry } from '#review/repository/charts/chart-entries.ts';
import { innermostChart, type ScheduleTemplate } from '#review/repository/charts/chart-templates.ts';
import { findSwitches } from '#review/repository/charts/switches.ts';
import { environmentsOf } from '#review/repository/charts/values-files.ts';
import { deepMerge } from '#review/repository/fields/copies.ts';
import { joinPaths } from '#review/repository/files/checkout.ts';
import { formerPath } from '#review/repository/files/moved-files.ts';
import { schedulePositions } from '#review/repository/files/text-search.ts';
import type { RenderedVersion } from '#review/repository/targets/targets.ts';
import { isFileChanged } from '#review/repository/walk/documents.ts';
import { parseIfYaml } from '#source/comparable.ts';
import { findDuplicateKeys } from './duplicate-keys.ts';
import {
  type Attempt,
  attempt,
  NO_ATTEMPT,
  notChecked,
  type Trial,
  toSourced,
  type Versions,
} from './trial.ts';

const MAX_ENVIRONMENTS = 4;

interface ChartAttempt extends Attempt {
  readonly values: readonly string[];
  readonly set: readonly string[];
}

async function attemptWith(
  { chart, file }: ScheduleTemplate,
  files: readonly string[],
  version: RenderedVersion,
): Promise<ChartAttempt> {
  const { checkout, workspace } = version.context;
  const values = files.filter(checkout.has);
  if (!checkout.has(file)) return { ...NO_ATTEMPT, values, set: [] };
  const merged = [joinPaths(chart, 'values.yaml'), ...values]
    .map((one) => objectAt(parseIfYaml(checkout.text(one))))
    .reduce(deepMerge);
  const kinds = workspace.scheduleTypes.map(({ kind }) => kind);
  const text = checkout.text(file);
  const set = findSwitches(text, schedulePositions(text, kinds), merged);
  const { render } = guessedEntry({ path: chart, values, set }, version.context, file);
  return { ...(await attempt(render, version)), values, set };
}

/** The template, its chart or its values may have moved. */
function attemptInBase(
  template: ScheduleTemplate,
  files: readonly string[],
  base: RenderedVersion,
): Promise<ChartAttempt> {
  const inBase = (file: string): string => formerPath(file, base.context.workspace);
  const file = inBase(template.file);
  const chart = innermostChart(file, base.context.checkout) ?? template.chart;
  return attemptWith({ ...template, chart, file }, files.map(inBase), base);
}

/**
 * A changed environment comes first. Next is an edited values file without the files above it, because those can
 * depend on values from outside the repository. The defaults follow.
 */
function environmentsToTry(
  chart: string,
  edited: readonly string[],
  { context }: RenderedVersion,
): readonly (readonly string[])[] {
  const { changed = [], others = [] } = Object.groupBy(environmentsOf(chart, context), (files) =>
    files.some((file) => isFileChanged(file, context.workspace)) ? 'changed' : 'others',
  );
  const affected = changed.filter((files) => files.some((file) => edited.includes(file)));
  const [first = []] = [...affected, ...changed];
  const upToEdit = first.slice(0, first.findIndex((file) => edited.includes(file)) + 1);
  return distinctBy([first, upToEdit, [], ...others], (files) => files.join()).slice(0, MAX_ENVIRONMENTS);
}

/** Helm's messages for a template that is malformed, as opposed to one that lacks a value. */
const MALFORMED = /\bparse error at\b|\bYAML parse error\b/;

async function failedTrial(
  template: ScheduleTemplate,
  reported: ChartAttempt,
  versions: Versions,
): Promise<Trial> {
  const { failure, values, set } = reported;
  if (failure === undefined)
    return notChecked(template.file, 'the values here render no schedule of a known kind', versions);
  const trial = notChecked(template.file, failure.message, versions);
  if (failure.reason !== 'build-failed' || !MALFORMED.test(failure.message)) return trial;
  const old = await attemptInBase(template, values, versions[0]);
  if (old.failure !== undefined) return trial;
  const inputs = [...values, ...set];
  const what = inputs.length > 0 ? `with ${inputs.join(', ')}, ${failure.message}` : failure.message;
  const problem: Diagnostic = { code: 'BuildFailed', severity: 'error', place: trial.place, what };
  return { ...trial, problems: [problem] };
}

/** @param edited the values files in which the change edits a value that the template reads */
export async function tryTemplate(
  template: ScheduleTemplate,
  edited: readonly string[],
  versions: Versions,
): Promise<Trial> {
  const [base, head] = versions;
  const { chart, file } = template;
  const environments = environmentsToTry(chart, edited, head);
  const related = [chart, ...environmentsOf(chart, head.context).flat()].map(head.shown);
  const attempts: ChartAttempt[] = [];
  for (const files of environments) {
    const fresh = await attemptWith(template, files, head);
    attempts.push(fresh);
    const after = toSourced(fresh, file, head);
    if (after.length === 0) continue;
    const old = await attemptInBase(template, files, base);
    const inputs = [...fresh.values, ...fresh.set].join(', ') || 'its default values';
    return {
      path: file,
      place: after[0]?.placeOf?.([]) ?? { file: head.shown(file), line: 1, column: 1 },
      message: `its schedule was rendered with ${inputs} and validated, but does not count as deployed`,
      before: toSourced(old, file, base),
      after,
      related,
      problems: findDuplicateKeys(old.schedules, fresh.schedules, head),
    };
  }
  // A later attempt counts only if it has the edit, and the earlier ones rendered nothing.
  const failed = attempts.find(({ failure }) => failure !== undefined);
  const hasEdit = failed?.values.some((one) => edited.includes(one));
  const reported = (hasEdit ? failed : attempts[0]) ?? { ...NO_ATTEMPT, values: [], set: [] };
  return { ...(await failedTrial(template, reported, versions)), related };
}
