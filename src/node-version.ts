/** The oldest supported major version, as in `engines` of package.json. */
const OLDEST = 26;

/** An error message if this version of Node.js is too old. */
export function nodeProblem(version: string): string | undefined {
  if (Number.parseInt(version, 10) >= OLDEST) return undefined;
  const fix = 'upgrade Node, or run this in a clone: npm ci && export PATH="$PWD/bin:$PATH"';
  return `minutehand needs Node ${OLDEST} or later, but found ${version}; ${fix}`;
}
