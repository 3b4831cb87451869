import { builtInResource } from '#core/object/built-in-resources.ts';
import type { JsonObject } from '#core/object/object.ts';
import { groupOf } from '#core/object/resource.ts';
import { objectAt, scalarTextAt } from '#core/object/value-at.ts';
import { deepMerge, omit } from '#review/repository/fields/copies.ts';
import { headerOf } from '#review/repository/files/text-search.ts';
import { substitute } from '#review/repository/flux/substitute.ts';
import type { Workspace } from '#review/repository/workspace.ts';
import { parseDocuments } from '#source/parse-data.ts';
import { parseMap, type RenderedDocument } from './documents.ts';
import type { RenderedObject } from './rendered-object.ts';

const NONE: readonly string[] = [];

export type ObjectSource = Pick<RenderedObject, 'parent' | 'inputs' | 'cluster' | 'output'>;

interface Reading {
  readonly workspace: Workspace;
  /** Collects the explanation of each placeholder. */
  readonly doubts: Map<string, string>;
}

interface ReadOptions {
  readonly variant?: 'marked' | 'likely';
  /** Parses the document on first use, if its identity can be read without that. It then never fails. */
  readonly isLazy?: boolean;
}

function isClusterScoped(group: string, kind: string, { types, once }: Workspace): boolean {
  return once(`scope ${group} ${kind}`, () => {
    const known =
      types.find((type) => type.group === group && type.kind === kind) ?? builtInResource(group, kind);
    return known?.namespaced === false;
  });
}

function withMetadata(
  parsed: JsonObject,
  { key: { namespace }, output }: Pick<RenderedObject, 'key' | 'output'>,
): JsonObject {
  const own = omit(objectAt(parsed, 'metadata'), 'namespace');
  const hasEdits = Object.keys(output.metadata ?? {}).length > 0;
  const metadata = {
    ...(hasEdits ? deepMerge(own, output.metadata ?? {}) : own),
    ...(namespace && { namespace }),
  };
  return { ...omit(parsed, 'sops'), metadata };
}

type Identity = Pick<RenderedObject, 'apiVersion' | 'key' | 'lacksNamespace'>;

function identityOf(
  parsed: JsonObject,
  kind: string,
  defaultNamespace: string | undefined,
  workspace: Workspace,
): Identity {
  const apiVersion = scalarTextAt(parsed, 'apiVersion');
  const group = groupOf(apiVersion);
  const isNamespaced = !isClusterScoped(group, kind, workspace);
  const stated = scalarTextAt(parsed, 'metadata', 'namespace') || defaultNamespace;
  const namespace = isNamespaced ? stated || (group.includes('fluxcd') ? 'flux-system' : 'default') : '';
  const key = { group, kind, namespace, name: scalarTextAt(parsed, 'metadata', 'name') };
  return { apiVersion, key, lacksNamespace: isNamespaced && !stated };
}

/** Reads the identity without parsing, and only once, because both sides of a diff share the unchanged documents. */
function identityInHeader(
  document: RenderedDocument,
  namespace: string | undefined,
  workspace: Workspace,
): Identity | undefined {
  const known = workspace.once(
    `identities ${namespace}`,
    () => new Map<RenderedDocument, Identity | undefined>(),
  );
  return known.getOrInsertComputed(document, () => {
    const header = headerOf(document.text);
    if (header === undefined) return undefined;
    const { apiVersion, ...metadata } = header;
    return identityOf({ apiVersion, metadata }, document.kind, namespace, workspace);
  });
}

/** The prototype of the many objects that are only parsed if a change concerns them. */
const UNPARSED: ThisType<RenderedObject> = {
  get value(): JsonObject {
    const value = withMetadata(objectAt(parseDocuments('', this.text, 'kubectl')[0]?.value), this);
    Object.defineProperty(this, 'value', { value });
    return value;
  },
};

/** Applies the variables, the namespace and the metadata that the document's owner sets. */
export function toRenderedObject(
  document: RenderedDocument,
  source: ObjectSource,
  { workspace, doubts }: Reading,
  { variant = 'marked', isLazy = false }: ReadOptions = {},
): RenderedObject {
  const { output, parent, inputs, cluster } = source;
  const { kind } = document;
  const substituted = output.variables && substitute(document.text, output.variables);
  for (const [marker, doubt] of substituted?.doubts ?? []) doubts.set(marker, doubt);
  const text = substituted?.[variant] ?? document.text;
  const unset = substituted?.unset.size ? [...substituted.unset] : NONE;
  const rest = { parent, inputs, cluster, output, document, text, unset };
  // A variable can make any document malformed.
  const known = isLazy && text === document.text && identityInHeader(document, output.namespace, workspace);
  if (known) return Object.assign(Object.create(UNPARSED), rest, known);
  const parsed = parseMap(text, document.file ?? `a rendered ${kind}`, workspace);
  const identity = identityOf(parsed, kind, output.namespace, workspace);
  return Object.assign(rest, identity, { value: withMetadata(parsed, { key: identity.key, output }) });
}
