import type { Json } from '#core/object/object.ts';
import { type ListField, type ObjectField, readItems, readList, readObject, report } from './field.ts';
import { dnsLabelProblem } from './metadata.ts';
import { compareQuantity, parseQuantity, quantityProblem } from './quantity.ts';
import { checkTexts, readChoice, readRequiredText, readText } from './read-scalar.ts';
import { escapeForMessage } from './shown-value.ts';

const UNITS: ReadonlySet<string> = new Set(['', 'm', 'k', 'M', 'G', 'Ki', 'Mi', 'Gi', 'Ti']);
const PULL_POLICIES = ['Always', 'IfNotPresent', 'Never'] as const;

/** Since Kubernetes 1.34, a variable name can be any printable ASCII except `=`. */
const VARIABLE_NAME = /^[\x20-\x3c\x3e-\x7e]+$/;
const VARIABLE_WORDS =
  "a valid environment variable name must consist only of printable ASCII characters other than '='";

function checkVariable(variable: ObjectField): void {
  const name = readRequiredText(variable, 'name');
  if (name !== undefined && !VARIABLE_NAME.test(name)) {
    const equals = name.indexOf('=');
    // Hide the value if the user wrote NAME=value as the name.
    const shown = equals < 0 ? name : `${name.slice(0, equals)}=…`;
    report(variable, ['name'], { kind: 'invalid', value: shown, detail: VARIABLE_WORDS });
  }
  const value = readText(variable, 'value');
  if (variable.value.valueFrom === undefined) return;
  const source = readObject(variable, 'valueFrom');
  if (source !== undefined && value !== undefined && value !== '') {
    const detail = 'may not be specified when `value` is not empty';
    report(source, [], { kind: 'invalid', value: '', detail });
  }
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
    if (paths.has(path))
      report(mount, ['mountPath'], { kind: 'invalid', value: path, detail: 'must be unique' });
    paths.add(path);
  }
}

function checkAmounts(amounts: ObjectField): void {
  for (const resource of Object.keys(amounts.value)) {
    const value = amounts.value[resource] ?? 0;
    const problem = quantityProblem(value);
    if (problem !== undefined) report(amounts, [resource], { kind: 'invalid', value, detail: problem });
    else if (String(value).startsWith('-') && parseQuantity(value)?.sign === -1) {
      report(amounts, [resource], {
        kind: 'invalid',
        value,
        detail: 'must be greater than or equal to 0',
      });
    }
  }
}

/** Fast path for integers with the same unit. Returns undefined for other pairs. */
function exceedsPlainly(request: string, limit: string): boolean | undefined {
  const asked = Number.parseInt(request, 10);
  const most = Number.parseInt(limit, 10);
  const unit = request.slice(String(asked).length);
  if (!UNITS.has(unit) || limit.slice(String(most).length) !== unit) return undefined;
  return Math.max(asked, most) <= Number.MAX_SAFE_INTEGER ? asked > most : undefined;
}

function exceeds(request: Json | undefined, limit: Json | undefined): boolean {
  if (request === limit || limit === undefined) return false;
  const plainly =
    typeof request === 'string' && typeof limit === 'string' ? exceedsPlainly(request, limit) : undefined;
  if (plainly !== undefined) return plainly;
  const asked = parseQuantity(request);
  const most = parseQuantity(limit);
  return asked !== undefined && most !== undefined && compareQuantity(asked, most) > 0;
}

function checkResources(container: ObjectField, key: string): void {
  const resources = readObject(container, key);
  if (resources === undefined) return;
  const limits = readObject(resources, 'limits');
  const requests = readObject(resources, 'requests');
  if (limits !== undefined) checkAmounts(limits);
  if (requests === undefined) return;
  checkAmounts(requests);
  if (limits === undefined) return;
  for (const resource of Object.keys(requests.value)) {
    const value = requests.value[resource] ?? 0;
    const limit = limits.value[resource];
    if (!exceeds(value, limit)) continue;
    const detail = `must be less than or equal to ${escapeForMessage(resource)} limit of ${limit}`;
    report(requests, [resource], { kind: 'invalid', value, detail });
  }
}

function checkImage(container: ObjectField): void {
  const image = readRequiredText(container, 'image');
  if (image === undefined || image.trim() === image) return;
  const detail = 'must not have leading or trailing whitespace';
  report(container, ['image'], { kind: 'invalid', value: image, detail });
}

/** Checks the name of a container or volume, and adds it to `taken`. */
export function checkUniqueName(item: ObjectField, taken: Set<string>): void {
  const name = readRequiredText(item, 'name');
  if (name === undefined) return;
  const problem = dnsLabelProblem(name);
  if (problem !== undefined) report(item, ['name'], { kind: 'invalid', value: name, detail: problem });
  else if (taken.has(name)) report(item, ['name'], { kind: 'duplicate', value: name });
  taken.add(name);
}

/**
 * Checks the container rules that would prevent a Job's pods from being created.
 * @param taken the container names seen so far; this list's names are added
 */
export function checkContainers(
  list: ListField | undefined,
  taken: Set<string>,
  volumes: ReadonlySet<string>,
): void {
  for (const container of readItems(list)) {
    checkUniqueName(container, taken);
    checkImage(container);
    checkMounts(container, volumes);
    checkTexts(container, 'command');
    checkTexts(container, 'args');
    for (const variable of readItems(readList(container, 'env'))) checkVariable(variable);
    checkResources(container, 'resources');
    // The server replaces an empty policy with its default.
    if (container.value.imagePullPolicy !== '') readChoice(container, 'imagePullPolicy', PULL_POLICIES);
  }
}
