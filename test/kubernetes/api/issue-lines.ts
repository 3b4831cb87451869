import type { FieldPath, Json } from '#core/object/object.ts';
import { rootObject } from '#kubernetes/api/field.ts';
import { type Issue, pathText } from '#kubernetes/api/issue.ts';
import { checkPodTemplateField } from '#kubernetes/api/pod-template.ts';

/** Issues as the API server prints them, `path: message`, one per line. */
export function issueLines(issues: readonly Issue[]): string[] {
  return issues.map((issue) => `${pathText(issue.path)}: ${issue.message}`);
}

export function checkPodTemplate(template: Json | undefined, path: FieldPath): Issue[] {
  const issues: Issue[] = [];
  const root = rootObject(template, { base: path, issues });
  if (root !== undefined) checkPodTemplateField(root);
  return issues;
}
