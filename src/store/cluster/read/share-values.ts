function isContainer(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

/**
 * Makes freshly parsed JSON point to the equal parts of `previous`. Neighbours in a list are mostly alike, so this
 * saves most of their memory.
 * @returns whether the two values are equal
 */
export function deduplicateInPlace(value: unknown, previous: unknown): boolean {
  if (!isContainer(value) || !isContainer(previous)) return value === previous;
  if (Array.isArray(value) !== Array.isArray(previous)) return false;
  const keys = Object.keys(value);
  let isEqual = true;
  for (const key of keys) {
    if (Object.hasOwn(previous, key) && deduplicateInPlace(value[key], previous[key]))
      value[key] = previous[key];
    else isEqual = false;
  }
  return isEqual && keys.length === Object.keys(previous).length;
}
