/** The oldest supported minor version of each major version, as in `engines` of package.json. */
const FIRST = new Map([
  [22, 15],
  [23, 8],
]);
const EARLIEST = Math.min(...FIRST.keys());

function isRecent(version: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return minor >= (FIRST.get(major) ?? (major > EARLIEST ? 0 : Number.POSITIVE_INFINITY));
}

/** An error message if this version of Node.js is too old. */
export function nodeProblem(version: string): string | undefined {
  if (isRecent(version)) return undefined;
  const needed = [...FIRST].map(([major, minor]) => `${major}.${minor}`).join(', ');
  const fix = 'upgrade Node, or run this in a clone: npm ci && export PATH="$PWD/bin:$PATH"';
  return `minutehand needs Node ${needed} or later, but found ${version}; ${fix}`;
}
