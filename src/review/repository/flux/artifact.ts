/**
 * Flux builds from an archive of its source, which has neither symbolic links nor ignored files. See
 * artifact/storage/archive.go and sourceignore in https://github.com/fluxcd/pkg.
 */

import { posix } from 'node:path';
import ignore, { type Ignore } from 'ignore';
import { buildFailed } from '#review/repository/errors.ts';
import { ancestors, type Checkout, isWithin, joinPaths } from '#review/repository/files/checkout.ts';
import type { Scope } from '#review/repository/walk/rendered-object.ts';

export interface ArtifactSource {
  /** The directory that the archive is made of. */
  readonly root?: string;
  /** The source's `spec.ignore`. */
  readonly ignore?: string;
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

/** The rules of deeper `.sourceignore` files come later, and `spec.ignore` comes last. */
function rulesOf(checkout: Checkout, root: string, own: string): readonly Rule[] {
  const rules = checkout.directories
    .filter((directory) => isWithin(root, directory))
    .flatMap((directory) => {
      const file = joinPaths(directory, '.sourceignore');
      return checkout.has(file) ? rulesIn(directory, checkout.text(file)) : [];
    })
    .concat(rulesIn(root, own));
  const defaults = rules.length > 0 ? GIT_PATTERNS : [...GIT_PATTERNS, ...DEFAULT_PATTERNS];
  return [...rulesIn(root, defaults.join('\n')), ...rules];
}

function openArtifact(checkout: Checkout, root: string, own: string): Checkout {
  const rules = rulesOf(checkout, root, own);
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
        (!isIgnored(path) || checkout.children(path).some(has)),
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
      `${found} is left out of the source by .sourceignore, spec.ignore or Flux's default exclusions`,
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
export function artifactView(
  checkout: Checkout,
  { root = '.', ignore: own = '' }: ArtifactSource = {},
): Checkout {
  return artifacts
    .getOrInsertComputed(checkout, () => new Map())
    .getOrInsertComputed(`${root}\n${own}`, () => openArtifact(checkout, root, own));
}

export function inArtifact(scope: Scope, source?: ArtifactSource): Scope {
  return { ...scope, checkout: artifactView(scope.checkout, source) };
}
