import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { SourcedObject } from '#core/object/object.ts';
import type { UnusableObject } from '#core/object/unusable-object.ts';
import { JsonParseError, readJson } from './json/read-json.ts';
import type { Limits } from './limits.ts';
import { isNonKubernetesDocument, objectsInDocument } from './objects/interpret.ts';
import { attributeToObject } from './objects/locate.ts';
import { findUnusableObjects } from './objects/unusable-objects.ts';
import type { BuildContext } from './text/build-context.ts';
import { tooDeepProblem } from './text/describe.ts';
import { createProblemCollector, type ProblemCollector } from './text/findings.ts';
import type { OffsetToPosition } from './text/line-index.ts';
import { type ParsedValue, parsedScalar } from './text/parsed-value.ts';
import type { Fault, Problem } from './text/problem.ts';
import type { DocumentText } from './text/split-documents.ts';
import { buildDocument } from './yaml/build.ts';
import { composeDocument } from './yaml/compose.ts';
import { explainSyntaxError } from './yaml/explain-syntax-error.ts';
import type { ScalarRules } from './yaml/scalar.ts';
import { versionProblem } from './yaml/version-problem.ts';

/** State shared by the documents of one file. */
export interface FileContext {
  readonly file: string;
  readonly scanned: boolean;
  /** The file contains a SOPS-encrypted value. */
  readonly hasCiphertext: boolean;
  readonly limits: Limits;
  readonly scalars: ScalarRules;
  readonly placeAt: OffsetToPosition;
  /** Characters added by aliases so far. See `Limits.aliasExpansion`. */
  expansion: number;
  /** Documents so far. */
  documents: number;
}

/** A parsed document and its findings. */
export interface ParsedDocument {
  readonly built: ParsedValue;
  readonly findings: ProblemCollector;
  /** The offset of the syntax error, if any. Later content may be missing. */
  readonly brokenAt?: number;
}

export interface DocumentObjects {
  readonly objects: readonly SourcedObject[];
  readonly diagnostics: readonly Diagnostic[];
  /** Objects that are declared but invalid. They must not be treated as removed. */
  readonly unusable: readonly UnusableObject[];
}

/** Reads one YAML document or a sequence of JSON values. A document with an error yields no objects. */
export function readDocument(source: DocumentText, file: FileContext): readonly DocumentObjects[] {
  return parseDocumentText(source, file).map((reading) => finish(reading, file));
}

function contextFor(source: DocumentText, file: FileContext, findings: ProblemCollector): BuildContext {
  const { limits, scalars, placeAt, expansion } = file;
  const anchors = new Map();
  return {
    ...source,
    limits,
    scalars,
    placeAt,
    report: findings.report,
    anchors,
    path: [],
    expansion,
    exhausted: false,
  };
}

function rejectedDocument(
  problem: Problem,
  built: ParsedValue = parsedScalar(null, problem.at),
): ParsedDocument {
  const findings = createProblemCollector();
  findings.report(problem);
  return { built, findings, brokenAt: problem.at };
}

/** Parses a rejected text as far as possible, only to identify its objects. */
function recovered(source: DocumentText, file: FileContext): ParsedValue {
  const { contents } = composeDocument(source.text, file.limits);
  return buildDocument(contents, contextFor(source, file, createProblemCollector()));
}

export function parseDocumentText(source: DocumentText, file: FileContext): readonly ParsedDocument[] {
  const control = controlCharacter(source);
  if (control !== undefined) return [rejectedDocument(control, recovered(source, file))];
  const from = /^(?:---)?[ \t\r\n]*/.exec(source.text)?.[0].length ?? 0;
  if (source.text.charAt(from) !== '{') return readYaml(source, file);
  const json = readJsonValues(source, file, from);
  if (json.fault === undefined) return json.readings;
  const rest = { start: source.start + json.next, text: source.text.slice(json.next) };
  const problem = jsonProblem(json.fault, source, file.limits);
  const rejected = [...json.readings, rejectedDocument(problem, recovered(rest, file))];
  // kubectl reads text that starts with a brace as JSON. Outside .json files, retry it as a YAML flow
  // mapping.
  if (json.fault.code === 'LimitExceeded' || file.file.endsWith('.json')) return rejected;
  const yaml = readYaml(source, file);
  const failed = yaml.some(({ findings }) => findings.failed());
  return failed && json.readings.length > 0 ? rejected : yaml;
}

/** go-yaml and encoding/json both reject control characters. */
function controlCharacter({ text, start }: DocumentText): Problem | undefined {
  // The ASCII fast path avoids initializing the Unicode tables.
  const index = /^[ -~\t\n\r]*$/.test(text) ? -1 : text.search(/[^\P{Cc}\t\n\r\u0085]/u);
  if (index < 0) return undefined;
  const code = text.charCodeAt(index).toString(16).toUpperCase().padStart(4, '0');
  const what = `the document contains the control character U+${code}`;
  return {
    code: 'InvalidYaml',
    severity: 'error',
    at: start + index,
    what,
    why: 'kubectl rejects it, and editors may not show it',
    fix: 'remove it, or write it as an escape in double quotes',
  };
}

function jsonProblem(
  { code, at, message }: JsonParseError,
  { start }: DocumentText,
  { depth }: Limits,
): Problem {
  const fault: Fault =
    code === 'LimitExceeded' ? tooDeepProblem(depth) : { code, what: `not valid JSON: ${message}` };
  return { ...fault, severity: 'error', at: start + at };
}

interface JsonValues {
  readonly readings: readonly ParsedDocument[];
  /** The offset after the last value. */
  readonly next: number;
  readonly fault?: JsonParseError;
}

function readJsonValues(source: DocumentText, file: FileContext, from: number): JsonValues {
  const readings: ParsedDocument[] = [];
  let next = from;
  try {
    while (next < source.text.length) {
      const findings = createProblemCollector();
      const reading = readJson(contextFor(source, file, findings), next);
      readings.push({ built: reading.built, findings });
      next = reading.next;
    }
  } catch (error) {
    if (error instanceof JsonParseError) return { readings, next, fault: error };
    throw error;
  }
  return { readings, next };
}

function readYaml(source: DocumentText, file: FileContext): readonly ParsedDocument[] {
  const { contents, fault, secondAt, limit } = composeDocument(source.text, file.limits);
  const findings = createProblemCollector();
  const context = contextFor(source, file, findings);
  const built = buildDocument(contents, context);
  if (limit !== undefined)
    return [rejectedDocument(limitExceeded(limit.name, source.start + limit.at, file.limits), built)];
  if (fault !== undefined) {
    const problem = explainSyntaxError(source.text, fault, contents);
    return [rejectedDocument({ ...problem, at: source.start + problem.at }, built)];
  }
  const version = versionProblem(source.text);
  if (version !== undefined) return [rejectedDocument({ ...version, at: source.start + version.at }, built)];
  if (!findings.failed()) file.expansion = context.expansion;
  const first = { built, findings };
  return secondAt === undefined
    ? [first]
    : [first, rejectedDocument(contentAfterEnd(source.start + secondAt))];
}

function limitExceeded(limit: 'depth' | 'tokens', at: number, { depth, tokens }: Limits): Problem {
  if (limit === 'depth') return { ...tooDeepProblem(depth), severity: 'error', at };
  return {
    code: 'LimitExceeded',
    severity: 'error',
    at,
    what: `the document has more than ${tokens} tokens`,
    why: 'the limit bounds the memory used for parsing YAML',
    fix: 'split the document, or give it as JSON',
  };
}

function contentAfterEnd(at: number): Problem {
  return {
    code: 'InvalidYaml',
    severity: 'error',
    at,
    what: 'a document follows `...` without a `---`',
    why: 'kubectl stops reading at `...` and silently drops the rest',
    fix: 'begin the document with `---`',
  };
}

/** Custom tags indicate another tool's file (CloudFormation, GitLab), which is normal in a scanned directory. */
function isOtherToolsFile({ built, findings }: ParsedDocument, { scanned }: FileContext): boolean {
  const errors = findings.problems().filter(({ severity }) => severity === 'error');
  return scanned && isNonKubernetesDocument(built.value) && errors.every(({ code }) => code === 'UnknownTag');
}

function finish(reading: ParsedDocument, file: FileContext): DocumentObjects {
  const { built, findings } = reading;
  file.documents += 1;
  const document = file.documents;
  const place = (at: number) => file.placeAt(at, document);
  const own: Problem[] = [];
  const report = (problem: Problem): void => {
    own.push(problem);
  };
  const rejected = findings.failed() && !isOtherToolsFile(reading, file);
  const objects = rejected ? [] : objectsInDocument(built, { ...file, place, report });
  // Ambiguous scalars matter only in Kubernetes manifests.
  const found =
    objects === undefined ? [] : findings.problems().map((problem) => attributeToObject(problem, built));
  const diagnostics = [...found, ...own].map(
    ({ at, ...finding }): Diagnostic => ({ ...finding, place: place(at) }),
  );
  const errors = [...found, ...own].filter(({ severity }) => severity === 'error');
  const lossy = { built, objects: objects ?? [], errors, brokenAt: reading.brokenAt, place };
  return { objects: objects ?? [], diagnostics, unusable: findUnusableObjects(lossy) };
}
