import { posix } from 'node:path';
import picomatch from 'picomatch';
import { leavesOf } from '#core/model/unresolved.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { fieldAt, itemsAt, objectAt, scalarTextAt, valueAt } from '#core/object/value-at.ts';
import { evaluateTemplates, type TemplateJob } from '#review/repository/builders/go-template.ts';
import { readInputFile } from '#review/repository/builders/helm.ts';
import { buildFailed, catchUnresolvable, Unresolvable } from '#review/repository/errors.ts';
import { deepMerge, pick } from '#review/repository/fields/copies.ts';
import { parseAs } from '#review/repository/fields/declare.ts';
import { selectorMatcher } from '#review/repository/fields/selector.ts';
import { joinPaths } from '#review/repository/files/checkout.ts';
import { gitSource } from '#review/repository/sources/git-source.ts';
import { parseValue } from '#review/repository/walk/documents.ts';
import type {
  RenderedObject,
  RenderOutput,
  RenderPlan,
  Scope,
} from '#review/repository/walk/rendered-object.ts';
import { argoGlobMatcher } from './application.ts';
import { ApplicationSet, GeneratorOptions, GitGenerator, type PathRule } from './objects.ts';

const MAX_APPLICATIONS = 10_000;

interface Context extends Scope {
  readonly usesGoTemplates: boolean;
  /** The template option `missingkey=error`. */
  readonly isStrict: boolean;
}

function mapStrings(value: Json, map: (text: string) => string): Json {
  if (typeof value === 'string') return map(value);
  if (Array.isArray(value)) return value.map((item) => mapStrings(item, map));
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [map(key), mapStrings(inner, map)]));
}

function flattened(parameters: JsonObject): JsonObject {
  return Object.fromEntries(leavesOf(parameters).map(({ path, value }) => [path.join('.'), String(value)]));
}

/** Helm cannot be made strict. Control flow may guard a missing key, so only templates without any are checked. */
function requireKeys(text: string, parameters: JsonObject): void {
  const code = (text.match(/\{\{.*?\}\}/gs) ?? []).join(' ').replace(/"(?:[^"\\]|\\.)*"|`[^`]*`/g, '');
  if (/(?<![.\w])(?:if|with|range|and|or)\b/.test(code)) return;
  for (const [, path = ''] of code.matchAll(/(?<=[\s({|])\.(\w+(?:\.\w+)*)/g))
    if (valueAt(parameters, path.split('.')) === undefined)
      throw buildFailed(
        `the template uses .${path}, which a generated element lacks, and sets missingkey=error`,
      );
}

/** Argo CD adds `normalize` to the Sprig functions. */
function withArgoFunctions(text: string): string {
  return text.replace(/\{\{.*?\}\}/gs, (action) =>
    action.replace(/(?<=[\s({|])normalize\b/g, 'include "normalize"'),
  );
}

/** Fills in a template once per parameter set. */
async function fill(
  template: Json,
  sets: readonly JsonObject[],
  { usesGoTemplates, isStrict, workspace }: Context,
): Promise<readonly JsonObject[]> {
  const each = (map: (text: string, parameters: JsonObject) => string): readonly JsonObject[] =>
    sets.map((set) => {
      const parameters = usesGoTemplates ? set : flattened(set);
      return objectAt(mapStrings(template, (text) => (text.includes('{{') ? map(text, parameters) : text)));
    });
  const scalar = (value: Json | undefined, tag: string): string =>
    value === undefined || typeof value === 'object' ? tag : String(value);
  if (!usesGoTemplates)
    return each((text, set) =>
      text.replace(/\{\{([^{}]*)\}\}/g, (tag, name: string) => scalar(fieldAt(set, name.trim()), tag)),
    );
  const jobs: TemplateJob[] = [];
  const simple = each((text, parameters) => {
    if (isStrict) requireKeys(text, parameters);
    jobs.push({ text: withArgoFunctions(text), parameters });
    return text.replace(/\{\{ *\.([\w.]+) *\}\}/g, (tag, path: string) =>
      scalar(fieldAt(parameters, ...path.split('.')), tag),
    );
  });
  if (!JSON.stringify(simple).includes('{{')) return simple;
  const texts = await catchUnresolvable(
    () => evaluateTemplates(jobs, workspace),
    ({ message }) => {
      throw new Unresolvable('generator', `the template cannot be evaluated: ${message}`);
    },
  );
  const results = texts.values();
  return each(() => scalarTextAt(results.next().value));
}

function pathParameters(
  directory: string,
  filename: string | undefined,
  prefix: string,
  context: Context,
): JsonObject {
  const normalized = (name: string): string =>
    name
      .toLowerCase()
      .replace(/[^a-z\d.-]/g, '-')
      .replace(/^[.-]+|[.-]+$/g, '');
  const basename = posix.basename(directory);
  const segments = directory.split('/');
  const names = {
    basename,
    basenameNormalized: normalized(basename),
    ...(filename === undefined ? {} : { filename, filenameNormalized: normalized(filename) }),
  };
  const parameters: JsonObject = context.usesGoTemplates
    ? { path: { ...names, path: directory, segments } }
    : {
        ...flattened({ path: names }),
        path: directory,
        ...Object.fromEntries(segments.map((one, index) => [`path[${index}]`, one])),
      };
  return prefix === '' ? parameters : { [prefix]: parameters };
}

/** Exclusions win, whatever their position. */
function selectPaths(
  paths: readonly string[],
  rules: readonly PathRule[],
  compile: typeof argoGlobMatcher,
): readonly string[] {
  const matchers = rules.map((rule) => ({
    matches: compile(joinPaths('.', rule.path)),
    excludes: rule.exclude,
  }));
  return paths.filter((path) => {
    const matching = matchers.filter(({ matches }) => matches(path));
    return matching.length > 0 && !matching.some(({ excludes }) => excludes);
  });
}

async function gitParameters(options: JsonObject, context: Context): Promise<readonly JsonObject[]> {
  const git = parseAs(GitGenerator, options, 'git');
  const scope = await gitSource(git.repoURL, git.revision, context);
  const { checkout } = scope;
  const prefix = git.pathParamPrefix;
  const visible = checkout.directories.filter((path) => !/(?:^|\/)\./.test(path));
  const directories = selectPaths(visible, git.directories, (glob) =>
    picomatch(glob, { noglobstar: true, nobrace: true }),
  );
  const fromFiles = selectPaths(checkout.files, git.files, argoGlobMatcher).flatMap((file) => {
    const value = parseValue(readInputFile('.', file, scope), file);
    const path = pathParameters(posix.dirname(file), posix.basename(file), prefix, context);
    return (Array.isArray(value) ? value : [value]).map((one) => ({ ...objectAt(one), ...path }));
  });
  const sets = [...directories.map((path) => pathParameters(path, undefined, prefix, context)), ...fromFiles];
  const values = await fill(pick(options, 'values'), sets, { ...context, isStrict: false });
  return sets.map((set, index) => deepMerge(set, values[index] ?? {}));
}

async function matrixParameters(
  [first = {}, second = {}]: readonly JsonObject[],
  context: Context,
): Promise<readonly JsonObject[]> {
  const outer = await generate(first, context);
  const sets: JsonObject[] = [];
  // `values` may refer to the second generator's own parameters, so it is filled in later.
  const values = fieldAt(second, 'git', 'values');
  const inners = await fill(
    values ? deepMerge(second, { git: { values: null } }) : second,
    outer,
    // The second generator's own parameters do not exist yet.
    { ...context, isStrict: false },
  );
  for (const [index, inner] of inners.entries()) {
    for (const set of await generate(inner, context)) sets.push(deepMerge(set, outer[index] ?? {}));
    if (sets.length > MAX_APPLICATIONS)
      throw buildFailed(`the matrix has more than ${MAX_APPLICATIONS} combinations`);
  }
  const filled = await fill(values ? { values } : {}, sets, context);
  return sets.map((set, index) => deepMerge(set, filled[index] ?? {}));
}

async function mergeParameters(
  generators: readonly JsonObject[],
  mergeKeys: readonly string[],
  context: Context,
): Promise<readonly JsonObject[]> {
  const [base = [], ...overrides] = await Promise.all(generators.map((one) => generate(one, context)));
  const keyOf = (set: JsonObject): string => JSON.stringify(mergeKeys.map((key) => flattened(set)[key]));
  const byKey = Map.groupBy(overrides.flat(), keyOf);
  return base.map((set) => (byKey.get(keyOf(set)) ?? []).reduce(deepMerge, set));
}

function typeOf(generator: JsonObject): string {
  return Object.keys(generator).find((key) => key !== 'selector') ?? 'empty';
}

async function unfiltered(generator: JsonObject, context: Context): Promise<readonly JsonObject[]> {
  const type = typeOf(generator);
  if (type === 'git') return gitParameters(objectAt(generator, type), context);
  const { generators, mergeKeys, elements, elementsYaml } = parseAs(GeneratorOptions, generator[type], type);
  if (type === 'matrix') return matrixParameters(generators, context);
  if (type === 'merge') return mergeParameters(generators, mergeKeys, context);
  if (type !== 'list')
    throw new Unresolvable('generator', `the ${type} generator depends on data outside the repository`);
  return [...elements, ...itemsAt(parseValue(elementsYaml, 'elementsYaml')).map((one) => objectAt(one))];
}

async function generate(generator: JsonObject, context: Context): Promise<readonly JsonObject[]> {
  const matches = selectorMatcher(generator['selector']);
  return (await unfiltered(generator, context)).filter((set) => matches(flattened(set)));
}

async function render(
  generator: JsonObject,
  spec: ApplicationSet,
  { key }: RenderedObject,
  scope: Scope,
): Promise<RenderOutput> {
  scope.content['spec'] = { generator, template: spec.template, templatePatch: spec.templatePatch };
  const context = {
    ...scope,
    usesGoTemplates: spec.goTemplate === true,
    isStrict: spec.goTemplateOptions.includes('missingkey=error'),
  };
  // The empty strings that the CRD requires in a generator's template override nothing.
  const override = JSON.parse(
    JSON.stringify(objectAt(generator, typeOf(generator), 'template'), (_, one) =>
      one === '' || one === null ? undefined : one,
    ),
  );
  const template = {
    application: deepMerge(spec.template, override),
    patch: spec.templatePatch,
  };
  const documents = (await fill(template, await generate(generator, context), context)).map((one) => {
    const patched = deepMerge(
      objectAt(one, 'application'),
      objectAt(parseValue(scalarTextAt(one, 'patch'), 'templatePatch')),
    );
    return {
      kind: 'Application',
      text: JSON.stringify({ ...patched, apiVersion: 'argoproj.io/v1alpha1', kind: 'Application' }),
    };
  });
  return { documents, gaps: [], namespace: key.namespace };
}

export function planApplicationSetRender(object: RenderedObject): RenderPlan {
  const spec = parseAs(ApplicationSet, object.value['spec'], 'spec');
  return { renders: spec.generators.map((generator) => (scope) => render(generator, spec, object, scope)) };
}
