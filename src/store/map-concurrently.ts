import pLimit from 'p-limit';

/**
 * Starts with `first` items at a time, and allows `later` once the work has taken a while. A nearby server answers a few
 * requests sooner than further connections open, and a distant one is worth many connections.
 */
export interface GrowingLimit {
  readonly first: number;
  readonly later: number;
}

const GROWS_AFTER_MS = 40;

/**
 * Maps items with limited concurrency and keeps their order. After an error, it starts no more items, waits
 * for the running ones and rethrows.
 */
export async function mapLimited<Item, Result>(
  items: readonly Item[],
  atOnce: number | GrowingLimit,
  work: (item: Item, index: number) => Promise<Result>,
): Promise<readonly Result[]> {
  if (items.length === 0) return [];
  const { first, later } = typeof atOnce === 'number' ? { first: atOnce, later: atOnce } : atOnce;
  const limit = pLimit(first);
  const results: Result[] = new Array(items.length);
  const errors: unknown[] = [];
  const grow = (): void => {
    limit.concurrency = later;
  };
  const mayGrow = Math.min(later, items.length) > first;
  const timer = mayGrow ? setTimeout(grow, GROWS_AFTER_MS) : undefined;
  await limit.map(items, async (item, index) => {
    if (errors.length > 0) return;
    try {
      results[index] = await work(item, index);
    } catch (error) {
      errors.push(error);
    }
  });
  clearTimeout(timer);
  if (errors.length > 0) throw errors[0];
  return results;
}
