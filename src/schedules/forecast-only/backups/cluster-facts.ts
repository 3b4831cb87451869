import { type Chart, type Inventory, isChart, isUncertain } from '#core/kind/backup-rules.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';
import { fieldsAt } from '#schedules/operators/forecast/paths.ts';

export function valuesAt(object: KubeObject, path: string): readonly Json[] {
  return fieldsAt(object, `${path}[]`).map(({ value }) => value);
}

export interface OperatorSetting {
  /** The path of the chart's value. */
  readonly value: string;
  readonly flag?: string;
  readonly variable?: string;
}

/** Returns a value of an unrendered chart, also if an Argo CD parameter sets it. */
export function chartValue({ leaves }: Chart, path: string): string | undefined {
  const leaf = leaves.findLast(
    ({ label }) => label.endsWith(`.${path}`) || label.endsWith(`[${path}].value`),
  );
  return leaf?.value?.toString();
}

function containerSetting(container: Json, { flag, variable }: OperatorSetting): string | undefined {
  if (flag !== undefined) {
    const args = argumentsOf(container);
    const index = args.findLastIndex((arg) => arg === flag || arg.startsWith(`${flag}=`));
    const [own, next = '-'] = [args[index], args[index + 1]];
    return own === flag ? (next.startsWith('-') ? 'true' : next) : (own?.slice(flag.length + 1) ?? '');
  }
  const entry = [memberAt(container, 'env')].flat().findLast((one) => textMember(one, 'name') === variable);
  return entry ? textMember(entry, 'value') : memberAt(container, 'envFrom') ? undefined : '';
}

function argumentsOf(container: Json): readonly string[] {
  return [memberAt(container, 'command') ?? [], memberAt(container, 'args') ?? []].flat().map(String);
}

export interface Operator {
  /** Undefined for a chart. */
  readonly image: string | undefined;
  /** Returns the empty string for the default, and undefined if the setting is not known. */
  readonly setting: (setting: OperatorSetting) => string | undefined;
}

/** Finds an operator by a word in its image and its subcommand, or else by the name of its chart. */
export function findOperator(
  { pods, program }: Inventory,
  name: string,
  subcommand: string,
): Operator | undefined {
  const known = (text: string | undefined): string | undefined => (isUncertain(text) ? undefined : text);
  for (const pod of pods)
    for (const container of valuesAt(pod, 'spec.containers')) {
      const image = textMember(container, 'image');
      const args = image?.includes(name) ? argumentsOf(container) : [];
      // Velero's node agent has the server's image, and runs `node-agent server`.
      if (args.includes(subcommand) && !args.includes('node-agent'))
        return { image, setting: (setting) => known(containerSetting(container, setting)) };
    }
  const chart = program(name).find(isChart);
  return (
    chart && {
      image: undefined,
      setting: ({ value, flag, variable = flag ?? value }) => {
        const isSetOtherwise = chart.leaves.some((leaf) => String(leaf.value).startsWith(variable));
        if (isSetOtherwise) return undefined;
        return known(chartValue(chart, value) ?? (chart.hasHiddenValues ? undefined : ''));
      },
    }
  );
}

/** Go's `strconv.ParseBool`, with an error as false. */
export function parseGoBool(text: string): boolean {
  return /^(?:1|t|T|true|True|TRUE)$/.test(text);
}

export function classText(name: string | undefined): string {
  return name ? `StorageClass ${name}` : 'the default StorageClass';
}
