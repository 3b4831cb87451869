/** Counts the set bits of a 32-bit integer. */
export function countBits(set: number): number {
  let bits = set - ((set >>> 1) & 0x55555555);
  bits = (bits & 0x33333333) + ((bits >>> 2) & 0x33333333);
  return Math.imul((bits + (bits >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}

/** Returns the index of the lowest set bit. At least one bit must be set. */
export function lowestBit(set: number): number {
  return 31 - Math.clz32(set & -set);
}

export function highestBit(set: number): number {
  return 31 - Math.clz32(set);
}
