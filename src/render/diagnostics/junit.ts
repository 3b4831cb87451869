import { toDiagnosticDocument } from '#core/change/diagnostic-document.ts';
import type { DiagnosticDocument } from '#core/change/schema-parts.ts';
import { compareDiagnostics, type Diagnostic, isError } from '#core/model/diagnostic.ts';
import { compareText, keyId, keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { escapeMarkup } from '#render/text/escape-markup.ts';
import { adviceLines } from './advice-lines.ts';
import type { PathOf } from './repository-path.ts';

/** An object that was checked, with or without findings. */
export interface CheckedObject {
  readonly object: ObjectKey;
  /** Undefined for objects read from a cluster. */
  readonly file?: string;
}

export interface JunitOptions {
  readonly verb: string;
  readonly checked: readonly CheckedObject[];
  /** Paths that this cannot map are shown unchanged. */
  readonly pathOf: PathOf;
}

interface TestCase {
  readonly name: string;
  readonly found: Diagnostic[];
}

type Suites = Map<string, Map<string, TestCase>>;

/** Names for findings that have no file or no object. */
const NO_FILE = 'the run';
const WHOLE_FILE = 'the file as a whole';

function caseOf(suites: Suites, suite: string, id: string, name: string): TestCase {
  const cases = suites.get(suite) ?? new Map<string, TestCase>();
  suites.set(suite, cases);
  const one = cases.get(id) ?? { name, found: [] };
  cases.set(id, one);
  return one;
}

function shownFile(file: string, pathOf: PathOf): string {
  return pathOf({ file, line: 1, column: 1 }) ?? file;
}

/** Groups findings by their own file, or else by their object's file. */
function suitesOf(diagnostics: readonly Diagnostic[], { checked, pathOf }: JunitOptions): Suites {
  const suites: Suites = new Map();
  const fileOf = new Map<string, string>();
  for (const { object, file } of checked) {
    const shown = file === undefined ? NO_FILE : shownFile(file, pathOf);
    if (!fileOf.has(keyId(object))) fileOf.set(keyId(object), shown);
    caseOf(suites, shown, keyId(object), keyText(object));
  }
  for (const diagnostic of [...diagnostics].sort(compareDiagnostics)) {
    const { object, place } = diagnostic;
    const id = object === undefined ? '' : keyId(object);
    const suite = place === undefined ? (fileOf.get(id) ?? NO_FILE) : shownFile(place.file, pathOf);
    caseOf(suites, suite, id, object === undefined ? WHOLE_FILE : keyText(object)).found.push(diagnostic);
  }
  return suites;
}

/** Breaks up `[[...]]`, which CI servers treat as a request to attach a local file. */
function inert(text: string): string {
  return escapeMarkup(text.replaceAll('[[', '[\\x5b'));
}

function linesOf(document: DiagnosticDocument, pathOf: PathOf): readonly string[] {
  const { severity, code, place, what } = document;
  const where = place === undefined ? '' : `${shownFile(place.file, pathOf)}:${place.line}:${place.column}: `;
  return [`${where}${severity} ${code}: ${what}`, ...adviceLines(document).map((line) => `  ${line}`)];
}

function textOf(documents: readonly DiagnosticDocument[], pathOf: PathOf): string {
  const lines = documents.flatMap((one) => linesOf(one, pathOf));
  return lines.map(inert).join('\n');
}

/** JUnit readers expect one failure per test case, so all errors are combined under the first. */
function failureOf(errors: readonly DiagnosticDocument[], pathOf: PathOf): readonly string[] {
  const [first] = errors;
  if (first === undefined) return [];
  const more = errors.length === 1 ? '' : ` (and ${errors.length - 1} more)`;
  const message = inert(first.what + more);
  return [`      <failure message="${message}" type="${first.code}">${textOf(errors, pathOf)}</failure>`];
}

function caseText(suite: string, { name, found }: TestCase, pathOf: PathOf): string {
  const documents = found.map(toDiagnosticDocument);
  const errors = documents.filter(({ severity }) => severity === 'error');
  const others = documents.filter(({ severity }) => severity !== 'error');
  const content = [
    ...failureOf(errors, pathOf),
    ...(others.length === 0 ? [] : [`      <system-out>${textOf(others, pathOf)}</system-out>`]),
  ];
  const file = suite === NO_FILE ? '' : ` file="${inert(suite)}"`;
  const open = `    <testcase name="${inert(name)}" classname="${inert(suite)}"${file}`;
  return content.length === 0 ? `${open}/>` : [`${open}>`, ...content, '    </testcase>'].join('\n');
}

function counts(cases: readonly TestCase[]): string {
  const failures = cases.filter(({ found }) => found.some(isError));
  return `tests="${cases.length}" failures="${failures.length}" errors="0" skipped="0"`;
}

function suiteText(name: string, cases: readonly TestCase[], pathOf: PathOf): string {
  const rows = cases.map((one) => caseText(name, one, pathOf));
  return [`  <testsuite name="${inert(name)}" ${counts(cases)}>`, ...rows, '  </testsuite>'].join('\n');
}

/** Renders one suite per file and one test case per object. Errors are failures; other findings are output. */
export function junitText(diagnostics: readonly Diagnostic[], options: JunitOptions): string {
  const byKey = <T>(map: ReadonlyMap<string, T>) => [...map].sort(([a], [b]) => compareText(a, b));
  const suites = byKey(suitesOf(diagnostics, options)).map(([name, byId]) => ({
    name,
    cases: byKey(byId).map(([, one]) => one),
  }));
  const all = suites.flatMap(({ cases }) => cases);
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="${inert(`minutehand ${options.verb}`)}" ${counts(all)}>`,
    ...suites.map(({ name, cases }) => suiteText(name, cases, options.pathOf)),
    '</testsuites>\n',
  ].join('\n');
}
