/** A GitRepository's `spec.include` copies other repositories into its archive. Their files are not read. */

import { posix } from 'node:path';
import { Unresolvable } from '#review/repository/errors.ts';
import { ancestors, type Checkout, isWithin, joinPaths } from '#review/repository/files/checkout.ts';
import type { SourceFiles } from './objects.ts';

/** Every path in an included directory may exist, and is unresolved once a build needs it. */
export function withIncludes(checkout: Checkout, includes: SourceFiles['include']): Checkout {
  if (includes.length === 0) return checkout;
  const mounts = includes.map((one) => ({
    ...one,
    toPath: joinPaths('.', `./${one.toPath || one.repository.name}`),
  }));
  const directories = new Set(mounts.flatMap(({ toPath }) => [toPath, ...ancestors(toPath)]));
  const includeAt = (path: string) => mounts.find(({ toPath }) => isWithin(toPath, path));

  function resolve(directory: string, reference: string): string {
    const path = joinPaths(directory, reference);
    const name = includeAt(path)?.repository.name;
    if (name !== undefined)
      throw new Unresolvable('other-repository', `${path} is included from the GitRepository ${name}`);
    return directories.has(path) && !posix.isAbsolute(reference)
      ? path
      : checkout.resolve(directory, reference);
  }

  return {
    ...checkout,
    includeAt,
    resolve,
    has: (path) => directories.has(path) || includeAt(path) !== undefined || checkout.has(path),
    isDirectory: (path) => directories.has(path) || checkout.isDirectory(path),
    children: (parent) => {
      const added = [...directories].filter((one) => one !== parent && posix.dirname(one) === parent);
      return [...new Set([...checkout.children(parent), ...added])];
    },
  };
}
