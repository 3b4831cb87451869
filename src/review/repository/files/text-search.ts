/**
 * Searches in text that is not parsed: templates, which are not YAML, and the many files and documents that cannot
 * concern a schedule. A comment never changes the result of a search.
 */

/** It can cut a string that has ` #` in it, so the result is only fit for searching. */
export function withoutComments(text: string): string {
  return text.includes('#') ? text.replace(/(?:^|[ \t])#.*/gm, '') : text;
}

/** Tests the whole text first, because most files do not match and need no copy. */
function matches(pattern: RegExp, text: string): boolean {
  return pattern.test(text) && pattern.test(withoutComments(text));
}

export const FLUX_GROUP = 'kustomize.toolkit.fluxcd.io';
const FLUX = /^\W*apiVersion\W+kustomize\.toolkit\.fluxcd\.io\//m;
const ARGO = /^(?:\{.*| *")?kind\W+Application(?:Set)?\b/m;

export function mentionsFluxKustomization(text: string): boolean {
  return matches(FLUX, text);
}

export function mentionsApplication(text: string): boolean {
  return matches(ARGO, text) && matches(/argoproj\.io\//, text);
}

/** The kind of each object in a manifest or a template. */
export function declaredKinds(text: string): readonly string[] {
  return text.match(/(?<=^kind: *["']?)\w+/gm) ?? [];
}

/** The name of the first object in a template, as it is written there. */
export function declaredName(template: string): string | undefined {
  return /^ +name: *"?(.*?)"? *$/m.exec(withoutComments(template))?.[1];
}

/** Whether an object has a field like `spec.schedule`, whatever its kind. */
export function hasScheduleField(text: string): boolean {
  return /^spec:.*\n(?:(?:[ #{].*)?\n)*? {2}(?:schedules?|cron):/m.test(text);
}

export function topLevelKeys(text: string): readonly string[] {
  return text.match(/(?<=^["']?)\w[\w.-]*(?=["']?:(?:\s|$))/gm) ?? [];
}

/** The words of a text that can be names of files or objects. */
export function namesIn(text: string): readonly string[] {
  return text.match(/[\w.-]+/g) ?? [];
}

const LARGE_CRD = 30_000;

/** Drops the schemas of a large CustomResourceDefinition, so its objects are not validated. */
export function withoutCrdSchemas(text: string): string {
  if (text.length < LARGE_CRD || !declaredKinds(text).includes('CustomResourceDefinition')) return text;
  return text.replace(/^( +)openAPIV3Schema:\r?\n(?:\1 .*\r?\n|\r?\n)*/gm, '');
}

export interface Header {
  readonly apiVersion: string;
  readonly name: string;
  readonly namespace: string;
}

/** Reads the identity of a document in the layout that kustomize and most charts print. Others must be parsed. */
export function headerOf(text: string): Header | undefined {
  const [, block = ''] = /^metadata:\n((?:[ #].*\n|\n)*)/m.exec(text) ?? [];
  const apiVersion = /^apiVersion: ([\w./-]+)$/m.exec(text)?.[1];
  const name = /^ {2}name: "?([\w.:-]+)"?$/m.exec(block)?.[1];
  const namespace = /^ {2}namespace: "?([\w-]+)"?$/m.exec(block)?.[1];
  if (!apiVersion || !name) return undefined;
  if (!namespace && /^ {2}(?:namespace|<<)\b/m.test(block)) return undefined;
  return { apiVersion, name, namespace: namespace ?? '' };
}

/** The actions of a Go template, without their braces and without template comments. */
export function actionsIn(template: string): readonly { readonly code: string; readonly index: number }[] {
  return [...template.matchAll(/\{\{-?\s*(\/\*.*?\*\/|.*?)\s*-?\}\}/gs)]
    .map(({ 1: code = '', index }) => ({ code, index }))
    .filter(({ code }) => !code.startsWith('/*'));
}

/** The dotted paths of the values that a template reads. An empty path is a use of all values. */
export function valuePathsIn(template: string): readonly string[] {
  const code = actionsIn(template).map((action) => action.code);
  return [...code.join('\n').matchAll(/\.Values\b((?:\.\w+)*)/g)].map(([, path = '']) => path.slice(1));
}

export function calledTemplates(template: string): readonly string[] {
  return template.match(/(?<=\b(?:include|template) +")[^"]+/g) ?? [];
}

/** The named templates of a text. Each one is taken to reach to the start of the next. */
export function definedTemplates(template: string): readonly (readonly [name: string, body: string])[] {
  return template.split(/(?=\{\{-?\s*define +")/).flatMap((body) => {
    const name = /^\{\{-?\s*define +"([^"]+)/.exec(body)?.[1];
    return name === undefined ? [] : [[name, body] as const];
  });
}

/** Where a template starts objects of these kinds. Without any, they come from the named templates that it calls. */
export function schedulePositions(template: string, kinds: readonly string[]): readonly number[] {
  const own = [...template.matchAll(/^kind: *["']?(\w+)/gm)].filter(([, kind = '']) => kinds.includes(kind));
  if (own.length > 0) return own.map(({ index }) => index);
  return actionsIn(template)
    .filter(({ code }) => calledTemplates(code).length > 0)
    .map(({ index }) => index);
}
