import { rootObject } from '#api/field.ts';
import { type Issue, pathText } from '#api/issue.ts';
import { checkPodTemplateField } from '#api/pod-template.ts';
import type { FieldPath, Json } from '#core/object/object.ts';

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
