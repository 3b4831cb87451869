/**
 * Flux builds from an archive of its source, which has neither symbolic links nor ignored files. See
 * artifact/storage/archive.go and sourceignore in https://github.com/fluxcd/pkg.
 */

import { posix } from 'node:path';
import ignore, { type Ignore } from 'ignore';
import { UNCERTAIN_TEXT } from '#core/model/unresolved.ts';
import { buildFailed, Unresolvable } from '#review/repository/errors.ts';
import { ancestors, type Checkout, isWithin, joinPaths } from '#review/repository/files/checkout.ts';
import type { Scope } from '#review/repository/walk/rendered-object.ts';
import { withIncludes } from './includes.ts';
import type { SourceFiles } from './objects.ts';

export interface ArtifactSource extends Partial<SourceFiles> {
  /** The directory that the archive is made of. */
  readonly root?: string;
}

const GIT_PATTERNS = ['.gitignore', '.gitmodules', '.gitattributes'];
/** Flux applies these only if the source has no pattern of its own. */
const DEFAULT_PATTERNS = [
  ...['*.jpg', '*.jpeg', '*.gif', '*.png', '*.wmv', '*.flv', '*.tar.gz', '*.zip'],
  ...['.github/', '.circleci/', '.travis.yml', '.gitlab-ci.yml', 'appveyor.yml', '.drone.yml'],
  ...['cloudbuild.yaml', 'codeship-services.yml', 'codeship-steps.yml'],
  ...['.goreleaser.yml', '.sops.yaml', '.flux.yaml'],
];

/** Consecutive patterns that all exclude, or all include. */
interface Rule {
  readonly directory: string;
  readonly excludes: boolean;
  readonly patterns: Ignore;
}

function rulesIn(directory: string, text: string): readonly Rule[] {
  const rules: Rule[] = [];
  for (const line of text.split(/\r?\n/).filter((one) => one.trim() !== '' && !one.startsWith('#'))) {
    const excludes = !line.startsWith('!');
    if (rules.at(-1)?.excludes !== excludes)
      rules.push({ directory, excludes, patterns: ignore({ ignorecase: false, allowRelativePaths: true }) });
    rules.at(-1)?.patterns.add(excludes ? line : line.slice(1));
  }
  return rules;
}

/** Flux's Git library compares each file's name with the entries as prefixes, so `apps/wiki` also has `apps/wiki-2`. */
function sparseTest(checkout: Checkout, source: ArtifactSource): (file: string) => boolean {
  const { sparseCheckout = [], recurseSubmodules } = source;
  for (const entry of sparseCheckout) {
    if (UNCERTAIN_TEXT.test(entry))
      throw new Unresolvable('unknown-variable', "the source's sparseCheckout has an unknown variable");
    // Submodules are not part of the checkout.
    if (!checkout.has(joinPaths('.', entry)) && !recurseSubmodules)
      throw buildFailed(
        `the source's sparseCheckout lists ${entry}, which does not exist; correct that list`,
      );
  }
  const prefixes = sparseCheckout.map((entry) => entry.replace(/^\.\//, ''));
  return (file) => prefixes.length === 0 || prefixes.some((prefix) => file.startsWith(prefix));
}

/** The rules of deeper `.sourceignore` files come later, and `spec.ignore` comes last. */
function rulesOf(
  checkout: Checkout,
  { root = '.', ignore: own = '' }: ArtifactSource,
  isCheckedOut: (file: string) => boolean,
): readonly Rule[] {
  const rules = checkout.directories
    .filter((directory) => isWithin(root, directory))
    .flatMap((directory) => {
      const file = joinPaths(directory, '.sourceignore');
      return checkout.has(file) && isCheckedOut(file) ? rulesIn(directory, checkout.text(file)) : [];
    })
    .concat(rulesIn(root, own));
  const defaults = rules.length > 0 ? GIT_PATTERNS : [...GIT_PATTERNS, ...DEFAULT_PATTERNS];
  return [...rulesIn(root, defaults.join('\n')), ...rules];
}

function openArtifact(checkout: Checkout, source: ArtifactSource): Checkout {
  const isCheckedOut = sparseTest(checkout, source);
  const rules = rulesOf(checkout, source, isCheckedOut);
  const kept = new Map([['.', true]]);

  /** The last match decides. Unlike Git, Flux can therefore include a path again whose directory is excluded. */
  function isIgnored(path: string): boolean {
    const name = checkout.isDirectory(path) ? `${path}/` : path;
    const matches = ({ directory, patterns }: Rule): boolean =>
      path !== directory &&
      isWithin(directory, path) &&
      patterns.ignores(directory === '.' ? name : name.slice(directory.length + 1));
    return rules.findLast(matches)?.excludes ?? false;
  }

  const has = (path: string): boolean =>
    kept.getOrInsertComputed(
      path,
      () =>
        checkout.has(path) &&
        !checkout.isLink(path) &&
        ((isCheckedOut(path) && !isIgnored(path)) || checkout.children(path).some(has)),
    );

  function resolve(directory: string, reference: string): string {
    const path = joinPaths(directory, reference);
    if (has(path) && !posix.isAbsolute(reference)) return path;
    const link = [path, ...ancestors(path)].find(checkout.isLink);
    if (link !== undefined)
      throw buildFailed(
        `${link} is a symbolic link, which Flux leaves out of the source; name its target instead`,
      );
    const found = checkout.resolve(directory, reference);
    throw buildFailed(
      `${found} is left out of the source by .sourceignore, spec.ignore, spec.sparseCheckout or Flux's default exclusions`,
    );
  }

  return {
    ...checkout,
    has,
    resolve,
    isDirectory: (path) => checkout.isDirectory(path) && has(path),
    children: (directory) => checkout.children(directory).filter(has),
  };
}

const artifacts = new WeakMap<Checkout, Map<string, Checkout>>();

/** The checkout as Flux's controllers see it. Its lists of all files and directories are still the repository's. */
export function artifactView(checkout: Checkout, source: ArtifactSource = {}): Checkout {
  const { root = '.', ignore: own = '', sparseCheckout = [], recurseSubmodules, include = [] } = source;
  const id = JSON.stringify([root, own, sparseCheckout, recurseSubmodules, include]);
  return artifacts
    .getOrInsertComputed(checkout, () => new Map())
    .getOrInsertComputed(id, () => withIncludes(openArtifact(checkout, source), include));
}

export function inArtifact(scope: Scope, source?: ArtifactSource): Scope {
  return { ...scope, checkout: artifactView(scope.checkout, source) };
}
