/** Keeps the last item of each ID, at the position of the first. */
export function distinctBy<T>(items: readonly T[], idOf: (item: T) => unknown): T[] {
  return [...new Map(items.map((item) => [idOf(item), item])).values()];
}
