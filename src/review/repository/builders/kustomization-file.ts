import { posix } from 'node:path';
import { leavesOf } from '#core/model/unresolved.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { itemsAt, objectAt, scalarTextAt } from '#core/object/value-at.ts';
import { decodeText } from '#core/text/decode-text.ts';
import { buildFailed } from '#review/repository/errors.ts';
import { omit } from '#review/repository/fields/copies.ts';
import { type Checkout, joinPaths } from '#review/repository/files/checkout.ts';
import { parseMap } from '#review/repository/walk/documents.ts';
import type { Reader } from './helm.ts';

const NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
/** The fields that can name a file or directory, in kustomizations and in configurations of built-in plugins. */
const PATH_FIELDS = [
  'resources',
  'bases',
  'components',
  'generators',
  'transformers',
  'validators',
  'crds',
  'configurations',
  'openapi',
  'patches',
  'patchesJson6902',
  'patchesStrategicMerge',
  'replacements',
  'configMapGenerator',
  'secretGenerator',
  'helmCharts',
  'helmGlobals',
  'path',
  'paths',
  'files',
  'envs',
  'env',
  'targetFilePath',
];
const BY_FOLDED_NAME = new Map(PATH_FIELDS.map((name) => [name.toUpperCase(), name]));

export function isKustomizationFile(path: string): boolean {
  return NAMES.includes(posix.basename(path));
}

export function findKustomizationFile(directory: string, checkout: Checkout): string | undefined {
  return NAMES.map((name) => joinPaths(directory, name)).find(checkout.has);
}

/** kustomize matches field names in any letter case. */
export function withCanonicalKeys(value: JsonObject): JsonObject {
  const canonical = (key: string): string => BY_FOLDED_NAME.get(key.toUpperCase()) ?? key;
  if (Object.keys(value).every((key) => canonical(key) === key)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [canonical(key), inner]));
}

export function readKustomizationFile(
  directory: string,
  { checkout, workspace }: Omit<Reader, 'inputs'>,
): JsonObject {
  const file = findKustomizationFile(directory, checkout);
  if (file === undefined) throw buildFailed(`${directory} has no kustomization file`);
  const value = withCanonicalKeys(parseMap(decodeText(checkout.bytes(file)), file, workspace));
  for (const field of ['resources', 'bases', 'components', 'patches'])
    if (!Array.isArray(value[field] ?? [])) throw buildFailed(`${file}: ${field} is not a list`);
  return { ...omit(value, 'bases'), resources: [...itemsAt(value, 'resources'), ...itemsAt(value, 'bases')] };
}

/**
 * Edits a kustomization as Flux and Argo CD do: scalars are replaced, lists appended, and images replaced by name.
 * Empty edits change nothing.
 */
export function applyKustomizationEdits(kustomization: JsonObject, edits: JsonObject): JsonObject {
  const given = Object.entries(edits).filter(
    ([, value]) => value !== '' && leavesOf(value).some((leaf) => leaf.value !== ''),
  );
  const entries = given.map(([key, value]): readonly [string, Json] => {
    if (!Array.isArray(value))
      return [
        key,
        typeof value === 'object' ? { ...objectAt(kustomization, key), ...objectAt(value) } : value,
      ];
    const isReplaced = (old: Json): boolean =>
      value.some((one) =>
        key === 'images' ? scalarTextAt(one, 'name') === scalarTextAt(old, 'name') : one === old,
      );
    return [key, [...itemsAt(kustomization, key).filter((old) => !isReplaced(old)), ...value]];
  });
  return { ...kustomization, ...Object.fromEntries(entries) };
}
