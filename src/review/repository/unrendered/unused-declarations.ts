/** Finds the file that declares an object which a build needs and does not render. */

import { posix } from 'node:path';
import type { UnusedDeclaration } from '#core/model/unresolved.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { scalarTextAt } from '#core/object/value-at.ts';
import { isKustomizationFile } from '#review/repository/builders/kustomization-file.ts';
import { type Checkout, chartOf, filesBelow, joinPaths } from '#review/repository/files/checkout.ts';
import { declaredKinds, declaredName, withoutComments } from '#review/repository/files/text-search.ts';
import type { RenderedObject } from '#review/repository/walk/rendered-object.ts';
import { parseDocuments } from '#source/parse-data.ts';

/** Files that are meant to be copied or applied manually. */
export const NOT_FOR_DEPLOYMENT = /example|sample|template|tmpl|disabled|manual|restore/i;
const YAML_FILE = /\.ya?ml$/;
/** A name that comes from the values may be that of an existing object, as with `serviceAccount.create: false`. */
const CHOSEN_NAME = /\.Values|serviceAccountName|existing/i;

/** By the inputs of a build, which all of its objects share. */
const unlistedByBuild = new WeakMap<ReadonlySet<string>, readonly string[]>();

/** A plain Secret is often left out on purpose, and applied by hand. */
function declaringKinds({ kind }: ObjectKey): readonly string[] {
  return kind === 'Secret' ? ['ExternalSecret', 'SealedSecret'] : [kind];
}

function declares(text: string, key: ObjectKey): boolean {
  if (!text.includes(key.name)) return false;
  return parseDocuments('', text, 'kubectl').some(
    ({ value }) =>
      declaringKinds(key).includes(scalarTextAt(value, 'kind')) &&
      scalarTextAt(value, 'metadata', 'name') === key.name,
  );
}

/** Searches next to the kustomizations that built the user. */
function findUnlisted(
  user: RenderedObject,
  key: ObjectKey,
  checkout: Checkout,
  isUsed: (file: string) => boolean,
): string | undefined {
  const unlisted = unlistedByBuild.getOrInsertComputed(user.inputs, () =>
    [...user.inputs]
      .filter(isKustomizationFile)
      .flatMap((file) => checkout.children(posix.dirname(file)))
      .filter((file) => YAML_FILE.test(file) && checkout.has(file) && !checkout.isLink(file))
      .filter((file) => !isUsed(file) && !NOT_FOR_DEPLOYMENT.test(posix.basename(file))),
  );
  return unlisted.find((file) => declares(checkout.text(file), key));
}

/** Whether a name such as `{{ .Release.Name }}-config` can give the wanted one. */
function canRenderAs(expression: string, name: string): boolean {
  const literals = expression.split(/\{\{.*?\}\}/);
  if (literals.length === 1) return expression === name;
  return name.startsWith(literals[0] ?? '') && name.endsWith(literals.at(-1) ?? '');
}

/** Searches the user's chart for a template that rendered nothing, and names its object as the user's template does. */
function findSwitchedOff(user: RenderedObject, key: ObjectKey, checkout: Checkout): string | undefined {
  const own = user.document.file;
  const chart = own === undefined ? undefined : chartOf(own, checkout);
  if (own === undefined || chart === undefined || !checkout.has(own)) return undefined;
  const rendered = new Set(user.output.documents.map(({ file }) => file));
  const ownText = withoutComments(checkout.text(own));
  return filesBelow(checkout, joinPaths(chart, 'templates')).find((file) => {
    if (rendered.has(file) || !YAML_FILE.test(file) || checkout.isLink(file)) return false;
    const text = checkout.text(file);
    const [kind = ''] = declaredKinds(text);
    const name = declaredName(text);
    if (!declaringKinds(key).includes(kind) || !name || CHOSEN_NAME.test(name)) return false;
    return ownText.includes(name) && canRenderAs(name, key.name);
  });
}

export function findUnusedDeclaration(
  user: RenderedObject,
  key: ObjectKey,
  checkout: Checkout,
  isUsed: (file: string) => boolean,
): UnusedDeclaration | undefined {
  const unlisted = findUnlisted(user, key, checkout, isUsed);
  if (unlisted !== undefined) return { file: unlisted, reason: 'unlisted' };
  const template = findSwitchedOff(user, key, checkout);
  return template === undefined ? undefined : { file: template, reason: 'switched-off' };
}
