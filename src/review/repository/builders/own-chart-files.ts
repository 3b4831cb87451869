import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import type { FileContents } from '#review/repository/workspace.ts';

/** The build copies the chart next to the bundle. */
export const OWN_CHART = join(
  import.meta.dirname,
  typeof IS_BUILT === 'undefined' ? '../../../../charts/minutehand' : 'chart',
);

declare const IS_BUILT: true | undefined;

/** Whether all values are known, and the chart's only schema is this program's, which refers to nothing else. */
export function canCheckValues(chart: string | FileContents, values: readonly string[]): boolean {
  if (typeof chart === 'string' || values.some((text) => text.includes(PLACEHOLDER_PREFIX))) return false;
  const [schema, own] = [chart.get('values.schema.json'), join(OWN_CHART, 'values.schema.json')];
  const mayHaveOthers = [...chart.keys()].some((file) =>
    /^charts\/.*(?:\.tgz|values\.schema\.json)$/.test(file),
  );
  return !!schema && !mayHaveOthers && existsSync(own) && readFileSync(own).equals(Buffer.from(schema));
}
