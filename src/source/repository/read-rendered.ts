import { builtInResource } from '#core/object/built-in-resources.ts';
import type { JsonObject } from '#core/object/object.ts';
import { groupOf } from '#core/object/resource.ts';
import { parseMap, type RenderedDocument } from './documents.ts';
import { Unresolvable } from './errors.ts';
import { deepMerge, mapAt, omit, textAt } from './fields.ts';
import { substitute } from './flux/substitute.ts';
import type { RenderedObject } from './rendered-object.ts';
import type { Workspace } from './workspace.ts';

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

/** Reads the identity of a document in the layout that kustomize and most charts print. */
function headerOf(text: string): JsonObject | undefined {
  const [, block = ''] = /^metadata:\n((?: .*\n|\n)*)/m.exec(text) ?? [];
  const [apiVersion, name, namespace] = [
    /^apiVersion: ([\w./-]+)$/m.exec(text),
    /^ {2}name: "?([\w.:-]+)"?$/m.exec(block),
    /^ {2}namespace: "?([\w-]+)"?$/m.exec(block),
  ].map((match) => match?.[1]);
  if (!apiVersion || !name || (!namespace && /^ {2}(?:namespace|<<)\b/m.test(block))) return undefined;
  return { apiVersion, metadata: { name, namespace: namespace ?? '' } };
}

function isClusterScoped(group: string, kind: string, { types }: Workspace): boolean {
  const known =
    types.find((type) => type.group === group && type.kind === kind) ?? builtInResource(group, kind);
  return known?.namespaced === false;
}

/** Applies the variables, the namespace and the metadata that the document's owner sets. */
export function toRenderedObject(
  document: RenderedDocument,
  source: ObjectSource,
  { workspace, doubts }: Reading,
  { variant = 'marked', isLazy = false }: ReadOptions = {},
): RenderedObject {
  const { output } = source;
  const { kind } = document;
  const substituted = substitute(document.text, output.variables);
  for (const [marker, doubt] of substituted.doubts) doubts.set(marker, doubt);
  const text = substituted[variant];
  const parse = (): JsonObject => parseMap(text, document.file ?? `a rendered ${kind}`, workspace);
  // A variable can make any document malformed.
  const header = (isLazy && text === document.text && headerOf(text)) || parse();
  const apiVersion = textAt(header, 'apiVersion');
  const group = groupOf(apiVersion);
  const isNamespaced = !isClusterScoped(group, kind, workspace);
  const stated = textAt(header, 'metadata', 'namespace') || output.namespace;
  const namespace = isNamespaced ? stated || (group.includes('fluxcd') ? 'flux-system' : 'default') : '';
  const complete = (parsed: JsonObject): JsonObject => ({
    ...omit(parsed, 'sops'),
    metadata: deepMerge(omit(mapAt(parsed, 'metadata'), 'namespace'), {
      ...output.metadata,
      ...(isNamespaced && { namespace }),
    }),
  });
  let value: JsonObject | undefined;
  return {
    ...source,
    document,
    apiVersion,
    text,
    unset: [...substituted.unset],
    lacksNamespace: isNamespaced && !stated,
    key: { group, kind, namespace, name: textAt(header, 'metadata', 'name') },
    get value() {
      try {
        value ??= complete(parse());
      } catch (error) {
        if (!(error instanceof Unresolvable)) throw error;
        value = complete({ ...header, kind });
      }
      return value;
    },
  };
}
