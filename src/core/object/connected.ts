/** Splits items into the groups in which each is linked to the others, directly or through further items. It keeps the order. */
export function connectedGroups<T>(
  items: readonly T[],
  areLinked: (a: T, b: T) => boolean,
): readonly (readonly T[])[] {
  const left = new Set(items);
  return items.flatMap((first) => {
    if (!left.delete(first)) return [];
    const group = new Set([first]);
    for (const member of group)
      for (const other of left) if (areLinked(member, other) && left.delete(other)) group.add(other);
    return [items.filter((one) => group.has(one))];
  });
}
