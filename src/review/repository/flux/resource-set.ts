/** Renders a ResourceSet. Sources: internal/builder/resourceset.go and internal/inputs of the Flux Operator. */

import { stringify } from 'yaml';
import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { compareText } from '#core/object/key.ts';
import type { JsonObject } from '#core/object/object.ts';
import { groupOf } from '#core/object/resource.ts';
import { objectAt, scalarTextAt } from '#core/object/value-at.ts';
import { Unresolvable } from '#review/repository/errors.ts';
import { pick } from '#review/repository/fields/copies.ts';
import { parseAs } from '#review/repository/fields/declare.ts';
import { selectorMatcher } from '#review/repository/fields/selector.ts';
import { parseMap, type RenderedDocument, splitObjects } from '#review/repository/walk/documents.ts';
import type {
  FindRendered,
  RenderedObject,
  RenderOutput,
  RenderPlan,
  Scope,
} from '#review/repository/walk/rendered-object.ts';
import { InputProvider, ResourceSet } from './objects.ts';
import { fillTemplates } from './resource-set-template.ts';

const MAX_INPUT_SETS = 10_000;
/** The operator derives the ID of an input set from a uid. */
const UNKNOWN_ID = `${PLACEHOLDER_PREFIX}input-id`;

type Provided = readonly [provider: RenderedObject, sets: readonly JsonObject[]];

/** The providers that each item of `inputsFrom` selects. */
function selectedProviders(
  { inputsFrom }: ResourceSet,
  { key }: RenderedObject,
  find: FindRendered,
): readonly (readonly RenderedObject[])[] {
  return inputsFrom.map(({ name, selector }) => {
    const matches = selectorMatcher(name ? {} : selector);
    return find('ResourceSetInputProvider', key.namespace, name || undefined).filter(({ value }) =>
      matches(objectAt(value, 'metadata', 'labels')),
    );
  });
}

/** Prefers the provider's file path as its key in `content`, so that a diff can point to the edited line. */
function providerLabel({ document: { file }, key }: RenderedObject, content: JsonObject): string {
  return file === undefined || file in content ? key.name : file;
}

function providedInputs(
  spec: ResourceSet,
  object: RenderedObject,
  { find, content, inputs }: Scope,
): readonly Provided[] {
  const selected = selectedProviders(spec, object, find);
  const providers = distinctBy(selected.flat(), (one) => one.key.name).sort((a, b) =>
    compareText(a.key.name, b.key.name),
  );
  for (const provider of providers) content[providerLabel(provider, content)] = pick(provider.value, 'spec');
  if (selected.some(({ length }) => length === 0))
    throw new Unresolvable('resource-set', 'one of its input providers is not in the repository');
  const provided = providers.map((provider): Provided => {
    const { type, defaultValues } = parseAs(InputProvider, provider.value['spec'], 'spec');
    if (type !== 'Static')
      throw new Unresolvable('resource-set', `its input provider ${provider.key.name} is not static`);
    return [provider, [{ ...defaultValues, id: UNKNOWN_ID }]];
  });
  for (const { document } of providers) if (document.file !== undefined) inputs.add(document.file);
  return provided;
}

function combine(all: readonly Provided[], { inputStrategy }: ResourceSet): readonly JsonObject[] {
  const described = all.map(
    ([
      {
        apiVersion,
        key: { kind, name, namespace },
      },
      sets,
    ]) => ({
      key: name.replace(/[^a-z\d]+/g, '_'),
      sets: sets.map((set) => ({ ...set, provider: { apiVersion, kind, name, namespace } })),
    }),
  );
  if (inputStrategy.name !== 'Permute') return described.flatMap(({ sets }) => sets);
  const factors = described.filter(({ sets }) => sets.length > 0 || inputStrategy.includeEmptyProviders);
  // A static provider has one input set, so the product is no larger than the ResourceSet's own inputs.
  return factors.reduce<readonly JsonObject[]>(
    (product, { key, sets }) => product.flatMap((others) => sets.map((set) => ({ ...others, [key]: set }))),
    factors.length === 0 ? [] : [{ id: UNKNOWN_ID }],
  );
}

/** The operator fills in the YAML text of a resource, so a value that needs no quotes can change its type. */
function templatesOf(spec: ResourceSet): readonly string[] {
  return [spec, ...spec.steps].flatMap(({ resources, resourcesTemplate }) => [
    ...resources.map((one) =>
      stringify(one, { lineWidth: 0, singleQuote: true, version: '1.1', aliasDuplicateObjects: false }),
    ),
    ...(resourcesTemplate === '' ? [] : [resourcesTemplate]),
  ]);
}

/** Leaves out disabled objects. Of several objects with one name, the first counts. */
function distinctObjects(texts: readonly string[], { workspace }: Scope): readonly RenderedDocument[] {
  const byId = new Map<string, RenderedDocument>();
  for (const document of texts.flatMap((text) => splitObjects(text, () => ({})))) {
    const value = parseMap(document.text, `a generated ${document.kind}`, workspace);
    const metadata = (...path: string[]): string => scalarTextAt(value, 'metadata', ...path);
    const id = [
      groupOf(scalarTextAt(value, 'apiVersion')),
      document.kind,
      metadata('namespace'),
      metadata('name'),
    ].join();
    if (!byId.has(id) && metadata('annotations', 'fluxcd.controlplane.io/reconcile') !== 'disabled')
      byId.set(id, document);
  }
  return [...byId.values()];
}

async function render(spec: ResourceSet, object: RenderedObject, scope: Scope): Promise<RenderOutput> {
  scope.content['spec'] = pick(
    objectAt(object.value, 'spec'),
    'inputs',
    'inputsFrom',
    'inputStrategy',
    'resources',
    'resourcesTemplate',
    'steps',
  );
  const sets = combine([[object, spec.inputs], ...providedInputs(spec, object, scope)], spec);
  if (sets.length > MAX_INPUT_SETS)
    throw new Unresolvable('resource-set', `it has more than ${MAX_INPUT_SETS} input sets`);
  const hasInputs = sets.length + spec.inputsFrom.length > 0;
  const texts = await fillTemplates(templatesOf(spec), hasInputs ? sets : [{}], scope.workspace);
  return { documents: distinctObjects(texts, scope), gaps: [], metadata: spec.commonMetadata };
}

export function planResourceSetRender(object: RenderedObject): RenderPlan {
  const spec = parseAs(ResourceSet, object.value['spec'], 'spec');
  return {
    // A selector can match a provider of any other build, so those go first.
    missing: (find) =>
      spec.inputsFrom.some(({ name }) => name === '')
        ? Number.MAX_SAFE_INTEGER
        : selectedProviders(spec, object, find).filter(({ length }) => length === 0).length,
    renders: [(scope) => render(spec, object, scope)],
  };
}
