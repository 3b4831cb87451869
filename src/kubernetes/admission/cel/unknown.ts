/** Thrown for a value that only the API server knows. A rule whose result depends on it stays unevaluated. */
export class UnknownOfflineError extends Error {}

/**
 * Creates a map with entries that only the API server knows. The library checks the constructor, so this
 * cannot be a subclass of Map.
 */
export function withUnknown(
  entries: Iterable<readonly [string, unknown]>,
  unknown: ReadonlyMap<string, string>,
  onUnknown: (reason: UnknownOfflineError) => void,
): Map<string, unknown> {
  return lazyMap(new Map(entries), (key) => {
    const reason = unknown.get(key);
    if (reason === undefined) return undefined;
    const error = new UnknownOfflineError(reason);
    onUnknown(error);
    throw error;
  });
}

/** Computes missing entries on access. */
export function lazyMap(entries: Map<string, unknown>, make: (key: string) => unknown): Map<string, unknown> {
  const read = entries.get.bind(entries);
  entries.get = (key) => (entries.has(key) ? read(key) : make(key));
  return entries;
}
