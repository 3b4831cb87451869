import { posix } from 'node:path';
import ignore from 'ignore';
import { ancestors, type Checkout, joinPaths } from './checkout.ts';

/** Whether the checkout's `.gitignore` files match the path, which need not exist. The innermost match decides. */
export function isIgnoredByGit(path: string, checkout: Checkout): boolean {
  // The library throws for a path outside the checkout, such as `../x`.
  if (!ignore.isPathValid(path)) return false;
  for (const directory of ancestors(path)) {
    const rules = ignore({ ignorecase: false }).add(checkout.text(joinPaths(directory, '.gitignore')));
    // `unignored` means that a rule with `!` matches. If no rule matches, the directory above decides.
    const { ignored, unignored } = rules.test(posix.relative(directory, path));
    if (ignored || unignored) return ignored;
  }
  return false;
}
