/** Finds the values of charts that a change edits. */

import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type JsonLeaf, leavesOf } from '#core/model/unresolved.ts';
import type { Json } from '#core/object/object.ts';
import { fieldAt, objectAt } from '#core/object/value-at.ts';
import { looksLikeCron } from '#core/text/cron-pattern.ts';
import {
  innermostChart,
  type ScheduleTemplate,
  valueReader,
} from '#review/repository/charts/chart-templates.ts';
import { ownerOfValues, templatesOf } from '#review/repository/charts/values-files.ts';
import { joinPaths } from '#review/repository/files/checkout.ts';
import { formerPath } from '#review/repository/files/moved-files.ts';
import { createSourceLocator } from '#review/repository/files/source-locator.ts';
import { actionsIn, namesIn, topLevelKeys, withoutComments } from '#review/repository/files/text-search.ts';
import { parseIfYaml } from '#source/comparable.ts';
import type { Versions } from './trial.ts';

export interface ChangedValues {
  readonly chart: string;
  readonly file: string;
  /** The values that are new or different. */
  readonly leaves: readonly JsonLeaf[];
}

function formerValues(file: string, { context }: Versions[0]): Json {
  return parseIfYaml(context.checkout.text(formerPath(file, context.workspace)));
}

/** Undefined unless the file holds values of a chart in the repository. */
export function changedValuesIn(file: string, [base, head]: Versions): ChangedValues | undefined {
  const { checkout } = head.context;
  if (!/\.ya?ml$/.test(file) || topLevelKeys(checkout.text(file)).includes('apiVersion')) return undefined;
  const around = innermostChart(file, checkout);
  const isDefaults = around !== undefined && file === joinPaths(around, 'values.yaml');
  const chart = isDefaults ? around : ownerOfValues(file, head.context);
  if (chart === undefined) return undefined;
  const old = formerValues(file, base);
  const leaves = leavesOf(objectAt(parseIfYaml(checkout.text(file)))).filter(
    ({ path, value }) => (fieldAt(old, ...path) ?? null) !== value,
  );
  return { chart, file, leaves };
}

/** The cron expressions under new keys that no template of the chart reads. */
export function findUnusedValues(
  { chart, file, leaves }: ChangedValues,
  [base, head]: Versions,
): readonly Diagnostic[] {
  const { checkout } = head.context;
  const text = checkout.text(file);
  const crons = leaves.filter(({ value }) => looksLikeCron(value));
  // Outside the chart, the file may be meant for another one. An anchor can pass a value on to another key.
  if (crons.length === 0 || innermostChart(file, checkout) !== chart || /\s&\w/.test(withoutComments(text)))
    return [];
  const old = formerValues(file, base);
  const mayRead = valueReader(chart, `${checkout.text(joinPaths(chart, 'values.yaml'))}\n${text}`, checkout);
  const locator = createSourceLocator(checkout);
  return crons
    .filter(({ path }) => fieldAt(old, ...path) === undefined && !mayRead(path.join('.')))
    .map(({ path, label }) => ({
      code: 'UnusedValue',
      severity: 'warning',
      place: { line: 1, column: 1, ...locator.inFile(file, path), file: head.shown(file) },
      what: `${label} has no effect, because no template of the chart reads it`,
      fix: 'move it under the key that the template of the schedule reads',
    }));
}

/** Whether the template makes a schedule of each entry of a map, and reads only fixed keys of the entries. */
function rangesOver(map: string, { text }: ScheduleTemplate): boolean {
  const actions = actionsIn(text).map(({ code }) => code);
  const hasComputedKey = (code: string): boolean =>
    /^range\b.*(?:\$\w+|\s\.)$/s.test(code) ||
    (/\b(?:index|get|pluck|dig)\b/.test(code) && !code.includes('.Values'));
  return (
    actions.some((code) => code.startsWith('range') && code.endsWith(`.Values.${map}`)) &&
    !actions.some(hasComputedKey)
  );
}

/** The new cron expressions at `jobs.extra.NAME.schedule`, where the template reads `jobs.NAME.schedule`. */
export function findNestedTooDeep(
  { chart, file, leaves }: ChangedValues,
  templates: readonly ScheduleTemplate[],
  [base, head]: Versions,
): readonly Diagnostic[] {
  const { checkout } = head.context;
  const crons = leaves.filter(({ path, value }) => path.length > 3 && looksLikeCron(value));
  if (crons.length === 0 || /\s&\w/.test(withoutComments(checkout.text(file)))) return [];
  const old = formerValues(file, base);
  const code = actionsIn(templatesOf(chart, checkout)).map((action) => action.code);
  const keys = new Set(namesIn(code.join(' ')).flatMap((word) => word.split('.')));
  return crons.flatMap(({ path, label }): Diagnostic | [] => {
    const map = path.slice(0, -3).join('.');
    const [extra, name, field] = path.slice(-3);
    if (typeof extra !== 'string' || typeof name !== 'string' || fieldAt(old, ...path) !== undefined)
      return [];
    if (keys.has(name) || !keys.has(String(field))) return [];
    if (!templates.some((one) => one.chart === chart && rangesOver(map, one))) return [];
    return {
      code: 'UnusedValue',
      severity: 'warning',
      place: {
        line: 1,
        column: 1,
        ...createSourceLocator(checkout).inFile(file, path),
        file: head.shown(file),
      },
      what: `${label} has no effect, because the chart reads the entries directly under ${map}`,
      fix: `move it to ${map}.${name}.${field}`,
    };
  });
}
