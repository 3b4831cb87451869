import { FULL_NAME_ANNOTATION } from '#core/object/annotations.ts';
import { labelValue } from '#core/object/label-value.ts';
import { labelValueProblem } from '#kubernetes/api/metadata.ts';
import type { Application } from './reference.ts';
import { BACKUPS_GROUP } from './resources.ts';

export const PLAN_LABEL = `${BACKUPS_GROUP}/plan`;
export const APPLICATION_KIND_LABEL = `${BACKUPS_GROUP}/application-kind`;
export const APPLICATION_NAME_LABEL = `${BACKUPS_GROUP}/application-name`;

/**
 * Truncates long names in labels and keeps the full names in annotations. Omits invalid label values, which
 * would make the API server reject the Backup.
 */
export function provenanceOf({ plan, application }: { plan: string | undefined; application: Application }) {
  const wanted: readonly (readonly [label: string, name: string | undefined])[] = [
    [PLAN_LABEL, plan],
    [APPLICATION_KIND_LABEL, application.kind],
    [APPLICATION_NAME_LABEL, application.name],
  ];
  const labels: Record<string, string> = {};
  const cut: string[] = [];
  for (const [label, name] of wanted) {
    if (name === undefined) continue;
    const value = labelValue(name);
    if (labelValueProblem(value) !== undefined) continue;
    labels[label] = value;
    if (value !== name) cut.push(name);
  }
  return { labels, annotations: cut.length === 0 ? {} : { [FULL_NAME_ANNOTATION]: cut.join(',') } };
}
