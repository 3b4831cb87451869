/** Divides the space of the stored state among the sinks. */

/** No sink gets less than it needs while another gets more than it does. What is left then is shared equally. */
export function shareSpace(total: number, needs: readonly number[]): readonly number[] {
  const shares = [...needs];
  let left = total;
  const byNeed = [...needs.entries()].sort(([, a], [, b]) => a - b);
  for (const [rank, [index, need]] of byNeed.entries()) {
    shares[index] = Math.min(need, left / (needs.length - rank));
    left -= shares[index];
  }
  return shares.map((share) => share + left / needs.length);
}
