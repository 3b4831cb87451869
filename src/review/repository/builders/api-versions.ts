import type { Checkout } from '#review/repository/files/checkout.ts';
import { withoutComments } from '#review/repository/files/text-search.ts';

/** By the list of files, which Flux's views of a checkout share. */
const found = new WeakMap<Checkout['files'], readonly string[]>();

/** Extracts API versions with regular expressions, because CRDs are often too large to parse quickly. */
function versionsIn(document: string): readonly string[] {
  const field = (pattern: RegExp): string | undefined => pattern.exec(document)?.[1];
  const [apiVersion, kind] = [field(/^apiVersion: *["']?([\w.-]+\.\w+\/\w+)/m), field(/^kind: *["']?(\w+)/m)];
  if (apiVersion === undefined || kind === undefined) return [];
  if (kind !== 'CustomResourceDefinition') return [apiVersion, `${apiVersion}/${kind}`];
  const [group, defined] = [
    field(/^ {2}group: *["']?([\w.-]+)/m),
    field(/^ {2}names:.*?(?<!#[^\n]*)\bkind: *["']?(\w+)/ms),
  ];
  const versions = [...withoutComments(document).matchAll(/\bname: *["']?(v\d+(?:(?:alpha|beta)\d+)?)\b/g)];
  return versions.flatMap(([, version]) =>
    group ? [`${group}/${version}`, `${group}/${version}/${defined}`] : [],
  );
}

/** The API versions that the repository's CRDs define or its manifests use. Its cluster must serve them. */
export function apiVersionsOf(checkout: Checkout): readonly string[] {
  if (!found.has(checkout.files)) {
    // Skip chart templates: one may be disabled precisely because the cluster lacks its API.
    const manifests = checkout.files.filter(
      (file) => /\.ya?ml$/.test(file) && !/(?:^|\/)templates\//.test(file),
    );
    const all = manifests.flatMap((file) => checkout.text(file).split(/^---/m).flatMap(versionsIn));
    found.set(checkout.files, [...new Set(all)].sort());
  }
  return found.get(checkout.files) ?? [];
}
