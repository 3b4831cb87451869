/** Finds the values of charts that a change edits. */
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type JsonLeaf, leavesOf, looksLikeCron } from '#core/model/unresolved.ts';
import { parseIfYaml } from '#source/comparable.ts';
import { innermostChart, valueReader } from '#source/repository/charts/chart-templates.ts';
import { ownerOfValues } from '#source/repository/charts/values-files.ts';
import { joinPaths } from '#source/repository/checkout.ts';
import { at, mapAt } from '#source/repository/fields.ts';
import { createSourceLocator } from '#source/repository/source-locator.ts';
import { topLevelKeys, withoutComments } from '#source/repository/text-search.ts';
import type { Versions } from './trial.ts';

export interface ChangedValues {
  readonly chart: string;
  readonly file: string;
  /** The values that are new or different. */
  readonly leaves: readonly JsonLeaf[];
}

/** Undefined unless the file holds values of a chart in the repository. */
export function changedValuesIn(file: string, [base, head]: Versions): ChangedValues | undefined {
  const { checkout } = head.context;
  if (!/\.ya?ml$/.test(file) || topLevelKeys(checkout.text(file)).includes('apiVersion')) return undefined;
  const around = innermostChart(file, checkout);
  const isDefaults = around !== undefined && file === joinPaths(around, 'values.yaml');
  const chart = isDefaults ? around : ownerOfValues(file, head.context);
  if (chart === undefined) return undefined;
  const old = parseIfYaml(base.context.checkout.text(file));
  const leaves = leavesOf(mapAt(parseIfYaml(checkout.text(file)))).filter(
    ({ path, value }) => (at(old, ...path) ?? null) !== value,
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
  const old = parseIfYaml(base.context.checkout.text(file));
  const mayRead = valueReader(chart, `${checkout.text(joinPaths(chart, 'values.yaml'))}\n${text}`, checkout);
  const locator = createSourceLocator(checkout);
  return crons
    .filter(({ path }) => at(old, ...path) === undefined && !mayRead(path.join('.')))
    .map(({ path, label }) => ({
      code: 'UnusedValue',
      severity: 'warning',
      place: { line: 1, column: 1, ...locator.inFile(file, path), file: head.shown(file) },
      what: `${label} has no effect, because no template of the chart reads it`,
      fix: 'move it under the key that the template of the schedule reads',
    }));
}
