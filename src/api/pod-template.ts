import type { FieldPath, Json } from '#core/object/object.ts';
import { checkContainers, checkUniqueName } from './container.ts';
import {
  isAbsent,
  type ObjectField,
  readItems,
  readList,
  readObject,
  readStruct,
  report,
  rootObject,
} from './field.ts';
import type { Issue } from './issue.ts';
import { checkAnnotations, checkLabels } from './metadata.ts';
import { readInteger, readTextMap } from './read-scalar.ts';

function checkDeadline(spec: ObjectField, key: string): void {
  const value = readInteger(spec, key, 64);
  if (value === undefined || (value >= 1 && value <= 2_147_483_647)) return;
  report(spec, [key], { kind: 'invalid', value, detail: 'must be between 1 and 2147483647, inclusive' });
}

function checkNodeSelector(spec: ObjectField, key: string): void {
  const labels = readTextMap(spec, key);
  if (labels !== undefined) checkLabels(labels);
}

function checkEphemeral(spec: ObjectField, key: string): void {
  const list = readList(spec, key);
  if (list === undefined || list.value.length === 0) return;
  report(list, [], { kind: 'forbidden', detail: 'ephemeral containers not allowed in pod template' });
}

export function checkTemplateMetadata(template: ObjectField): void {
  const metadata = readObject(template, 'metadata');
  if (metadata === undefined) return;
  const labels = readTextMap(metadata, 'labels');
  if (labels !== undefined) checkLabels(labels);
  const annotations = readTextMap(metadata, 'annotations');
  if (annotations !== undefined) checkAnnotations(annotations);
}

function checkAllContainers(spec: ObjectField): void {
  const volumes = new Set<string>();
  for (const volume of readItems(readList(spec, 'volumes'))) checkUniqueName(volume, volumes);
  const names = new Set<string>();
  const containers = readList(spec, 'containers');
  checkContainers(containers, names, volumes);
  if (containers?.value.length === 0 || isAbsent(spec, 'containers')) {
    report(spec, ['containers'], { kind: 'required' });
  }
  checkContainers(readList(spec, 'initContainers'), names, volumes);
}

/** Like `checkPodTemplate`, for a nested template. Returns the pod spec if it is an object. */
export function checkPodTemplateField(template: ObjectField): ObjectField | undefined {
  checkTemplateMetadata(template);
  const spec = readStruct(template, 'spec');
  if (spec === undefined) return undefined;
  checkAllContainers(spec);
  checkDeadline(spec, 'activeDeadlineSeconds');
  checkNodeSelector(spec, 'nodeSelector');
  checkEphemeral(spec, 'ephemeralContainers');
  return spec;
}

/** Validates the parts of a PodTemplateSpec that a Job depends on, except the restart policy and unknown fields. */
export function checkPodTemplate(template: Json | undefined, path: FieldPath): Issue[] {
  const issues: Issue[] = [];
  const root = rootObject(template, { base: path, issues });
  if (root !== undefined) checkPodTemplateField(root);
  return issues;
}
