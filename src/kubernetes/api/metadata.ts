import type { FieldPath, Metadata, OwnerReference } from '#core/object/object.ts';
import { type FieldCursor, type ObjectField, report, reportInvalid, rootObject } from './field.ts';
import { type Issue, tooLong } from './issue.ts';
import { escapeForMessage } from './shown-value.ts';

const LABEL_LENGTH = 63;
const SUBDOMAIN_LENGTH = 253;
const ANNOTATIONS_LENGTH = 256 * 1024;

// These grammars come from apimachinery's content package. They match in linear time, because only a label's
// last character is ambiguous.
const DNS_LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
const DNS_SUBDOMAIN = `${DNS_LABEL}(\\.${DNS_LABEL})*`;
const LABEL_KEY = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]';
const LABEL_VALUE = `(${LABEL_KEY})?`;
const HTTP_PATH = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";

const isDnsLabel = new RegExp(`^${DNS_LABEL}$`);
const isDnsSubdomain = new RegExp(`^${DNS_SUBDOMAIN}$`);
const isLabelKey = /^[A-Za-z0-9](?:[-A-Za-z0-9_.]*[A-Za-z0-9])?$/;
const isHttpPath = new RegExp(`^${HTTP_PATH}$`);

const LABEL_WORDS = `a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '${DNS_LABEL}')`;
const SUBDOMAIN_WORDS = `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '${DNS_SUBDOMAIN}')`;
const KEY_WORDS = `must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '${LABEL_KEY}')`;
const VALUE_WORDS = `a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '${LABEL_VALUE}')`;

/** The length in bytes of UTF-8, which is what the API server counts. */
export function byteLength(text: string): number {
  let bytes = text.length;
  // A search skips ASCII, such as a long script, much faster than the loop.
  for (let at = text.search(/[\u0080-\uffff]/); at >= 0 && at < text.length; at++) {
    const unit = text.charCodeAt(at);
    // A surrogate pair has two units and four bytes.
    if (unit > 0x7f) bytes += unit > 0x7ff && (unit < 0xd800 || unit > 0xdfff) ? 2 : 1;
  }
  return bytes;
}

function lengthProblem(text: string, limit: number): string[] {
  return text.length > limit || byteLength(text) > limit ? [`must be no more than ${limit} bytes`] : [];
}

/** Validates an RFC 1123 label. Errors use the API server's wording and are joined by `; `. */
export function dnsLabelProblem(text: string): string | undefined {
  if (text.length <= LABEL_LENGTH && isDnsLabel.test(text)) return undefined;
  const problems = lengthProblem(text, LABEL_LENGTH);
  if (isDnsSubdomain.test(text)) {
    if (text.includes('.')) problems.push('must not contain dots');
  } else problems.push(LABEL_WORDS);
  return problems.join('; ');
}

/** Validates an RFC 1123 subdomain. */
export function dnsSubdomainProblem(text: string): string | undefined {
  if (text.length <= SUBDOMAIN_LENGTH && isDnsSubdomain.test(text)) return undefined;
  const problems = lengthProblem(text, SUBDOMAIN_LENGTH);
  if (!isDnsSubdomain.test(text)) problems.push(SUBDOMAIN_WORDS);
  return problems.join('; ');
}

export function labelValueProblem(text: string): string | undefined {
  if (text === '' || (text.length <= LABEL_LENGTH && isLabelKey.test(text))) return undefined;
  const problems = lengthProblem(text, LABEL_LENGTH);
  if (!isLabelKey.test(text)) problems.push(VALUE_WORDS);
  return problems.join('; ');
}

/** Validates a qualified name: `name` or `subdomain/name`. */
export function qualifiedNameProblem(text: string): string | undefined {
  if (text.length <= LABEL_LENGTH && isLabelKey.test(text)) return undefined;
  const slash = text.indexOf('/');
  if (slash >= 0 && text.includes('/', slash + 1)) {
    return `a valid label key ${KEY_WORDS} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`;
  }
  const name = text.slice(slash + 1);
  const problems: string[] = [];
  if (slash === 0) problems.push('prefix part must be non-empty');
  const prefixProblem = slash > 0 ? dnsSubdomainProblem(text.slice(0, slash)) : undefined;
  if (prefixProblem !== undefined) problems.push(`prefix part ${prefixProblem}`);
  if (name === '') problems.push('name part must be non-empty');
  for (const problem of lengthProblem(name, LABEL_LENGTH)) problems.push(`name part ${problem}`);
  if (!isLabelKey.test(name)) problems.push(`name part ${KEY_WORDS}`);
  return problems.length === 0 ? undefined : problems.join('; ');
}

/** Validates a domain-prefixed path such as `acme.io/foo`. */
export function domainPathProblem(text: string): string | undefined {
  const slash = text.indexOf('/');
  if (slash <= 0 || slash === text.length - 1) {
    return 'must be a domain-prefixed path (such as "acme.io/foo")';
  }
  const hostProblem = dnsSubdomainProblem(text.slice(0, slash));
  if (hostProblem !== undefined) return hostProblem;
  const isPath = isHttpPath.test(text.slice(slash + 1));
  return isPath ? undefined : `Invalid path (regex used for validation is '${HTTP_PATH}')`;
}

/** Keys must be qualified names, and values at most 63 characters. Non-string values are skipped. */
export function checkLabels(labels: ObjectField | undefined): void {
  if (labels === undefined) return;
  for (const [key, value] of Object.entries(labels.value)) {
    reportInvalid(labels, [key], key, qualifiedNameProblem(key));
    if (typeof value === 'string') reportInvalid(labels, [key], value, labelValueProblem(value));
  }
}

/** Annotation keys are qualified names in any letter case; keys and values are at most 256 KiB in all. */
export function checkAnnotations(annotations: ObjectField | undefined): void {
  if (annotations === undefined) return;
  let bytes = 0;
  for (const [key, value] of Object.entries(annotations.value)) {
    reportInvalid(annotations, [key], key, qualifiedNameProblem(key.toLowerCase()));
    bytes += byteLength(key) + (typeof value === 'string' ? byteLength(value) : 0);
  }
  if (bytes > ANNOTATIONS_LENGTH) report(annotations, [], tooLong(ANNOTATIONS_LENGTH));
}

function checkOwner(root: FieldCursor, owner: OwnerReference, path: FieldPath): void {
  const parts = owner.apiVersion.split('/');
  if (parts.length > 2 || parts.at(-1) === '')
    reportInvalid(root, [...path, 'apiVersion'], owner.apiVersion, 'version must not be empty');
  for (const key of ['kind', 'name', 'uid'] as const)
    if (owner[key] === '') reportInvalid(root, [...path, key], '', 'must not be empty');
  if (owner.apiVersion === 'v1' && owner.kind === 'Event')
    report(root, path, { kind: 'invalid', detail: '/v1, Kind=Event is disallowed from being an owner' });
}

function checkOwners(root: FieldCursor, owners: readonly OwnerReference[]): void {
  for (const [index, owner] of owners.entries()) checkOwner(root, owner, ['ownerReferences', index]);
  const [first, ...others] = owners
    .filter((owner) => owner.controller === true)
    .map((owner) => escapeForMessage(`${owner.kind}/${owner.name}`));
  for (const other of others) {
    const detail = `Only one reference can have Controller set to true. Found "true" in references for ${first} and ${other}`;
    report(root, ['ownerReferences'], { kind: 'invalid', detail });
  }
}

function checkFinalizers(root: FieldCursor, finalizers: readonly string[]): void {
  for (const [index, name] of finalizers.entries())
    reportInvalid(root, ['finalizers', index], name, qualifiedNameProblem(name));
  if (finalizers.includes('orphan') && finalizers.includes('foregroundDeletion')) {
    const detail = 'finalizer orphan and foregroundDeletion cannot be both set';
    report(root, ['finalizers'], { kind: 'invalid', detail });
  }
}

/** Validates ObjectMeta for creation. Unlike the server, it includes the label or annotation key in the path. */
export function checkObjectMeta(metadata: Metadata, namespaced: boolean): Issue[] {
  const { name, namespace, labels, annotations, ownerReferences = [], finalizers = [] } = metadata;
  const issues: Issue[] = [];
  const root = { up: undefined, key: '', check: { base: ['metadata'], issues } };
  if (name === '') report(root, ['name'], { kind: 'required', detail: 'name or generateName is required' });
  else reportInvalid(root, ['name'], name, dnsSubdomainProblem(name));
  // A missing namespace is valid, because the client fills it in.
  if (namespace && namespaced) reportInvalid(root, ['namespace'], namespace, dnsLabelProblem(namespace));
  else if (namespace) report(root, ['namespace'], { kind: 'forbidden', detail: 'not allowed on this type' });
  checkLabels(rootObject(labels, { base: ['metadata', 'labels'], issues }));
  checkAnnotations(rootObject(annotations, { base: ['metadata', 'annotations'], issues }));
  checkOwners(root, ownerReferences);
  checkFinalizers(root, finalizers);
  return issues;
}
