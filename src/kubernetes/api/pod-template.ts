import {
  isAbsent,
  type ObjectField,
  readItems,
  readList,
  readObject,
  readStruct,
  report,
  reportInvalid,
} from './field.ts';
import { checkAnnotations, checkLabels, dnsLabelProblem } from './metadata.ts';
import { exceedsQuantity, parseQuantity, quantityProblem } from './quantity.ts';
import {
  checkTexts,
  readChoice,
  readInteger,
  readRequiredText,
  readText,
  readTextMap,
} from './read-scalar.ts';
import { escapeForMessage } from './shown-value.ts';

const PULL_POLICIES = ['Always', 'IfNotPresent', 'Never'] as const;

/** Since Kubernetes 1.34, a variable name can be any printable ASCII except `=`. */
const VARIABLE_NAME = /^[\x20-\x3c\x3e-\x7e]+$/;
const VARIABLE_WORDS =
  "a valid environment variable name must consist only of printable ASCII characters other than '='";

function checkVariable(variable: ObjectField): void {
  const name = readRequiredText(variable, 'name');
  // Hide the value if the user wrote NAME=value as the name.
  if (name !== undefined && !VARIABLE_NAME.test(name))
    reportInvalid(variable, ['name'], name.replace(/=.*/s, '=…'), VARIABLE_WORDS);
  const value = readText(variable, 'value');
  const source = readObject(variable, 'valueFrom');
  if (source && value) reportInvalid(source, [], '', 'may not be specified when `value` is not empty');
}

function checkMounts(container: ObjectField, volumes: ReadonlySet<string>): void {
  const paths = new Set<string>();
  for (const mount of readItems(readList(container, 'volumeMounts'))) {
    const name = readRequiredText(mount, 'name');
    if (name !== undefined && !volumes.has(name)) {
      const fix = 'name one of the volumes of the pod';
      report(mount, ['name'], { kind: 'invalid', value: name, detail: 'no volume has this name', fix });
    }
    const path = readRequiredText(mount, 'mountPath');
    if (path === undefined) continue;
    if (paths.has(path)) reportInvalid(mount, ['mountPath'], path, 'must be unique');
    paths.add(path);
  }
}

function checkAmounts(amounts: ObjectField | undefined): void {
  if (amounts === undefined) return;
  for (const resource of Object.keys(amounts.value)) {
    const value = amounts.value[resource] ?? 0;
    reportInvalid(amounts, [resource], value, quantityProblem(value));
    if (typeof value !== 'object' && String(value).startsWith('-') && parseQuantity(value)?.sign === -1)
      reportInvalid(amounts, [resource], value, 'must be greater than or equal to 0');
  }
}

function checkResources(resources: ObjectField | undefined): void {
  if (resources === undefined) return;
  const limits = readObject(resources, 'limits');
  const requests = readObject(resources, 'requests');
  checkAmounts(limits);
  checkAmounts(requests);
  if (requests === undefined || limits === undefined) return;
  for (const resource of Object.keys(requests.value)) {
    const value = requests.value[resource] ?? 0;
    const limit = limits.value[resource];
    if (!exceedsQuantity(value, limit)) continue;
    const detail = `must be less than or equal to ${escapeForMessage(resource)} limit of ${limit}`;
    reportInvalid(requests, [resource], value, detail);
  }
}

/** @param taken the container names seen so far; this container's name is added */
function checkContainer(container: ObjectField, taken: Set<string>, volumes: ReadonlySet<string>): void {
  checkUniqueName(container, taken);
  const image = readRequiredText(container, 'image');
  if (image !== undefined && image.trim() !== image)
    reportInvalid(container, ['image'], image, 'must not have leading or trailing whitespace');
  checkMounts(container, volumes);
  checkTexts(container, 'command');
  checkTexts(container, 'args');
  for (const variable of readItems(readList(container, 'env'))) checkVariable(variable);
  checkResources(readObject(container, 'resources'));
  // The server replaces an empty policy with its default.
  if (container.value.imagePullPolicy !== '') readChoice(container, 'imagePullPolicy', PULL_POLICIES);
}

/** Checks the name of a container or volume, and adds it to `taken`. */
function checkUniqueName(item: ObjectField, taken: Set<string>): void {
  const name = readRequiredText(item, 'name');
  if (name === undefined) return;
  const problem = dnsLabelProblem(name);
  if (problem !== undefined) report(item, ['name'], { kind: 'invalid', value: name, detail: problem });
  else if (taken.has(name)) report(item, ['name'], { kind: 'duplicate', value: name });
  taken.add(name);
}

export function checkTemplateMetadata(template: ObjectField): void {
  const metadata = readObject(template, 'metadata');
  if (metadata === undefined) return;
  checkLabels(readTextMap(metadata, 'labels'));
  checkAnnotations(readTextMap(metadata, 'annotations'));
}

function checkAllContainers(spec: ObjectField): void {
  const volumes = new Set<string>();
  for (const volume of readItems(readList(spec, 'volumes'))) checkUniqueName(volume, volumes);
  const names = new Set<string>();
  const containers = readList(spec, 'containers');
  for (const container of readItems(containers)) checkContainer(container, names, volumes);
  if (containers?.value.length === 0 || isAbsent(spec, 'containers'))
    report(spec, ['containers'], { kind: 'required' });
  for (const container of readItems(readList(spec, 'initContainers')))
    checkContainer(container, names, volumes);
}

/**
 * Validates the parts of a PodTemplateSpec that a Job depends on, except the restart policy and unknown fields.
 * Returns the pod spec if it is an object.
 */
export function checkPodTemplateField(template: ObjectField): ObjectField | undefined {
  checkTemplateMetadata(template);
  const spec = readStruct(template, 'spec');
  if (spec === undefined) return undefined;
  checkAllContainers(spec);
  const deadline = readInteger(spec, 'activeDeadlineSeconds', 64);
  if (deadline !== undefined && (deadline < 1 || deadline > 2_147_483_647))
    reportInvalid(spec, ['activeDeadlineSeconds'], deadline, 'must be between 1 and 2147483647, inclusive');
  checkLabels(readTextMap(spec, 'nodeSelector'));
  const ephemeral = readList(spec, 'ephemeralContainers');
  if (ephemeral?.value.length)
    report(ephemeral, [], { kind: 'forbidden', detail: 'ephemeral containers not allowed in pod template' });
  return spec;
}
