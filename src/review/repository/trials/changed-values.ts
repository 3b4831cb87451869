/** Finds the values of charts that a change edits. */

import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type JsonLeaf, leavesOf } from '#core/model/unresolved.ts';
import type { Json } from '#core/object/object.ts';
import { fieldAt, objectAt } from '#core/object/value-at.ts';
import { looksLikeCron } from '#core/text/cron-pattern.ts';
import { innermostChart, valueReader } from '#review/repository/charts/chart-templates.ts';
import { ownerOfValues } from '#review/repository/charts/values-files.ts';
import { joinPaths } from '#review/repository/files/checkout.ts';
import { formerPath } from '#review/repository/files/moved-files.ts';
import { createSourceLocator } from '#review/repository/files/source-locator.ts';
import { topLevelKeys, withoutComments } from '#review/repository/files/text-search.ts';
import { parseIfYaml } from '#source/comparable.ts';
import type { Versions } from './trial.ts';

export interface ChangedValues {
  readonly chart: string;
  readonly file: string;
  /** The values that are new or different. */
  readonly leaves: readonly JsonLeaf[];
}

const YAML_FILE = /\.ya?ml$/;
/** Such as `&nightly`. An alias can pass its value on to another key. */
const YAML_ANCHOR = /\s&\w/;

function formerValues(file: string, { context }: Versions[0]): Json {
  return parseIfYaml(context.checkout.text(formerPath(file, context.workspace)));
}

/** Undefined unless the file holds values of a chart in the repository. */
export function changedValuesIn(file: string, [base, head]: Versions): ChangedValues | undefined {
  const { checkout } = head.context;
  if (!YAML_FILE.test(file)) return undefined;
  const isManifest = topLevelKeys(checkout.text(file)).includes('apiVersion');
  if (isManifest) return undefined;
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
  if (crons.length === 0) return [];
  const mayBeForAnotherChart = innermostChart(file, checkout) !== chart;
  if (mayBeForAnotherChart || YAML_ANCHOR.test(withoutComments(text))) return [];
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
