import type { Diagnostic } from '#core/model/diagnostic.ts';
import { JsonParseError, readJson } from './json/read-json.ts';
import { defaultLimits, type Limits } from './limits.ts';
import type { ReadObjects } from './objects/duplicates.ts';
import { SOPS_VALUE_PREFIX } from './objects/encrypted.ts';
import { type DocumentContext, isNonKubernetesDocument, objectsInDocument } from './objects/interpret.ts';
import { attributeToObject, findUnusableObjects } from './objects/unusable-objects.ts';
import { type CachedDocuments, type ParseCache, parseOnce } from './parse-cache.ts';
import type { BuildContext } from './text/build-context.ts';
import { tooDeepProblem } from './text/describe.ts';
import { createLineIndex } from './text/line-index.ts';
import { type ParsedDocument, type ParsedValue, parsedScalar } from './text/parsed-value.ts';
import { createProblemCollector, type Fault, type Problem, type ProblemCollector } from './text/problem.ts';
import type { DocumentText } from './text/split-documents.ts';
import { buildDocument } from './yaml/build.ts';
import { composeDocument } from './yaml/compose.ts';
import { explainSyntaxError, versionProblem } from './yaml/explain-syntax-error.ts';
import type { ScalarRules } from './yaml/scalar.ts';

/** State shared by the documents of one file. */
export interface FileContext
  extends Pick<BuildContext, 'limits' | 'scalars' | 'placeAt' | 'expansion'>,
    Pick<DocumentContext, 'file' | 'scanned' | 'hasCiphertext'> {
  /** Documents so far. */
  documents: number;
  readonly cached: CachedDocuments | undefined;
}

export function newFileContext(
  file: string,
  text: string,
  options: {
    scalars: ScalarRules;
    limits?: Limits;
    scanned?: boolean | undefined;
    cache?: ParseCache | undefined;
  },
): FileContext {
  const { scalars, limits = defaultLimits, scanned = false, cache } = options;
  const hasCiphertext = text.includes(SOPS_VALUE_PREFIX);
  const placeAt = createLineIndex(file, text);
  const cached = cache?.getOrInsertComputed(text, () => new Map());
  return { file, limits, scalars, scanned, hasCiphertext, placeAt, expansion: 0, documents: 0, cached };
}

/** Reads one YAML document or a sequence of JSON values. A document with an error yields no objects. */
export function readDocument(source: DocumentText, file: FileContext): readonly ReadObjects[] {
  return parseDocumentText(source, file).map((reading) => finish(reading, file));
}

function contextFor(source: DocumentText, file: FileContext, { report }: ProblemCollector): BuildContext {
  const { limits, scalars, placeAt, expansion } = file;
  const anchors = new Map();
  return { ...source, limits, scalars, placeAt, report, anchors, path: [], expansion, exhausted: false };
}

/** @param at the file offset of the fault */
function rejectedDocument(fault: Fault, at: number, built = parsedScalar(null, at)): ParsedDocument {
  const findings = createProblemCollector();
  findings.report({ ...fault, severity: 'error', at });
  return { built, findings, brokenAt: at };
}

/** Parses a rejected text as far as possible, only to identify its objects. */
function recovered(source: DocumentText, file: FileContext): ParsedValue {
  const { contents } = composeDocument(source.text, file.limits);
  return buildDocument(contents, contextFor(source, file, createProblemCollector()));
}

export function parseDocumentText(source: DocumentText, file: FileContext): readonly ParsedDocument[] {
  return parseOnce(file, source.start, () => parseYamlOrJson(source, file));
}

function parseYamlOrJson(source: DocumentText, file: FileContext): readonly ParsedDocument[] {
  const control = controlCharacter(source);
  if (control !== undefined)
    return [rejectedDocument(control, source.start + control.at, recovered(source, file))];
  const from = /^(?:---)?[ \t\r\n]*/.exec(source.text)?.[0].length ?? 0;
  if (source.text.charAt(from) !== '{') return readYaml(source, file);
  const json = readJsonValues(source, file, from);
  if (json.fault === undefined) return json.readings;
  const rest = { start: source.start + json.next, text: source.text.slice(json.next) };
  const { code, at, message } = json.fault;
  const fault =
    code === 'LimitExceeded'
      ? tooDeepProblem(file.limits.depth)
      : { code, what: `not valid JSON: ${message}` };
  const rejected = [...json.readings, rejectedDocument(fault, source.start + at, recovered(rest, file))];
  // kubectl reads text that starts with a brace as JSON. Outside .json files, retry it as a YAML flow
  // mapping.
  if (code === 'LimitExceeded' || file.file.endsWith('.json')) return rejected;
  const yaml = readYaml(source, file);
  const failed = yaml.some(({ findings }) => findings.failed());
  return failed && json.readings.length > 0 ? rejected : yaml;
}

const NUL_CHARACTER: Fault = {
  code: 'InvalidEncoding',
  what: 'the file contains NUL bytes: it is binary, UTF-32, or UTF-16 without a byte order mark',
  why: 'kubectl reads UTF-8, and UTF-16 with a byte order mark',
  fix: 'save the file as UTF-8',
};

/** go-yaml and encoding/json both reject control characters. */
function controlCharacter({ text }: DocumentText): Problem | undefined {
  const index = text.search(/[^\P{Cc}\t\n\r\u0085]/u);
  if (index < 0) return undefined;
  if (text[index] === '\0') return { ...NUL_CHARACTER, severity: 'error', at: index };
  const code = text.charCodeAt(index).toString(16).toUpperCase().padStart(4, '0');
  return {
    code: 'InvalidYaml',
    severity: 'error',
    at: index,
    what: `the document contains the control character U+${code}`,
    why: 'kubectl rejects it, and editors may not show it',
    fix: 'remove it, or write it as an escape in double quotes',
  };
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
    return [rejectedDocument(limitExceeded(limit.name, file.limits), source.start + limit.at, built)];
  const problem = fault ? explainSyntaxError(source.text, fault, contents) : versionProblem(source.text);
  if (problem !== undefined) return [rejectedDocument(problem, source.start + problem.at, built)];
  if (!findings.failed()) file.expansion = context.expansion;
  const first = { built, findings };
  return secondAt === undefined
    ? [first]
    : [first, rejectedDocument(CONTENT_AFTER_END, source.start + secondAt)];
}

function limitExceeded(limit: 'depth' | 'tokens', { depth, tokens }: Limits): Fault {
  if (limit === 'depth') return tooDeepProblem(depth);
  return {
    code: 'LimitExceeded',
    what: `the document has more than ${tokens} tokens`,
    why: 'the limit bounds the memory used for parsing YAML',
    fix: 'split the document, or give it as JSON',
  };
}

const CONTENT_AFTER_END: Fault = {
  code: 'InvalidYaml',
  what: 'a document follows `...` without a `---`',
  why: 'kubectl stops reading at `...` and silently drops the rest',
  fix: 'begin the document with `---`',
};

/** Custom tags indicate another tool's file (CloudFormation, GitLab), which is normal in a scanned directory. */
function isOtherToolsFile({ built, findings }: ParsedDocument, { scanned }: FileContext): boolean {
  const errors = findings.problems().filter(({ severity }) => severity === 'error');
  return scanned && isNonKubernetesDocument(built.value) && errors.every(({ code }) => code === 'UnknownTag');
}

function finish(reading: ParsedDocument, file: FileContext): ReadObjects {
  const { built, findings } = reading;
  file.documents += 1;
  const document = file.documents;
  const place = (at: number) => file.placeAt(at, document);
  const own: Problem[] = [];
  const report = (problem: Problem) => own.push(problem);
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
