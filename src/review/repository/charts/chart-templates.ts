/** Reads from the text of a chart's templates which of them declare schedules, and which values they use. */
import { posix } from 'node:path';
import { itemsAt, scalarTextAt } from '#core/object/value-at.ts';
import { ancestors, type Checkout, filesBelow, joinPaths } from '#review/repository/files/checkout.ts';
import {
  calledTemplates,
  declaredKinds,
  definedTemplates,
  hasScheduleField,
  valuePathsIn,
} from '#review/repository/files/text-search.ts';
import type { WalkContext } from '#review/repository/walk/walk.ts';
import { parseIfYaml } from '#source/comparable.ts';
import { templatesOf } from './values-files.ts';

type Context = Pick<WalkContext, 'checkout' | 'workspace'>;

export interface ScheduleTemplate {
  readonly chart: string;
  readonly file: string;
  /** Its text, followed by the named templates that it calls. */
  readonly text: string;
}

export function innermostChart(file: string, checkout: Checkout): string | undefined {
  return ancestors(file).find((directory) => checkout.has(joinPaths(directory, 'Chart.yaml')));
}

export function scheduleKindsIn(text: string, { workspace }: Pick<Context, 'workspace'>): readonly string[] {
  return declaredKinds(text).filter((kind) => workspace.scheduleTypes.some((type) => type.kind === kind));
}

/** Helm renders no objects from these files. */
export function isPartial(file: string): boolean {
  return /^_|^NOTES\.txt$/.test(posix.basename(file));
}

function mayDeclareSchedule(text: string, context: Context): boolean {
  if (scheduleKindsIn(text, context).length > 0 || hasScheduleField(text)) return true;
  // A library supplies the whole object.
  return declaredKinds(text).length === 0 && calledTemplates(text).some((name) => /cron/i.test(name));
}

export function scheduleTemplates(chart: string, context: Context): readonly ScheduleTemplate[] {
  const { checkout } = context;
  const files = filesBelow(checkout, joinPaths(chart, 'templates'));
  const definitions = new Map(files.flatMap((file) => definedTemplates(checkout.text(file))));
  return files
    .filter((file) => !isPartial(file))
    .flatMap((file) => {
      const texts = new Set([checkout.text(file)]);
      for (const text of texts)
        for (const name of calledTemplates(text)) texts.add(definitions.get(name) ?? '');
      const text = [...texts].join('\n');
      return mayDeclareSchedule(text, context) ? { chart, file, text } : [];
    });
}

/** Whether one dotted path equals or contains the other. */
export function overlaps(a: string, b: string): boolean {
  return a === '' || `${a}.`.startsWith(`${b}.`) || `${b}.`.startsWith(`${a}.`);
}

/**
 * Returns a test of whether the chart may read a value. It is false only if that is certain.
 * @param values the texts of the values files, which can hold templates too
 */
export function valueReader(chart: string, values: string, checkout: Checkout): (path: string) => boolean {
  const text = `${templatesOf(chart, checkout)}\n${values}`;
  const defined = new Set(definedTemplates(text).map(([name]) => name));
  const usesLibrary = calledTemplates(text).some((name) => !defined.has(name));
  const isIndirect = /"Values"|\.Files\b/.test(text);
  if (usesLibrary || isIndirect || checkout.has(joinPaths(chart, 'charts'))) return () => true;
  const dependencies = ['Chart.yaml', 'requirements.yaml']
    .flatMap((name) => itemsAt(parseIfYaml(checkout.text(joinPaths(chart, name))), 'dependencies'))
    .map((one) => scalarTextAt(one, 'alias') || scalarTextAt(one, 'name'));
  const read = [...valuePathsIn(text), ...dependencies, ...(dependencies.length > 0 ? ['global'] : [])];
  return (path) => read.some((one) => overlaps(one, path));
}
